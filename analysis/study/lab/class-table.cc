// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/class-table.h"

#include "analysis/results/name-key.h"
#include "analysis/results/text.h"
#include "model/base/file.h"

#include <algorithm>
#include <numeric>

namespace etcdlab
{

namespace
{

unsigned
PointsOf(const ClassRow& row)
{
    return std::accumulate(row.points.begin(), row.points.end(), 0U);
}

std::string
InOneCell(const std::vector<std::string>& texts)
{
    std::string cell;
    for (const auto& text : texts)
    {
        cell += (cell.empty() ? "" : "; ") + text;
    }
    return cell;
}

std::string
TextCell(const std::string& text)
{
    return CsvField(SpreadsheetText(text));
}

} // namespace

ClassTable::ClassTable(const Lab& lab, const std::vector<ClassRow>& rows)
    : m_lab(lab)
{
    for (const auto& row : rows)
    {
        Add(row);
    }
    for (auto& row : m_rows)
    {
        std::string sources;
        for (const auto& other : m_rows)
        {
            sources += HasCopied(row, other) ? (sources.empty() ? "" : " or ") + other.student : "";
        }
        if (!sources.empty())
        {
            row.notes.push_back("has the answers of " + sources + ", whose task they fit");
        }
    }
}

void
ClassTable::Add(ClassRow row)
{
    const auto twin = std::find_if(m_rows.begin(), m_rows.end(), [&](const ClassRow& other) {
        return NameKey(other.student) == NameKey(row.student);
    });
    const auto worth = [](const ClassRow& each) {
        return std::pair(!each.answers.empty(), PointsOf(each));
    };
    if (twin == m_rows.end())
    {
        m_rows.push_back(row);
    }
    else if (!twin->answers.empty() && !row.answers.empty())
    {
        row.notes.emplace_back("is in the table twice");
        m_rows.push_back(row);
    }
    else if (worth(row) > worth(*twin))
    {
        *twin = row;
    }
}

/// Whether all numbers of a student are another one's, and one of them is right only there.
bool
ClassTable::HasCopied(const ClassRow& row, const ClassRow& from) const
{
    bool fitsOnlyThere = false;
    for (std::size_t i = 0; i < m_lab.marks.size(); ++i)
    {
        const auto& mark = m_lab.marks[i];
        const auto own = row.answers.find(mark.answer);
        if (own == row.answers.end() || !AreSameNumber(mark, own->second, own->second))
        {
            continue; // no answer, or a word
        }
        const auto other = from.answers.find(mark.answer);
        if (other == from.answers.end() || !AreSameNumber(mark, own->second, other->second))
        {
            return false;
        }
        fitsOnlyThere = fitsOnlyThere || from.points[i] > row.points[i];
    }
    return fitsOnlyThere;
}

std::string
ClassTable::Text() const
{
    std::vector<std::vector<std::string>> table = {{"student"}};
    std::string marks;
    for (std::size_t i = 0; i < m_lab.marks.size(); ++i)
    {
        table.front().push_back(std::to_string(i + 1));
        marks += std::to_string(i + 1) + ": " + m_lab.marks[i].what + " (" +
                 std::to_string(m_lab.marks[i].points) + ")\n";
    }
    table.front().emplace_back("points");
    std::string notes;
    for (const auto& row : m_rows)
    {
        auto& cells = table.emplace_back(std::vector{row.student});
        for (const auto points : row.points)
        {
            cells.push_back(std::to_string(points));
        }
        cells.push_back(std::to_string(PointsOf(row)));
        notes += row.notes.empty() ? "" : row.student + ": " + InOneCell(row.notes) + "\n";
    }
    return m_lab.title + "\n" + AlignedColumns(table, 1) + notes + "\n" + marks;
}

std::string
ClassTable::Csv() const
{
    std::string csv = "student";
    unsigned all = 0;
    for (const auto& mark : m_lab.marks)
    {
        csv += "," + TextCell(mark.what);
        all += mark.points;
    }
    csv += ",points,of,note,reasons\n";
    for (const auto& row : m_rows)
    {
        csv += TextCell(row.student);
        for (const auto points : row.points)
        {
            csv += "," + std::to_string(points);
        }
        csv += "," + std::to_string(PointsOf(row)) + "," + std::to_string(all) + "," +
               TextCell(InOneCell(row.notes)) + "," + TextCell(InOneCell(row.reasons)) + "\n";
    }
    return csv;
}

} // namespace etcdlab
