// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/cli/commands.h"

#include "analysis/output/text.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/sweep/typed-range.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/output-file.h"

#include <cstdlib>
#include <iostream>
#include <sys/ioctl.h>
#include <unistd.h>

namespace etcdlab::app
{

output::TerminalStyle
StyleOf(int stream)
{
    constexpr std::size_t NARROWEST = 40;
    constexpr std::size_t WIDEST = 120; // longer lines are hard to read
    const auto variable = [](const char* name) {
        const char* value = std::getenv(name);
        return std::string(value == nullptr ? "" : value);
    };
    const bool isTerminal = ::isatty(stream) != 0;
    std::size_t width = std::strtoul(variable("COLUMNS").c_str(), nullptr, 10);
    if (winsize size{}; width == 0 && isTerminal && ::ioctl(stream, TIOCGWINSZ, &size) == 0)
    {
        width = size.ws_col;
    }
    return {width == 0 ? 0 : std::clamp(width, NARROWEST, WIDEST),
            isTerminal && variable("NO_COLOR").empty() && variable("TERM") != "dumb"};
}

void
Print(const output::Document& document)
{
    std::cout << output::TerminalText(document, StyleOf(STDOUT_FILENO)) << std::flush;
}

void
PrintSums(const std::string& text)
{
    const auto width = StyleOf(STDOUT_FILENO).width;
    std::cout << output::MapLines(text, [width](const std::string& line) {
        const auto equals = line.find(" = ");
        return equals == std::string::npos ? line : output::Wrapped(line, width, equals + 3);
    });
}

void
PrintNext(const std::vector<std::string>& commands, const std::vector<output::Field>& before)
{
    constexpr std::size_t COLUMN = 9;
    std::cout << "\n";
    for (const auto& [label, text] : before)
    {
        std::cout << output::Wrapped(fmt::format("{:{}}{}", label + ":", COLUMN, text),
                                     StyleOf(STDOUT_FILENO).width,
                                     COLUMN)
                  << "\n";
    }
    for (const auto& command : commands)
    {
        std::cout << fmt::format("{:{}}{}\n",
                                 &command == &commands.front() ? "Next:" : "",
                                 COLUMN,
                                 ForThisProgram(command));
    }
}

CLI::Option*
AddRepeatable(CLI::App& command,
              const std::string& name,
              std::vector<std::string>& values,
              const std::string& description)
{
    return command.add_option(name, values, description + " (repeatable)")
        ->take_all()
        ->expected(1)
        ->allow_extra_args(false);
}

CLI::Option*
Choices(CLI::Option* option, const std::vector<std::string>& values)
{
    return option->type_name(output::Join(values, "|"))->check([values](const std::string& value) {
        return Contains(values, value) ? "" : Unknown("value", value, values);
    });
}

void
AddScenarioArgument(CLI::App& command, std::string& file)
{
    command.add_option("scenario", file, "A scenario file, or the name of a built-in scenario")
        ->type_name("SCENARIO")
        ->required();
}

std::vector<CLI::Option*>
AddShorthandOptions(CLI::App& command, study::Shorthand& shorthand)
{
    auto* rate = command
                     .add_option("--rate",
                                 shorthand.rate,
                                 "Requests per second of all API servers together, such as 500/s")
                     ->type_name("RATE");
    return {rate,
            command
                .add_option("--concurrency",
                            shorthand.concurrency,
                            "Requests that each API server keeps in flight, instead of a rate")
                ->type_name("N")
                ->excludes(rate),
            command
                .add_option("--duration",
                            shorthand.duration,
                            "Simulated time of the measured load, such as 60s")
                ->type_name("DURATION"),
            AddRepeatable(command,
                          "--fault",
                          shorthand.faults,
                          "Inject a fault, as TYPE:TARGET@TIME[+DURATION][,KEY=VALUE]. `etcdlab "
                          "list faults` shows the types")
                ->type_name("FAULT")};
}

Scenario
ReadWithOptions(const std::string& file,
                const std::vector<std::string>& settings,
                const study::Shorthand& shorthand)
{
    const auto read = study::ReaderOf(file);
    return read(study::WithShorthand(read, settings, shorthand));
}

CLI::Option*
AddOutputOption(CLI::App& command,
                const std::string& name,
                std::string& destination,
                const std::string& description,
                const std::string& type)
{
    return command.add_option(name, destination, description)->type_name(type)->group(OUTPUT_GROUP);
}

CLI::Option*
AddForceOption(CLI::App& command)
{
    return command
        .add_flag_callback(
            "--force", AllowOverwriting, "Overwrite files that may contain your own work")
        ->group(OUTPUT_GROUP);
}

void
ProtectInputsOf(CLI::App& command)
{
    for (auto* option : command.get_options())
    {
        const auto type = ValueName(*option);
        const bool namesFile = type == "FILE" || type == "SCENARIO" || type.starts_with("PLAN");
        if (namesFile && option->get_group() != OUTPUT_GROUP)
        {
            option->each([](const std::string& file) { ProtectInput(file); });
        }
    }
    for (auto* below : command.get_subcommands({}))
    {
        ProtectInputsOf(*below);
    }
}

void
AddJobsOption(CLI::App& command, std::size_t& jobs)
{
    command
        .add_option(
            "-j,--jobs", jobs, "Number of simulations to run in parallel [one for each core]")
        ->check(CLI::Range(1, 1024));
}

void
AddSetOption(CLI::App& command, std::vector<std::string>& settings)
{
    AddRepeatable(
        command, "--set", settings, "Change a key of the scenario, such as member.disk=hdd")
        ->type_name("KEY=VALUE");
}

void
AddDetailsOption(CLI::App& command, bool& details)
{
    command.add_flag("--details", details, "Print all tables, not only the summary");
}

void
AddObjectiveOption(CLI::App& command, std::vector<std::string>& objectives)
{
    AddRepeatable(
        command,
        "--objective",
        objectives,
        "Exit with 5 unless a scenario meets this, such as 'survive site-loss' or 'outage_ms<=5s'")
        ->type_name("OBJECTIVE");
}

void
AddCompareOption(CLI::App& command, std::string& parameter)
{
    command
        .add_option("--compare",
                    parameter,
                    "Compare this parameter's values with a baseline, at each combination of the "
                    "other parameters [its first value]")
        ->type_name("KEY[=BASELINE]");
}

CLI::Option*
AddVaryOption(CLI::App& command, std::vector<std::string>& vary)
{
    return AddRepeatable(command,
                         "--vary",
                         vary,
                         "Run each scenario with each of these values. FROM..TO is a range of 10 "
                         "values; add :5 for five, and :log for equal ratios")
        ->type_name("KEY=V1,V2")
        ->transform(study::WithRangesListed);
}

void
AddByOption(CLI::App& command, std::string& metric)
{
    command.add_option("--by", metric, "Rank by this metric alone; see `etcdlab list metrics`")
        ->type_name("METRIC");
}

void
AddJsonOption(CLI::App& command, bool& json)
{
    command.add_flag("--json", json, "Print the result as JSON");
}

void
AddProxyRestartOption(CLI::App& command, Duration& restart)
{
    command
        .add_option_function<std::string>(
            "--proxy-restart",
            [&restart](const std::string& text) {
                try
                {
                    restart = ParseDuration(text);
                }
                catch (const std::invalid_argument& error)
                {
                    throw InputError(std::string("--proxy-restart: ") + error.what());
                }
            },
            "Time until a leader proxy that crashed is back [100ms, as systemd's RestartSec]")
        ->type_name("DURATION");
}

void
PrintWarning(const std::string& warning)
{
    std::cerr << output::Wrapped("etcdlab: warning: " + warning, StyleOf(STDERR_FILENO).width, 2)
              << "\n";
}

void
PrintWarningOfQuorum(const Scenario& scenario)
{
    for (const auto& [code, message] : CodedScenarioWarnings(scenario, false))
    {
        if (code == "flexible-quorum")
        {
            PrintWarning(message);
        }
    }
}

} // namespace etcdlab::app
