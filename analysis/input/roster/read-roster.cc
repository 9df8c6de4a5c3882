// SPDX-License-Identifier: GPL-2.0-only
// Reads a class list, as teachers type it or export it.
#include "analysis/input/name-key.h"
#include "analysis/input/roster/roster-checks.h"
#include "analysis/input/roster/roster.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/table.h"

#include <algorithm>
#include <set>

namespace etcdlab
{

namespace
{

/// In the form of CompactName.
const std::vector<std::string> NAME_HEADINGS = {"name",        "names",
                                                "student",     "students",
                                                "fullname",    "firstname",
                                                "lastname",    "givenname",
                                                "familyname",  "surname",
                                                "studentname", "vorname",
                                                "nachname",    "vollständigername",
                                                "nom",         "prénom",
                                                "nomcomplet",  "nomdefamille",
                                                "nombre",      "apellido",
                                                "apellidos",   "nombrecompleto",
                                                "nome",        "cognome",
                                                "naam",        "voornaam",
                                                "achternaam",  "όνομα",
                                                "επώνυμο",     "имя",
                                                "фамилия",     "фио",
                                                "姓名",        "氏名",
                                                "이름"};
const std::vector<std::string> ID_HEADINGS = {"id",
                                              "identifier",
                                              "idnumber",
                                              "studentid",
                                              "studentnumber",
                                              "userid",
                                              "username",
                                              "login",
                                              "email",
                                              "emailaddress",
                                              "mail",
                                              "sisuserid",
                                              "sisloginid",
                                              "integrationid",
                                              "rootaccount",
                                              "matrikelnummer"};

std::vector<std::size_t>
ColumnsCalled(const std::vector<std::string>& headings, const TableRow& header)
{
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < header.cells.size(); ++i)
    {
        if (Contains(headings, CompactName(header.cells[i])))
        {
            columns.push_back(i);
        }
    }
    return columns;
}

bool
HasDigitOrAddress(const std::string& cell)
{
    return cell.find_first_of("0123456789@") != std::string::npos;
}

/// The rows below the first, by what they have in a column. A new student may have no ID yet, so
/// empty cells do not count.
struct ColumnContent
{
    std::vector<TableRow> words;
    std::vector<TableRow> numbers; //!< Or email addresses.
};

ColumnContent
ContentOfColumn(const std::vector<TableRow>& rows, std::size_t column)
{
    ColumnContent content;
    for (auto row = rows.begin() + 1; row != rows.end(); ++row)
    {
        if (const auto& cell = row->At(column); !cell.empty())
        {
            (HasDigitOrAddress(cell) ? content.numbers : content.words).push_back(*row);
        }
    }
    return content;
}

/// In any language, a first row is a header if it has a word above a column of numbers or addresses.
/// @return the columns that have neither; none if the first row is no header
/// @throws InputError if a column may or may not have names
std::vector<std::size_t>
ColumnsBelowUnknownHeader(const std::filesystem::path& file, const std::vector<TableRow>& rows)
{
    std::vector<std::size_t> columns;
    std::optional<TableRow> odd;
    bool isHeader = false;
    for (std::size_t i = 0; rows.size() > 1 && i < rows[0].cells.size(); ++i)
    {
        const auto& heading = rows[0].At(i);
        const auto [words, numbers] = ContentOfColumn(rows, i);
        const bool hasMostlyNumbers = numbers.size() > words.size();
        isHeader =
            isHeader || (hasMostlyNumbers && !heading.empty() && !HasDigitOrAddress(heading));
        if (Contains(ID_HEADINGS, CompactName(heading)))
        {
            continue;
        }
        if (numbers.empty())
        {
            columns.push_back(i);
        }
        else if (!words.empty())
        {
            odd = hasMostlyNumbers ? words.front() : numbers.front();
        }
    }
    if (isHeader && odd)
    {
        RefuseRosterLine(file,
                         *odd,
                         "only words or only numbers in each column",
                         "use the headings \"Name\" and \"ID\", and remove other columns");
    }
    return isHeader ? columns : std::vector<std::size_t>();
}

/// Comments, and the rows that Canvas adds to an exported gradebook.
bool
IsNoStudent(const TableRow& row)
{
    const auto& first = row.At(0);
    const bool headsRowNumbers = first == "#" && !row.At(1).empty();
    const bool isComment = first.starts_with('#') && !headsRowNumbers;
    return isComment || first.starts_with("sep=") || first.starts_with("```") ||
           std::ranges::any_of(row.cells, [](const std::string& cell) {
               return Contains(
                   {"points possible", "student, test", "test student", "manual posting"},
                   NameKey(cell.substr(std::min(cell.size(), cell.find_first_not_of(' ')))));
           });
}

/// Whether a row has only a label such as "Total" or "Total: 2", and numbers. With any other word, it may be a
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
               NameKey(words[0].substr(0, words[0].find_last_not_of(": 0123456789") + 1)));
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

