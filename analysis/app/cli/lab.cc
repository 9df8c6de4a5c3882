// SPDX-License-Identifier: GPL-2.0-only
// etcdlab lab: gives out exercises and marks them.
#include "analysis/app/cli/commands.h"
#include "analysis/app/server/built-page.h"
#include "analysis/report/grade-files.h"
#include "analysis/report/lab-report.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/lab/lab-directories.h"
#include "analysis/study/lab/labs.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "model/base/output-file.h"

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
        PrintWarning("without --word, students can grade this exam themselves");
    }
    Print(report::AssignmentDocument(assignment, options));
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
        options.json ? PrintJson(report::CheckedWorkJson(work))
                     : Print(report::CheckedWorkDocument(work));
        if (work.points < work.of)
        {
            throw PointsMissing();
        }
        return;
    }
    const auto grades = GradeClass(options, lab);
    options.json ? PrintJson(report::ClassJson(grades)) : Print(report::ClassDocument(grades));
    if (!options.csv.empty())
    {
        WriteOutput({options.csv, EditedByPeople}, report::ClassCsv(grades));
        (options.json ? std::cerr : std::cout) << "Grades and reasons: " << options.csv << "\n"
                                               << report::UploadAdvice(grades);
    }
}

} // namespace

void
AddLabCommand(CLI::App& app)
{
    auto options = std::make_shared<study::LabOptions>();
    options->simulator = study::Ns3Simulator();
    auto* command = AddCommand(
        app,
        {"lab",
         "Assign and grade exercises",
         {{"As a student", "etcdlab lab list"},
          {"", "etcdlab lab start 1"},
          {"", "etcdlab lab check 1"},
          {"As a teacher", "etcdlab lab start 1 --names roster.csv --class-page lab.html"},
          {"", "etcdlab lab check 1 --all download --names roster.csv --csv grades.csv"}}});
    command->require_subcommand(1);
    command->add_option("--labs", options->labs, "Directory with your own labs [the built-in ones]")
        ->type_name("DIR");

    auto* list =
        AddCommand(*command, {"list", "List the labs", {{"", "etcdlab lab list"}}})->fallthrough();
    list->callback([options] { Print(report::LabsDocument(study::ReadLabs(options->labs))); });

    const auto add = [&](CommandHelp help, const char* where) {
        auto* sub = AddCommand(*command, std::move(help))->fallthrough();
        sub->add_option("lab", options->lab, "The lab's number or name")
            ->type_name("LAB")
            ->required();
        sub->add_option("directory", options->directory, where)->type_name("DIR");
        sub->add_option("--student",
                        options->student,
                        "A student's name. Each student gets different numbers")
            ->type_name("NAME");
        sub->add_option("--word",
                        options->word,
                        "The teacher's secret, on which the numbers of an exam depend")
            ->type_name("SECRET");
        return sub;
    };
    auto* start = add({"start",
                       "Create a directory with a lab's task",
                       {{"", "etcdlab lab start 1"},
                        {"An exam for a class",
                         "etcdlab lab start 1 class --names names.txt --exam --word SECRET"}}},
                      "The directory to create [results/NAME]");
    start->get_option("directory")->group(OUTPUT_GROUP);
    start
        ->add_option("--names",
                     options->names,
                     "The roster: one name per line, or a table. Each student gets a directory")
        ->type_name("FILE")
        ->excludes("--student");
    start->get_option("--word")->needs(
        start->add_flag("--exam",
                        options->exam,
                        "Give no hints, and do not let `lab check` show the right answers"));
    const auto* page = start->add_flag("--page")->description(
        "Also write lab.html, in which students solve the lab and save a file to submit");
    AddOutputOption(
        *start,
        "--class-page",
        options->classPage,
        "Instead of directories, write one page in which students enter their name or ID",
        "FILE")
        ->needs("--names")
        ->excludes("directory");
    AddForceOption(*start)->needs("--class-page");
    start->callback([options, page] {
        if (page->as<bool>() || !options->classPage.empty())
        {
            options->page = [](const Scenario& given, const nlohmann::ordered_json& task) {
                return BuiltPage(given, {}, task);
            };
        }
        StartLabCommand(*options);
    });

    auto* check = add(
        {"check",
         "Grade a submission",
         {{"", "etcdlab lab check 1"},
          {"A whole class",
           "etcdlab lab check 1 --all download --names roster.csv --csv grades.csv"}},
         "The exit code is 0 if all points were earned, and 4 if not. With --all it is always 0."},
        "The directory with the answers, or the file that lab.html saved [results/NAME]");
    check->add_flag(
        "--why", options->why, "Explain wrong answers at once, instead of giving a hint first");
    check
        ->add_option("--all",
                     options->all,
                     "Grade the class in this directory, such as a download from Moodle or Canvas")
        ->type_name("DIR");
    AddOutputOption(*check,
                    "--csv",
                    options->csv,
                    "With --all: write the grades and their reasons to this file",
                    "FILE");
    AddForceOption(*check);
    check
        ->add_option(
            "--names", options->names, "With --all: the roster, whose IDs the CSV file keeps")
        ->type_name("FILE")
        ->needs("--all");
    AddJsonOption(*check, options->json);
    check->callback([options] { CheckLabCommand(*options); });
}

} // namespace etcdlab::app
