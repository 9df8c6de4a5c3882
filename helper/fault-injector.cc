// SPDX-License-Identifier: GPL-2.0-only
#include "helper/fault-injector.h"

#include "helper/random-streams.h"
#include "model/fault/fault-checks.h"
#include "model/fault/random-faults.h"
#include "model/simulator/clock.h"

namespace etcdlab
{

namespace
{

constexpr Duration SETTLING_POLL = std::chrono::seconds(1);
/// etcd accepts a change of members only after all have been connected for 5 s (etcdserver: HealthInterval).
constexpr Duration HEALTHY_FOR = std::chrono::seconds(5);
/// A cluster that is not healthy after this time has settled as it is. It outlasts the longest back-offs of
/// TCP (120 s) and of a kubelet (300 s), and the start of an API server.
constexpr Duration MAX_SETTLING_TIME = std::chrono::minutes(10);

void
ThrowIf(const std::optional<FaultProblem>& problem)
{
    if (problem)
    {
        throw std::invalid_argument((problem->key.empty() ? "" : problem->key + ": ") +
                                    problem->message);
    }
}

/// A fault that lists no targets, as users' own do not, acts on the nodes in its `target`: "e1, e2".
std::vector<std::string>
TargetsOf(const Struck& struck, const FaultScope& scope)
{
    auto named = scope.nodes;
    std::erase_if(named, [list = ", " + struck.target + ","](const auto& node) {
        return list.find(", " + node + ",") == std::string::npos;
    });
    return struck.targets.empty() ? named : struck.targets;
}

} // namespace

FaultInjector::FaultInjector(Wan& wan,
                             std::vector<ns3::Ptr<EtcdMember>> members,
                             std::vector<ns3::Ptr<TcpProxy>> proxies,
                             Newcomers newcomers,
                             std::map<std::string, std::vector<std::string>> sites,
                             RestartableApiServers apiServers)
    : FaultInjector(std::make_unique<FaultHooks>(wan,
                                                 std::move(members),
                                                 std::move(proxies),
                                                 std::move(newcomers),
                                                 std::move(sites),
                                                 std::move(apiServers)))
{
}

FaultInjector::FaultInjector(std::unique_ptr<FaultHooks> hooks)
    : FaultInjector(nullptr, hooks->Scope())
{
    m_site = std::move(hooks);
}

FaultInjector::FaultInjector(std::unique_ptr<FaultSite> site, FaultScope scope)
    : m_site(std::move(site)),
      m_scope(std::move(scope)),
      m_random(ns3::Create<RandomStream>())
{
    AssignStreams(FAULT_STREAMS);
}

void
FaultInjector::Add(const FaultConfig& fault)
{
    ThrowIf(CheckFault(fault, m_scope));
    m_schedule.push_back(fault);
    if (FaultRegistry::Make(fault.type.name)->ChangesMembers())
    {
        if (const auto problem = CheckOrder(m_schedule, m_scope))
        {
            m_schedule.pop_back();
            ThrowIf(problem->second);
        }
    }
}

void
FaultInjector::AddRandom(const RandomFaultsConfig& config)
{
    const auto scope = ScopeAfter(m_schedule, m_scope);
    ThrowIf(CheckRandomFaults(config, scope));
    const auto drawn = DrawFaults(config, scope, [this] { return m_random->GetValue(0, 1); });
    m_schedule.insert(m_schedule.end(), drawn.begin(), drawn.end());
}

std::int64_t
FaultInjector::AssignStreams(std::int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

void
FaultInjector::Start(const std::string& since)
{
    for (std::size_t place = 0; place < m_schedule.size(); ++place)
    {
        const auto& fault = m_schedule[place];
        if (fault.since == SINCE_PREVIOUS)
        {
            if (place == 0 && since != "warmup")
            {
                AwaitSettling(place, Now() + MAX_SETTLING_TIME, Now());
            }
        }
        else if (since.empty() || fault.since == since)
        {
            ns3::Simulator::Schedule(ToTime(fault.at), [this, place] { Strike(place); });
        }
    }
}

bool
FaultInjector::HasOpenSteps() const
{
    for (std::size_t place = 0; place < m_schedule.size(); ++place)
    {
        if (m_schedule[place].since == SINCE_PREVIOUS && !m_ended.contains(place))
        {
            return true;
        }
    }
    return false;
}

/// The fault has been repaired or answered, or it never will be.
void
FaultInjector::NoteEnd(std::size_t place)
{
    const auto next = place + 1;
    if (m_ended.insert(place).second && next < m_schedule.size() &&
        m_schedule[next].since == SINCE_PREVIOUS)
    {
        AwaitSettling(next, Now() + MAX_SETTLING_TIME, Now());
    }
}

void
FaultInjector::AwaitSettling(std::size_t place, Duration deadline, Duration healthySince)
{
    RunAt(Now() + SETTLING_POLL, [this, place, deadline, healthySince] {
        const auto since = m_site->IsHealthy() ? healthySince : Now();
        if (Now() - since < HEALTHY_FOR && Now() < deadline)
        {
            AwaitSettling(place, deadline, since);
            return;
        }
        RunAt(Now() + m_schedule[place].at, [this, place] { Strike(place); });
    });
}

void
FaultInjector::Strike(std::size_t place)
{
    const auto fault = m_schedule[place];
    const auto struck = FaultRegistry::Make(fault.type.name)->Strike(fault, m_scope, *m_site);
    const auto number = m_log.size();
    m_log.push_back(
        {fault.type.name, struck.target, Now(), std::nullopt, "", TargetsOf(struck, m_scope)});
    m_places.push_back(place);
    Tell(m_log.back());
    const auto end = [this, number, place] {
        m_log[number].end = Now();
        Tell(m_log[number]);
        NoteEnd(place);
    };
    const auto lasts = fault.Lasts();
    if (struck.ask)
    {
        struck.ask([this, number, end](const std::string& result) {
            m_log[number].result = result;
            end();
        });
        if (HasOpenSteps()) // They must not wait for ever.
        {
            RunAt(Now() + lasts.value_or(Duration{0}) + MAX_SETTLING_TIME,
                  [this, place] { NoteEnd(place); });
        }
    }
    else if (lasts && struck.heal && !struck.target.empty())
    {
        RunAt(Now() + *lasts, [heal = struck.heal, end] {
            heal();
            end();
        });
    }
    else
    {
        NoteEnd(place);
    }
}

void
FaultInjector::Tell(const FaultRecord& record) const
{
    if (m_handler)
    {
        m_handler(record);
    }
}

void
FaultInjector::OnFault(std::function<void(const FaultRecord&)> handler)
{
    m_handler = std::move(handler);
}

} // namespace etcdlab
