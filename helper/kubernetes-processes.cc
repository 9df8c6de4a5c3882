// SPDX-License-Identifier: GPL-2.0-only
// The part of KubernetesHelper that stops and starts the processes on its nodes.
#include "helper/kubernetes-helper.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

void
KubernetesHelper::StopApiServer(const std::string& node)
{
    auto* server = ServerOn(node);
    if (m_stoppedServers[node]++ == 0 && server != nullptr)
    {
        server->Stop();
    }
}

void
KubernetesHelper::StartApiServer(const std::string& node)
{
    auto* server = ServerOn(node);
    if (--m_stoppedServers[node] == 0 && server != nullptr)
    {
        server->Start();
    }
}

Undo
KubernetesHelper::StopNode(const std::string& node, bool withoutPower)
{
    const auto count = [this, node, withoutPower](int change) {
        m_unpowered[node] += withoutPower ? change : 0;
        if (auto* server = ServerOn(node))
        {
            server->SetPower(m_unpowered[node] == 0);
        }
        const bool ran = m_stoppedNodes[node] == 0;
        m_stoppedNodes[node] += change;
        if (ran != (m_stoppedNodes[node] == 0))
        {
            SetRunning(node, !ran);
        }
    };
    count(1);
    return [count] { count(-1); };
}

void
KubernetesHelper::SetRunning(const std::string& node, bool running)
{
    // On SIGTERM, an API server first tries to remove its address from etcd, for up to 20 s
    // (pkg/controlplane/controller/kubernetesservice). A local member is gone by then.
    constexpr Duration SHUTDOWN_HOOK = std::chrono::seconds(20);
    auto& shutdown = m_shutdowns[node];
    const bool isGraceful = !running && m_unpowered[node] == 0;
    const auto delay = m_scenario.kubernetes->apiServer.shutdownDelay.value_or(Duration{0});
    const auto lingers =
        std::max(delay, m_scenario.Endpoints() == "local" ? SHUTDOWN_HOOK : Duration{0});
    if (auto* server = ServerOn(node))
    {
        server->SetShuttingDown(isGraceful && delay > Duration{0});
    }
    if (isGraceful)
    {
        m_cluster->ReleaseLeasesOf(node);
    }
    if (isGraceful && lingers > Duration{0})
    {
        shutdown = ns3::Simulator::Schedule(ToTime(lingers), [this, node] { StopApiServer(node); });
    }
    else if (!running || !shutdown.IsExpired())
    {
        shutdown.Cancel();
        StopApiServer(node);
    }
    if (running)
    {
        StartApiServer(node);
    }
    const auto site = m_scenario.topology.SiteOf(node);
    if (m_scenario.topology.workers.contains(site) && node == WorkersNode(site))
    {
        m_cluster->SetSiteRunning(site, running);
    }
    UpdateComponents(node);
}

void
KubernetesHelper::UpdateComponents(const std::string& node)
{
    if (m_cluster)
    {
        m_cluster->SetNodeRunning(node, !IsNodeStopped(node) && m_held[node] == 0);
    }
}

Undo
KubernetesHelper::HoldProcesses(const std::string& node)
{
    ++m_held[node];
    UpdateComponents(node);
    StopApiServer(node);
    return [this, node] {
        --m_held[node];
        StartApiServer(node);
        UpdateComponents(node);
    };
}

void
KubernetesHelper::SetInCluster(const std::string& node, bool isInCluster)
{
    if (isInCluster)
    {
        m_outsideCluster.erase(node);
    }
    else
    {
        m_outsideCluster.insert(node);
    }
    if (m_cluster && !isInCluster)
    {
        m_cluster->ReleaseLeasesOf(node);
    }
    if (m_balancer)
    {
        m_balancer->SetConfigured(ServerOn(node), isInCluster);
    }
}

/// k3s starts its API server when its member is ready. A paused process counts as stopped.
void
KubernetesHelper::FollowMember(const ns3::Ptr<EtcdMember>& member, std::function<Undo()> exit)
{
    const auto node = member->GetName();
    if (!m_scenario.kubernetes->singleProcess || ServerOn(node) == nullptr)
    {
        return;
    }
    m_sharedProcesses[node] = {member, std::move(exit)};
    const auto apply = m_life.Guard([this, node, release = std::make_shared<Undo>()](bool runs) {
        if (runs && *release)
        {
            std::exchange(*release, nullptr)();
        }
        else if (!runs && !*release)
        {
            *release = HoldProcesses(node);
        }
    });
    const auto check =
        m_life.Guard([apply, self = ns3::PeekPointer(member), ran = std::make_shared<bool>(true)] {
            const bool runs = self->IsRunning() && self->IsReady() && !self->IsPaused();
            if (runs != std::exchange(*ran, runs))
            {
                ns3::Simulator::ScheduleNow(
                    [apply, runs] { apply(runs); }); // The member is still at work.
            }
        });
    for (const auto* trace : {"Changed", "Ready"})
    {
        member->TraceConnectWithoutContext(trace, ns3::Callback<void>([check] { check(); }));
    }
    check();
}

/// A lease was lost. If the node has one process, it exits as a whole.
void
KubernetesHelper::ExitProcess(const std::string& node)
{
    static constexpr Duration RESTART_DELAY = std::chrono::seconds(5); // k3s.service: RestartSec
    const auto isExiting = [&node](const auto& exit) { return exit.node == node && !exit.end; };
    if (!m_sharedProcesses.contains(node) || std::ranges::any_of(m_processExits, isExiting))
    {
        return;
    }
    const auto number = m_processExits.size();
    m_processExits.push_back({node, "", Now()});
    ns3::Simulator::ScheduleNow(m_life.Guard([this, node, number] {
        RunAt(Now() + RESTART_DELAY,
              m_life.Guard([this, number, start = m_sharedProcesses.at(node).exit()] {
                  m_processExits[number].end = Now();
                  start();
              }));
    }));
}

bool
KubernetesHelper::IsServing(const std::string& node) const
{
    const auto* server = ServerOn(node);
    return server->PassesReadyz() && (!m_balancer || m_balancer->IsUp(server));
}

bool
KubernetesHelper::WaitsForEtcd(const std::string& node) const
{
    if (IsNodeStopped(node))
    {
        return false;
    }
    const auto shared = m_sharedProcesses.find(node);
    return ServerOn(node)->LastFailedStart() ||
           (shared != m_sharedProcesses.end() && shared->second.member->IsRunning() &&
            !shared->second.member->IsReady());
}

Duration
KubernetesHelper::FirstFailedStart() const
{
    auto first = Duration::max();
    for (const auto& server : m_servers)
    {
        first = std::min(first, server->LastFailedStart().value_or(first));
    }
    return first;
}

} // namespace etcdlab
