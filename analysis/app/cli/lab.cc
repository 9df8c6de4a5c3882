// SPDX-License-Identifier: GPL-2.0-only
// etcdlab lab: gives out exercises and marks them.
#include "analysis/app/cli/commands.h"
#include "analysis/app/server/built-page.h"
#include "analysis/report/lab-report.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/lab/lab-directories.h"
#include "analysis/study/lab/labs.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "model/base/file.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{
namespace
{

void
StartLabCommand(const study::LabOptions& options)
{
    PrepareRuns();
    const auto assignment = StartLab(options);
    if (options.exam && options.word.empty())
    {
        PrintWarning("without --word, students can mark this exam themselves");
    }
    Print(report::AssignmentDocument(assignment, options.page != nullptr));
}

void
CheckLabCommand(const study::LabOptions& options)
{
    PrepareRuns();
    const auto labs = study::ReadLabs(options.labs);
    const auto& lab = FindLab(labs, options.lab);
    if (options.all.empty())
    {
        const auto work = CheckWork(options, lab);
        Print(report::CheckedWorkDocument(work));
        if (work.points < work.of)
        {
            throw PointsMissing();
        }
        return;
    }
    const auto grades = GradeClass(options, lab);
    Print(report::ClassDocument(grades));
    if (!options.csv.empty())
    {
        WriteFileAtomically(options.csv, report::ClassCsv(grades));
        std::cout << "Table with the reasons: " << options.csv << "\n";
    }
}

} // namespace

void
AddLabCommand(CLI::App& app)
{
    auto options = std::make_shared<study::LabOptions>();
    options->simulator = study::Ns3Simulator();
    auto* command = app.add_subcommand("lab", "Exercises that mark themselves");
    command->require_subcommand(1);
    command->add_option("--labs", options->labs, "directory of the labs [the shipped ones]");
    auto* list = command->add_subcommand("list", "What labs there are")->fallthrough();
    list->callback([options] { Print(report::LabsDocument(study::ReadLabs(options->labs))); });
    const auto add = [&](const char* name, const char* what, const char* where) {
        auto* sub = command->add_subcommand(name, what)->fallthrough();
        sub->add_option("lab", options->lab, "its number or name")->required();
        sub->add_option("directory", options->directory, where);
        sub->add_option("--student",
                        options->student,
                        "whose numbers: each student has others [the lab's own]");
        sub->add_option(
            "--word", options->word, "the teacher's secret, which is part of an exam's draw");
        return sub;
    };
    auto* start = add("start", "Make a directory with a lab's task", "to be made [results/NAME]");
    start
        ->add_option(
            "--names", options->names, "file with a name in each line: make a directory for each")
        ->excludes("--student");
    start->get_option("--word")->needs(start->add_flag(
        "--exam", options->exam, "no hints, and `lab check` does not say what is right"));
    start->add_flag_callback(
        "--page",
        [options] {
            options->page = [](const Scenario& given, const nlohmann::ordered_json& task) {
                return BuiltPage(given, {}, task);
            };
        },
        "also write lab.html: the task for a browser, which saves a file to hand in");
    start->callback([options] { StartLabCommand(*options); });
    auto* check = add(
        "check", "Mark what was handed in", "with the answers, or the page's file [results/NAME]");
    check->add_flag("--why", options->why, "tell the reasons at once, without asking first");
    check->add_option("--all", options->all, "mark each directory in this one, named by student");
    check->add_option("--csv", options->csv, "file for the table of --all, with the reasons");
    check->footer("Exit code 0 if all points are earned, 4 if not; with --all always 0.");
    check->callback([options] { CheckLabCommand(*options); });
    command->footer("  etcdlab lab list\n"
                    "  etcdlab lab start 1\n"
                    "  etcdlab lab check 1\n"
                    "  etcdlab lab start 1 class --names names.txt --page\n"
                    "  etcdlab lab check 1 --all class --csv marks.csv");
}

} // namespace etcdlab::app
