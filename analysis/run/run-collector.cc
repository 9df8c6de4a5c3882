// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-collector.h"

#include "analysis/results/build-commit.h"
#include "analysis/results/kubernetes-summary.h"
#include "analysis/results/outages/fault-table.h"
#include "analysis/results/outages/fault-warnings.h"
#include "analysis/results/outages/outages.h"
#include "analysis/run/catch-up-monitor.h"
#include "analysis/run/link-traffic.h"
#include "analysis/run/load-router.h"
#include "analysis/run/logged-faults.h"
#include "analysis/run/run-controller.h"
#include "analysis/run/timeline-observer.h"
#include "helper/scenario/control-plane.h"
#include "helper/unreachable-members.h"
#include "model/simulator/clock.h"
#include "model/transport/message/message-wan.h"

#include <algorithm>
#include <iterator>

namespace etcdlab
{

namespace
{

MemberResult
CollectMember(const EtcdMember& member)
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

/// Collect what has happened to the control plane, the workers and the pods until now.
void
CollectCourseOfKubernetes(const World& world, KubernetesResult& all)
{
    const auto& kubernetes = *world.GetKubernetes();
    all.pods = kubernetes.GetCluster()->Phases().Rows();
    all.lostLocks = kubernetes.GetCluster()->LostLocks();
    all.history = kubernetes.History();
    all.end = Now();
    all.probes.clear();
    for (const auto& server : kubernetes.ApiServers())
    {
        std::ranges::copy(ProbesAmong(server->Log().ApiRequests()), std::back_inserter(all.probes));
    }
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
        const auto node = world.GetScenario().AllApiServers()[server->Setup().number];
        for (const auto& each : log.EtcdRequests())
        {
            result.requests.push_back(RecordOf(each, node));
        }
        all.etcd.insert(all.etcd.end(), log.EtcdRequests().begin(), log.EtcdRequests().end());
        all.api.insert(all.api.end(), log.ApiRequests().begin(), log.ApiRequests().end());
        all.watches += server->EtcdWatches();
    }
    all.releases = kubernetes->Releases();
    CollectCourseOfKubernetes(world, all);
    all.deadline = world.GetScenario().deadline.value_or(DEFAULT_DEADLINE);
    all.probed = ProbesApi(world.GetScenario());
    for (const auto& member : world.GetMembers())
    {
        all.connections.emplace_back(member->GetName(), member->GetClientServer().Connections());
    }
    NumberRequests(result.requests);
}

std::size_t
CountRecords(const std::vector<ns3::Ptr<KvClient>>& clients)
{
    std::size_t count = 0;
    for (const auto& client : clients)
    {
        count += client->Records().size();
    }
    return count;
}

/// All clients' requests in the order of their starts, then in the order of the clients.
std::vector<RequestRecord>
CollectRequests(const std::vector<ns3::Ptr<KvClient>>& clients)
{
    const auto count = CountRecords(clients);
    std::vector<RequestRecord> all;
    for (const auto& client : clients)
    {
        auto records = client->TakeRecords();
        if (all.empty())
        {
            all = std::move(records);
            all.reserve(count);
        }
        else
        {
            std::ranges::move(records, std::back_inserter(all));
        }
    }
    NumberRequests(all);
    return all;
}

/// An API server lets most of its leases expire on purpose. Only those that still hold its address
/// are news: it is then removed from the service `kubernetes`.
std::vector<ExpiredLease>
CollectExpiredLeases(const World& world)
{
    std::vector<ExpiredLease> all;
    for (const auto& member : world.GetMembers())
    {
        std::ranges::copy_if(
            member->GetExpiredLeases(), std::back_inserter(all), [&world](const auto& lease) {
                return !world.GetScenario().kubernetes ||
                       lease.firstKey.starts_with("/registry/masterleases/");
            });
    }
    std::stable_sort(
        all.begin(), all.end(), [](const auto& a, const auto& b) { return a.time < b.time; });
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
    facts.loadBegin = world.GetLoadBegin();
    facts.defaults = scenario.defaults;
    facts.freeOfCharge = scenario.FreeOfCharge();
    for (const auto& member : world.GetMembers())
    {
        if (!member->HasStarted())
        {
            continue; // it joins at this very moment
        }
        facts.members.push_back(CollectMember(*member));
        facts.members.back().site = scenario.topology.SiteOf(member->GetName());
        if (member->GetLeader() == member->GetName())
        {
            facts.leader = member->GetName();
        }
    }
    facts.peers = CollectPeers(world.GetMembers());
    facts.links = CollectLinks(world.GetWan());
    facts.faults = LoggedFaults(scenario, world.GetFaults());
    facts.expiredLeases = CollectExpiredLeases(world);
    return facts;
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

/// See RunResult::overflowedLink.
std::string
OverflowedLink(const Wan& wan)
{
    for (const auto& [ends, link] : wan.Links())
    {
        const auto* simplified = dynamic_cast<const MessageLink*>(link.get());
        if (simplified != nullptr && simplified->HasOverflowed())
        {
            return ends.first + "-" + ends.second;
        }
    }
    return "";
}

} // namespace

RunCollector::RunCollector(World& world, Options options)
    : m_world(world),
      m_metrics(world),
      m_outcomes(world)
{
    const auto& scenario = world.GetScenario();
    if (options.samples)
    {
        m_sampler.emplace(world);
    }
    if (options.judges)
    {
        m_judge.emplace(world);
    }
    if (scenario.HasFaults())
    {
        m_catchUp = std::make_shared<CatchUpMonitor>(world);
    }
    if (options.isControlled)
    {
        m_timelines = std::make_shared<TimelineObserver>(world);
        m_controller = std::make_shared<RunController>(
            world, *m_timelines, m_catchUp.get(), options.isOverloaded);
        if (LoadRouter::AppliesTo(scenario))
        {
            m_router = std::make_shared<LoadRouter>(world, *m_timelines);
        }
    }
    if (scenario.workload.rate > 0 || scenario.kubernetes)
    {
        m_utilization.emplace(world);
    }
    world.OnLoad([this] {
        m_warmup = CollectLoad(m_world.GetScenario(), m_world.GetWan());
        m_unreachable = UnreachableWarnings(m_world);
    });
}

void
RunCollector::Collect(RunResult& result)
{
    const auto& scenario = m_world.GetScenario();
    result.facts = CollectFacts(scenario, m_world, m_world.GetEnd());
    result.quorum = scenario.Quorum();
    result.facts.warnings = m_unreachable;
    result.load = CollectLoad(scenario, m_world.GetWan(), m_warmup);
    result.overflowedLink = OverflowedLink(m_world.GetWan());
    CollectLines(m_world.GetWan(), Now(), result);
    if (m_sampler)
    {
        result.samples = m_sampler->Finish();
    }
    result.requests = CollectRequests(m_world.GetClients());
    CollectKubernetes(m_world, result);
    result.facts.outcomes = m_outcomes.Finish(result.requests);
    if (const auto followed = LeaderAt(result.facts.outcomes->reigns, m_world.GetEnd());
        !followed.empty())
    {
        result.facts.leader = followed; // a paused former leader also takes itself for one
    }
    result.facts.firstLeader = FirstLeader(result);
    if (m_utilization)
    {
        m_utilization->Finish(result);
    }
    result.metrics = m_metrics.Finish(result.requests);
    const auto& delays = m_world.GetWatchDelays();
    for (std::size_t i = 0; i < delays.size(); ++i)
    {
        if (!delays[i].empty())
        {
            result.watchDelays.push_back({scenario.ClientNodes()[i], delays[i]});
        }
    }
    if (const auto* prometheus = m_world.GetPrometheus())
    {
        result.monitoring = {prometheus->GetTargets(), prometheus->GetSeries().OpenMetrics()};
    }
    if (m_controller)
    {
        CollectSettled(result);
    }
    if (m_catchUp)
    {
        m_catchUp->Finish(result.facts);
    }
    AddOutages(m_controller ? m_controller->GetScenario() : scenario, result);
}

void
RunCollector::CollectSettled(RunResult& result)
{
    const auto& scenario = m_world.GetScenario();
    auto& facts = result.facts;
    m_controller->Finish();
    facts.until = m_controller->GetUntil();
    const auto* settler = m_controller->GetSettler();
    facts.settling = settler != nullptr ? settler->GetSettling() : std::nullopt;
    if (settler != nullptr && settler->IsUnsettled())
    {
        facts.warnings.push_back(UnsettledWarning(
            "the run reached its limit of requests before it had settled", "lower the load"));
    }
    // A run that was abandoned has long been quiet, and reports an earlier end.
    const auto end =
        std::max(m_world.GetEnd(), facts.settling ? HarmEnd(facts.settling) : Duration{0});
    const auto reigns = m_outcomes.Reigns(std::max(end, m_timelines->LastChange()));
    facts.timelines =
        m_timelines->Finish(reigns, end, facts.settling.value_or(Settling()).lastHorizon);
    facts.faults = LoggedFaults(scenario, m_world.GetFaults());
    if (!result.requests.empty())
    {
        facts.outcomes->failover = LongestFailover(
            reigns, {result.requests.front().start, std::min(end, HarmEnd(facts.settling))});
    }
    if (settler != nullptr)
    {
        facts.clients = ViewOfClients(scenario, facts, m_controller->GetLoad().Requests());
    }
    if (result.kubernetes)
    {
        CollectCourseOfKubernetes(m_world, *result.kubernetes);
        result.kubernetes->harmEnd = HarmEnd(facts.settling);
    }
}

void
RunCollector::Settle()
{
    if (m_judge)
    {
        m_judge->Settle();
    }
}

void
RunCollector::Judge(RunResult& result) const
{
    if (!m_judge)
    {
        return;
    }
    const auto judgement = m_judge->Judge();
    if (!judgement.violations.empty())
    {
        Accuse(m_world, judgement.violations);
    }
    m_judge->Complete(*result.facts.outcomes, judgement);
}

RunResult
CollectSoFar(World& world)
{
    RunResult result;
    result.facts = CollectFacts(world.GetScenario(), world, Now());
    result.requests.reserve(CountRecords(world.GetClients()));
    for (const auto& client : world.GetClients())
    {
        const auto& records = client->Records();
        result.requests.insert(result.requests.end(), records.begin(), records.end());
    }
    NumberRequests(result.requests);
    CollectKubernetes(world, result);
    return result;
}

void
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

} // namespace etcdlab
