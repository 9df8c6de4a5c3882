// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/class-grades.h"

#include "analysis/output/text.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/lab/download.h"
#include "analysis/study/lab/lab-directories.h"
#include "analysis/study/lab/typed-answers.h"
#include "model/base/errors.h"
#include "model/base/output-file.h"

#include <algorithm>
#include <numeric>

namespace etcdlab::study
{

namespace
{

/// What most of a class has. So no student chooses how he is marked.
template <class Property>
auto
MostOf(const std::vector<Upload>& all, Property property)
{
    auto most = property(all.front());
    std::map<decltype(most), std::size_t> counts;
    for (const auto& work : all)
    {
        const auto own = property(work);
        ++counts[own];
        most = counts[own] > counts[most] ? own : most;
    }
    return most;
}

/// The uploads that show how the lab was assigned, or all if none does.
std::vector<Upload>
WithAssignment(const std::vector<Upload>& all)
{
    auto complete = all;
    std::erase_if(complete, [](const Upload& work) {
        return work.owner.student.empty() && !Submission(work.path).NamesRelease();
    });
    return complete.empty() ? all : complete;
}

/// With another word everybody would lose points.
void
RefuseWrongWord(const LabOptions& options, const Lab& lab, const std::vector<Upload>& all)
{
    const auto fits = [&](const Upload& work) {
        return work.owner.seal == ChecksumOf(lab, work.owner.Key(), options.word);
    };
    if (options.word.empty() && !MostOf(all, fits))
    {
        throw InputError("--all " + options.all,
                         "this is an exam: specify the --word that it was assigned with");
    }
    if (std::none_of(all.begin(), all.end(), fits))
    {
        throw InputError("--word",
                         "no submission in " + options.all + " was assigned with this word");
    }
}

/// The Owner::Key that drew a student's numbers. Notes what is odd about it.
/// @param expected the key according to the roster; empty if the whole class has the same numbers
std::string
KeyOfDraw(const LabOptions& options,
          const Lab& lab,
          const Upload& upload,
          const std::string& expected,
          ClassRow& row)
{
    const auto& owner = upload.owner;
    if (!upload.takenFrom.empty())
    {
        row.notes.push_back("was assigned to " + upload.takenFrom);
        return expected;
    }
    if (owner.student.empty() && !expected.empty())
    {
        row.notes.emplace_back("does not specify the student it was assigned to");
        return expected;
    }
    if (upload.hasUnknownOwner)
    {
        row.notes.push_back("was assigned to " + Quoted(owner.student) +
                            ", which identifies no student of the roster");
    }
    if (owner.seal != ChecksumOf(lab, owner.Key(), options.word))
    {
        row.notes.emplace_back("was not assigned with this word");
    }
    return owner.Key();
}

/// Whether all numbers that a student gave are right for some task.
bool
NumbersFit(const Lab& lab, const ClassRow& row, StudentsLab& task)
{
    return std::all_of(lab.marks.begin(), lab.marks.end(), [&](const LabMark& mark) {
        return !row.answers.contains(mark.answer) || std::holds_alternative<std::string>(mark.is) ||
               Mark(mark, {.answers = row.answers}, task.Values()).points > 0;
    });
}

ClassRow
RowOf(const LabOptions& options, const Lab& lab, const Upload& upload, const std::string& expected)
{
    const Submission work(upload.path);
    ClassRow row;
    const auto student = KeyOfDraw(options, lab, upload, expected, row);
    StudentsLab own(lab, DrawnFrom(student, options.word), options.simulator);
    for (const auto& line : work.GradedBy(own, lab))
    {
        row.points.push_back(line.verdict.points);
        if (line.verdict.points < line.of)
        {
            row.reasons.push_back(line.what + ": " + line.verdict.says);
        }
    }
    try
    {
        if (!lab.questions.empty())
        {
            row.answers = ReadAnswers(lab, work.Answers(lab), "answers.json");
        }
        work.GivenTo();
        const auto given = row.notes.empty() ? work.Given(lab) : std::nullopt;
        if (const auto changes = given ? own.ForbiddenIn(*given) : ""; !changes.empty())
        {
            row.notes.push_back("changed the given scenario: " + changes);
        }
    }
    catch (const InputError& error)
    {
        row.notes.emplace_back(error.what());
    }
    if (!options.word.empty() && upload.owner.variant.empty() && !NumbersFit(lab, row, own))
    {
        StudentsLab wordless(lab, student, options.simulator);
        if (NumbersFit(lab, row, wordless))
        {
            row.notes.emplace_back(
                "has the answers to the variant of the task that is generated without the word");
        }
    }
    return row;
}

void
AddRow(std::vector<ClassRow>& rows, ClassRow row)
{
    const auto twin = std::ranges::find(rows, row.position, &ClassRow::position);
    const auto worth = [](const ClassRow& each) {
        return std::pair(!each.answers.empty(), each.Points());
    };
    if (twin == rows.end())
    {
        rows.push_back(row);
    }
    else if (!twin->answers.empty() && !row.answers.empty())
    {
        row.notes.emplace_back("appears twice in the table");
        rows.push_back(row);
    }
    else if (worth(row) > worth(*twin))
    {
        *twin = row;
    }
}

/// Whether all numbers of a student are another one's, and earn more points there.
bool
HasCopied(const Lab& lab, const ClassRow& row, const ClassRow& from)
{
    int gain = 0;
    for (std::size_t i = 0; i < lab.marks.size(); ++i)
    {
        const auto& mark = lab.marks[i];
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
        gain += static_cast<int>(from.points[i]) - static_cast<int>(row.points[i]);
    }
    return gain > 0;
}

void
NoteCopies(ClassGrades& grades)
{
    for (auto& row : grades.rows)
    {
        const auto sources = output::Join(grades.rows, " or ", [&](const ClassRow& other) {
            return HasCopied(grades.lab, row, other) ? other.student : "";
        });
        if (!sources.empty())
        {
            row.notes.push_back("has the answers of " + sources +
                                ", which fit that student's variant of the task better");
        }
    }
}

bool
IsFromPlatform(const Upload& upload)
{
    return upload.submitter.platform != CoursePlatform::NONE;
}

/// What the submissions and the roster leave open.
std::vector<std::string>
AssumedOfClass(const Download& download, const Lab& lab, bool byName)
{
    const auto& [roster, all, notGraded] = download;
    std::vector<std::string> assumed;
    if (!MostOf(all, [](const Upload& work) { return Submission(work.path).NamesRelease(); }))
    {
        assumed.push_back(AssumedEdition(lab, byName));
    }
    if (const auto count = std::ranges::count(all, false, &Upload::confirmed); count > 0)
    {
        assumed.push_back(
            fmt::format("{} of {} submissions are credited to the student whom they name, because "
                        "their path identifies no submitter in the roster (--names).",
                        count,
                        all.size()));
    }
    if (roster.platform != CoursePlatform::NONE && MostOf(all, [&download](const Upload& work) {
            return IsFromPlatform(work) && work.confirmed &&
                   work.submitter.platformId != download.roster.students[work.student].platformId;
        }))
    {
        assumed.emplace_back(
            "Students are matched by name, because the roster has other IDs than the download. To "
            "upload the grades, use the roster of this assignment.");
    }
    return assumed;
}

/// @param isListed whether the roster was given
ClassRow
WithOrigin(ClassRow row, const Upload& upload, const Roster& roster, bool isListed)
{
    const auto& student = roster.students[upload.student];
    row.student = isListed || IsFromPlatform(upload) || !upload.confirmed ? student.name
                                                                          : upload.submitter.name;
    row.position = upload.student;
    row.file = upload.path.string();
    // Moodle has it only in its worksheet (mod/assign/gradingtable.php).
    row.late =
        upload.submitter.late || roster.Cell(student, "Status").find(" late") != std::string::npos;
    return row;
}

/// Other processes read the submissions, so this one does not learn of their files otherwise.
void
ProtectUpload(const Upload& upload)
{
    ProtectInput(upload.path);
    std::error_code noDirectory;
    for (const auto& entry : std::filesystem::directory_iterator(upload.path, noDirectory))
    {
        ProtectInput(entry.path());
    }
}

} // namespace

unsigned
ClassRow::Points() const
{
    return std::accumulate(points.begin(), points.end(), 0U);
}

ClassGrades
GradeClass(const LabOptions& options, const Lab& today)
{
    const bool isListed = !options.names.empty();
    const auto download =
        ReadDownload(options.all, today, isListed ? ReadRoster(options.names) : Roster());
    const auto& all = download.uploads;
    if (all.empty())
    {
        const auto first = download.notGraded.begin();
        throw InputError("--all " + options.all,
                         "expected a directory with one submission per student" +
                             (download.notGraded.empty()
                                  ? std::string(", such as an unpacked download")
                                  : fmt::format(", but cannot grade any file in it ({}: {})",
                                                first->first.string(),
                                                first->second)));
    }
    std::ranges::for_each(all, ProtectUpload);
    const auto assigned = WithAssignment(all);
    const auto release =
        MostOf(assigned, [](const Upload& work) { return Submission(work.path).Release(); });
    const auto lab = LabOfRelease(options.labs, today, release);
    RefuseWrongWord(options, lab, assigned);
    const bool byName =
        MostOf(assigned, [](const Upload& work) { return !work.owner.student.empty(); });
    const bool byVariant =
        MostOf(assigned, [](const Upload& work) { return !work.owner.variant.empty(); });
    CheckOutputs({{options.csv, EditedByPeople}});
    ClassGrades grades{.lab = lab,
                       .roster = download.roster,
                       .notGraded = {download.notGraded.begin(), download.notGraded.end()},
                       .assumed = AssumedOfClass(download, lab, byName)};
    const auto& students = grades.roster.students;
    const RosterIndex index(grades.roster);
    RunBatch(
        all.size(),
        // A student's scenario must not hold up the class.
        {.jobs = DefaultJobs(), .seconds = 300, .title = "Grading"},
        [&](std::size_t number) {
            const auto student = all[number].student;
            const auto expected = byVariant ? index.VariantOf(student)
                                  : byName  ? students[student].name
                                            : "";
            return nlohmann::ordered_json(
                nlohmann::json(RowOf(options, lab, all[number], expected)));
        },
        [&](std::size_t number, const TaskOutcome& run) {
            if (run.IsOk())
            {
                AddRow(grades.rows,
                       WithOrigin(nlohmann::json(run.value), all[number], grades.roster, isListed));
            }
            else
            {
                grades.notGraded[all[number].path] = run.reason;
            }
            return true;
        });
    for (std::size_t i = 0; isListed && i < students.size(); ++i)
    {
        if (std::ranges::count(grades.rows, i, &ClassRow::position) == 0)
        {
            grades.missing.push_back(students[i].name);
        }
    }
    // A platform records who submitted what, and in its large classes a wrong answer often fits
    // another variant by coincidence.
    if (!byVariant && !MostOf(all, IsFromPlatform))
    {
        NoteCopies(grades);
    }
    return grades;
}

} // namespace etcdlab::study
