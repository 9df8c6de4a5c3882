// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/lab/lab-directories.h"

#include "analysis/lab/editions.h"
#include "analysis/lab/labs.h"
#include "analysis/process/worker-pool.h"
#include "analysis/results/name-key.h"
#include "analysis/results/text.h"
#include "analysis/sweep/run-row.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"

#include <algorithm>
#include <cerrno> // program_invocation_name
#include <iostream>
#include <thread>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;
using Json = nlohmann::json;

fs::path
WorkDirectory(const LabOptions& options, const Lab& lab)
{
    return options.directory.empty() ? "results/" + lab.name : options.directory;
}

/// A command for a lab that works in the current directory with the current options.
std::string
CommandFor(const LabOptions& options, const char* what, const Lab& lab)
{
    return ShellWord(program_invocation_name) + " lab " +
           (options.labs.empty() ? "" : "--labs " + ShellWord(options.labs) + " ") + what + " " +
           lab.name + (options.directory.empty() ? "" : " " + ShellWord(options.directory));
}

/// Whose work a directory has, and whether it was given out for an exam: student.json.
struct Owner
{
    std::string student;
    bool exam = false;
};

Owner
OwnerOf(const fs::path& directory)
{
    const auto path = directory / "student.json";
    if (!fs::exists(path))
    {
        return {};
    }
    const auto document = ParseDocument(ReadInputFile(path), path.string());
    const auto& json = document.value;
    if (!json.is_object() || !json.value("student", Json("")).is_string() ||
        !json.value("exam", Json(false)).is_boolean())
    {
        document.Fail("", "expected {\"student\": \"…\", \"exam\": false}, found " + Found(json));
    }
    return {json.value("student", ""), json.value("exam", false)};
}

std::vector<StudentsLab::Line>
Marked(const LabOptions& options,
       const Lab& lab,
       const std::string& student,
       const fs::path& directory)
{
    return StudentsLab(lab, student, options.simulate)
        .Check([&] { return ReadInputFile(directory / "answers.json"); },
               [&] { return ReadScenarioFile(directory / "scenario.json", lab.settings); });
}

struct Total
{
    unsigned earned = 0;
    unsigned of = 0;

    explicit Total(const std::vector<StudentsLab::Line>& lines)
    {
        for (const auto& line : lines)
        {
            earned += line.verdict.points;
            of += line.of;
        }
    }
};

