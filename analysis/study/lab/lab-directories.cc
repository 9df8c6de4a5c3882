// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/lab-directories.h"

#include "analysis/output/text.h"
#include "analysis/study/lab/lab-mistakes.h"
#include "analysis/study/lab/labs.h"
#include "analysis/study/lab/submission.h"
#include "analysis/study/lab/typed-answers.h"
#include "helper/scenario/document.h"
#include "helper/scenario/older-defaults.h"
#include "model/base/errors.h"
#include "model/base/file.h"
#include "model/base/json-text.h"
#include "model/base/versions.h"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <map>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

bool
HasWork(const std::filesystem::path& directory)
{
    return exists(directory) && (!is_directory(directory) || !is_empty(directory));
}

void
AssignLab(const LabOptions& options, const Lab& lab)
{
    const auto directory = options.WorkDirectory(lab);
    const auto program = ShellWord(program_invocation_name);
    const auto run = fmt::format("{} run {} --out {}",
                                 program,
                                 ShellWord(directory / "scenario.json"),
                                 ShellWord(directory / "results"));
    StudentsLab own(lab, DrawnFrom(options.student, options.word), options.simulator);
    auto files =
        own.Files({.program = program, .run = run, .check = options.Command("check", lab)});
    const auto owner =
        OwnerJson({options.student, options.exam, ChecksumOf(lab, options.student, options.word)});
    if (!options.student.empty() || options.exam)
    {
        files["student.json"] = EncodeJson(owner, {.indent = 2}) + "\n";
    }
    if (options.page)
    {
        auto task = PageTask(lab, own.Values());
        task["hand_in"] = owner;
        task["hand_in"]["release"] = lab.release.empty() ? AssigningRelease() : lab.release;
        task["marked"] = !options.exam && options.labs.empty(); // the page has the shipped labs
        files["lab.html"] = options.page(own.Given(), task);
    }
    create_directories(directory);
    for (const auto& [name, text] : files)
    {
        WriteFileAtomically(directory / name, text);
    }
}

/// Directories with work in them stay, so the list may grow.
Assignment
AssignLabToClass(const LabOptions& options, const Lab& lab)
{
    const auto names = ReadStudentNames(options.names);
    const auto all = options.WorkDirectory(lab);
    std::size_t made = 0;
    for (const auto& name : names)
    {
        auto own = options;
        own.student = name;
        own.directory = all / name;
        if (!HasWork(own.directory))
        {
            AssignLab(own, lab);
            ++made;
        }
    }
    auto check = options;
    check.directory.clear();
    return {lab.title,
            all,
            names.size(),
            made,
            fmt::format("{} --all {}{}",
                        check.Command("check", lab),
                        ShellWord(all),
                        options.word.empty() ? "" : " --word YOUR-WORD")};
}

ExamReceipt
ReceiptFor(const LabOptions& options, const Lab& lab, const Submission& work)
{
    ExamReceipt receipt{.questions = lab.questions.size(), .hasScenario = lab.wantsScenario};
    if (!lab.questions.empty())
    {
        auto answers = ReadAnswers(lab, work.Answers(lab), "answers.json");
        StudentsLab plain(lab, "", options.simulator);
        for (const auto& mark : lab.marks)
        {
            const auto answer = answers.find(mark.answer);
            const auto flaw =
                answer == answers.end() ? "" : FlawOfAnswer(mark, answer->second, plain.Values());
            if (!flaw.empty())
            {
                receipt.flaws.emplace_back(mark.answer, flaw);
                answers.erase(answer);
            }
        }
        receipt.answered = answers.size();
    }
    if (lab.wantsScenario)
    {
        work.OwnScenario(lab); // throws if it cannot be read
    }
    return receipt;
}

/// A lab's task and criteria, without the paths of its scenarios, which depend on where it is.
nlohmann::json
ContentOfLab(const fs::path& file)
{
    auto content = ParseDocument(ReadInputFile(file), file.string()).value.flatten();
    std::erase_if(content.get_ref<nlohmann::json::object_t&>(),
                  [](const auto& value) { return value.first.ends_with("/scenario"); });
    return content;
}

