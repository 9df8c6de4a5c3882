// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/choice-trials.h"

#include "analysis/output/text.h"
#include "analysis/results/length/ending-early.h"
#include "analysis/results/phases.h"
#include "analysis/study/review/failure-run.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// Whether it may turn out as good as the best. The formula has no queues, so it seldom says too much.
bool
IsNear(const Choice& choice, const Choice& best)
{
    return choice.Fatal() <= best.Fatal() &&
           choice.Mean() <= (1 + 2 * AS_GOOD_WITHIN) * best.Mean();
}

/// What the API servers elsewhere see of a loss.
nlohmann::ordered_json
MetricsOfLoss(Scenario scenario,
              const ChoiceTrial& trial,
              const std::string& operation,
              const Simulator& simulator)
{
    scenario.workload.type = {"mix", {{operation, 1.0}, {"put", 0.0}}}; // the first "put" counts
    scenario.workload.rate = WorkloadConfig::RATE_UNDER_FAULTS;
    scenario.workload.warmup = 0;
    scenario.faults = {
        {FailureTime(scenario), PolicyConfig("site-loss", {{"target", trial.lostSite}})}};
    const auto run =
        RunUntilSettled(scenario, scenario.LeavesLatencyToChance() ? 10s : 0s, simulator.run)
            .summary;
    // Without keepalives, no API server may recover fully.
    const auto* latency = PhaseLatency(run, DEGRADED_PHASE, PHASE_ALL);
    latency = latency != nullptr ? latency : PhaseLatency(run, OUTAGE_PHASE, PHASE_ALL);
    return {
        {"mean_ms",
         latency != nullptr ? latency->mean
                            : throw RunError("no request succeeded after the loss")},
        {"pause_s", ReadingsOf(run).byPath[MetricNamed("longest_outage_ms").path].value / 1000}};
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
