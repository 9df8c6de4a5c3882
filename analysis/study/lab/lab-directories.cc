// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/lab-directories.h"

#include "analysis/input/roster/roster.h"
#include "analysis/migrate/lab-editions.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/text.h"
#include "analysis/study/lab/lab-mistakes.h"
#include "analysis/study/lab/labs.h"
#include "analysis/study/lab/submission.h"
#include "analysis/study/lab/typed-answers.h"
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/document.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <map>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

/// The last of a student's files to be written: a directory that has it is complete.
constexpr const char* OWNER_FILE = "student.json";

/// Whether a directory has more than some of these files, as an interrupted `lab start` leaves them.
bool
HasWork(const fs::path& directory, const std::map<std::string, std::string>& files)
{
    if (!fs::is_directory(directory))
    {
        return fs::exists(directory);
    }
    return std::ranges::any_of(fs::directory_iterator(directory), [&files](const fs::path& path) {
        const auto name = path.filename().string();
        return files.contains(name) ? !HasContent(path, files.at(name)) : !name.starts_with('.');
    });
}

/// On Linux, macOS and Windows. Browsers change other names when they save a file.
bool
IsFileName(const std::string& name)
{
    constexpr std::size_t LONGEST = 200; // file names have 255 bytes, and the page adds to a name
    return !name.empty() && !name.starts_with('.') && name.size() <= LONGEST &&
           name.find_first_of("/\\:*?\"<>|") == std::string::npos &&
           std::none_of(name.begin(), name.end(), [](unsigned char c) { return c < ' '; });
}

nlohmann::ordered_json
AssignedTask(const LabOptions& options,
             const Lab& lab,
             StudentsLab& own,
             const nlohmann::ordered_json& owner)
{
    auto task = PageTask(lab, own.Values());
    task["scenario"] = ShortScenario(own.Given());
    task["hand_in"] = owner;
    task["hand_in"]["release"] = lab.release.empty() ? AssigningRelease() : lab.release;
    task["marked"] =
        !options.exam && options.labs.empty(); // a page can grade only the built-in labs
    return task;
}

/// Write the files that a directory lacks, unless it has work in it. @return whether any were written
bool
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
        files[OWNER_FILE] = EncodeJson(owner, {.indent = 2}) + "\n";
    }
    if (options.page)
    {
        files["lab.html"] = options.page(own.Given(), AssignedTask(options, lab, own, owner));
    }
    std::vector<OutputFile> missing;
    for (const auto& file : files)
    {
        if (!fs::exists(directory / file.first))
        {
            missing.insert(
                file.first == OWNER_FILE ? missing.begin() : missing.end(),
                {directory / file.first, EditedByPeople, [&file] { return file.second; }});
        }
    }
    if (missing.empty() || HasWork(directory, files))
    {
        return false;
    }
    WriteOutputs(missing);
    return true;
}

/// The page has what differs in each variant, and the hashes that select it. Their order is not the roster's.
void
WriteClassPage(const LabOptions& options, const Lab& lab, const Roster& roster)
{
    const OutputFile page{options.classPage, output::HTML_PAGE};
    CheckOutputs({page});
    StudentsLab plain(lab, "", options.simulator);
    auto common = AssignedTask(options, lab, plain, {});
    const RosterIndex index(roster);
    std::map<std::string, std::vector<std::string>> keys;
    for (const auto& [key, student] : index.All())
    {
        keys[index.VariantOf(student)].push_back(key);
    }
    for (const auto& [variant, ownKeys] : keys)
    {
        StudentsLab own(lab, DrawnFrom(variant, options.word), options.simulator);
        auto task =
            AssignedTask(options,
                         lab,
                         own,
                         OwnerJson({"", options.exam, ChecksumOf(lab, variant, options.word)}));
        task["hand_in"]["variant"] = variant;
        nlohmann::ordered_json differences = {{"keys", ownKeys}};
        for (const auto& [name, value] : task.items())
        {
            if (value != common[name])
            {
                differences[name] = value;
            }
        }
        common["variants"].push_back(differences);
    }
    WriteOutput(page, options.page(plain.Given(), common));
}