/// Teachers copy built-in labs. A copy from an earlier release needs that release's defaults.
/// @return the latest release with such a lab; empty if it is this one, or if there is none
std::string
ReleaseOfCopy(const Lab& lab)
{
    const auto content = ContentOfLab(lab.file);
    const auto hasCopy = [&](const fs::path& labs) {
        const auto file = labs / lab.name / "lab.json";
        return fs::exists(file) && ContentOfLab(file) == content;
    };
    std::optional<Release> latest;
    for (const auto& entry : fs::directory_iterator(LabsDirectory({})))
    {
        if (const auto release = ReleaseIn(entry.path().filename().string());
            release && hasCopy(entry))
        {
            latest = std::max(latest, release);
        }
    }
    return latest && !hasCopy(LabsDirectory({})) ? Format(*latest) : "";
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

} // namespace

std::string
ReleaseOfWork(const std::filesystem::path& directory)
{
    using Pointer = nlohmann::json::json_pointer;
    try
    {
        const auto given = ParseDocument(ReadInputFile(directory / "given.json"), "").value;
        if (given.contains("defaults") && given["defaults"].is_string())
        {
            const auto named = given["defaults"].get<std::string>();
            return ReleaseIn(named) ? named : AssigningRelease();
        }
        // Before 0.5.0 it names no release. Processors have had profiles since 0.4.0.
        if (given.contains(Pointer("/member/cpu/cores")))
        {
            return given.contains(Pointer("/member/cpu/profile")) ? "0.4.0" : "0.1.0";
        }
    }
    catch (const InputError&)
    {
        // The marks name what is wrong with the file, if they need it.
    }
    return AssigningRelease();
}

Lab
LabOfRelease(const std::filesystem::path& labs, const Lab& lab, const std::string& release)
{
    std::map<Release, std::filesystem::path> editions;
    for (const auto& entry : std::filesystem::directory_iterator(LabsDirectory(labs)))
    {
        const auto last = ReleaseIn(entry.path().filename().string());
        const auto file = entry.path() / lab.name / "lab.json";
        if (last && std::filesystem::exists(file))
        {
            editions[*last] = file;
        }
    }
    const auto handedOutBy = ReleaseIn(release).value();
    const auto edition = editions.lower_bound(handedOutBy);
    auto handedOut =
        edition == editions.end() ? lab : ReadLab(ReadInputFile(edition->second), edition->second);
    std::ranges::copy(SettingsOfRelease(release), std::back_inserter(handedOut.settings));
    handedOut.release = release;
    handedOut.countsFailures = handedOutBy >= Release{0, 4, 0};
    return handedOut;
}

Assignment
StartLab(const LabOptions& options)
{
    const auto labs = ReadLabs(options.labs);
    auto lab = FindLab(labs, options.lab);
    if (const auto release = ReleaseOfCopy(lab); !release.empty())
    {
        lab = LabOfRelease(options.labs, lab, release);
    }
    ValidateLab(lab, labs);
    if (options.exam)
    {
        lab.hints.clear();
    }
    if (!options.names.empty())
    {
        return AssignLabToClass(options, lab);
    }
    const auto directory = options.WorkDirectory(lab);
    if (HasWork(directory))
    {
        throw InputError(directory.string(),
                         Mismatch("a new or empty directory", "one that is not empty"));
    }
    AssignLab(options, lab);
    return {lab.title, directory};
}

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

CheckedWork
CheckWork(const LabOptions& options, const Lab& today)
{
    const auto path = options.WorkDirectory(today);
    if (!fs::exists(path))
    {
        throw InputError(path.string(),
                         "expected the directory of a submission, found none; " +
                             options.Command("start", today) + " creates one");
    }
    const Submission work(path);
    const auto lab = LabOfRelease(options.labs, today, work.Release());
    const auto owner = work.GivenTo();
    if (!options.word.empty() && ChecksumOf(lab, owner.student, options.word) != owner.seal)
    {
        throw InputError("--word", path.string() + " was not assigned with this word");
    }
    if (options.word.empty() && (owner.exam || !owner.seal.empty()))
    {
        return {lab.title, ReceiptFor(options, lab, work)};
    }
    const auto student = options.student.empty() ? owner.student : options.student;
    StudentsLab own(lab, DrawnFrom(student, options.word), options.simulator);
    CheckedWork checked{lab.title};
    for (const auto& line : work.GradedBy(own, lab))
    {
        const bool asks = !options.why && !owner.exam && !line.verdict.asks.empty() &&
                          IsFirstTry(path, line.what);
        checked.lines.push_back({line.verdict.points,
                                 line.of,
                                 line.what,
                                 asks ? line.verdict.asks : line.verdict.says});
        checked.points += line.verdict.points;
        checked.of += line.of;
        checked.asked = checked.asked || asks;
    }
    return checked;
}

} // namespace etcdlab::study
