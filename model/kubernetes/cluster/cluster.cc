// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/cluster/cluster.h"

#include "model/kubernetes/cluster/controller.h"
#include "model/kubernetes/versions.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace etcdlab::kube
{

namespace
{

// --kube-api-qps and --kube-api-burst of the scheduler
constexpr double SCHEDULER_RATE = 50;
constexpr int SCHEDULER_BURST = 100;

/// What informers begin with. @param controllers whether they are the controllers'
ReadFrom
ListsFrom(const KubernetesVersion& version, bool controllers = false)
{
    const bool current =
        version.watchLists == "all" || (controllers && version.watchLists == "controllers");
    return current ? ReadFrom::ETCD : ReadFrom::WATCH_CACHE;
}

} // namespace

struct Cluster::ControllerManager
{
    ControllerManager(Cluster& cluster,
                      const std::string& node,
                      const std::function<void()>& working)
        : version(cluster.m_version),
          informers(cluster.m_makeClient(KUBE_CONTROLLER_MANAGER, node),
                    cluster.m_random,
                    ListsFrom(version, true)),
          context{informers,
                  [this, &cluster, node](const std::string& name) {
                      const bool own = cluster.m_config.serviceAccountCredentials &&
                                       version.controllerTokens && name != "tokens-controller";
                      auto [rate, burst] = cluster.m_config.controllers;
                      if (name == "generic-garbage-collector")
                      {
                          rate *= static_cast<double>(version.collectorRate) /
                                  ControllerManagerConfig().apiRate;
                      }
                      return LimitClient(cluster.m_makeClient(name, node),
                                         {rate, static_cast<int>(burst), own ? name : ""});
                  },
                  cluster.m_names,
                  cluster.m_random,
                  version,
                  cluster.m_nodeControl},
          controllers(MakeControllers(context))
    {
        informers.Start([this, working] {
            working();
            for (const auto& controller : controllers)
            {
                controller->Start();
            }
        });
    }

    const KubernetesVersion& version;
    InformerFactory informers;
    ControllerContext context;
    std::vector<ControllerPtr> controllers;
};

struct Cluster::SchedulerProcess
{
    SchedulerProcess(Cluster& cluster,
                     const std::string& node,
                     const std::function<void()>& working)
        : informers(cluster.m_makeClient(KUBE_SCHEDULER, node),
                    cluster.m_random,
                    ListsFrom(cluster.m_version)),
          scheduler(LimitClient(cluster.m_makeClient(KUBE_SCHEDULER, node),
                                {SCHEDULER_RATE, SCHEDULER_BURST, ""}),
                    informers,
                    std::chrono::seconds(cluster.m_version.unschedulableSeconds))
    {
        informers.Start([this, working] {
            working();
            scheduler.Start();
        });
    }

    InformerFactory informers;
    Scheduler scheduler;
};

Cluster::Cluster(ClusterConfig config, MakeClient makeClient, Random random)
    : Cluster(
          std::move(config),
          [makeClient = std::move(makeClient)](const std::string& component, const std::string&) {
              return makeClient(component);
          },
          std::move(random))
{
}

Cluster::Cluster(ClusterConfig config, MakeClientAt makeClient, Random random)
    : m_config(std::move(config)),
      m_makeClient(std::move(makeClient)),
      m_random(std::move(random)),
      m_version(FindVersion(KNOWN_VERSIONS, m_config.version)),
      m_observer(m_makeClient("observer", ""), m_random, ReadFrom::WATCH_CACHE),
      m_phases(m_observer.For("pods")),
      m_record(m_observer.For("nodes"), m_observer.For("pods")),
      m_nodeControl(std::make_shared<NodeControl>(
          NodeControl{m_config.nodeController,
                      m_config.isHosted ? std::vector<ControlPlaneNode>() : m_config.controlPlane}))
{
    if (m_config.sites.empty())
    {
        m_config.sites[""] = static_cast<std::uint64_t>(m_config.nodes);
    }
    for (const auto& [site, workers] : m_config.sites)
    {
        const auto connect = [this, place = site](const std::string& component) {
            return m_makeClient(component, place);
        };
        m_sites.push_back({m_config.kubelet, connect, &m_programs, m_random, m_version, site});
        for (std::uint64_t i = 0; i < workers; ++i)
        {
            const int number = static_cast<int>(m_nodes.size()) + 1;
            const auto name = m_config.nodePrefix + std::to_string(number);
            m_nodes[name] = std::make_unique<Kubelet>(m_sites.back(), name, number);
            m_nodesOfSite[site].push_back(m_nodes[name].get());
        }
    }
}

Cluster::~Cluster() = default;

ProgramTable&
Cluster::Programs()
{
    return m_programs;
}

template <class Process>
void
Cluster::StartComponent(const std::string& name)
{
    ElectedComponent::Setup setup{
        name,
        {},
        std::nullopt,
        m_config.restartDelay,
        m_random,
        [this, name](const std::string& node) { return m_makeClient(name, node); },
        [this](const std::string& node, const std::function<void()>& working) {
            return std::make_shared<Process>(*this, node, working);
        }};
    for (const auto& node : m_config.controlPlane)
    {
        setup.nodes.push_back(node.name);
        if (!node.isInCluster())
        {
            setup.stopped.insert(node.name);
        }
    }
    setup.onLostLease = m_config.onLostLease;
    if (m_config.leaderElection)
    {
        const auto [duration, deadline, period] = m_config.election.Timers(name == KUBE_SCHEDULER);
        setup.releases = name == KUBE_SCHEDULER && m_version.schedulerReleases;
        setup.election = {
            *m_config.leaderElection, "", "", m_version.readsLocks, duration, deadline, period};
    }
    m_components.emplace_back(std::move(setup), m_terms);
}

void
Cluster::Start()
{
    m_observer.Start([] {});
    for (const auto& [name, node] : m_nodes)
    {
        node->Start();
    }
    if (m_config.scheduler)
    {
        StartComponent<SchedulerProcess>(KUBE_SCHEDULER);
    }
    if (m_config.controllerManager)
    {
        StartComponent<ControllerManager>(KUBE_CONTROLLER_MANAGER);
    }
}

bool
Cluster::AreComponentsWorking() const
{
    return std::ranges::all_of(m_components, &ElectedComponent::IsWorking);
}

void
Cluster::ReleaseLeasesOf(const std::string& node)
{
    for (auto& component : m_components)
    {
        component.Release(node);
    }
}

void
Cluster::SetNodeRunning(const std::string& node, bool running)
{
    for (auto& component : m_components)
    {
        component.SetRunning(node, running);
    }
}

void
Cluster::SetSiteRunning(const std::string& site, bool running)
{
    for (auto* kubelet : m_nodesOfSite[site])
    {
        running ? kubelet->Restart() : kubelet->Crash();
    }
}

Kubelet&
Cluster::Node(const std::string& name)
{
    const auto found = m_nodes.find(name);
    if (found == m_nodes.end())
    {
        throw std::out_of_range("unknown node \"" + name + "\"");
    }
    return *found->second;
}

const PodPhaseRecord&
Cluster::Phases() const
{
    return m_phases;
}

std::vector<LostLock>
Cluster::LostLocks() const
{
    return GapsBetween(m_terms, Now());
}

ClusterHistory
Cluster::History() const
{
    ClusterHistory history;
    history.leaseTerms = m_terms;
    m_record.AddTo(history);
    const auto& zones = m_nodeControl->throttledZones;
    history.throttledZones.assign(zones.begin(), zones.end());
    history.workers = m_nodes.size();
    for (const auto& [name, kubelet] : m_nodes)
    {
        history.silentWorkers += kubelet->IsSilent() && !m_record.IsNotReady(name) ? 1 : 0;
    }
    return history;
}

} // namespace etcdlab::kube
