// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/advise/choice-trials.h"

#include "analysis/results/summary.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// When the loss comes, and how long latencies are measured after its effects are over.
constexpr Duration LOSS_AT = 5s;
constexpr Duration AFTERWARDS = 10s;
/// The time between two requests of an API server.
constexpr Duration PERIOD = 100ms;

/// How long a loss can be felt: an election may take two timeouts and be split once, and a connection
/// to a silent node is given up after both keepalive times.
Duration
LongestPause(const Scenario& scenario)
{
    return 4 * scenario.member.electionTimeout + scenario.client.KeepaliveTime() +
           scenario.client.keepaliveTimeout;
}

void
AddLoss(Scenario& scenario, const ChoiceTrial& trial, const std::string& operation)
{
    scenario.workload.type = {"mix", {{operation, 1.0}, {"put", 0.0}}}; // the first "put" counts
    scenario.workload.rate = 1 / ToSeconds(PERIOD);
    scenario.workload.count =
        static_cast<std::uint64_t>((LOSS_AT + LongestPause(scenario) + AFTERWARDS) / PERIOD);
    scenario.workload.warmup = 0;
    scenario.faults = {{LOSS_AT, PolicyConfig("site-loss", {{"target", trial.lostSite}})}};
}

/// What API servers elsewhere saw of a loss.
nlohmann::ordered_json
AfterLoss(const Scenario& scenario, const ChoiceTrial& trial, const RunResult& result)
{
    const auto isElsewhere = [&](const std::string& client) {
        return scenario.topology.SiteOf(client) != trial.lostSite;
    };
    double sum = 0;
    double count = 0;
    const auto over = result.requests.back().start - AFTERWARDS;
    for (const auto& request : result.requests)
    {
        if (request.outcome == "ok" && request.start >= over && isElsewhere(request.client))
        {
            sum += Milliseconds(request.end - request.start);
            count += 1;
        }
    }
    if (count == 0)
    {
        throw RunError("no request was answered after the loss");
    }
    auto longest = PERIOD;
    for (const auto& [client, silence] : result.facts.outcomes->silences)
    {
        longest = std::max(longest, isElsewhere(client) ? silence.all : PERIOD);
    }
    return {{"mean_ms", sum / count}, {"pause_s", ToSeconds(longest - PERIOD)}};
}

/// Simulate, with the transport "message".
/// @return {"mean_ms"}, after a loss also {"pause_s"}, as in LossFigures
nlohmann::ordered_json
FiguresOfTrial(Scenario scenario,
               const ChoiceTrial& trial,
               const std::string& operation,
               const Simulation& simulate)
{
    scenario.transport = "message";
    scenario.seed += trial.replication;
    scenario.leader = trial.leader;
    const bool loss = !trial.lostSite.empty();
    if (loss)
    {
        AddLoss(scenario, trial, operation);
    }
    const auto result = simulate(scenario);
    if (loss)
    {
        return AfterLoss(scenario, trial, result);
    }
    const auto summary = MakeSummary(result);
    const auto found = summary.latency.find(operation);
    if (found == summary.latency.end())
    {
        throw RunError("no " + operation +
                       " succeeded (does the workload make any? --set workload." + operation +
                       "=1)");
    }
    return {{"mean_ms", found->second.at(ALL_MEMBERS).mean}};
}

} // namespace

std::vector<ChoiceTrial>
BeginTrials(Choice& choice, const Scenario& scenario, const AdviceQuestion& question)
{
    choice.simulated = true;
    choice.failure.clear();
    std::vector<ChoiceTrial> trials;
    for (std::size_t i = 0; i < choice.leaders.size(); ++i)
    {
        choice.leaders[i].means.assign(question.replications, 0);
        for (std::size_t r = 0; r < question.replications; ++r)
        {
            trials.push_back({i, choice.leaders[i].member, r});
        }
    }
    const auto sites = SitesOf(scenario);
    for (std::size_t i = 0; i < sites.size(); ++i)
    {
        auto& loss = choice.losses[i];
        loss.means.assign(loss.takes.empty() ? LOSSES_SIMULATED : 0, 0);
        loss.pauses = loss.means;
        for (std::size_t r = 0; r < loss.means.size(); ++r)
        {
            trials.push_back({i, LeaderAt(scenario, sites[i]), r, sites[i]});
        }
    }
    return trials;
}

std::string
RunChoiceTrial(const Scenario& scenario,
               const ChoiceTrial& trial,
               const std::string& operation,
               const Simulation& simulate)
{
    return TryRun([&] { return FiguresOfTrial(scenario, trial, operation, simulate); });
}

void
TakeTrial(Choice& choice, const ChoiceTrial& trial, const TriedRun& run)
{
    const auto& site = trial.lostSite;
    if (!run.failure.empty())
    {
        choice.violated = choice.violated || run.violated;
        if (choice.failure.empty())
        {
            choice.failure = (site.empty() ? "" : "without " + site + ": ") + run.failure;
        }
    }
    else if (site.empty())
    {
        choice.leaders[trial.index].means[trial.replication] = run.figures["mean_ms"];
    }
    else
    {
        choice.losses[trial.index].pauses[trial.replication] = run.figures["pause_s"];
        choice.losses[trial.index].means[trial.replication] = run.figures["mean_ms"];
    }
}

} // namespace etcdlab
