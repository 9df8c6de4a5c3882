// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/message-order.h"

#include "analysis/output/text.h"
#include "analysis/results/summary.h"
#include "analysis/study/batch/batch.h"
#include "helper/scenario/round-trips.h"
#include "model/base/contains.h"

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
    scenario.transport = "message";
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

} // namespace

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
    const auto own = WithWrites(scenario);
    const auto busy = WithManyWrites(scenario);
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
            return fmt::format(
                "etcd {} sends Raft's messages in reverse order: a write takes {} ms instead of {} "
                "with {}; {} keeps the order, and whether 3.7.2 and later do has to be looked up",
                scenario.Member(*reverses).Version().release,
                FixedNumber(with, 0),
                FixedNumber(without, 0),
                i == 0 ? "this load" : std::to_string(AT_ONCE) + " at once at the leader",
                ORDERLY);
        }
    }
    return "";
}

} // namespace etcdlab::study
