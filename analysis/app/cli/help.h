// SPDX-License-Identifier: GPL-2.0-only
// The help texts: of the program, and of each command.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::app
{

struct Example
{
    std::string purpose;
    std::string command;
};

struct CommandHelp
{
    std::string name;
    std::string summary; //!< One line, for the list of commands.
    std::vector<Example> examples;
    std::string details = {};    //!< Paragraphs, which are wrapped.
    std::string_view input = {}; //!< Shows the format of its input, and is printed as it is.
};

/// The group of the options and arguments that name outputs. The help lists them separately.
inline const std::string OUTPUT_GROUP = "Output";

// The formats that several commands read.
extern const std::string_view SCENARIO_FORMAT;
extern const std::string_view RTT_TABLE_FORMAT;

/// Add a subcommand with its help. An option's value is shown by its type name, such as FILE, DIR
/// or a|b for choices, which shell completion also uses.
CLI::App* AddCommand(CLI::App& parent, CommandHelp help);

/// Give the program its own help, which lists the main commands, or all of them by their groups.
void SetProgramHelp(CLI::App& app);

/// The type name of an option without CLI11's additions; empty for a flag.
std::string ValueName(const CLI::Option& option);

/// The commands directly below this one, without hidden ones.
std::vector<const CLI::App*> CommandsOf(const CLI::App& app);

/// "etcdlab lab check"
std::string FullName(const CLI::App& command);

/// Likewise its options. They include those of the command above, if it accepts these.
std::vector<const CLI::Option*> OptionsOf(const CLI::App& command);

} // namespace etcdlab::app
