// SPDX-License-Identifier: GPL-2.0-only
#include "helper/kubernetes-helper.h"

#include "helper/random-streams.h"
#include "helper/scenario/control-plane.h"
#include "model/kubernetes/release/profile-programs.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

/// Of a component that is not on a control-plane node.
kube::UserKind
UserOf(const std::string& component, const kube::KubernetesConfig& config)
{
    if (component.starts_with("kubelet/"))
    {
        return kube::UserKind::KUBELET;
    }
    if (component.starts_with("client/"))
    {
        return config.UserIsExempt() ? kube::UserKind::EXEMPT : kube::UserKind::ORDINARY;
    }
    return component == kube::PROBE_COMPONENT ? kube::UserKind::EXEMPT
                                              : kube::UserKind::SERVICE_ACCOUNT;
}

/// The component's name in the log of requests to etcd: without the name of a node or release.
std::string
OriginOf(const std::string& component)
{
    const auto slash = component.find('/');
    if (slash == std::string::npos)
    {
        return component;
    }
    const auto first = component.substr(0, slash);
    return first == "kubelet" || first == "client" ? first : component.substr(slash + 1);
}

std::optional<kube::LockType>
LockOf(const kube::KubernetesConfig& config)
{
    const auto lock = config.resourceLock.value_or(std::string(config.Version().resourceLock));
    if (lock == "none")
    {
        return std::nullopt;
    }
    return lock == "leases" ? kube::LockType::LEASES : kube::LockType::ENDPOINTS_LEASES;
}

} // namespace

KubernetesHelper::KubernetesHelper(Network& network, const Scenario& scenario)
    : m_network(network),
      m_scenario(scenario),
      m_data(scenario.kubernetes->apiServer),
      m_random(ns3::Create<RandomStream>())
{
    m_random->SetStream(CLUSTER_STREAM);
    const auto beginsCluster = [](const FaultConfig& fault) {
        return HasEffect(fault.type.name, {FaultEffect::BEGINS_CLUSTER});
    };
    if (std::ranges::any_of(scenario.faults, beginsCluster))
    {
        m_data.objects.KeepAll();
    }
}

KubernetesHelper::~KubernetesHelper() = default;

void
KubernetesHelper::Install(const Wan& wan,
                          const std::string& node,
                          const std::vector<Endpoint>& endpoints)
{
    m_wan = &wan;
    auto& server = Add(wan.GetNode(node), endpoints);
    m_held[node] > 0 ? server.Stop() : server.Start();
}

kube::ApiServer&
KubernetesHelper::Add(const ns3::Ptr<ns3::Node>& node,
                      const std::vector<Endpoint>& endpoints,
                      std::optional<std::int64_t> streams)
{
    kube::ApiServerSetup setup;
    setup.config = *m_scenario.kubernetes;
    setup.client = m_scenario.client;
    setup.network = &m_network;
    setup.node = node;
    setup.endpoints = endpoints;
    setup.number = m_servers.size();
    m_nodes = m_scenario.AllApiServers();
    setup.count = m_scenario.ClientNodes().size();
    setup.listens = !m_scenario.topology.workers.empty() || setup.config.loadBalancer.forComponents;
    setup.streams = streams.value_or(KUBERNETES_STREAMS +
                                     static_cast<std::int64_t>(setup.number) * KUBERNETES_STRIDE);
    return *m_servers.emplace_back(std::make_unique<kube::ApiServer>(std::move(setup), m_data));
}

bool
KubernetesHelper::IsReady()
{
    if (m_cluster && Now() < m_settled)
    {
        return false;
    }
    if (FirstNotReady() != nullptr)
    {
        return false;
    }
    if (!m_cluster)
    {
        StartCluster();
    }
    const auto& rows = m_cluster->Phases().Rows();
    const auto running = static_cast<std::size_t>(kube::DisplayPhase::RUNNING);
    return Now() >= m_settled &&
           static_cast<std::uint64_t>(rows.empty() ? 0 : rows.back().pods[running]) >=
               m_scenario.kubernetes->pods;
}

/// Among those that are in the cluster; nullptr if all are ready.
kube::ApiServer*
KubernetesHelper::FirstNotReady() const
{
    const auto found = std::ranges::find_if(m_servers, [this](const auto& server) {
        return !server->IsReady() && !m_outsideCluster.contains(m_nodes[server->Setup().number]);
    });
    return found == m_servers.end() ? nullptr : found->get();
}

