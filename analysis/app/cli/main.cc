// SPDX-License-Identifier: GPL-2.0-only
// etcdlab: a network simulation of an API server and its external etcd cluster.
#include "analysis/app/cli/commands.h"
#include "analysis/output/text.h"
#include "analysis/results/build-commit.h"
#include "analysis/results/summary.h"
#include "analysis/run/out-of-memory.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/document.h"
#include "model/base/nearest.h"
#include "model/base/output-file.h"
#include "model/base/progress-line.h"

#include <iostream>
#include <memory>
#include <utility>

namespace etcdlab::app
{
namespace
{

/// Exit codes. 0: success. 1: a correct command failed. 2: the input is wrong. 3: a promise of the
/// protocol was broken, which is a bug in etcdlab or a discovery. 4: a lab's work lacks points.
/// 5: no scenario meets the objectives.
constexpr int FAILED = 1;
constexpr int WRONG_INPUT = 2;
constexpr int VIOLATED = 3;
constexpr int POINTS_MISSING = 4;
constexpr int OBJECTIVES_MISSED = 5;

int
Complain(const std::exception& error, int code)
{
    std::cerr << "etcdlab: " << error.what() << "\n";
    return code;
}

std::string
VersionText()
{
    return std::string("etcdlab " ETCDLAB_VERSION " (commit ") + BuildCommit() + ")";
}

/// @throws InputError with the nearest command, if there is none of this name
const CLI::App&
CommandCalled(const CLI::App& parent, const std::string& name)
{
    std::vector<std::string> names;
    for (const auto* command : CommandsOf(parent))
    {
        if (names.emplace_back(command->get_name()) == name)
        {
            return *command;
        }
    }
    const auto nearest = Nearest(name, names);
    throw InputError(FullName(parent),
                     "unknown command " + Quoted(name) +
                         (nearest ? ": did you mean " + Quoted(*nearest) + "?"
                                  : " (see " + FullName(parent) + " --help)"));
}

void
PrintHelpOf(const CLI::App& command)
{
    std::cout << command.get_formatter()->make_help(&command, "", CLI::AppFormatMode::Normal);
}

void
AddHelpCommand(CLI::App& app)
{
    auto names = std::make_shared<std::vector<std::string>>();
    auto* help = AddCommand(app,
                            {"help",
                             "Show the examples and options of a command",
                             {{"", "etcdlab help run"}, {"", "etcdlab help lab check"}}});
    help->add_option("command", *names, "The command [none: list all commands]");
    help->callback([&app, names] {
        const auto* command = &std::as_const(app);
        for (const auto& name : *names)
        {
            command = &CommandCalled(*command, name);
        }
        PrintHelpOf(*command);
    });
}

void
AddVersionCommand(CLI::App& app)
{
    AddCommand(app, {"version", "Print the version", {{"", "etcdlab version"}}})->callback([] {
        std::cout << VersionText() << "\n";
    });
}

/// Declaring all options takes a tenth of a short run. So it stops at the command that is to run, unless
/// that is about the others.
void
AddCommands(CLI::App& app, std::string_view chosen)
{
    const std::vector<std::pair<const char*, std::vector<void (*)(CLI::App&)>>> groups = {
        {"Start",
         {AddInitCommand,
          AddImportCommand,
          AddListCommand,
          AddCheckCommand,
          AddChangeCommand,
          AddExploreCommand}},
        {"Simulate",
         {AddRunCommand,
          AddCompareCommand,
          AddReviewCommand,
          AddCapacityCommand,
          AddAdviseCommand}},
        {"Understand", {AddExplainCommand, AddLadderCommand, AddReportCommand, AddExportCommand}},
        {"Experiment",
         {AddSweepCommand,
          AddSensitivityCommand,
          AddPlotCommand,
          AddMergeCommand,
          AddVerifyCommand,
          AddFitCommand}},
        {"Validate", {AddReproduceCommand, AddEmulateCommand, AddTrustCommand, AddSwarmCommand}},
        {"Teach", {AddLabCommand}},
        {"Help", {AddHelpCommand, AddVersionCommand, AddSchemaCommand, AddCompletionCommand}}};
    for (const auto& [group, adders] : groups)
    {
        for (const auto add : adders)
        {
            add(app);
            auto* added = app.get_subcommands({}).back();
            added->group(group);
            if (added->get_name() == chosen && &group != &groups.back().first)
            {
                return;
            }
        }
    }
}

/// The innermost command that the command line names.
const CLI::App*
ChosenCommand(const CLI::App& app)
{
    const auto* command = &app;
    while (!command->get_subcommands().empty())
    {
        command = command->get_subcommands().front();
    }
    return command;
}

/// Say what is wrong with a command line, and suggest the nearest command or option.
[[noreturn]] void
RefuseArguments(const CLI::App& app, const CLI::ParseError& error)
{
    const auto* command = ChosenCommand(app);
    std::string reason = error.what();
    const auto unknown = app.remaining(true);
    const auto option =
        std::ranges::find_if(unknown, [](const auto& word) { return word.starts_with('-'); });
    if (!CommandsOf(*command).empty() && !unknown.empty() && !unknown.front().starts_with('-'))
    {
        CommandCalled(*command, unknown.front());
    }
    if (option != unknown.end())
    {
        std::vector<std::string> names;
        for (const auto* known : OptionsOf(*command))
        {
            names.push_back(known->get_name());
        }
        const auto name = option->substr(0, option->find('='));
        const auto nearest = Nearest(name, names);
        reason = "unknown option " + name + (nearest ? ": did you mean " + *nearest + "?" : "");
    }
    else if (!CommandsOf(*command).empty())
    {
        reason = "expected a command: " +
                 output::Join(CommandsOf(*command), ", ", [](const CLI::App* each) {
                     return each->get_name();
                 });
    }
    throw InputError("etcdlab", reason + " (see " + FullName(*command) + " --help)");
}

/// @return the exit code
int
ParseAndRun(CLI::App& app, int argc, char** argv)
{
    if (argc < 2)
    {
        PrintHelpOf(app);
        return WRONG_INPUT;
    }
    if (argv[1] == std::string_view("__complete"))
    {
        PrintCompletions(app, {argv + 2, argv + argc});
        return 0;
    }
    try
    {
        app.parse(argc, argv);
        return 0;
    }
    catch (const CLI::ParseError& error)
    {
        if (error.get_exit_code() != 0)
        {
            RefuseArguments(app, error);
        }
        return app.exit(error); // --help, --version
    }
}

/// Run the command in the arguments. @return the exit code
int
Execute(int argc, char** argv)
{
    CLI::App app("etcdlab simulates an etcd cluster and its Kubernetes API servers on ns-3. It "
                 "predicts latency, "
                 "throughput and failover time for your topology.",
                 "etcdlab");
    SetProgramHelp(app);
    app.require_subcommand(1);
    app.set_version_flag("--version", VersionText());
    AddCommands(app, argc > 1 ? argv[1] : "");
    ProtectInputsOf(app);
    try
    {
        return ParseAndRun(app, argc, argv);
    }
    catch (const FileInTheWay& error)
    {
        const bool hasForce = ChosenCommand(app)->get_option_no_throw("--force") != nullptr;
        std::cerr << error.what() << (hasForce ? ", or overwrite it with --force\n" : "\n");
        return WRONG_INPUT;
    }
    catch (const InputError& error)
    {
        std::cerr << error.what() << "\n"; // contains the file's name
        return WRONG_INPUT;
    }
    catch (const PointsMissing&)
    {
        return POINTS_MISSING;
    }
    catch (const ObjectivesMissed&)
    {
        return OBJECTIVES_MISSED;
    }
    catch (const Violation& error)
    {
        return Complain(error, VIOLATED);
    }
    catch (const OutOfMemory& error)
    {
        return Complain(error, FAILED);
    }
    catch (const std::bad_alloc&)
    {
        return Complain(std::runtime_error("out of memory"), FAILED);
    }
    catch (const std::exception& error)
    {
        return Complain(error, FAILED);
    }
}

} // namespace
} // namespace etcdlab::app

int
main(int argc, char** argv)
{
    using namespace etcdlab::app;
    etcdlab::ProgressLine::AlsoWithoutTerminal();
    const int code = Execute(argc, argv);
    if (!std::cout.flush() && code == 0)
    {
        return Complain(std::runtime_error("standard output cannot be written"), FAILED);
    }
    return code;
}
