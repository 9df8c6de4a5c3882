// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advise-timers.h"

#include "analysis/output/draw-plot.h"
#include "analysis/results/mean-interval.h"
#include "analysis/results/print-first.h"
#include "analysis/results/text.h"
#include "analysis/study/advise/cluster.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/etcd/store/kv-store.h"
#include "model/workload/workload.h"

#include <iostream>
#include <random>
#include <variant>

namespace etcdlab
{

namespace
{

/// Each choice as a point: fewer false elections to the left, sooner a new leader below.
SweepPlot
TradeOff(const std::vector<TimerChoice>& choices)
{
    SweepPlot figure;
    figure.choice.xLabel = "false elections a month";
    figure.choice.yLabel = "without a leader after its death (s)";
    figure.choice.logX = true;
    figure.choice.logY = true;
    figure.panels = {""};
    for (const auto& choice : choices)
    {
        const auto line = "heartbeat " + TrimmedNumber(Milliseconds(choice.heartbeat), 0) + " ms";
        if (figure.lines.empty() || figure.lines.back() != line)
        {
            figure.lines.push_back(line);
        }
        const auto leaderless = IntervalOfMean(choice.leaderless, 0.95);
        constexpr double LEAST = 1e-3; // fewer make no difference
        figure.rows.push_back({"",
                               line,
                               TrimmedNumber(std::max(LEAST, choice.falseElections.expected), 9),
                               leaderless.mean,
                               leaderless.mean - leaderless.halfWidth,
                               leaderless.mean + leaderless.halfWidth,
                               choice.leaderless.size()});
    }
    return figure;
}

/// Of all clients together, a second; nothing if the scenario does not say how many requests there are.
std::optional<double>
WritesOf(const Scenario& scenario)
{
    const auto& config = scenario.workload;
    std::mt19937 random;
    const auto workload = WorkloadRegistry::Make(
        config.type, {config, 0, [&random] { return random() / 4294967296.0; }});
    if (config.rate == 0 || workload->GetScript() != nullptr)
    {
        return std::nullopt;
    }
    constexpr int DRAWN = 1000;
    int writes = 0;
    KvStore store; // what the workload asks for depends on the answers
    for (std::uint64_t i = 0; i < config.keys + DRAWN; ++i)
    {
        const auto request = workload->Next().request;
        workload->OnResponse(request, store.Apply(request));
        writes += i < config.keys || std::holds_alternative<RangeRequest>(request) ? 0 : 1;
    }
    return config.rate * static_cast<double>(scenario.ClientNodes().size()) * writes / DRAWN;
}

} // namespace

void
AdviseTimers(const std::string& name,
             const Scenario& scenario,
             const TimersOptions& options,
             bool json,
             std::size_t jobs,
             const Simulator& simulator)
{
    const auto members = scenario.topology.members.size();
    if (members < 3)
    {
        throw InputError(name +
                         ": /topology/members: expected at least 3, so that a leader can be "
                         "replaced, found " +
                         std::to_string(members));
    }
    const auto guide = TimersOf(scenario);
    const auto writes = WritesOf(scenario);
    const auto free = scenario.FreeOfCharge();
    const TimerQuestion question{.falseElections = options.falseElections,
                                 .heartbeat = scenario.member.heartbeatInterval,
                                 .election = scenario.member.electionTimeout,
                                 .name = name,
                                 .guideHeartbeat = guide.heartbeat,
                                 .guideElection = guide.election,
                                 .writes = writes,
                                 .writeBytes = scenario.workload.keySize.bytes +
                                               scenario.workload.valueSize.bytes,
                                 .catchUpEntries = scenario.member.snapshotCatchUpEntries,
                                 .counted = {.links = AnyLinkKeepsPackets(scenario),
                                             .disks = !Contains(free, "disks"),
                                             .processors = !Contains(free, "processors")}};
    auto loaded = scenario;
    if (!writes)
    {
        loaded.workload = {};
        loaded.workload.rate = ASSUMED_WRITES / static_cast<double>(scenario.ClientNodes().size());
    }
    const auto choices = SimulateTimers(loaded, options.trials, jobs, simulator);
    const auto print = [&] {
        if (json)
        {
            PrintJson(TimersAdviceJson(choices, question));
        }
        else
        {
            std::cout << TimersAdviceText(choices, question);
        }
    };
    PrintThenWrite(print, [&] {
        if (!options.picture.empty())
        {
            const auto files = DrawPlot(TradeOff(choices), options.picture);
            (json ? std::cerr : std::cout) << files;
        }
    });
}

} // namespace etcdlab
