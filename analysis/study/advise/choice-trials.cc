// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/choice-trials.h"

#include "analysis/output/text.h"
#include "analysis/results/ending-early.h"
#include "analysis/results/summary.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

constexpr std::size_t BEST_FEW = 3;

/// Whether it may turn out as good as the best. The formula has no queues, so it seldom says too much.
bool
IsNear(const Choice& choice, const Choice& best)
{
    return choice.Fatal() <= best.Fatal() &&
           choice.Mean() <= (1 + 2 * AS_GOOD_WITHIN) * best.Mean();
}

/// The time between two requests of an API server.
constexpr Duration PERIOD = 100ms;

/// The parts of a run in which a site is lost.
struct LossTimes
{
    Duration before;
    Duration felt;
    Duration afterwards; //!< latencies are measured
};

/// Long enough for any cluster. Clients that have a choice get time to find the leader. An election may
/// take two timeouts and be split once, and a connection to a silent node is given up after both
/// keepalive times.
LossTimes
AmpleTimes(const Scenario& scenario)
{
    return {scenario.Endpoints() == "local" ? 1s : 5s,
            4 * scenario.member.electionTimeout + scenario.client.KeepaliveTime() +
                scenario.client.keepaliveTimeout,
            10s};
}

/// Enough where each API server uses its own member, unless the vote is split. The loss comes at the same
/// time, so the longer run has the same election.
LossTimes
ShortTimes(const Scenario& scenario)
{
    const auto& member = scenario.member;
    const auto ample = AmpleTimes(scenario);
    return {ample.before,
            2 * member.electionTimeout + 6 * member.heartbeatInterval,
            scenario.LeavesLatencyToChance() ? ample.afterwards : 5 * PERIOD};
}

Scenario
WithLoss(Scenario scenario,
         const ChoiceTrial& trial,
         const std::string& operation,
         const LossTimes& times)
{
    scenario.workload.type = {"mix", {{operation, 1.0}, {"put", 0.0}}}; // the first "put" counts
    scenario.workload.rate = 1 / ToSeconds(PERIOD);
    scenario.workload.count =
        static_cast<std::uint64_t>((times.before + times.felt + times.afterwards) / PERIOD);
    scenario.workload.duration = {};
    scenario.workload.warmup = 0;
    scenario.faults = {{times.before, PolicyConfig("site-loss", {{"target", trial.lostSite}})}};
    return scenario;
}

/// Whether a leader elsewhere had settled in before latencies were measured.
bool
WasOver(const Scenario& scenario,
        const ChoiceTrial& trial,
        const RunResult& result,
        const LossTimes& times)
{
    const auto& last = result.facts.outcomes->reigns.back();
    return scenario.topology.SiteOf(last.leader) != trial.lostSite &&
           last.time.start + 3 * scenario.member.heartbeatInterval <
               result.requests.back().start - times.afterwards;
}

/// What API servers elsewhere saw of a loss.
nlohmann::ordered_json
AfterLoss(const Scenario& scenario,
          const ChoiceTrial& trial,
          const RunResult& result,
          const LossTimes& times)
{
    const auto isElsewhere = [&](const std::string& client) {
        return scenario.topology.SiteOf(client) != trial.lostSite;
    };
    double sum = 0;
    double count = 0;
    const auto over = result.requests.back().start - times.afterwards;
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
        throw RunError("no request succeeded after the loss");
    }
    Duration longest{0};
    for (const auto& [name, server] : result.facts.outcomes.value().apiServers)
    {
        if (isElsewhere(name))
        {
            longest = std::max(longest, server.longestOutage.value_or(Outage{}).time.Length());
        }
    }
    return {{"mean_ms", sum / count}, {"pause_s", ToSeconds(longest)}};
}

nlohmann::ordered_json
MetricsOfLoss(const Scenario& scenario,
              const ChoiceTrial& trial,
              const std::string& operation,
              const Simulator& simulator)
{
    if (scenario.Endpoints() == "local")
    {
        const auto times = ShortTimes(scenario);
        const auto result = simulator.run(WithLoss(scenario, trial, operation, times));
        if (WasOver(scenario, trial, result, times))
        {
            return AfterLoss(scenario, trial, result, times);
        }
    }
    const auto times = AmpleTimes(scenario);
    return AfterLoss(
        scenario, trial, simulator.run(WithLoss(scenario, trial, operation, times)), times);
}