kube::ApiServer*
KubernetesHelper::ServerOn(const std::string& node) const
{
    const auto number =
        static_cast<std::size_t>(std::ranges::find(m_nodes, node) - m_nodes.begin());
    return number < m_servers.size() ? m_servers[number].get() : nullptr;
}

kube::ClusterConfig
KubernetesHelper::ConfigOfCluster(const std::vector<std::string>& controlPlane)
{
    const auto& config = *m_scenario.kubernetes;
    kube::ClusterConfig cluster;
    cluster.version = config.version;
    cluster.nodes = static_cast<int>(config.nodes);
    cluster.kubelet = config.kubelet;
    cluster.scheduler = config.components;
    cluster.controllerManager = config.components;
    cluster.serviceAccountCredentials = config.serviceAccountCredentials;
    cluster.leaderElection = LockOf(config);
    cluster.election = config.leaderElection;
    cluster.controlPlane.clear();
    for (const auto& node : controlPlane)
    {
        cluster.controlPlane.push_back(
            {node,
             m_scenario.topology.SiteOf(node),
             [server = ServerOn(node)] { return server->PassesReadyz(); },
             [this, node] { return !m_outsideCluster.contains(node); }});
    }
    cluster.sites = m_scenario.topology.workers;
    cluster.nodeController = config.nodeController;
    cluster.controllers = config.controllerManager;
    cluster.isHosted = config.hosted;
    cluster.onLostLease = [this](const std::string& node) { ExitProcess(node); };
    return cluster;
}

void
KubernetesHelper::StartCluster()
{
    const auto& config = *m_scenario.kubernetes;
    const auto random = [this] { return m_random->GetValue(0, 1); };
    const auto controlPlane = ControlPlaneNodes(m_scenario, m_leader());
    if (controlPlane.size() > 1)
    {
        std::vector<kube::LoadBalancer::Backend> backends;
        for (const auto& node : controlPlane)
        {
            backends.push_back({node,
                                ServerOn(node),
                                config.apiServer.EtcdCheckTimeout(),
                                !m_outsideCluster.contains(node)});
        }
        m_balancer = std::make_unique<kube::LoadBalancer>(config.loadBalancer, backends, random);
    }
    m_cluster = std::make_unique<kube::Cluster>(
        ConfigOfCluster(controlPlane),
        [this](const std::string& component, const std::string& place) {
            return Connect(component, place);
        },
        random);

    if (config.profile)
    {
        const auto profile = std::make_shared<const kube::Profile>(*config.profile);
        m_workload = std::make_unique<kube::WorkloadRun>(
            profile, [this](const std::string& node, bool on) { Power(node, on); });
        for (const auto& release : config.releases)
        {
            kube::AddPrograms(m_cluster->Programs(), profile, release);
            m_users.push_back(Connect("client/" + release));
            m_workload->Add(*m_users.back(), release);
        }
    }
    m_cluster->Start();
    m_settled = Now() + config.settle;
    if (config.pods > 0)
    {
        m_tasks.Start(CreatePods());
    }
}

/// After all kubelets have registered, so that the pods are spread over all of them.
kube::Task<>
KubernetesHelper::CreatePods()
{
    using namespace std::chrono_literals;
    constexpr std::uint32_t DEPLOYMENT_BYTES = 2000;
    const auto& config = *m_scenario.kubernetes;
    kube::WorkloadBody body;
    body.replicas = static_cast<int>(config.pods);
    body.selector = body.podTemplate.labels = {{"app", "app"}};
    auto& container = body.podTemplate.spec.containers.emplace_back();
    container.name = "app";
    container.start = 1s; // An assumption. Nodes already have the image.
    const auto deployment = kube::NewObject(
        m_data.types.Get("deployments"), {"default", "app"}, DEPLOYMENT_BYTES, body);
    const auto client = Connect("client/pods");
    co_await kube::Sleep(config.kubelet.startSpread + 5s);
    co_await kube::Create(*client, deployment);
    co_await kube::Yield(); // The client is still delivering the response.
}

kube::Task<>
KubernetesHelper::Probe()
{
    kube::ApiCall get{"GET", &m_data.types.Get("configmaps"), {"default", "probe"}};
    get.timeout = kube::PROBE_DEADLINE;
    const auto client = Connect(kube::PROBE_COMPONENT);
    co_await kube::Reply(*client, get);
    co_await kube::Yield();
}

