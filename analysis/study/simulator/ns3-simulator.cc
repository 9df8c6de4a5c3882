// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/simulator/ns3-simulator.h"

#include "analysis/results/outages/fault-table.h"
#include "analysis/run/leader-history.h"
#include "analysis/run/run-judge.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/watch-silences.h"
#include "helper/world.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <algorithm>
#include <optional>
#include <random>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration PUT_INTERVAL = 10ms;
constexpr Duration BEFORE_KILL = 200ms;
constexpr Duration GIVE_UP = 30s;

/// Replace client and workload by one client that puts through one survivor.
void
PutThroughSurvivor(Scenario& scenario)
{
    const auto& members = scenario.topology.members;
    if (scenario.leader.empty() || members.size() < 3)
    {
        throw std::invalid_argument(
            "a failover trial needs a fixed leader and at least two other members");
    }
    scenario.proxy.reset();
    const auto tls = scenario.client.tls;
    scenario.client = {};
    scenario.client.tls = tls;
    scenario.client.endpoints = "all";
    const auto& survivor = members[0] == scenario.leader ? members[1] : members[0];
    scenario.client.balancer = {"pinned", {{"pinned_endpoint", survivor}}};
    scenario.workload = {};
    scenario.workload.rate = 1s / PUT_INTERVAL;
    scenario.workload.arrivals = "even";
    scenario.workload.count = GIVE_UP / PUT_INTERVAL;
    scenario.workload.warmup = 0;
}

class TrialRun
{
  public:
    TrialRun(const Scenario& scenario, std::uint64_t seed)
        : m_world(scenario),
          m_random(seed)
    {
        for (const auto& member : m_world.GetMembers())
        {
            member->TraceConnectWithoutContext(
                "Leader",
                ns3::Callback<void, std::string>(
                    [this, name = member->GetName()](const std::string& leader) {
                        OnLeader(name, leader);
                    }));
        }
        m_world.OnRequestEnded(
            [this](auto, const auto& record, const auto&, const auto*) { OnRequest(record); });
    }

    LeaderLoss Run()
    {
        m_world.Run();
        if (!m_written)
        {
            throw RunError("no write succeeded within " + Format(GIVE_UP) +
                           " of the leader's crash");
        }
        return {m_elected - *m_killed, *m_written - *m_killed, m_firstTry};
    }

  private:
    void OnRequest(const RequestRecord& record)
    {
        if (!m_armed)
        {
            m_armed = true;
            const auto interval =
                m_world.GetScenario().Member(m_world.GetScenario().leader).heartbeatInterval;
            const auto phase = static_cast<std::int64_t>(
                m_random() % static_cast<std::uint64_t>(interval.count()));
            ns3::Simulator::Schedule(ToTime(BEFORE_KILL + Duration(phase)), [this] { Kill(); });
        }
        else if (m_killed && record.start >= *m_killed && record.outcome == "ok")
        {
            m_written = Now();
            ns3::Simulator::Stop();
        }
    }

    void Kill()
    {
        m_killed = Now();
        for (const auto& member : m_world.GetMembers())
        {
            if (member->GetName() == m_world.GetScenario().leader)
            {
                member->Crash();
            }
        }
    }

    void OnLeader(const std::string& member, const std::string& leader)
    {
        if (!m_killed || m_elected > Duration{0} || member == m_world.GetScenario().leader)
        {
            return;
        }
        if (leader.empty() && m_firstMissing.empty())
        {
            m_firstMissing = member;
            m_missed = Now();
        }
        else if (leader == member)
        {
            m_elected = Now();
            // A member that is not elected waits for at least an election timeout.
            const auto again = m_world.GetScenario().Member(member).electionTimeout;
            m_firstTry = member == m_firstMissing && m_elected - m_missed < again;
        }
    }

    World m_world;
    std::mt19937_64 m_random;
    bool m_armed = false;
    std::optional<Duration> m_killed;
    std::optional<Duration> m_written;
    std::string m_firstMissing; //!< the survivor that first knew no leader
    Duration m_missed{0};       //!< when that was
    Duration m_elected{0};      //!< 0: no election won yet
    bool m_firstTry = false;
};