std::vector<ChoiceTrial>
BeginLeaderTrials(Choice& choice, const Scenario& scenario, const AdviceQuestion& question)
{
    const auto seeds = scenario.LeavesLatencyToChance() ? question.replications : 1;
    choice.simulated = true;
    choice.failure.clear();
    std::vector<ChoiceTrial> trials;
    for (std::size_t i = 0; i < choice.leaders.size(); ++i)
    {
        choice.leaders[i].means.assign(question.replications, 0);
        for (std::size_t r = 0; r < seeds; ++r)
        {
            trials.push_back({i, choice.leaders[i].member, r});
        }
    }
    return trials;
}

std::vector<ChoiceTrial>
BeginLossTrials(Choice& choice, const Scenario& scenario)
{
    std::vector<ChoiceTrial> trials;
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

} // namespace

std::vector<AdviceStep>
NextSteps(std::vector<Choice> choices, const AdviceQuestion& question)
{
    Rank(choices);
    std::vector<AdviceStep> leaders;
    std::vector<AdviceStep> losses;
    for (std::size_t rank = 0; rank < choices.size(); ++rank)
    {
        const auto& choice = choices[rank];
        const bool failed = !choice.failure.empty();
        const bool whole = question.all || rank < BEST_FEW || Contains(question.also, choice.name);
        if (!choice.simulated && (whole || failed || IsNear(choice, choices.front())))
        {
            leaders.push_back({choice.alternative, AdviceStep::Part::LEADERS});
        }
        else if (whole && !failed && !choice.HasPauses())
        {
            losses.push_back({choice.alternative, AdviceStep::Part::LOSSES});
        }
    }
    return leaders.empty() ? losses : leaders;
}

std::vector<ChoiceTrial>
BeginTrials(Choice& choice,
            AdviceStep::Part part,
            const Scenario& scenario,
            const AdviceQuestion& question)
{
    return part == AdviceStep::Part::LEADERS ? BeginLeaderTrials(choice, scenario, question)
                                             : BeginLossTrials(choice, scenario);
}

nlohmann::ordered_json
MetricsOfTrial(Scenario scenario,
               const ChoiceTrial& trial,
               const std::string& operation,
               const Simulator& simulator)
{
    scenario.UseFastestTransport();
    scenario.seed += trial.replication;
    scenario.leader = trial.leader;
    if (!trial.lostSite.empty())
    {
        return MetricsOfLoss(scenario, trial, operation, simulator);
    }
    const auto summary = MakeSummary(simulator.run(EndingEarly(scenario)));
    const auto found = summary.latency.find(operation);
    if (found == summary.latency.end())
    {
        throw RunError(
            fmt::format("no {} succeeded; if the workload has none, add --set workload.{}=1",
                        operation,
                        operation));
    }
    return {{"mean_ms", found->second.at(ALL_MEMBERS).mean}};
}

void
TakeTrial(Choice& choice, const ChoiceTrial& trial, const TaskOutcome& run)
{
    const auto& site = trial.lostSite;
    if (!run.IsOk())
    {
        choice.violated = choice.violated || run.status == RunStatus::VIOLATED;
        if (choice.failure.empty())
        {
            choice.failure = (site.empty() ? "" : "without " + site + ": ") + run.Failure();
        }
    }
    else if (site.empty())
    {
        // It stands for later seeds, too: where nothing is left to chance, they are not simulated.
        auto& means = choice.leaders[trial.index].means;
        std::fill(means.begin() + static_cast<std::ptrdiff_t>(trial.replication),
                  means.end(),
                  run.value["mean_ms"].get<double>());
    }
    else
    {
        choice.losses[trial.index].pauses[trial.replication] = run.value["pause_s"];
        choice.losses[trial.index].means[trial.replication] = run.value["mean_ms"];
    }
}

} // namespace etcdlab::study
