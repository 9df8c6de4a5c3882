// SPDX-License-Identifier: GPL-2.0-only
// The commands of etcdlab, one file each. Each function adds a subcommand. Its callback does the
// work and throws on errors; main turns these into a line and an exit code.
#pragma once

#include "analysis/app/cli/help.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/output/renderers.h"
#include "analysis/study/batch/shorthand.h"
#include "model/base/units.h"

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace etcdlab::app
{

void AddInitCommand(CLI::App& app);
void AddCompletionCommand(CLI::App& app);
void AddRunCommand(CLI::App& app);
void AddCompareCommand(CLI::App& app);
void AddReviewCommand(CLI::App& app);
void AddCapacityCommand(CLI::App& app);
void AddReportCommand(CLI::App& app);
void AddLadderCommand(CLI::App& app);
void AddExplainCommand(CLI::App& app);
void AddCheckCommand(CLI::App& app);
void AddChangeCommand(CLI::App& app);
void AddListCommand(CLI::App& app);
void AddReproduceCommand(CLI::App& app);
void AddSchemaCommand(CLI::App& app);
void AddSwarmCommand(CLI::App& app);
void AddTrustCommand(CLI::App& app);
void AddFitCommand(CLI::App& app);
void AddSweepCommand(CLI::App& app);
void AddSensitivityCommand(CLI::App& app);
void AddPlotCommand(CLI::App& app);
void AddEmulateCommand(CLI::App& app);
void AddImportCommand(CLI::App& app);
void AddExploreCommand(CLI::App& app);
void AddExportCommand(CLI::App& app);
void AddMergeCommand(CLI::App& app);
void AddVerifyCommand(CLI::App& app);
void AddAdviseCommand(CLI::App& app);
void AddLabCommand(CLI::App& app);

/// Thrown if a lab's work lacks points. The output already says everything.
struct PointsMissing
{
};

/// Thrown if no scenario meets the objectives. Likewise.
struct ObjectivesMissed
{
};

/// What the scripts of `etcdlab completion` ask for: the candidates for the last of these words.
void PrintCompletions(const CLI::App& app, const std::vector<std::string>& words);

/// The width is that of COLUMNS, or else of the terminal. Only a terminal gets colour, unless
/// NO_COLOR is set. @param stream a file descriptor
output::TerminalStyle StyleOf(int stream);

/// Write a document to standard output, and flush it.
void Print(const output::Document& document);

/// Print text that contains sums, "TOTAL = A + B". A sum that is too long continues below its first term.
void PrintSums(const std::string& text);

/// The last lines of an output: commands that follow from it. @param before labelled lines above them
void PrintNext(const std::vector<std::string>& commands,
               const std::vector<output::Field>& before = {});

/// Write a warning to standard error.
void PrintWarning(const std::string& warning);

/// For commands that show no other warning of a scenario: say if its quorums are not etcd's.
void PrintWarningOfQuorum(const Scenario& scenario);

/// An option that takes one value each time it is given.
CLI::Option* AddRepeatable(CLI::App& command,
                           const std::string& name,
                           std::vector<std::string>& values,
                           const std::string& description);

/// Let an option accept only these values, and show them in the help.
CLI::Option* Choices(CLI::Option* option, const std::vector<std::string>& values);

/// Add the required argument SCENARIO.
void AddScenarioArgument(CLI::App& command, std::string& file);

/// Add --rate, --duration, --concurrency and --fault. @return these options
std::vector<CLI::Option*> AddShorthandOptions(CLI::App& command, study::Shorthand& shorthand);

/// Read a scenario with what the options change. @throws InputError
Scenario ReadWithOptions(const std::string& file,
                         const std::vector<std::string>& settings,
                         const study::Shorthand& shorthand);

/// Add an option or argument that names where the command writes. Every other one that names a file
/// is an input, which the command cannot write to. @param type FILE, DIR or NAME
CLI::Option* AddOutputOption(CLI::App& command,
                             const std::string& name,
                             std::string& destination,
                             const std::string& description,
                             const std::string& type);

/// Add the flag --force, which commands that replace files have.
CLI::Option* AddForceOption(CLI::App& command);

/// Make a command and those below it call ProtectInput with each input on their command line.
void ProtectInputsOf(CLI::App& command);

void AddJobsOption(CLI::App& command, std::size_t& jobs);

/// Add the option --set, which all commands that read scenarios have.
void AddSetOption(CLI::App& command, std::vector<std::string>& settings);

/// Add the flag --json. A command that has it prints its results with PrintJson, and nothing else on
/// standard output. Warnings and errors stay on standard error.
void AddJsonOption(CLI::App& command, bool& json);
void AddDetailsOption(CLI::App& command, bool& details);
void AddObjectiveOption(CLI::App& command, std::vector<std::string>& objectives);
void AddByOption(CLI::App& command, std::string& metric);
void AddCompareOption(CLI::App& command, std::string& parameter);

/// Add the option --vary, whose ranges become lists of values.
CLI::Option* AddVaryOption(CLI::App& command, std::vector<std::string>& vary);

/// Add the option --proxy-restart, which commands that compare clients have.
void AddProxyRestartOption(CLI::App& command, Duration& restart);

} // namespace etcdlab::app
