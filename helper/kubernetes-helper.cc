// SPDX-License-Identifier: GPL-2.0-only
#include "helper/kubernetes-helper.h"

#include "helper/random-streams.h"
#include "model/kubernetes/release/profile-programs.h"
#include "model/simulator/clock.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Whether a component belongs to the control plane. Others are "kubelets" or "kind/name".
bool
IsControlPlane(const std::string& component)
{
    return component != "kubelets" && component.find('/') == std::string::npos;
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
}

KubernetesHelper::~KubernetesHelper() = default;

void
KubernetesHelper::Install(const Wan& wan,
                          const std::string& node,
                          const std::vector<Endpoint>& endpoints)
{
    Add(wan.GetNode(node), endpoints).Start();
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
    setup.count = m_scenario.ClientNodes().size();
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
    if (!std::all_of(
            m_servers.begin(), m_servers.end(), [](const auto& each) { return each->IsReady(); }))
    {
        return false;
    }
    if (!m_cluster)
    {
        StartCluster();
    }
    return Now() >= m_settled;
}

void
KubernetesHelper::StartCluster()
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
    m_cluster = std::make_unique<kube::Cluster>(
        cluster,
        [this](const std::string& component) { return Connect(component); },
        [this] { return m_random->GetValue(0, 1); });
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
}

std::unique_ptr<kube::ApiClient>
KubernetesHelper::Connect(const std::string& component)
{
    kube::ComponentOptions options;
    options.component = component;
    options.origin = OriginOf(component);
    const auto server = IsControlPlane(component) ? 0 : m_connections++ % m_servers.size();
    return m_servers[server]->Connect(std::move(options));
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
    for (const auto& server : m_servers)
    {
        if (!server->IsReady())
        {
            return "the API server on " + m_scenario.ClientNodes()[server->Setup().number] +
                   " has not finished creating the default objects: it has " +
                   std::to_string(server->EtcdWatches()) + " etcd watches and has completed " +
                   std::to_string(server->Log().Ended()) + " requests";
        }
    }
    return "";
}

void
KubernetesHelper::Begin(std::function<void()> done)
{
    m_begin = Now();
    for (const auto& server : m_servers)
    {
        server->Log().Clear();
    }
    m_done = std::move(done);
    m_partsOpen = 1;
    if (m_workload)
    {
        ++m_partsOpen;
        m_workload->Begin([this] { EndPart(); });
    }
    ns3::Simulator::Schedule(
        ToTime(m_scenario.kubernetes->duration), &KubernetesHelper::EndPart, this);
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
