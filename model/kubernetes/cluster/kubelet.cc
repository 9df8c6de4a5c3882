// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/cluster/kubelet.h"

#include "model/kubernetes/cluster/controller.h"

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

// Measured: a node without images, its lease.
constexpr std::uint32_t NODE_BYTES = 3400;
constexpr std::uint32_t NODE_LEASE_BYTES = 540;
// An image in the node's list.
constexpr std::uint32_t IMAGE_BYTES = 150;

} // namespace

/// What a crash ends.
struct Kubelet::Process
{
    Process(std::unique_ptr<ApiClient> own, const KubeletConfig& config, std::uint64_t rate)
        : client(std::move(own)),
          bucket(config.apiRate.value_or(rate), config.apiBurst.value_or(2 * rate)),
          events(*client, config.eventRate.value_or(rate), config.eventBurst.value_or(2 * rate)),
          status(*client, bucket)
    {
    }

    struct PullRequest
    {
        ContainerSpec container;
        std::function<void()> pulled;
    };

    std::unique_ptr<ApiClient> client;
    TokenBucket bucket;
    EventRecorder events;
    StatusManager status;
    Duration firstRelist{0};
    bool booted = false;
    bool imagesChanged = false;
    std::deque<PullRequest> pulls;
    bool pulling = false;
    std::map<ObjectKey, std::unique_ptr<PodWorker>> workers;
    std::set<std::string> rootCertificates; //!< namespaces whose kube-root-ca.crt it watches
    Tasks tasks;
};

Kubelet::Kubelet(const Common& common, std::string name, int number)
    : m_common(common),
      m_name(std::move(name)),
      m_number(number)
{
}

Kubelet::~Kubelet() = default;

void
Kubelet::Start()
{
    m_process = std::make_unique<Process>(
        m_common.makeClient("kubelet/" + m_name), m_common.config, m_common.version.kubeletRate);
    m_process->tasks.Start(Boot());
}

void
Kubelet::Crash()
{
    m_process.reset();
}

void
Kubelet::Restart()
{
    Crash();
    Start();
}

Task<>
Kubelet::Boot()
{
    const auto& config = m_common.config;
    const auto wait = config.startSpread.count() * m_common.random();
    co_await Sleep(Duration(static_cast<Duration::rep>(wait)));
    auto& client = *m_process->client;
    const auto node = NewObject(client.Types().Get("nodes"), {"", m_name}, NODE_BYTES, NodeBody{});
    while (true)
    {
        const ApiResult registered = co_await Create(client, node);
        if (registered.Ok() || registered.reason == "AlreadyExists")
        {
            break;
        }
        co_await Sleep(1s);
    }
    m_process->firstRelist = Now();
    m_process->booted = true;
    m_process->tasks.Start(RenewLease());
    if (config.nodeStatus)
    {
        m_process->tasks.Start(WatchNode());
    }
    for (const auto& [key, pod] : m_common.pods->Items())
    {
        if (PodOf(*pod).spec.nodeName == m_name)
        {
            PodChanged(pod);
        }
    }
}

/// component-helpers lease controller. The next renewal begins a period after the end of the last
/// one. It uses the version from the last answer; if there is none, it reads the lease first.
Task<>
Kubelet::RenewLease()
{
    auto& client = *m_process->client;
    const auto& type = client.Types().Get("leases");
    const ObjectKey key{"kube-node-lease", m_name};
    ObjectPtr lease;
    while (true)
    {
        if (!lease)
        {
            const ApiResult read = co_await Get(client, type, key, ReadFrom::ETCD);
            lease = read.object;
        }
        auto next = lease ? *lease : NewObject(type, key, NODE_LEASE_BYTES, LeaseBody{m_name, 0});
        std::get<LeaseBody>(next.body).renewals += lease ? 1 : 0;
        const ApiResult written = co_await Write(client, next, lease != nullptr);
        lease = written.Ok() ? written.object : nullptr;
        co_await Sleep(m_common.config.leaseRenewal);
    }
}

Task<>
Kubelet::WatchNode()
{
    const auto& config = m_common.config;
    auto& client = *m_process->client;
    const auto& type = client.Types().Get("nodes");
    const ObjectKey key{"", m_name};
    auto reported = Now();
    while (true)
    {
        co_await Sleep(m_process->bucket.Take());
        const ApiResult read = co_await Get(client, type, key, ReadFrom::WATCH_CACHE);
        const bool lost = read.Ok() && !std::get<NodeBody>(read.object->body).ready;
        const bool changed = lost || m_process->imagesChanged;
        if (read.Ok() && (changed || Now() - reported >= config.statusReport))
        {
            const std::uint32_t more = m_process->imagesChanged ? IMAGE_BYTES : 0;
            const ApiClient::Mutation report = [more](const Object& current) {
                auto next = current;
                auto& body = std::get<NodeBody>(next.body);
                body.ready = true;
                ++body.heartbeats;
                next.bytes += more;
                return std::optional(next);
            };
            const ApiResult patched = co_await Patch(client, type, key, report);
            if (patched.Ok())
            {
                reported = Now();
                m_process->imagesChanged = false;
            }
        }
        co_await Sleep(config.statusUpdate);
    }
}