void
CountRequests(const check::History& history, std::map<std::string, std::uint64_t>& coverage)
{
    for (const auto& operation : history.operations)
    {
        const auto outcome = operation.outcome;
        ++coverage[outcome == check::Outcome::OK       ? "requests answered"
                   : outcome == check::Outcome::FAILED ? "requests failed without effect"
                                                       : "requests left ambiguous"];
    }
}

void
CountChanges(const FaultLog& log, std::map<std::string, std::uint64_t>& coverage)
{
    for (const auto& fault : log)
    {
        if (FaultRegistry::Make(fault.type)->ChangesMembers())
        {
            ++coverage[fault.result != "ok" ? "changes of members refused"
                       : HasEffect(fault.type, {FaultEffect::ADDS_MEMBER})     ? "members added"
                       : HasEffect(fault.type, {FaultEffect::PROMOTES_MEMBER}) ? "learners promoted"
                                                                               : "members removed"];
        }
    }
}

void
Judge(World& world, RunJudge& judge, SwarmResult& result)
{
    world.Run();
    const bool settled = judge.Settle();
    const auto judgement = judge.Judge();
    result.violations = judgement.violations;
    result.undecided = judgement.undecided;
    auto& coverage = result.coverage;
    CountRequests(judge.GetHistory(), coverage);
    CountChanges(world.GetFaultLog(), coverage);
    coverage["ambiguous writes that took effect"] = judgement.durability.surfaced;
    coverage["writes acknowledged"] = judgement.durability.acknowledged;
    coverage["elections after the first"] = world.GetChecker().GetElectionCount() - 1;
    coverage["worlds with laggards at the end"] = settled ? 0 : 1;
    coverage["protocol steps checked"] = world.GetChecker().GetEventCount();
}

} // namespace

LeaderLoss
RunLeaderLoss(Scenario scenario, std::uint64_t seed)
{
    PutThroughSurvivor(scenario);
    scenario.seed = seed;
    return TrialRun(scenario, seed).Run();
}

Leadership
WatchLeadership(const Scenario& scenario, Duration time)
{
    World world(scenario);
    const LeaderHistory history(world);
    world.RunOn(time);
    const auto reigns = history.Reigns(time);
    Leadership seen;
    seen.observed = time;
    seen.first = reigns.empty() ? time : reigns.front().time.start;
    seen.changes = reigns.empty() ? 0 : reigns.size() - 1;
    seen.elections = history.Elections().size();
    seen.ledAtEnd = !reigns.empty() && reigns.back().time.end == time;
    seen.led = time - LeaderlessTime(reigns, {Duration{0}, time});
    for (const auto& reign : reigns)
    {
        seen.longest = std::max(seen.longest, reign.time.Length());
    }
    return seen;
}

SwarmResult
RunRandomWorld(const Scenario& scenario)
{
    SwarmResult result;
    result.seed = scenario.seed;
    World world(scenario);
    RunJudge judge(world);
    try
    {
        Judge(world, judge, result);
    }
    catch (const raft::InvariantViolation& violation)
    {
        result.violations.push_back({"raft", violation.what()});
    }
    catch (const std::exception& error)
    {
        result.broken = error.what();
    }
    result.simulatedSeconds = Milliseconds(Now()) / 1000;
    for (const auto& fault : world.GetFaultLog())
    {
        ++result.coverage["fault: " + fault.type];
    }
    if (!result.Passed())
    {
        result.faults = FaultTable(world.GetFaultLog());
    }
    return result;
}

const Simulator&
Ns3Simulator()
{
    static const Simulator simulator{
        .run = RunUnwatched,
        .runWithSamples =
            [](const Scenario& scenario) { return RunScenario(scenario, {.samples = true}); },
        .killLeader = RunLeaderLoss,
        .watchLeadership = WatchLeadership,
        .watchLinks = WatchLinks,
        .watchLeader = WatchLeader,
        .checkRandomScenario = RunRandomWorld};
    return simulator;
}

} // namespace etcdlab::study