/// Move the header from the rows to the roster, and drop the titles above it.
/// @return the columns with names
std::vector<std::size_t>
TakeHeader(const std::filesystem::path& file, std::vector<TableRow>& rows, Roster& roster)
{
    const auto firstWith = [&rows](const auto& headings) {
        return std::ranges::find_if(
            rows, [&](const auto& row) { return !ColumnsCalled(headings, row).empty(); });
    };
    auto header = std::min(firstWith(NAME_HEADINGS), firstWith(ID_HEADINGS));
    const bool isKnown = header != rows.end();
    header = isKnown
                 ? header
                 : std::ranges::find_if(rows, [](const auto& row) { return !row.At(1).empty(); });
    // A title such as "Students" can look like a header.
    while (isKnown && header + 1 != rows.end() &&
           !ColumnsCalled(NAME_HEADINGS, header[1]).empty() && header->At(1).empty())
    {
        ++header;
    }
    auto names = isKnown ? ColumnsCalled(NAME_HEADINGS, *header) : std::vector<std::size_t>();
    if (names.empty())
    {
        names = ColumnsBelowUnknownHeader(file, {header, rows.end()});
        std::set<std::string> distinct;
        std::for_each(
            header, rows.end(), [&](const auto& row) { distinct.insert(NameInRow(row, names)); });
        // One namesake must not change how the others are called.
        if (isKnown && 2 * (std::ssize(distinct) - 1) < rows.end() - header)
        {
            names.clear(); // such as a group next to the IDs
        }
    }
    if (!isKnown && !names.empty())
    {
        RequireHeadingWord(file, *header);
    }
    if (isKnown || !names.empty())
    {
        RequireTitles(file, {rows.begin(), header}, *header);
        roster.header = *header;
        rows.erase(rows.begin(), header + 1);
        std::erase_if(rows,
                      [&roster](const auto& row) { return row.cells == roster.header.cells; });
    }
    return names;
}

CoursePlatform
PlatformOfHeader(const TableRow& header)
{
    const auto hasBoth = [&header](const char* a, const char* b) {
        return Contains(header.cells, a) && Contains(header.cells, b);
    };
    return hasBoth("Identifier", "Last modified (grade)") ? CoursePlatform::MOODLE
           : hasBoth("ID", "Section") && Contains({"Student", "LastName"}, header.At(0))
               ? CoursePlatform::CANVAS
               : CoursePlatform::NONE;
}

/// Those under a known heading come first. No other row has a say, so that a class can grow.
std::vector<std::size_t>
IdColumnsOfRow(const Roster& roster, const TableRow& row)
{
    auto ids = ColumnsCalled(ID_HEADINGS, roster.header);
    for (std::size_t i = 0; roster.platform != CoursePlatform::CANVAS && i < row.cells.size(); ++i)
    {
        if (LooksLikeId(row.cells[i]))
        {
            ids.push_back(i);
        }
    }
    return ids;
}

Student
StudentInRow(const Roster& roster,
             const TableRow& row,
             const std::vector<std::size_t>& names,
             const std::vector<std::size_t>& ids)
{
    const bool hasHeader = !roster.header.cells.empty();
    Student student{.name = hasHeader && names.empty() ? "" : NameInRow(row, names), .row = row};
    // Students do not know the platform's own number.
    const auto internal =
        roster.platform == CoursePlatform::NONE
            ? ""
            : roster.Cell(student, roster.platform == CoursePlatform::MOODLE ? "Identifier" : "ID");
    student.platformId = internal.substr(internal.find_last_not_of("0123456789") + 1);
    for (const auto column : ids)
    {
        student.ids.push_back(row.At(column) == internal ? "" : row.At(column));
    }
    if (!hasHeader && !ids.empty())
    {
        student.ids.push_back(output::Join(
            row.cells, " ", [](const auto& cell) { return LooksLikeId(cell) ? "" : cell; }));
    }
    std::erase_if(student.ids, [](const auto& id) { return CompactName(id).empty(); }); // or "-"
    if (student.name.empty())
    {
        student.name = student.ids.empty() ? internal : student.ids.front();
    }
    return student;
}

} // namespace

Roster
ReadRoster(const std::filesystem::path& file)
{
    auto rows = ReadTable(ReadInputFile(file), file.string());
    const auto lines = rows;
    std::erase_if(rows, IsNoStudent);
    while (!rows.empty() && IsTotal(rows.back()))
    {
        rows.pop_back();
    }
    Roster roster;
    const auto names = TakeHeader(file, rows, roster);
    if (rows.empty())
    {
        throw InputError(file.string(), Mismatch("one name per line", "none"));
    }
    roster.platform = PlatformOfHeader(roster.header);
    std::set<std::size_t> columns(names.begin(), names.end());
    for (const auto& row : rows)
    {
        const auto ids = IdColumnsOfRow(roster, row);
        columns.insert(ids.begin(), ids.end());
        roster.students.push_back(StudentInRow(roster, row, names, ids));
    }
    if (!roster.header.cells.empty())
    {
        roster.columns.assign(columns.begin(), columns.end());
    }
    RequireOnlyStudents(file, roster, lines);
    return roster;
}

} // namespace etcdlab