/// In an exam: what is there, and not whether it is right.
void
SayWhatIsHandedIn(const LabOptions& options, const Lab& lab, const fs::path& directory)
{
    if (!lab.questions.empty())
    {
        auto answers = ReadAnswers(lab, ReadInputFile(directory / "answers.json"), "answers.json");
        StudentsLab plain(lab, "", options.simulate);
        const auto values = [&](const LabValue& value) { return plain.Value(value); };
        std::string flaws;
        for (const auto& mark : lab.marks)
        {
            const auto answer = answers.find(mark.answer);
            const auto flaw =
                answer == answers.end() ? "" : FlawOfAnswer(mark, answer->second, values);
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
        ReadScenarioFile(directory / "scenario.json");
        std::cout << "scenario.json can be read\n";
    }
    std::cout << "This is an exam: the marks come later\n";
}

void
CheckOne(const LabOptions& options, const Lab& today)
{
    const auto directory = WorkDirectory(options, today);
    const auto lab = LabOfRelease(options.labs, today, ReleaseOfWork(directory));
    if (!fs::is_directory(directory))
    {
        throw InputError(directory.string() +
                         ": expected the directory with what is handed in, found none; " +
                         CommandFor(options, "start", lab) + " makes one");
    }
    const auto owner = OwnerOf(directory);
    std::cout << lab.title << "\n";
    if (owner.exam)
    {
        SayWhatIsHandedIn(options, lab, directory);
        return;
    }
    const auto lines =
        Marked(options, lab, options.student.empty() ? owner.student : options.student, directory);
    for (const auto& line : lines)
    {
        std::cout << "  " << line.verdict.points << "/" << line.of << "  " << line.what << ": "
                  << line.verdict.says << "\n";
    }
    const Total total(lines);
    std::cout << total.earned << " of " << total.of << " points\n";
    if (total.earned < total.of)
    {
        throw PointsMissing();
    }
}

/// The marks of one student in a class, as a process sends them.
Json
ClassRow(const LabOptions& options, const Lab& lab, const fs::path& directory)
{
    const auto student = directory.filename().string();
    Json row = {{"student", student}, {"note", ""}, {"marks", Json::array()}};
    std::string made;
    try
    {
        made = OwnerOf(directory).student;
    }
    catch (const InputError& error)
    {
        row["note"] = error.what();
    }
    // A file system may keep a name in another Unicode form than the one that drew the numbers.
    const bool own = made.empty() || NameKey(made) == NameKey(student);
    if (!own)
    {
        row["note"] = "was given out to " + made;
    }
    // Who has another one's directory has another one's numbers.
    for (const auto& line : Marked(options, lab, own ? made : student, directory))
    {
        row["marks"].push_back({line.verdict.points, line.what + ": " + line.verdict.says});
    }
    return row;
}

/// The release that handed out most directories of a class. No student chooses his own text.
std::string
ReleaseOfClass(const std::vector<fs::path>& directories)
{
    std::map<std::string, std::size_t> counts;
    std::string most = ETCDLAB_VERSION;
    for (const auto& directory : directories)
    {
        const auto release = ReleaseOfWork(directory);
        most = ++counts[release] > counts[most] ? release : most;
    }
    return most;
}

/// Mark each directory in a directory. It has the name of the student.
void
CheckAll(const LabOptions& options, const Lab& today)
{
    if (!fs::is_directory(options.all))
    {
        throw InputError("--all " + options.all +
                         ": expected a directory with one of each student");
    }
    std::vector<fs::path> directories;
    for (const auto& entry : fs::directory_iterator(options.all))
    {
        if (entry.is_directory())
        {
            directories.push_back(entry.path());
        }
    }
    std::sort(directories.begin(), directories.end());
    const auto lab = LabOfRelease(options.labs, today, ReleaseOfClass(directories));
    unsigned all = 0;
    std::vector<std::vector<std::string>> table = {{"student"}};
    std::string csv = "student";
    for (std::size_t i = 0; i < lab.marks.size(); ++i)
    {
        all += lab.marks[i].points;
        table.front().push_back(std::to_string(i + 1));
        csv += "," + CsvField(lab.marks[i].what);
    }
    table.front().emplace_back("points");
    csv += ",points,of,note,reasons\n";
    std::string notes;
    const auto add = [&](std::size_t number, const TaskResult& result) {
        const auto name = directories[number].filename().string();
        const bool done = result.end == TaskResult::End::DONE;
        const auto row = done ? Json::parse(result.output)
                              : Json{{"note", "could not be marked: " + result.failure},
                                     {"marks", Json::array()}};
        auto& cells = table.emplace_back(std::vector{name});
        csv += CsvField(name);
        unsigned earned = 0;
        std::string reasons;
        for (std::size_t i = 0; i < lab.marks.size(); ++i)
        {
            const auto points = row["marks"].empty() ? 0U : row["marks"][i][0].get<unsigned>();
            earned += points;
            cells.push_back(std::to_string(points));
            csv += "," + cells.back();
            if (points < lab.marks[i].points && !row["marks"].empty())
            {
                reasons += (reasons.empty() ? "" : "; ") + row["marks"][i][1].get<std::string>();
            }
        }
        cells.push_back(std::to_string(earned));
        const auto note = row["note"].get<std::string>();
        csv += "," + cells.back() + "," + std::to_string(all) + "," + CsvField(note) + "," +
               CsvField(reasons) + "\n";
        notes += note.empty() ? "" : name + ": " + note + "\n";
        return true;
    };
    TryPlace(options.csv);
    RunInProcesses(
        directories.size(),
        std::max(1U, std::thread::hardware_concurrency()),
        {},
        [&](std::size_t number) { return ClassRow(options, lab, directories[number]).dump(); },
        add);
    std::cout << lab.title << "\n" << AlignedColumns(table, 1) << notes;
    for (std::size_t i = 0; i < lab.marks.size(); ++i)
    {
        std::cout << (i == 0 ? "\n" : "") << i + 1 << ": " << lab.marks[i].what << " ("
                  << lab.marks[i].points << ")\n";
    }
    if (!options.csv.empty())
    {
        WriteFileAtomically(options.csv, csv);
        std::cout << "Table with the reasons: " << options.csv << "\n";
    }
}

} // namespace

void
ListLabs(const LabOptions& options)
{
    for (const auto& lab : ReadLabs(options.labs))
    {
        std::cout << lab.name << "\n    " << lab.title << "\n";
    }
}

void
StartLab(const LabOptions& options)
{
    const auto labs = ReadLabs(options.labs);
    const auto& lab = FindLab(labs, options.lab);
    const auto directory = WorkDirectory(options, lab);
    if (fs::exists(directory) && (!fs::is_directory(directory) || !fs::is_empty(directory)))
    {
        throw InputError(directory.string() +
                         ": expected a new or an empty directory, found one with work in it");
    }
    const auto program = ShellWord(program_invocation_name);
    const auto run = program + " run " + ShellWord(directory / "scenario.json") + " --out " +
                     ShellWord(directory / "results");
    auto files =
        StudentsLab(lab, options.student, options.simulate)
            .Files({.program = program, .run = run, .check = CommandFor(options, "check", lab)});
    if (!options.student.empty() || options.exam)
    {
        files["student.json"] =
            nlohmann::ordered_json{{"student", options.student}, {"exam", options.exam}}.dump(2) +
            "\n";
    }
    if (options.exam)
    {
        files.erase("hints.md");
    }
    fs::create_directories(directory);
    for (const auto& [name, text] : files)
    {
        WriteFileAtomically(directory / name, text);
    }
    std::cout << lab.title << "\nThe task is in " << (directory / "README.md").string() << "\n";
}

void
CheckLab(const LabOptions& options)
{
    const auto labs = ReadLabs(options.labs);
    const auto& lab = FindLab(labs, options.lab);
    options.all.empty() ? CheckOne(options, lab) : CheckAll(options, lab);
}

} // namespace etcdlab
