// SPDX-License-Identifier: GPL-2.0-only
// Reads a class list, as teachers type it or export it.
#include "analysis/output/text.h"
#include "analysis/results/name-key.h"
#include "analysis/study/lab/lab-directories.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/table.h"

#include <algorithm>
#include <map>

namespace etcdlab::study
{

namespace
{

/// File names have 255 bytes, and the page adds to a name.
constexpr std::size_t LONGEST_NAME = 200;

std::vector<std::size_t>
ColumnsOfNames(const TableRow& header)
{
    static const std::vector<std::string> headings = {
        "name",      "names",      "student",     "students", "full name",    "first name",
        "last name", "given name", "family name", "surname",  "student name", "vorname",
        "nachname",  "nom",        "prénom",      "nombre",   "apellido",     "apellidos",
        "nome",      "cognome",    "naam",        "voornaam", "achternaam"};
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < header.cells.size(); ++i)
    {
        if (Contains(headings, NameKey(header.cells[i])))
        {
            columns.push_back(i);
        }
    }
    return columns;
}

/// In any language, a first row is a header if it has a word where all others have a number or an address.
/// @return the columns that have neither; none if the first row is no header
std::vector<std::size_t>
ColumnsBelowUnknownHeader(const std::vector<TableRow>& rows)
{
    std::vector<std::size_t> columns;
    bool isHeader = false;
    for (std::size_t i = 0; rows.size() > 1 && i < rows[0].cells.size(); ++i)
    {
        const auto isNoName = [i](const TableRow& row) {
            return row.At(i).find_first_of("0123456789@") != std::string::npos;
        };
        if (!std::all_of(rows.begin() + 1, rows.end(), isNoName))
        {
            columns.push_back(i);
        }
        else if (!isNoName(rows[0]) && !rows[0].At(i).empty())
        {
            isHeader = true;
        }
    }
    return isHeader ? columns : std::vector<std::size_t>();
}

/// Comments, and the rows that Canvas adds to an exported gradebook.
bool
IsNoStudent(const TableRow& row)
{
    const auto& first = row.At(0);
    return first.starts_with('#') || first.starts_with("sep=") || first.starts_with("```") ||
           std::ranges::any_of(row.cells, [](const std::string& cell) {
               return Contains(
                   {"points possible", "student, test", "test student", "manual posting"},
                   NameKey(cell.substr(std::min(cell.size(), cell.find_first_not_of(' ')))));
           });
}

/// Whether a row has only a label such as "Total", and numbers. With any other word, it may be a
/// student of that name.
bool
IsTotal(const TableRow& row)
{
    auto words = row.cells;
    std::erase_if(words, [](const std::string& cell) {
        return cell.find_first_not_of("0123456789.,%- ") == std::string::npos;
    });
    return words.size() == 1 &&
           Contains(
               {"total", "totals", "grand total", "average", "gesamt", "summe", "totale", "totaal"},
               NameKey(words[0].substr(0, words[0].find_last_not_of(": ") + 1)));
}

/// @param columns empty: all
std::string
NameInRow(const TableRow& row, const std::vector<std::size_t>& columns)
{
    return columns.empty() ? output::Join(row.cells, " ")
                           : output::Join(columns, " ", [&](std::size_t i) {
                                 return i < row.cells.size() ? row.cells[i] : "";
                             });
}

/// On Linux, macOS and Windows. Browsers change other names when they save a file.
bool
IsFileName(const std::string& name)
{
    return !name.starts_with('.') && name.size() <= LONGEST_NAME &&
           name.find_first_of("/\\:*?\"<>|") == std::string::npos &&
           std::none_of(name.begin(), name.end(), [](unsigned char c) { return c < ' '; });
}

} // namespace

std::vector<std::string>
ReadStudentNames(const std::filesystem::path& file)
{
    auto rows = ReadTable(ReadInputFile(file), file.string());
    std::erase_if(rows, IsNoStudent);
    while (!rows.empty() && IsTotal(rows.back()))
    {
        rows.pop_back();
    }
    auto header = std::find_if(
        rows.begin(), rows.end(), [](const TableRow& row) { return !ColumnsOfNames(row).empty(); });
    const auto columns =
        header == rows.end() ? ColumnsBelowUnknownHeader(rows) : ColumnsOfNames(*header);
    header = header == rows.end() ? rows.begin() : header;
    std::vector<std::string> names;
    std::map<std::string, std::size_t> lines;
    for (auto row = columns.empty() ? rows.begin() : header + 1; row != rows.end(); ++row)
    {
        const auto name = NameInRow(*row, columns);
        const auto place = fmt::format("{}:{}: ", file.string(), row->line);
        if (name.empty() || !IsFileName(name))
        {
            throw InputError(place + "expected a name that is valid as a directory name, found " +
                             Quoted(name));
        }
        if (const auto [first, added] = lines.emplace(NameKey(name), row->line); !added)
        {
            throw InputError(fmt::format("{}expected each name once, but {} is also in line {}",
                                         place,
                                         Quoted(name),
                                         first->second));
        }
        names.push_back(name);
    }
    if (names.empty())
    {
        throw InputError(file.string(), Mismatch("one name per line", "none"));
    }
    return names;
}

} // namespace etcdlab::study
