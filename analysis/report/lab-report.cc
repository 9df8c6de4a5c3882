// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/lab-report.h"

#include "analysis/output/text.h"
#include "analysis/results/result-tables.h"

namespace etcdlab::report
{
namespace
{

std::string
TextCell(const std::string& text)
{
    return CsvField(SpreadsheetText(text));
}

std::vector<std::string>
ReceiptLines(const study::ExamReceipt& receipt)
{
    std::vector<std::string> lines;
    if (receipt.questions > 0)
    {
        lines.push_back(fmt::format(
            "You have answered {} of {} questions.", receipt.answered, receipt.questions));
    }
    for (const auto& [answer, flaw] : receipt.flaws)
    {
        lines.push_back(fmt::format("  {}: {}", answer, flaw));
    }
    lines.emplace_back(receipt.hasScenario ? "scenario.json is readable." : "");
    lines.emplace_back("This is an exam, so it will be graded later.");
    return lines;
}

} // namespace

Document
LabsDocument(const std::vector<study::Lab>& labs)
{
    return {.parts = {TextPart(output::Join(labs, "\n", [](const study::Lab& lab) {
                const auto minutes =
                    lab.minutes > 0 ? fmt::format(" ({} minutes)", lab.minutes) : "";
                return lab.name + "\n  " + lab.title +
                       (lab.goal.empty() ? "" : "\n  " + lab.goal + minutes);
            }))}};
}

Document
AssignmentDocument(const study::Assignment& assignment, bool withPage)
{
    const auto& [title, directory, students, made, checkCommand] = assignment;
    if (students == 0)
    {
        return {.headline = {title,
                             "The task is in " +
                                 (directory / (withPage ? "lab.html" : "README.md")).string()}};
    }
    return {.headline = {title,
                         fmt::format("Created directories for {} of {} students in {}{}",
                                     made,
                                     students,
                                     directory.string(),
                                     made < students ? "; the others already have one" : "")},
            .remarks = {"To grade them:\n    " + checkCommand}};
}

Document
CheckedWorkDocument(const study::CheckedWork& work)
{
    if (work.exam)
    {
        return {.headline = {work.title}, .remarks = ReceiptLines(*work.exam)};
    }
    Document document{.headline = {work.title}};
    for (const auto& line : work.lines)
    {
        document.remarks.push_back(
            fmt::format("  {}/{}  {}: {}", line.points, line.of, line.what, line.says));
    }
    document.remarks.emplace_back(work.asked ? "Try again. The next check will explain the results."
                                             : "");
    document.remarks.push_back(fmt::format("{} of {} points", work.points, work.of));
    return document;
}

Document
ClassDocument(const study::ClassGrades& grades)
{
    Rows table = {{"student"}};
    std::string marks;
    for (std::size_t i = 0; i < grades.lab.marks.size(); ++i)
    {
        table.front().push_back(std::to_string(i + 1));
        marks += fmt::format(
            "{}: {} ({})\n", i + 1, grades.lab.marks[i].what, grades.lab.marks[i].points);
    }
    table.front().emplace_back("points");
    std::string notes;
    for (const auto& row : grades.rows)
    {
        auto& cells = table.emplace_back(std::vector{row.student});
        for (const auto points : row.points)
        {
            cells.push_back(std::to_string(points));
        }
        cells.push_back(std::to_string(row.Points()));
        notes += row.notes.empty() ? "" : row.student + ": " + output::Join(row.notes, "; ") + "\n";
    }
    return {.parts = {{output::Table{.rows = table, .caption = grades.lab.title, .notes = notes}},
                      TextPart(marks)}};
}

std::string
ClassCsv(const study::ClassGrades& grades)
{
    std::string csv = "student";
    unsigned all = 0;
    for (const auto& mark : grades.lab.marks)
    {
        csv += "," + TextCell(mark.what);
        all += mark.points;
    }
    csv += ",points,of,note,reasons\n";
    for (const auto& row : grades.rows)
    {
        csv += TextCell(row.student);
        for (const auto points : row.points)
        {
            csv += "," + std::to_string(points);
        }
        csv += fmt::format(",{},{},{},{}\n",
                           row.Points(),
                           all,
                           TextCell(output::Join(row.notes, "; ")),
                           TextCell(output::Join(row.reasons, "; ")));
    }
    return csv;
}

} // namespace etcdlab::report
