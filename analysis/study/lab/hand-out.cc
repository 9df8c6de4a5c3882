// SPDX-License-Identifier: GPL-2.0-only
// Hands a lab out: a directory for a student, or one for each of a class.
#include "analysis/results/text.h"
#include "analysis/study/lab/handed-in.h"
#include "analysis/study/lab/lab-directories.h"
#include "analysis/study/lab/lab-mistakes.h"
#include "analysis/study/lab/student-names.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <cerrno> // program_invocation_name
#include <iostream>

namespace etcdlab
{

namespace
{

bool
HasWork(const std::filesystem::path& directory)
{
    return exists(directory) && (!is_directory(directory) || !is_empty(directory));
}

void
HandOut(const LabOptions& options, const Lab& lab)
{
    const auto directory = options.WorkDirectory(lab);
    const auto program = ShellWord(program_invocation_name);
    const auto run = program + " run " + ShellWord(directory / "scenario.json") + " --out " +
                     ShellWord(directory / "results");
    StudentsLab own(lab, DrawnFrom(options.student, options.word), options.simulator);
    auto files =
        own.Files({.program = program, .run = run, .check = options.Command("check", lab)});
    const auto owner =
        OwnerJson({options.student, options.exam, SealOf(lab, options.student, options.word)});
    if (!options.student.empty() || options.exam)
    {
        files["student.json"] = owner.dump(2) + "\n";
    }
    if (options.page)
    {
        auto task = PageTask(lab, own.Values());
        task["hand_in"] = owner;
        task["hand_in"]["release"] = ETCDLAB_VERSION;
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
void
HandOutToClass(const LabOptions& options, const Lab& lab)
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
            HandOut(own, lab);
            ++made;
        }
    }
    auto check = options;
    check.directory.clear();
    std::cout << lab.title << "\n"
              << made << " of " << names.size() << " students have a new directory in "
              << all.string() << (made < names.size() ? "; the others keep theirs" : "")
              << "\nTo mark them: " << check.Command("check", lab) << " --all " << ShellWord(all)
              << (options.word.empty() ? "" : " --word YOUR-WORD") << "\n";
}

} // namespace

void
StartLab(const LabOptions& options)
{
    const auto labs = ReadLabs(options.labs);
    auto lab = FindLab(labs, options.lab);
    RefuseMistakes(lab, labs);
    if (options.exam)
    {
        lab.hints.clear();
    }
    if (options.exam && options.word.empty())
    {
        std::cerr << "etcdlab: warning: without --word, students can mark this exam themselves\n";
    }
    if (!options.names.empty())
    {
        HandOutToClass(options, lab);
        return;
    }
    const auto directory = options.WorkDirectory(lab);
    if (HasWork(directory))
    {
        throw InputError(directory.string(),
                         Mismatch("a new or an empty directory", "one with work in it"));
    }
    HandOut(options, lab);
    std::cout << lab.title << "\nThe task is in "
              << (directory / (options.page ? "lab.html" : "README.md")).string() << "\n";
}

} // namespace etcdlab
