// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/lab-report.h"

#include "analysis/output/text.h"

namespace etcdlab::report
{
namespace
{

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
AssignmentDocument(const study::Assignment& assignment, const study::LabOptions& options)
{
    const auto& [title, directory, students, made, checkCommand] = assignment;
    if (students == 0)
    {
        return {.headline = {title,
                             "The task is in " +
                                 (directory / (options.page ? "lab.html" : "README.md")).string()}};
    }
    if (!options.classPage.empty())
    {
        return {.headline = {title,
                             fmt::format("The page for the class of {} is {}",
                                         students,
                                         directory.string())},
                .remarks = {"To grade the unpacked submissions:\n    " + checkCommand}};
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
    Document document{.headline = {work.title}, .remarks = work.assumed};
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
    const auto late = output::Join(
        grades.rows, "; ", [](const auto& row) { return row.late ? row.student : ""; });
    notes += late.empty() ? "" : "Late: " + late + "\n";
    notes += grades.missing.empty() ? "" : "No grade: " + output::Join(grades.missing, "; ") + "\n";
    for (const auto& [file, reason] : grades.notGraded)
    {
        notes += "Not graded: " + (reason.starts_with(file) ? "" : file + ": ") + reason + "\n";
    }
    for (const auto& sentence : grades.assumed)
    {
        notes += sentence + "\n";
    }
    return {.parts = {{output::Table{.rows = table, .caption = grades.lab.title, .notes = notes}},
                      TextPart(marks)}};
}

std::string
UploadAdvice(const study::ClassGrades& grades)
{
    switch (grades.roster.platform)
    {
    case CoursePlatform::MOODLE:
        return "In the assignment in Moodle, choose \"Upload grading worksheet\".\n";
    case CoursePlatform::CANVAS:
        return fmt::format("In Canvas' gradebook, import it into an assignment of {} points.\n",
                           grades.lab.Points());
    default:
        return "";
    }
}

} // namespace etcdlab::report
