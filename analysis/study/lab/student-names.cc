// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/student-names.h"

#include "analysis/results/name-key.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/table.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// File names have 255 bytes, and the page adds to a name.
constexpr std::size_t LONGEST_NAME = 200;

std::vector<std::size_t>
ColumnsOfNames(const TableRow& header)
{
    const std::vector<std::string> headings = {"name",
                                               "names",
                                               "student",
                                               "students",
                                               "full name",
                                               "first name",
                                               "last name",
                                               "given name",
                                               "family name",
                                               "surname"};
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

/// @param columns empty: all
std::string
NameInRow(const TableRow& row, const std::vector<std::size_t>& columns)
{
    std::string name;
    for (std::size_t i = 0; i < row.cells.size(); ++i)
    {
        if ((columns.empty() || std::count(columns.begin(), columns.end(), i) > 0) &&
            !row.cells[i].empty())
        {
            name += (name.empty() ? "" : " ") + row.cells[i];
        }
    }
    return name;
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
    std::erase_if(rows, [](const TableRow& row) {
        return row.At(0).starts_with('#') || row.At(0).starts_with("sep=") ||
               row.At(0).starts_with("```");
    });
    const auto header = std::find_if(
        rows.begin(), rows.end(), [](const TableRow& row) { return !ColumnsOfNames(row).empty(); });
    const auto columns =
        header == rows.end() ? std::vector<std::size_t>() : ColumnsOfNames(*header);
    std::vector<std::string> names;
    std::map<std::string, std::size_t> lines;
    for (auto row = columns.empty() ? rows.begin() : header + 1; row != rows.end(); ++row)
    {
        const auto name = NameInRow(*row, columns);
        const auto place = file.string() + ":" + std::to_string(row->line) + ": ";
        if (name.empty() || !IsFileName(name))
        {
            throw InputError(place + "expected a name that a directory can have, found " +
                             Quoted(name));
        }
        if (const auto [first, added] = lines.emplace(NameKey(name), row->line); !added)
        {
            throw InputError(place + "expected each name once, found " + Quoted(name) +
                             " in line " + std::to_string(first->second) + ", too");
        }
        names.push_back(name);
    }
    if (names.empty())
    {
        throw InputError(file.string(), Mismatch("a name in each line", "none"));
    }
    return names;
}

} // namespace etcdlab
