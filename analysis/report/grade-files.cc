// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/grade-files.h"

#include "analysis/output/html.h"
#include "analysis/output/text.h"
#include "analysis/results/files/result-tables.h"
#include "model/base/json-text.h"

namespace etcdlab::report
{
namespace
{

using GradeCells = std::vector<std::pair<std::string, std::string>>; // with their headings

/// For the student, so it has none of the notes. It is never empty, which would erase a comment.
std::vector<std::string>
FeedbackLines(const study::ClassGrades& grades, const study::ClassRow& row)
{
    auto lines = row.reasons;
    lines.insert(lines.begin(), fmt::format("{} of {} points.", row.Points(), grades.lab.Points()));
    return lines;
}

/// Scaled to the assignment's maximum grade.
std::string
MoodleGrade(const study::ClassGrades& grades, const study::ClassRow& row)
{
    // Moodle's import takes 0 for "not modified" (mod/assign/feedback/offline/locallib.php). It
    // stores grades with five decimals (mod/assign/db/install.xml), so this one becomes 0.
    if (row.Points() == 0)
    {
        return "0.000001";
    }
    const auto maximum =
        grades.roster.Cell(grades.roster.students.at(row.position), "Maximum grade");
    const double most = std::strtod(output::WithDecimalPoint(maximum).c_str(), nullptr);
    return TrimmedNumber(row.Points() * (most > 0 ? most / grades.lab.Points() : 1), 2);
}

/// What the platform needs for an import.
GradeCells
ImportedCells(const study::ClassGrades& grades, const study::ClassRow& row)
{
    const auto& roster = grades.roster;
    const auto& student = roster.students.at(row.position);
    GradeCells cells;
    for (const auto column : roster.columns)
    {
        cells.emplace_back(roster.header.At(column), student.row.At(column));
    }
    if (cells.empty())
    {
        cells.emplace_back("student", row.student);
    }
    if (roster.platform ==
        CoursePlatform::MOODLE) // mod/assign/feedback/offline/importgradeslib.php
    {
        const auto modified = roster.Cell(student, "Last modified (grade)");
        cells.emplace_back("Grade", MoodleGrade(grades, row));
        cells.emplace_back("Last modified (grade)", modified == "-" ? "" : modified);
        cells.emplace_back("Feedback comments",
                           output::Join(FeedbackLines(grades, row), "<br>", EscapedHtml));
    }
    if (roster.platform == CoursePlatform::CANVAS) // lib/gradebook_importer.rb
    {
        cells.emplace_back("Section", roster.Cell(student, "Section"));
        cells.emplace_back(grades.lab.title, std::to_string(row.Points()));
    }
    return cells;
}

GradeCells
AllGradeCells(const study::ClassGrades& grades, const study::ClassRow& row)
{
    auto cells = ImportedCells(grades, row);
    // Canvas takes a column for an assignment unless its heading contains "Final Grade" or the like.
    const auto* suffix =
        grades.roster.platform == CoursePlatform::CANVAS ? " (not in Final Grade)" : "";
    const auto add = [&](const std::string& heading, const std::string& text) {
        cells.emplace_back(heading + suffix, text);
    };
    for (std::size_t i = 0; i < row.points.size(); ++i)
    {
        add(grades.lab.marks[i].what, std::to_string(row.points[i]));
    }
    add("points", std::to_string(row.Points()));
    add("of", std::to_string(grades.lab.Points()));
    add("note", output::Join(row.notes, "; "));
    add("reasons", output::Join(row.reasons, "; "));
    add("late", row.late ? "yes" : "");
    for (const auto& key : grades.lab.QuestionKeys())
    {
        if (std::ranges::count(grades.lab.marks, key, &study::LabMark::answer) == 0)
        {
            const auto answer = row.answers.contains(key) ? row.answers.at(key) : "";
            add(key, answer.is_string() ? answer.get<std::string>() : EncodeJson(answer));
        }
    }
    return cells;
}

std::string
GradeLine(const GradeCells& cells, bool headings)
{
    std::string line;
    for (const auto& [heading, text] : cells)
    {
        line += CsvField(SpreadsheetText(headings ? heading : text)) + ",";
    }
    line.back() = '\n';
    return line;
}

} // namespace

std::string
ClassCsv(const study::ClassGrades& grades)
{
    // Excel needs the byte order mark to read UTF-8, and Moodle skips it. Canvas can take it for a part
    // of the first heading, and then does not recognize "LastName" (lib/gradebook_importer.rb).
    const bool isMarked =
        !grades.roster.columns.empty() && grades.roster.platform != CoursePlatform::CANVAS;
    std::string csv = isMarked ? "\ufeff" : "";
    for (const auto& row : grades.rows)
    {
        const auto cells = AllGradeCells(grades, row);
        csv += (&row == grades.rows.data() ? GradeLine(cells, true) : "") + GradeLine(cells, false);
    }
    return csv;
}

nlohmann::ordered_json
ClassJson(const study::ClassGrades& grades)
{
    nlohmann::ordered_json json = {{"lab", grades.lab.name},
                                   {"release", grades.lab.release},
                                   {"of", grades.lab.Points()},
                                   {"assumed", grades.assumed},
                                   {"missing", grades.missing},
                                   {"not_graded", grades.notGraded},
                                   {"students", nlohmann::ordered_json::array()}};
    for (const auto& row : grades.rows)
    {
        std::map<std::string, std::string> ids;
        for (const auto column : grades.roster.columns)
        {
            ids[grades.roster.header.At(column)] =
                grades.roster.students.at(row.position).row.At(column);
        }
        json["students"].push_back({{"student", row.student},
                                    {"roster", ids},
                                    {"file", row.file},
                                    {"late", row.late},
                                    {"points", row.Points()},
                                    {"marks", row.points},
                                    {"reasons", row.reasons},
                                    {"notes", row.notes},
                                    {"answers", nlohmann::json(row.answers)}});
    }
    return json;
}

nlohmann::ordered_json
CheckedWorkJson(const study::CheckedWork& work)
{
    if (work.exam)
    {
        return {{"questions", work.exam->questions}, {"answered", work.exam->answered}};
    }
    nlohmann::ordered_json json = {
        {"points", work.points}, {"of", work.of}, {"assumed", work.assumed}};
    for (const auto& [points, of, what, says] : work.lines)
    {
        json["marks"].push_back(
            {{"what", what}, {"points", points}, {"of", of}, {"feedback", says}});
    }
    return json;
}

} // namespace etcdlab::report