void
Kubelet::PodChanged(const ObjectPtr& pod)
{
    if (!m_process || !m_process->booted)
    {
        return;
    }
    auto& worker = m_process->workers[pod->key];
    if (worker && worker->Uid() == pod->uid)
    {
        worker->Update(pod);
        return;
    }
    const auto phase = PodOf(*pod).status.phase;
    if (phase == PodPhase::SUCCEEDED || phase == PodPhase::FAILED)
    {
        m_process->workers.erase(pod->key);
        return;
    }
    worker = std::make_unique<PodWorker>(static_cast<PodHost&>(*this),
                                         pod,
                                         "10.244." + std::to_string(m_number) + "." +
                                             std::to_string(++m_addresses));
    worker->Start();
}

void
Kubelet::PodGone(const ObjectPtr& pod)
{
    if (m_process)
    {
        m_process->workers.erase(pod->key);
        m_process->status.Forget(pod->key);
        const auto next = m_process->workers.lower_bound({pod->key.nameSpace, ""});
        if (next == m_process->workers.end() || next->first.nameSpace != pod->key.nameSpace)
        {
            m_process->rootCertificates.erase(pod->key.nameSpace);
        }
    }
}

const KubeletConfig&
Kubelet::Config() const
{
    return m_common.config;
}

Random
Kubelet::Chance() const
{
    return m_common.random;
}

Duration
Kubelet::ToRelist() const
{
    const auto period = m_common.config.relist;
    const auto since = (Now() - m_process->firstRelist) % period;
    return since == Duration(0) ? Duration(0) : period - since;
}

/// Its service account's token, and the configuration that every pod mounts
/// (kubelet/token/token_manager.go, util/manager/watch_based_manager.go).
Task<>
Kubelet::Mount(ObjectPtr pod)
{
    if (!m_common.version.podTokens)
    {
        co_return;
    }
    auto& client = *m_process->client;
    const auto& nameSpace = pod->key.nameSpace;
    std::vector<ApiCall> calls(1);
    calls.front().verb = "POST";
    calls.front().type = &client.Types().Get("serviceaccounts");
    calls.front().key = {nameSpace, "default"};
    calls.front().object.key = pod->key;
    calls.front().subresource = "token";
    if (m_common.version.watchLists == "all" &&
        m_process->rootCertificates.insert(nameSpace).second)
    {
        // A watch that begins with what there is: it waits as a list does.
        calls.push_back(
            {"LIST", &client.Types().Get("configmaps"), {nameSpace, "kube-root-ca.crt"}});
    }
    co_await SendAll(client, calls);
}

bool
Kubelet::Pull(const ContainerSpec& container, std::function<void()> pulled)
{
    if (container.pull == Duration(0) || m_images.contains(container.name))
    {
        ns3::Simulator::ScheduleNow(std::move(pulled));
        return false;
    }
    if (!m_common.config.serializeImagePulls)
    {
        ns3::Simulator::Schedule(ToTime(container.pull), std::move(pulled));
        m_images.insert(container.name);
        return true;
    }
    m_process->pulls.push_back({container, std::move(pulled)});
    if (!std::exchange(m_process->pulling, true))
    {
        m_process->tasks.Start(PullNext());
    }
    return true;
}

/// images/puller.go: serialImagePuller. An image that was pulled meanwhile takes no time.
Task<>
Kubelet::PullNext()
{
    while (!m_process->pulls.empty())
    {
        const auto next = std::move(m_process->pulls.front());
        m_process->pulls.pop_front();
        if (!m_images.contains(next.container.name))
        {
            co_await Sleep(next.container.pull);
            m_images.insert(next.container.name);
            m_process->imagesChanged = true;
        }
        else
        {
            co_await Yield();
        }
        next.pulled();
    }
    m_process->pulling = false;
}

void
Kubelet::RecordEvent(const Object& pod, const std::string& reason, const std::string& container)
{
    m_process->events.Record(pod, reason, container);
}

void
Kubelet::StatusChanged(const Object& pod, const PodStatus& status)
{
    m_process->status.Set(pod, status, false);
}

void
Kubelet::Stopped(const Object& pod, const PodStatus& status)
{
    m_process->status.Set(pod, status, true);
}

std::unique_ptr<Program>
Kubelet::MakeProgram(const ObjectPtr& pod, const ContainerSpec& container)
{
    const auto found = m_common.programs->find(container.program);
    if (found == m_common.programs->end())
    {
        return nullptr;
    }
    return found->second({m_common.makeClient(container.program), pod, container, m_common.random});
}

} // namespace etcdlab::kube
