// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advise.h"

#include "analysis/input/plan-reader.h"
#include "analysis/output/text.h"
#include "analysis/results/summary.h"
#include "analysis/study/advise/choice-trials.h"
#include "analysis/study/sweep/input-files.h"
#include "analysis/study/sweep/points.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/round-trips.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/nearest.h"
#include "model/workload/request-record.h"

#include <algorithm>
#include <array>

namespace etcdlab::study
{
namespace
{

using namespace std::chrono_literals;

constexpr std::uint64_t AT_ONCE = 16;
constexpr std::uint64_t WRITES = 1600;
constexpr double SECONDS = 60; // at most, if the load has a rate
/// The newest version that keeps the order.
constexpr const char* ORDERLY = "3.6";
/// What is less than both of these is next to nothing.
constexpr double LEAST_MS = 3;
constexpr double LEAST_SHARE = 0.05;
/// A refused entry takes one more round trip to a majority. Below this, that is next to nothing.
constexpr Duration LOCAL = 3ms;

/// The scenario's cluster with puts alone.
Scenario
WithWrites(Scenario scenario)
{
    scenario.kubernetes.reset();
    scenario.prometheus.reset();
    scenario.faults.clear();
    scenario.randomFaults.reset();
    scenario.metrics.clear();
    auto& load = scenario.workload;
    load.type = "mix";
    load.watchers = 0;
    load.leases = 0;
    load.count = WRITES / scenario.ClientNodes().size() + 1;
    if (load.rate > 0)
    {
        load.count = std::min(load.count, static_cast<std::uint64_t>(load.rate * SECONDS) + 1);
    }
    load.warmup = load.count / 10;
    return scenario;
}

/// Many writes at the leader. What comes during a sync leaves together, so members have disks that take
/// time, if theirs do not.
Scenario
WithManyWrites(const Scenario& scenario)
{
    auto busy = WithWrites(scenario);
    if (busy.leader.empty())
    {
        busy.leader = busy.topology.members.front();
    }
    busy.proxy.reset();
    busy.client.endpoints = "all";
    busy.client.balancer = {"pinned", {{"pinned_endpoint", busy.leader}}};
    if (Contains(scenario.FreeOfCharge(), "disks"))
    {
        busy.member.disk = MemberConfig().disk;
        for (auto& [name, member] : busy.memberOverrides)
        {
            member.disk = MemberConfig().disk;
        }
    }
    busy.workload.rate = 0;
    busy.workload.concurrency = std::max<std::uint64_t>(1, AT_ONCE / busy.ClientNodes().size());
    return busy;
}

Scenario
InOrder(Scenario scenario)
{
    scenario.member.version = ORDERLY;
    for (auto& [name, member] : scenario.memberOverrides)
    {
        member.version = ORDERLY;
    }
    return scenario;
}

/**
 * Simulate what NextSteps asks for: clusters with every possible leader,
 * and with the loss of each site that they can survive. When a site with members is lost, one of them
 * leads. A terminal shows the progress.
 *
 * @param choices by formula, those of `alternatives`
 * @param jobs the number of simulations at a time
 */
void
SimulateChoices(std::vector<Choice>& choices,
                const std::vector<Alternative>& alternatives,
                const AdviceQuestion& question,
                std::size_t jobs,
                const Simulator& simulator)
{
    for (auto steps = NextSteps(choices, question); !steps.empty();
         steps = NextSteps(choices, question))
    {
        std::vector<std::pair<std::size_t, ChoiceTrial>> tasks;
        for (const auto& [i, part] : steps)
        {
            for (const auto& trial : BeginTrials(choices[i], part, alternatives[i], question))
            {
                tasks.emplace_back(i, trial);
            }
        }
        RunBatch(
            tasks.size(),
            {.jobs = jobs, .title = "simulating"},
            [&](std::size_t i) { return SimulateTrial(tasks[i].second, simulator); },
            [&](std::size_t i, const TaskOutcome& run) {
                TakeTrial(choices[tasks[i].first], tasks[i].second, run);
                return true;
            });
    }
}

Scenario
ReadChoice(const SweepPlan& plan, const SweepPoint& point, const std::vector<std::string>& settings)
{
    if (point.scenario.empty() && !point.topology)
    {
        return ReadScenarioFile(plan.scenario, settings); // Its errors have their lines.
    }
    const auto base = EncodeJson(FlattenedScenario(plan.scenario, plan.scenario));
    return ReadScenarioText(plan.ScenarioText(base, point), plan.scenario.string(), settings);
}

Alternatives
AlternativesOfPlan(const AdviseOptions& options)
{
    const auto plan = ReadAdvicePlan(options.content, options.label);
    return {plan.points.size(), [plan, own = options.settings](std::size_t i) -> Alternative {
                auto settings = plan.points[i].settings;
                settings.insert(settings.end(), own.begin(), own.end());
                try
                {
                    return {plan.DescribePoint(i), ReadChoice(plan, plan.points[i], settings)};
                }
                catch (const InputError& error)
                {
                    throw InputError(
                        fmt::format("variant {} ({}): {}", i, plan.DescribePoint(i), error.what()));
                }
            }};
}

} // namespace

SweepPlan
ReadAdvicePlan(std::string_view text, const std::string& label)
{
    const auto document = ParsePlan(text, label).document;
    const PlanReader root(document, "");
    if (root.Has("topology") || root.Has("links") || root.Has("extends"))
    {
        throw InputError(
            label,
            "expected a plan of variants, found a scenario: use etcdlab run to simulate it, or "
            "etcdlab advise --timers to tune its heartbeat interval and election timeout");
    }
    root.Known({"$schema", "description", "scenario", "settings", "axes", "derived", "where"});
    SweepPlan plan;
    plan.description = root.Has("description") ? root.Text("description") : "";
    plan.scenario = root.ScenarioFile("scenario");
    MakePoints(root, plan);
    return plan;
}

std::optional<RttMatrix>
TableToAdviseOn(const AdviseOptions& options)
{
    if (!IsRttTable(options.content, options.label))
    {
        if (!options.question.with.empty())
        {
            throw InputError("--with", Mismatch("a table of RTTs", "a plan or a scenario"));
        }
        return std::nullopt;
    }
    return ReadRttMatrix(options.content, options.label);
}

void
Advice::ThrowFailures() const
{
    if (std::ranges::any_of(choices, &Choice::violated))
    {
        throw Violation("a variant violated an invariant");
    }
    if (std::ranges::any_of(choices, [](const Choice& choice) { return !choice.failure.empty(); }))
    {
        throw RunError("some variants could not be evaluated");
    }
}

Advice
AdviseByFormula(AdviseOptions& options, const std::optional<RttMatrix>& matrix)
{
    if (const auto& names = OperationNames(); !Contains(names, options.question.operation))
    {
        throw InputError("--operation", UnknownName(options.question.operation, names));
    }
    Advice advice;
    advice.alternatives =
        matrix ? AlternativesOfTable(*matrix, options) : AlternativesOfPlan(options);
    advice.finalists = FinalistsOf(advice.alternatives, options);
    advice.choices = ChoicesByFormula(advice.finalists.clusters, options.question);
    return advice;
}

std::optional<Choice>
AnswerByFormula(const Advice& advice)
{
    auto choices = advice.choices;
    Rank(choices);
    return choices.front().failure.empty() ? std::optional(choices.front()) : std::nullopt;
}

void
SimulateAdvice(Advice& advice, const AdviseOptions& options, const Simulator& simulator)
{
    SimulateChoices(
        advice.choices, advice.finalists.clusters, options.question, options.jobs, simulator);
    Rank(advice.choices);
    const auto& best = advice.choices.front();
    if (!best.failure.empty())
    {
        return;
    }
    advice.scenario = advice.alternatives.read(advice.finalists.indices[best.alternative]).scenario;
    auto scenario = advice.scenario;
    scenario.leader = best.FastestLeader().member;
    if (options.comparesClients)
    {
        const auto troubles =
            options.question.all ? std::optional(options.proxyRestart) : std::nullopt;
        advice.clients = SimulateClients(scenario, troubles, options.jobs, simulator);
    }
    advice.warning = MessageOrderWarning(scenario, simulator);
}

Alternative
ClusterForTimers(AdviseOptions& options, const std::optional<RttMatrix>& matrix)
{
    if (matrix)
    {
        return BestByFormula(AlternativesOfTable(*matrix, options), options.question.operation);
    }
    auto scenario = ReadScenarioText(options.content, options.label, options.settings);
    return {scenario.name, std::move(scenario)};
}

std::string
MessageOrderWarning(const Scenario& scenario, const Simulator& simulator)
{
    const auto& members = scenario.topology.members;
    const auto reverses = std::find_if(members.begin(), members.end(), [&](const auto& name) {
        return scenario.Member(name).Version().reversesMessages;
    });
    const RoundTrips trips(scenario);
    if (reverses == members.end() ||
        std::all_of(members.begin(), members.end(), [&](const auto& name) {
            return trips.ToMajority(name) < LOCAL;
        }))
    {
        return "";
    }
    auto own = WithWrites(scenario);
    auto busy = WithManyWrites(scenario);
    own.automatic = busy.automatic = std::nullopt; // a rough mean is enough
    busy.workload.duration = {};
    const std::array runs = {own, InOrder(own), busy, InOrder(busy)};
    std::array<double, 4> means{};
    RunBatch(
        runs.size(),
        {.jobs = 2, .seconds = 60}, // only a warning depends on it
        [&](std::size_t i) {
            return MakeSummary(simulator.run(runs[i])).latency.at("put").at(ALL_MEMBERS).mean;
        },
        [&](std::size_t i, const TaskOutcome& run) {
            if (run.status == RunStatus::VIOLATED)
            {
                run.ThrowFailure("a trial run of " + scenario.name);
            }
            means[i] = run.IsOk() ? run.value.get<double>() : 0;
            return run.IsOk(); // what cannot run has other warnings
        });
    for (const std::size_t i : {0, 2})
    {
        const auto [with, without] = std::pair(means[i], means[i + 1]);
        if (without > 0 && with - without > std::max(LEAST_MS, LEAST_SHARE * without))
        {
            return fmt::format("etcd {} sends Raft messages in reverse order, so write latency is "
                               "{} ms instead of {} ms with {}; etcd {} keeps the order, and "
                               "it is unconfirmed whether 3.7.2 and later reverse it",
                               scenario.Member(*reverses).Version().release,
                               FixedNumber(with, 0),
                               FixedNumber(without, 0),
                               i == 0
                                   ? "this workload"
                                   : std::to_string(AT_ONCE) + " concurrent writes at the leader",
                               ORDERLY);
        }
    }
    return "";
}

} // namespace etcdlab::study
