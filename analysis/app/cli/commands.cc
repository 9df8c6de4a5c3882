// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/cli/commands.h"

#include "analysis/output/renderers.h"
#include "model/base/errors.h"

#include <iostream>

namespace etcdlab::app
{

void
Print(const output::Document& document)
{
    std::cout << output::TerminalText(document) << std::flush;
}

void
AddSetOption(CLI::App& command, std::vector<std::string>& settings)
{
    command
        .add_option(
            "--set",
            settings,
            "change one value of the scenario: PATH=VALUE, as in member.disk=hdd (repeatable)")
        ->type_name("PATH=VALUE")
        ->take_all()
        ->expected(1);
}

void
AddJsonOption(CLI::App& command, bool& json)
{
    command.add_flag("--json", json, "print JSON, for programs");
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
            "how long a leader proxy that died stays away [100ms, systemd's RestartSec]")
        ->type_name("DURATION");
}

void
PrintWarning(const std::string& warning)
{
    std::cerr << "etcdlab: warning: " << warning << "\n";
}

} // namespace etcdlab::app
