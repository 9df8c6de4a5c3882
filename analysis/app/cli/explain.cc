// SPDX-License-Identifier: GPL-2.0-only
// etcdlab explain: shows where a request's latency comes from, by formula.
#include "analysis/closed-form/explain.h"

#include "analysis/app/cli/commands.h"
#include "analysis/report/leader-words.h"
#include "analysis/study/metrics/metric-table.h"
#include "helper/scenario/document.h"
#include "helper/scenario/round-trips.h"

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
    study::Shorthand shorthand;
    std::string leader;
    bool all = false;
    bool json = false;
};

using report::LeaderLatencies;

/// Of the workload's first operation.
LeaderLatencies
LatencyByLeader(const Scenario& scenario)
{
    const auto operation = OperationsMade(scenario).front();
    const auto possible = MembersThatCanLead(scenario);
    LeaderLatencies latencies;
    for (const auto& member : possible.empty() ? scenario.topology.members : possible)
    {
        const auto form = MakeScenarioForm(scenario, {.leader = member, .operation = operation});
        latencies.emplace_back(form.MeanMilliseconds(operation), member);
    }
    std::ranges::sort(latencies);
    return latencies;
}

void
ExplainScenario(const ExplainOptions& options)
{
    const auto scenario = ReadWithOptions(options.file, options.settings, options.shorthand);
    const auto& members = scenario.topology.members;
    ScenarioFormOptions form;
    form.leader = options.leader.empty() ? scenario.leader : options.leader;
    if (scenario.leaderPolicy && options.leader.empty())
    {
        throw InputError(
            options.file,
            "only a run shows which leader leader_policy chooses: name it with --leader MEMBER");
    }
    const auto byLeader = form.leader.empty() ? LatencyByLeader(scenario) : LeaderLatencies();
    form.leader = byLeader.empty() ? form.leader : byLeader.back().second;
    if (std::find(members.begin(), members.end(), form.leader) == members.end())
    {
        throw InputError("--leader", Unknown("member", form.leader, members));
    }
    PrintWarningOfQuorum(scenario);
    if (options.json)
    {
        auto json = ExplainJson(scenario, form);
        for (const auto& [ms, leader] : byLeader)
        {
            json["mean_ms_by_leader"][leader] = ms;
        }
        PrintJson(json);
        return;
    }
    if (byLeader.size() > 1)
    {
        const auto noun = study::NounOfOperation(OperationsMade(scenario).front());
        Print({.headline = {report::LeadersSentence("mean " + noun + " latency is", byLeader),
                            "The sums are those with " + form.leader + " as the leader."}});
        std::cout << "\n";
    }
    PrintSums(Explain(scenario, form, options.all));
}

} // namespace

void
AddExplainCommand(CLI::App& app)
{
    auto options = std::make_shared<ExplainOptions>();
    auto* command =
        AddCommand(app,
                   {"explain",
                    "Break a request's latency down into hops, by formula",
                    {{"", "etcdlab explain baseline"},
                     {"With another leader", "etcdlab explain three-regions --leader e3"}},
                    "The sums are those of one request on an idle cluster, and nothing is "
                    "simulated. The notes below them list what they leave out or only estimate.",
                    SCENARIO_FORMAT});
    AddScenarioArgument(*command, options->file);
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    command->add_option("--leader", options->leader, "Assume that this member is the leader")
        ->type_name("MEMBER");
    command->add_flag("-a,--all",
                      options->all,
                      "Also show other operations, and the thesis' model of a forwarded write");
    AddJsonOption(*command, options->json);
    command->callback([options] { ExplainScenario(*options); });
}

} // namespace etcdlab::app