std::unique_ptr<kube::ApiClient>
KubernetesHelper::Connect(const std::string& component, const std::string& place)
{
    if (component == "observer")
    {
        return m_data.feed.MakeClient(m_data.types);
    }
    kube::ComponentOptions options;
    options.component = component;
    options.origin = OriginOf(component);
    if (auto* local = ServerOn(place))
    {
        options.user = kube::UserKind::CONTROL_PLANE;
        if (m_scenario.kubernetes->loadBalancer.forComponents && m_balancer && m_wan != nullptr)
        {
            options.balancer = m_balancer.get();
            options.from = m_wan->GetNode(place);
        }
        return local->Connect(std::move(options));
    }
    options.user = UserOf(component, *m_scenario.kubernetes);
    options.balancer = m_balancer.get();
    if (!place.empty())
    {
        options.from = m_wan->GetNode(WorkersNode(place));
    }
    return m_servers[m_connections++ % m_servers.size()]->Connect(std::move(options));
}

void
KubernetesHelper::Power(const std::string& node, bool on)
{
    auto& kubelet = m_cluster->Node(node);
    on ? kubelet.Restart() : kubelet.Crash();
}

std::string
KubernetesHelper::WhyNotReady() const
{
    if (auto* server = FirstNotReady())
    {
        return "the API server on " + m_nodes[server->Setup().number] +
               " has not finished creating the default objects: it has " +
               std::to_string(server->EtcdWatches()) + " etcd watches and has completed " +
               std::to_string(server->Log().Ended()) + " requests";
    }
    return m_scenario.kubernetes->pods == 0
               ? ""
               : "not all of kubernetes.pods are running: the control plane or the workers are too "
                 "slow, or etcd rejects writes";
}

void
KubernetesHelper::Begin(std::function<void()> done)
{
    m_begin = Now();
    for (const auto& server : m_servers)
    {
        server->Log().Clear();
        m_cpuBefore.push_back(server->CpuTime());
    }
    m_data.priorityLevels.clear();
    if (ProbesApi(m_scenario))
    {
        m_tasks.Start(kube::Every(kube::PROBE_INTERVAL, [this] { m_tasks.Start(Probe()); }));
    }
    m_done = std::move(done);
    ++m_partsOpen;
    if (m_workload)
    {
        ++m_partsOpen;
        m_workload->Begin([this] { EndPart(); });
    }
    ns3::Simulator::Schedule(
        ToTime(m_scenario.kubernetes->duration), &KubernetesHelper::EndPart, this);
}

std::function<void()>
KubernetesHelper::HoldOpen()
{
    ++m_partsOpen;
    return [this] { EndPart(); };
}

void
KubernetesHelper::EndPart()
{
    if (--m_partsOpen == 0)
    {
        m_done();
    }
}

std::vector<kube::ReleaseResult>
KubernetesHelper::Releases() const
{
    return m_workload ? m_workload->Results() : std::vector<kube::ReleaseResult>{};
}

kube::ClusterHistory
KubernetesHelper::History() const
{
    auto history = m_cluster->History();
    history.priorityLevels = m_data.priorityLevels;
    history.livenessRestarts = m_processExits;
    history.toleration = m_scenario.kubernetes->nodeController.toleration;
    if (m_balancer)
    {
        history.markedDown = m_balancer->MarkedDown();
    }
    const auto capacity =
        ToSeconds(Now() - m_begin) * static_cast<double>(m_scenario.kubernetes->apiServer.cores);
    for (std::size_t i = 0; i < m_servers.size(); ++i)
    {
        for (auto exit : m_servers[i]->Exits())
        {
            exit.node = m_nodes[i];
            history.livenessRestarts.push_back(exit);
        }
        const double used = ToSeconds(m_servers[i]->CpuTime() - m_cpuBefore[i]);
        constexpr double DIGITS = 1e3;
        history.cpuUtilization[m_nodes[i]] =
            capacity > 0 ? std::round(std::min(1.0, used / capacity) * DIGITS) / DIGITS : 0;
    }
    return history;
}

std::uint64_t
KubernetesHelper::RequestsEnded() const
{
    std::uint64_t ended = 0;
    for (const auto& server : m_servers)
    {
        ended += server->Log().Ended();
    }
    return ended;
}

} // namespace etcdlab
