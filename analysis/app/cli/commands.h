// SPDX-License-Identifier: GPL-2.0-only
// The commands of etcdlab, one file each. Each function adds a subcommand. Its callback does the
// work and throws on errors; main turns these into a line and an exit code.
#pragma once

#include "analysis/output/document.h"
#include "analysis/results/print-first.h"
#include "model/base/units.h"

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace etcdlab::app
{

void AddRunCommand(CLI::App& app);
void AddCompareCommand(CLI::App& app);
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

/// Write a document to standard output, and flush it.
void Print(const output::Document& document);

/// Write a warning to standard error.
void PrintWarning(const std::string& warning);

/// Add the option --set, which all commands that read scenarios have.
void AddSetOption(CLI::App& command, std::vector<std::string>& settings);

/// Add the flag --json. A command that has it prints its results with PrintJson, and nothing else on
/// standard output. Warnings and errors stay on standard error.
void AddJsonOption(CLI::App& command, bool& json);

/// Add the option --proxy-restart, which commands that compare clients have.
void AddProxyRestartOption(CLI::App& command, Duration& restart);

} // namespace etcdlab::app