/// Directories with work in them stay, so the list may grow. @return how many are new
std::size_t
MakeDirectories(const LabOptions& options, const Lab& lab, const Roster& roster)
{
    for (const auto& student : roster.students)
    {
        if (!IsFileName(student.name))
        {
            throw InputError(
                fmt::format("{}:{}", options.names, student.row.line),
                Mismatch("a name that is valid as a directory name", Quoted(student.name)));
        }
    }
    std::size_t made = 0;
    for (const auto& student : roster.students)
    {
        auto own = options;
        own.student = student.name;
        own.directory = options.WorkDirectory(lab) / student.name;
        if (!fs::exists(fs::path(own.directory) / OWNER_FILE) && AssignLab(own, lab))
        {
            ++made;
        }
    }
    return made;
}

Assignment
AssignLabToClass(const LabOptions& options, const Lab& lab)
{
    const auto roster = ReadRoster(options.names);
    RequireDistinctStudents(options.names, roster, options.classPage.empty());
    auto check = options;
    check.directory.clear();
    const auto command = [&](const std::string& all) {
        return check.Command("check", lab) + " --all " + all +
               (options.word.empty() ? "" : " --word YOUR-WORD");
    };
    if (options.classPage.empty())
    {
        const auto all = options.WorkDirectory(lab);
        return {lab.title,
                all,
                roster.students.size(),
                MakeDirectories(options, lab, roster),
                command(ShellWord(all))};
    }
    WriteClassPage(options, lab, roster);
    return {lab.title,
            options.classPage,
            roster.students.size(),
            0,
            command("DOWNLOAD --names " + ShellWord(options.names) + " --csv grades.csv")};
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

Lab
LabOfRelease(const std::filesystem::path& labs, const Lab& lab, const std::string& release)
{
    const auto edition = FindLabEdition(LabsDirectory(labs), lab.name, release);
    auto handedOut =
        edition.file.empty() ? lab : ReadLab(ReadInputFile(edition.file), edition.file);
    std::ranges::copy(edition.settings, std::back_inserter(handedOut.settings));
    handedOut.release = release;
    handedOut.countsFailures = edition.countsFailures;
    return handedOut;
}

std::string
AssumedEdition(const Lab& lab, bool hasStudent)
{
    return fmt::format("Graded against the lab of etcdlab {}{}, because given.json{} missing. Work "
                       "that was assigned with other numbers needs the files from its directory.",
                       lab.release,
                       hasStudent ? "" : " with its default numbers",
                       hasStudent ? " is" : " and student.json are");
}

Assignment
StartLab(const LabOptions& options)
{
    const auto labs = ReadLabs(options.labs);
    auto lab = FindLab(labs, options.lab);
    if (const auto release = ReleaseOfCopy(LabsDirectory({}), lab.name, lab.file); !release.empty())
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
    if (!AssignLab(options, lab))
    {
        throw InputError(directory.string(),
                         Mismatch("a new or empty directory", "one that is not empty"));
    }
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
    if (!options.word.empty() && ChecksumOf(lab, owner.Key(), options.word) != owner.seal)
    {
        throw InputError("--word", path.string() + " was not assigned with this word");
    }
    if (options.word.empty() && (owner.exam || !owner.seal.empty()))
    {
        return {lab.title, ReceiptFor(options, lab, work)};
    }
    const auto student = options.student.empty() ? owner.Key() : options.student;
    StudentsLab own(lab, DrawnFrom(student, options.word), options.simulator);
    CheckedWork checked{lab.title};
    if (!work.NamesRelease())
    {
        checked.assumed.push_back(AssumedEdition(lab, !student.empty()));
    }
    for (const auto& line : work.GradedBy(own, lab))
    {
        const bool asks = !options.why && !options.json && !owner.exam &&
                          !line.verdict.asks.empty() && IsFirstTry(path, line.what);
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
