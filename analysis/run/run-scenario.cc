// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-scenario.h"

#include "analysis/process/progress-line.h"
#include "analysis/results/build-commit.h"
#include "analysis/results/fault-table.h"
#include "analysis/results/kubernetes-summary.h"
#include "analysis/results/outages.h"
#include "analysis/results/run-length.h"
#include "analysis/results/summary.h"
#include "analysis/results/warnings.h"
#include "analysis/run/link-traffic.h"
#include "analysis/run/logged-faults.h"
#include "analysis/run/member-sampler.h"
#include "analysis/run/run-judge.h"
#include "analysis/run/run-metrics.h"
#include "analysis/run/run-monitors.h"
#include "analysis/run/run-outcomes.h"
#include "analysis/run/run-recorder.h"
#include "analysis/run/run-until.h"
#include "helper/scenario/read-scenario.h"
#include "helper/unreachable-members.h"
#include "helper/world.h"
#include "model/simulator/clock.h"

#include <ns3/rng-stream.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>

namespace etcdlab
{

namespace
{

MemberResult
Collect(const EtcdMember& member)
{
    MemberResult result;
    result.name = member.GetName();
    result.walBytes = member.GetWal().Bytes();
    result.walFsyncs = member.GetWalSyncs();
    result.appliedIndex = member.GetAppliedIndex();
    result.revision = static_cast<std::uint64_t>(member.GetRevision());
    const auto traffic = member.GetClientServer().Traffic();
    result.clientReceivedBytes = traffic.received;
    result.clientSentBytes = traffic.sent;
    result.clientReceivedWireBytes = traffic.receivedWire;
    result.clientSentWireBytes = traffic.sentWire;
    return result;
}

std::vector<PeerTraffic>
CollectPeers(const std::vector<ns3::Ptr<EtcdMember>>& members)
{
    std::vector<PeerTraffic> all;
    for (const auto& from : members)
    {
        for (const auto& to : members)
        {
            if (from != to && from->HasStarted())
            {
                const auto& sent = from->GetSentTo(to->GetName());
                all.push_back({from->GetName(),
                               to->GetName(),
                               sent.messages,
                               sent.protobufBytes,
                               sent.streamBytes});
            }
        }
    }
    return all;
}

/// Collect what the API servers recorded. Their requests to etcd count as the run's requests.
void
CollectKubernetes(const World& world, RunResult& result)
{
    const auto* kubernetes = world.GetKubernetes();
    if (kubernetes == nullptr || !world.GetBegin())
    {
        return;
    }
    auto& all = result.kubernetes.emplace();
    all.begin = kubernetes->GetBegin();
    for (const auto& server : kubernetes->ApiServers())
    {
        const auto& log = server->Log();
        const auto node = world.GetScenario().ClientNodes()[server->Setup().number];
        for (const auto& each : log.EtcdRequests())
        {
            result.requests.push_back(RecordOf(each, node));
        }
        all.etcd.insert(all.etcd.end(), log.EtcdRequests().begin(), log.EtcdRequests().end());
        all.api.insert(all.api.end(), log.ApiRequests().begin(), log.ApiRequests().end());
        all.watches += server->EtcdWatches();
    }
    all.releases = kubernetes->Releases();
    all.pods = kubernetes->GetCluster()->Phases().Rows();
    all.lostLocks = kubernetes->GetCluster()->LostLocks();
    for (const auto& member : world.GetMembers())
    {
        all.connections.emplace_back(member->GetName(), member->GetClientServer().Connections());
    }
    NumberRequests(result.requests);
}

/// All clients' requests in the order of their starts, then in the order of the clients.
std::vector<RequestRecord>
CollectRequests(const std::vector<ns3::Ptr<KvClient>>& clients)
{
    std::vector<RequestRecord> all;
    for (const auto& client : clients)
    {
        auto records = client->TakeRecords();
        if (all.empty())
        {
            all = std::move(records);
        }
        else
        {
            all.insert(all.end(),
                       std::make_move_iterator(records.begin()),
                       std::make_move_iterator(records.end()));
        }
    }
    NumberRequests(all);
    return all;
}

/// @param time that was simulated
RunFacts
CollectFacts(const Scenario& scenario, World& world, Duration time)
{
    RunFacts facts;
    facts.scenario = scenario.name;
    facts.version = ETCDLAB_VERSION;
    facts.commit = BuildCommit();
    facts.seed = scenario.seed;
    facts.accounting = scenario.accounting;
    facts.transport = scenario.transport;
    facts.simulatedTime = time;
    facts.defaults = scenario.defaults;
    facts.freeOfCharge = scenario.FreeOfCharge();
    for (const auto& member : world.GetMembers())
    {
        if (!member->HasStarted())
        {
            continue; // it joins at this very moment
        }
        facts.members.push_back(Collect(*member));
        facts.members.back().site = scenario.topology.SiteOf(member->GetName());
        if (member->GetLeader() == member->GetName())
        {
            facts.leader = member->GetName();
        }
    }
    facts.peers = CollectPeers(world.GetMembers());
    facts.links = CollectLinks(world.GetWan());
    facts.faults = LoggedFaults(scenario, world.GetFaults());
    return facts;
}

/// The results so far of a world that runs.
RunResult
CollectSoFar(const Scenario& scenario, World& world)
{
    RunResult result;
    result.facts = CollectFacts(scenario, world, Now());
    for (const auto& client : world.GetClients())
    {
        const auto& records = client->Records();
        result.requests.insert(result.requests.end(), records.begin(), records.end());
    }
    NumberRequests(result.requests);
    CollectKubernetes(world, result);
    return result;
}

/// The same, also while the judge lets the world run on. Brings the log up to date.
RunResult
ResultSoFar(World& world, RunRecorder* recorder, const RunResult& collected)
{
    if (recorder != nullptr)
    {
        recorder->Update();
    }
    return collected.requests.empty() ? CollectSoFar(world.GetScenario(), world) : collected;
}

/// @throws Violation
[[noreturn]] void
Accuse(const World& world, const std::vector<check::Finding>& findings)
{
    const auto& scenario = world.GetScenario();
    auto evidence = "scenario " + scenario.name + ", seed " + std::to_string(scenario.seed) +
                    ", etcdlab " + ETCDLAB_VERSION + "\n";
    for (const auto& finding : findings)
    {
        evidence += "\nViolation of " + finding.rule + ":\n" + finding.what + "\n";
    }
    if (!world.GetFaultLog().empty())
    {
        evidence += "\nFaults:\n" + FaultTable(world.GetFaultLog());
    }
    const auto& first = findings.front();
    throw Violation(scenario.name + " (seed " + std::to_string(scenario.seed) + "): violation of " +
                        first.rule + ": " + first.what.substr(0, first.what.find('\n')),
                    evidence);
}

/// Call when the load begins.
std::vector<Warning>
UnreachableWarnings(World& world)
{
    const auto& routes = world.GetWan().CurrentRoutes();
    const auto unreachable = FindUnreachable(routes, world.GetMembers());
    const auto& scenario = world.GetScenario();
    std::vector<Warning> warnings;
    for (const auto& member : unreachable.members)
    {
        warnings.push_back(
            {"unreachable-member",
             member + " served no clients when the load began, because it cannot connect to the " +
                 "leader " + unreachable.leader + ": their RTT (" +
                 Format(2 * routes.Delay(member, unreachable.leader).value_or(Duration{0})) +
                 ") is not below etcd's peer dial timeout (" +
                 Format(scenario.Member(member).PeerDialTimeout()) +
                 ", the election timeout plus 1s)" +
                 (member == scenario.leader
                      ? "; it cannot be the initial leader, because it reaches no quorum"
                      : "")});
    }
    return warnings;
}

/// @param recorder may be nullptr
/// @param result is filled step by step, so that it has the requests if the judge finds a violation
void
RunAndJudge(World& world, const RunWatch& watch, RunRecorder* recorder, RunResult& result)
{
    const auto& scenario = world.GetScenario();
    const auto soFar = [&] { return ResultSoFar(world, recorder, result); };
    RunMetrics metrics(world);
    std::optional<MemberSampler> sampler;
    if (watch.samples)
    {
        sampler.emplace(world);
    }
    if (!watch.capture.empty())
    {
        world.GetWan().Capture(watch.capture);
    }
    const RunOutcomes outcomes(world);
    std::optional<RunJudge> judge;
    if (!scenario.faults.empty() || scenario.randomFaults)
    {
        judge.emplace(world);
    }
    std::optional<RunUntil> until;
    if (scenario.until && !judge) // a study may have added faults
    {
        until.emplace(world);
    }
    StallMonitor stalls(world);
    std::optional<UtilizationMonitor> utilization;
    if (scenario.workload.rate > 0 && !scenario.kubernetes)
    {
        utilization.emplace(world);
    }
    std::vector<LinkLoad> warmup;
    std::vector<Warning> unreachable;
    world.OnLoad([&] {
        warmup = CollectLoad(scenario, world.GetWan());
        unreachable = UnreachableWarnings(world);
    });
    try
    {
        ProgressLine line(scenario.name);
        const auto look = [&](auto ended, auto total) {
            line.Show(ended, total);
            if (watch.look)
            {
                watch.look({scenario, ended, total, Now(), soFar});
            }
        };
        world.Run(line.Wanted() || watch.look ? look : World::Progress{});
        if (recorder != nullptr)
        {
            recorder->EndLoad();
        }
        result.facts = CollectFacts(scenario, world, world.GetEnd());
        result.facts.warnings = unreachable;
        result.facts.until = until ? std::optional(until->Facts()) : std::nullopt;
        result.load = CollectLoad(scenario, world.GetWan(), warmup);
        CollectLines(world.GetWan(), Now(), result);
        if (sampler)
        {
            result.samples = sampler->Finish();
        }
        result.requests = CollectRequests(world.GetClients());
        if (utilization)
        {
            utilization->Finish(result);
        }
        CollectKubernetes(world, result);
        result.facts.outcomes = outcomes.Finish(result.requests);
        if (const auto followed = LeaderAt(result.facts.outcomes->reigns, world.GetEnd());
            !followed.empty())
        {
            result.facts.leader = followed; // a paused former leader also takes itself for one
        }
        AddOutages(result);
        result.facts.firstLeader = FirstLeader(result);
        result.metrics = metrics.Finish(result.requests);
        for (std::size_t i = 0; i < world.GetWatchDelays().size(); ++i)
        {
            if (!world.GetWatchDelays()[i].empty())
            {
                result.watchDelays.push_back(
                    {scenario.ClientNodes()[i], world.GetWatchDelays()[i]});
            }
        }
        if (const auto* prometheus = world.GetPrometheus())
        {
            result.monitoring = {prometheus->GetTargets(), prometheus->GetSeries().OpenMetrics()};
        }
        if (judge)
        {
            judge->Settle();
        }
    }
    catch (const raft::InvariantViolation& violation)
    {
        Accuse(world, {{"raft", violation.what()}});
    }
    if (judge)
    {
        const auto judgement = judge->Judge();
        if (!judgement.violations.empty())
        {
            Accuse(world, judgement.violations);
        }
        judge->Complete(*result.facts.outcomes, judgement);
    }
    world.GetWan().EndCapture();
}

RunResult
RunOnce(const Scenario& scenario, const RunWatch& watch)
{
    World world(scenario, watch.log ? &watch.log->messages : nullptr);
    RunResult result;
    if (watch.log == nullptr)
    {
        RunAndJudge(world, watch, nullptr, result);
        return result;
    }
    RunRecorder recorder(world, *watch.log);
    try
    {
        RunAndJudge(world, watch, &recorder, result);
    }
    catch (const std::runtime_error&)
    {
        watch.log->unfinished = ResultSoFar(world, &recorder, result);
        throw;
    }
    recorder.Update();
    return result;
}

} // namespace

RunResult
RunScenario(const Scenario& scenario, const RunWatch& watch)
{
    for (RunLength length(scenario);;)
    {
        auto result = RunOnce(length.Attempt(), watch);
        const auto state = AnalyzeSteadyState(length.Attempt(), result);
        if (!length.Extend(state, result))
        {
            AddSteadyState(length.Attempt(), state, result);
            return result;
        }
        if (watch.log != nullptr)
        {
            RunLog empty;
            empty.limit = watch.log->limit;
            *watch.log = std::move(empty);
        }
    }
}

RunResult
RunUnwatched(const Scenario& scenario)
{
    return RunScenario(scenario);
}

void
PrepareRuns()
{
    // ns-3 computes tables for its first random stream. Links of transport "tcp" have some. That
    // takes as long as simulating 200 puts.
    static_cast<void>(ns3::RngStream(1, 1, 1));
}

} // namespace etcdlab
