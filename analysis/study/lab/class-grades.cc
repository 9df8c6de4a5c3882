// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/class-grades.h"

#include "analysis/output/text.h"
#include "analysis/results/name-key.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/lab/lab-directories.h"
#include "analysis/study/lab/submission.h"
#include "analysis/study/lab/typed-answers.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <algorithm>
#include <numeric>

namespace etcdlab::study
{

namespace
{

/// What most of a class has. So no student chooses how he is marked.
template <class Property>
auto
MostOf(const std::vector<Submission>& all, Property property)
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

/// Nobody, if that cannot be read. The student's row says why.
Owner
OwnerOrNobody(const Submission& work)
{
    try
    {
        return work.GivenTo();
    }
    catch (const InputError&)
    {
        return {};
    }
}

/// With another word everybody would lose points.
void
RefuseWrongWord(const LabOptions& options, const Lab& lab, const std::vector<Submission>& all)
{
    const auto fits = [&](const Submission& work) {
        const auto owner = OwnerOrNobody(work);
        return owner.seal == ChecksumOf(lab, owner.student, options.word);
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

/// The name that drew a student's numbers. Notes what is odd about it.
/// @param byName whether the class has numbers of their own
std::string
NameOfDraw(
    const LabOptions& options, const Lab& lab, const Submission& work, bool byName, ClassRow& row)
{
    const auto owner = OwnerOrNobody(work);
    if (owner.student.empty())
    {
        if (byName)
        {
            row.notes.emplace_back("does not specify the student it was assigned to");
        }
        return byName ? work.Name() : "";
    }
    // A file system may keep a name in another Unicode form than the one that drew the numbers.
    if (NameKey(owner.student) != NameKey(work.Name()))
    {
        row.notes.push_back("was assigned to " + owner.student);
        return work.Name();
    }
    if (owner.seal != ChecksumOf(lab, owner.student, options.word))
    {
        row.notes.emplace_back("was not assigned with this word");
    }
    return owner.student;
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
RowOf(const LabOptions& options, const Lab& lab, const Submission& work, bool byName)
{
    ClassRow row{work.Name()};
    const auto student = NameOfDraw(options, lab, work, byName, row);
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
    if (!options.word.empty() && !NumbersFit(lab, row, own))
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
    const auto twin = std::find_if(rows.begin(), rows.end(), [&](const ClassRow& other) {
        return NameKey(other.student) == NameKey(row.student);
    });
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

/// Whether all numbers of a student are another one's, and one of them is right only there.
bool
HasCopied(const Lab& lab, const ClassRow& row, const ClassRow& from)
{
    bool fitsOnlyThere = false;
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
        fitsOnlyThere = fitsOnlyThere || from.points[i] > row.points[i];
    }
    return fitsOnlyThere;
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
                                ", and they match that student's variant of the task");
        }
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
    const auto all = std::filesystem::is_directory(options.all) ? Submission::AllIn(options.all)
                                                                : std::vector<Submission>();
    if (all.empty())
    {
        throw InputError("--all " + options.all,
                         "expected a directory with one submission per student");
    }
    const auto release = MostOf(all, [](const Submission& work) { return work.Release(); });
    const auto lab = LabOfRelease(options.labs, today, release);
    RefuseWrongWord(options, lab, all);
    const bool byName =
        MostOf(all, [](const Submission& work) { return !OwnerOrNobody(work).student.empty(); });
    TryPlace(options.csv);
    ClassGrades grades{lab};
    RunBatch(
        all.size(),
        {.jobs = DefaultJobs(), .seconds = 300}, // a student's scenario must not hold up the class
        [&](std::size_t number) {
            return nlohmann::ordered_json(nlohmann::json(RowOf(options, lab, all[number], byName)));
        },
        [&](std::size_t number, const TaskOutcome& run) {
            auto row = run.IsOk() ? nlohmann::json(run.value).get<ClassRow>()
                                  : ClassRow{.student = "",
                                             .points = std::vector<unsigned>(lab.marks.size()),
                                             .notes = {"could not be graded: " + run.reason}};
            row.student = all[number].Name(); // JSON cannot carry a name that is no UTF-8
            AddRow(grades.rows, std::move(row));
            return true;
        });
    NoteCopies(grades);
    return grades;
}

} // namespace etcdlab::study
