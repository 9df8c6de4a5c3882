// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/choice-trials.h"

#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/review/review-plan.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/option-hint.h"

#include <algorithm>
#include <fmt/core.h>

namespace etcdlab::study
{

namespace
{

/// The formula has no queues, so it seldom says too much. A choice within this share of the best may beat it.
constexpr double NEAR_BEST = 0.1;
/// Leases and keepalives make Kubernetes' outage vary by about 15 %, but its runs take ten times as long.
constexpr std::size_t KUBERNETES_SEEDS = 3;

bool
IsNear(const Choice& choice, const Choice& best)
{
    return choice.Fatal() <= best.Fatal() && choice.Mean() <= (1 + NEAR_BEST) * best.Mean();
}

/// With the sites that it was written with.
Scenario
WrittenScenario(const Alternative& alternative)
{
    auto scenario = alternative.scenario;
    scenario.topology.sites = alternative.ownSites.value_or(scenario.topology.sites);
    return scenario;
}

std::vector<ChoiceTrial>
BeginLeaderTrials(Choice& choice, const Alternative& alternative, const AdviceQuestion& question)
{
    choice.simulated = true;
    choice.failure.clear();
    choice.runs.clear();
    std::vector<ChoiceTrial> trials;
    for (std::size_t r = 0; r < question.replications; ++r)
    {
        trials.push_back({.scenario = WrittenScenario(alternative)});
        trials.back().scenario.seed += r;
    }
    return trials;
}

/// Those of a review in which the lost site has the leader. If it has no member, any leader will do.
std::vector<ChoiceTrial>
BeginLossTrials(const Choice& choice, AdviceStep::Part part, const Alternative& alternative)
{
    const bool hasKubernetes = part == AdviceStep::Part::KUBERNETES;
    const auto kind = alternative.ownSites ? FailureKind::NODE_LOSS : FailureKind::SITE_LOSS;
    const ScenarioReader read =
        [text = EffectiveScenario(WrittenScenario(alternative))](const auto& settings) {
            return ReadScenarioText(text, "advice", settings);
        };
    std::vector<std::string> settings = {"objectives=null"};
    if (hasKubernetes)
    {
        settings.insert(settings.end(), {"workload=null", "until=null", "kubernetes.nodes=0"});
    }
    const std::size_t seeds = hasKubernetes ? KUBERNETES_SEEDS : LOSSES_SIMULATED;
    const auto layout =
        PlanReview({{alternative.name, read, settings}}, {.replications = seeds, .only = kind})
            .layouts.front();
    std::vector<ChoiceTrial> trials;
    const auto sites = SitesOf(alternative.scenario);
    for (std::size_t loss = 0; loss < sites.size(); ++loss)
    {
        const auto& node = alternative.scenario.topology.sites.at(sites[loss]).front();
        for (const auto& each : layout.cases[kind])
        {
            if (!choice.losses[loss].takes.empty() ||
                !Contains(layout.failures.All()[each.failures[0]].nodes, node))
            {
                continue;
            }
            // A trial may stand for a symmetric one, so its own failure counts.
            const auto losesLeader = [&layout](std::size_t i) {
                const auto& trial = layout.trials[i];
                return Contains(layout.failures.All()[trial.failures[0]].nodes, trial.leader);
            };
            auto chosen = each.trials;
            std::ranges::stable_sort(chosen, std::greater(), losesLeader);
            chosen.resize(seeds);
            for (const auto i : chosen)
            {
                trials.push_back(
                    {part, read(layout.trials[i].settings), loss, layout.trials[i].window});
            }
        }
    }
    return trials;
}

/// Whether real API servers could be its clients.
bool
SuitsKubernetes(const Scenario& scenario)
{
    return scenario.client.balancer.name == "round-robin" && scenario.Endpoints() != "proxy";
}

void
TakeRepetition(Choice& choice, const Summary& summary)
{
    choice.runs.emplace(choice.runs.size(), ReadingsOf(summary, {choice.metric}));
    if (!MeanIn(choice.runs, choice.metric))
    {
        choice.failure =
            fmt::format("no {0} succeeded; if the workload has none, {1} workload.{0}=1",
                        choice.metric.name,
                        OptionHint("add --set", "set"));
        return;
    }
    const auto byLeader = RunsByLeader(choice.runs);
    for (auto& site : choice.leaders)
    {
        std::string simulated; // Empty if one leader stands for all.
        for (const auto& each : summary.facts.leaders)
        {
            simulated = each.leader == site.member || Contains(each.equivalent, site.member)
                            ? each.leader
                            : simulated;
        }
        if (byLeader.contains(simulated))
        {
            site.mean = MeanIn(byLeader.at(simulated), choice.metric).value_or(Reading()).value;
        }
    }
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
        const bool isAskedFor = rank == 0 || question.all || Contains(question.also, choice.name);
        const bool whole = isAskedFor || rank < BEST_FEW;
        const bool showsLosses = isAskedFor || (whole && question.showsRunnersUp);
        if (!choice.simulated && (whole || failed || IsNear(choice, choices.front())))
        {
            leaders.push_back({choice.alternative, AdviceStep::Part::LEADERS});
        }
        else if (showsLosses && !failed && !choice.HasPauses())
        {
            losses.push_back({choice.alternative, AdviceStep::Part::LOSSES});
        }
        else if (isAskedFor && !failed && !choice.triedKubernetes)
        {
            losses.push_back({choice.alternative, AdviceStep::Part::KUBERNETES});
        }
    }
    return leaders.empty() ? losses : leaders;
}

std::vector<ChoiceTrial>
BeginTrials(Choice& choice,
            AdviceStep::Part part,
            const Alternative& alternative,
            const AdviceQuestion& question)
{
    if (part == AdviceStep::Part::LEADERS)
    {
        return BeginLeaderTrials(choice, alternative, question);
    }
    if (part == AdviceStep::Part::KUBERNETES)
    {
        choice.triedKubernetes = true;
        if (!SuitsKubernetes(alternative.scenario))
        {
            return {};
        }
    }
    return BeginLossTrials(choice, part, alternative);
}

nlohmann::ordered_json
SimulateTrial(const ChoiceTrial& trial, const Simulator& simulator)
{
    return SummaryJson(trial.part == AdviceStep::Part::LEADERS
                           ? MakeSummary(RunEveryLeader(trial.scenario, simulator.run).front())
                           : RunUntilSettled(trial.scenario, trial.window, simulator.run).summary);
}

void
TakeTrial(Choice& choice, const ChoiceTrial& trial, const TaskOutcome& run)
{
    const bool isHealthy = trial.part == AdviceStep::Part::LEADERS;
    if (!run.IsOk())
    {
        choice.violated = choice.violated || run.status == RunStatus::VIOLATED;
        if (choice.failure.empty())
        {
            choice.failure = (isHealthy ? "" : "without " + choice.losses[trial.loss].site + ": ") +
                             run.Failure();
        }
        return;
    }
    const auto summary = ParseSummary(EncodeJson(run.value), choice.name);
    if (isHealthy)
    {
        TakeRepetition(choice, summary);
        return;
    }
    auto& loss = choice.losses[trial.loss];
    auto& runs = trial.part == AdviceStep::Part::LOSSES ? loss.runs : loss.withKubernetes;
    runs.emplace(runs.size(), ReadingsOf(summary));
}

} // namespace etcdlab::study
