// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/lab-directories.h"

#include "analysis/results/text.h"
#include "analysis/study/lab/class-marks.h"
#include "analysis/study/lab/editions.h"
#include "analysis/study/lab/handed-in.h"
#include "analysis/study/lab/typed-answers.h"
#include "model/base/errors.h"

#include <cerrno> // program_invocation_name
#include <fstream>
#include <iostream>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;

/// In an exam: what is there, and not whether it is right.
void
SayWhatIsHandedIn(const LabOptions& options, const Lab& lab, const HandedIn& work)
{
    if (!lab.questions.empty())
    {
        auto answers = ReadAnswers(lab, work.Answers(lab), "answers.json");
        StudentsLab plain(lab, "", options.simulator);
        std::string flaws;
        for (const auto& mark : lab.marks)
        {
            const auto answer = answers.find(mark.answer);
            const auto flaw =
                answer == answers.end() ? "" : FlawOfAnswer(mark, answer->second, plain.Values());
            if (!flaw.empty())
            {
                flaws += "  " + mark.answer + ": " + flaw + "\n";
                answers.erase(answer);
            }
        }
        std::cout << answers.size() << " of " << lab.questions.size() << " questions are answered\n"
                  << flaws;
    }
    if (lab.wantsScenario)
    {
        work.OwnScenario(lab);
        std::cout << "scenario.json can be read\n";
    }
    std::cout << "This is an exam: the marks come later\n";
}

/// Whether a student is asked this mark's question for the first time. A file in his directory
/// keeps what he was asked. Where it cannot be written, he gets the reasons.
bool
IsFirstTry(const fs::path& directory, const std::string& what)
{
    const auto file = directory / ".asked";
    std::ifstream before(file);
    for (std::string line; std::getline(before, line);)
    {
        if (line == what)
        {
            return false;
        }
    }
    return static_cast<bool>(std::ofstream(file, std::ios::app) << what << "\n");
}

void
CheckOne(const LabOptions& options, const Lab& today)
{
    const auto path = options.WorkDirectory(today);
    if (!fs::exists(path))
    {
        throw InputError(path.string(),
                         "expected the directory with what is handed in, found none; " +
                             options.Command("start", today) + " makes one");
    }
    const HandedIn work(path);
    const auto lab = LabOfRelease(options.labs, today, work.Release());
    const auto owner = work.GivenTo();
    if (!options.word.empty() && SealOf(lab, owner.student, options.word) != owner.seal)
    {
        throw InputError("--word", path.string() + " was not given out with this word");
    }
    std::cout << lab.title << "\n";
    if (options.word.empty() && (owner.exam || !owner.seal.empty()))
    {
        SayWhatIsHandedIn(options, lab, work);
        return;
    }
    const auto student = options.student.empty() ? owner.student : options.student;
    StudentsLab own(lab, DrawnFrom(student, options.word), options.simulator);
    unsigned earned = 0;
    unsigned of = 0;
    bool asked = false;
    for (const auto& line : work.MarkedBy(own, lab))
    {
        const bool asks = !options.why && !owner.exam && !line.verdict.asks.empty() &&
                          IsFirstTry(path, line.what);
        std::cout << "  " << line.verdict.points << "/" << line.of << "  " << line.what << ": "
                  << (asks ? line.verdict.asks : line.verdict.says) << "\n";
        earned += line.verdict.points;
        of += line.of;
        asked = asked || asks;
    }
    std::cout << (asked ? "Try again. The next check tells the reasons.\n" : "") << earned << " of "
              << of << " points\n";
    if (earned < of)
    {
        throw PointsMissing();
    }
}

} // namespace

fs::path
LabOptions::WorkDirectory(const Lab& of) const
{
    return directory.empty() ? "results/" + of.name : directory;
}

std::string
LabOptions::Command(const char* what, const Lab& of) const
{
    return ShellWord(program_invocation_name) + " lab " +
           (labs.empty() ? "" : "--labs " + ShellWord(labs) + " ") + what + " " + of.name +
           (directory.empty() ? "" : " " + ShellWord(directory));
}

void
ListLabs(const LabOptions& options)
{
    for (const auto& lab : ReadLabs(options.labs))
    {
        const auto minutes =
            lab.minutes > 0 ? " (" + std::to_string(lab.minutes) + " minutes)" : "";
        std::cout << lab.name << "\n    " << lab.title << "\n"
                  << (lab.goal.empty() ? "" : "    " + lab.goal + minutes + "\n");
    }
}

void
CheckLab(const LabOptions& options)
{
    const auto labs = ReadLabs(options.labs);
    const auto& lab = FindLab(labs, options.lab);
    options.all.empty() ? CheckOne(options, lab) : CheckClass(options, lab);
}

} // namespace etcdlab
