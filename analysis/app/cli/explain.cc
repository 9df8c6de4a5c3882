// SPDX-License-Identifier: GPL-2.0-only
// etcdlab explain: shows where a request's latency comes from, by formula.
#include "analysis/app/cli/commands.h"
#include "analysis/closed-form/explain.h"
#include "helper/scenario/document.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct ExplainOptions
{
    std::string file;
    std::vector<std::string> settings;
    std::string leader;
    bool all = false;
    bool json = false;
};

void
ExplainScenario(const ExplainOptions& options)
{
    const auto scenario = ReadScenarioFile(options.file, options.settings);
    const auto& members = scenario.topology.members;
    ScenarioFormOptions form;
    form.leader = options.leader.empty() ? scenario.leader : options.leader;
    if (form.leader.empty())
    {
        throw InputError(options.file,
                         "the members elect their leader, and latencies depend on who leads: say "
                         "it with --leader MEMBER or --set leader=MEMBER");
    }
    if (std::find(members.begin(), members.end(), form.leader) == members.end())
    {
        throw InputError("--leader", Unknown("member", form.leader, members));
    }
    if (options.json)
    {
        PrintJson(ExplainJson(scenario, form));
        return;
    }
    std::cout << Explain(scenario, form, options.all);
}

} // namespace

void
AddExplainCommand(CLI::App& app)
{
    auto options = std::make_shared<ExplainOptions>();
    auto* command = app.add_subcommand(
        "explain", "Latency as a sum of named hops, by formula and without simulating");
    command->add_option("scenario", options->file, "scenario file (JSON), or a shipped one's name")
        ->required();
    AddSetOption(*command, options->settings);
    command->add_option("--leader", options->leader, "take this member for the leader");
    command->add_flag(
        "-a,--all", options->all, "also what the workload does not do, and the thesis' accounting");
    AddJsonOption(*command, options->json);
    command->footer(
        "In the thesis' accounting, a forwarded request also counts as the forwarding follower's\n"
        "acknowledgement. --json has all of it. The sums are of one request on an idle cluster; "
        "what "
        "the\n"
        "scenario has that they leave out or only estimate is said below them. The simulation is "
        "tested\n"
        "against them on links that only delay, with ideal disks and processors.\n\n"
        "  etcdlab explain baseline");
    command->callback([options] { ExplainScenario(*options); });
}

} // namespace etcdlab::app
