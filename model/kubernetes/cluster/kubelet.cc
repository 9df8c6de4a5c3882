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
// component-helpers apimachinery/lease/controller.go
constexpr int LEASE_UPDATE_TRIES = 5;
constexpr Duration FIRST_LEASE_BACKOFF = 200ms;
constexpr Duration LONGEST_LEASE_BACKOFF = 7s;

} // namespace

/// What a crash ends.
struct Kubelet::Process
{
    Process(std::unique_ptr<ApiClient> own,
            const KubeletConfig& config,
            std::uint64_t rate,
            const Random& random)
        : client(std::move(own)),
          pods(*client, client->Types().Get("pods"), random),
          node(*client, client->Types().Get("nodes"), random),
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
    Informer pods;
    Informer node; //!< only started if the version has it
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
    m_process = std::make_unique<Process>(m_common.makeClient("kubelet/" + m_name),
                                          m_common.config,
                                          m_common.version.kubeletRate,
                                          m_common.random);
    m_process->node.SelectNode(m_name);
    m_process->pods.SelectNode(m_name);
    m_process->pods.AddHandlers(
        {[this](const ObjectPtr& pod) { PodChanged(pod); },
         [this](const ObjectPtr&, const ObjectPtr& pod) { PodChanged(pod); },
         [this](const ObjectPtr& pod) { PodGone(pod); }});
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
    m_process->pods.Start();
    auto node = NewObject(client.Types().Get("nodes"), {"", m_name}, NODE_BYTES, NodeBody{});
    if (!m_common.site.empty())
    {
        node.labels[ZONE_LABEL] = m_common.site;
    }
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
    for (const auto& [key, pod] : m_process->pods.Items())
    {
        PodChanged(pod);
    }
}

bool
Kubelet::IsSilent() const
{
    return m_renewed && Now() - *m_renewed > 2 * m_common.config.leaseRenewal;
}

/// cmd/kubelet/app/server.go: the heartbeat client's timeout is nodeStatusUpdateFrequency.
ApiReply
Kubelet::Heartbeat(ApiCall call)
{
    call.timeout = m_common.config.statusUpdate;
    return Reply(*m_process->client, std::move(call));
}

/// component-helpers lease controller. The next renewal begins a period after the end of the last
/// one. It uses the version from the last answer; if there is none, it reads the lease first.
Task<>
Kubelet::RenewLease()
{
    ObjectPtr lease;
    while (true)
    {
        bool written = false;
        if (lease)
        {
            written = co_await UpdateLease(&lease);
        }
        if (!written)
        {
            lease = co_await EnsureLease(&written);
        }
        if (!written)
        {
            written = co_await UpdateLease(&lease);
        }
        m_renewed = written ? Now() : m_renewed;
        co_await Sleep(m_common.config.leaseRenewal);
    }
}

/// Tries several times without a pause.
Task<bool>
Kubelet::UpdateLease(ObjectPtr* lease)
{
    for (int tries = 0; tries < LEASE_UPDATE_TRIES; ++tries)
    {
        ApiCall put{"PUT", (*lease)->type, (*lease)->key, ReadFrom::ETCD, **lease};
        ++std::get<LeaseBody>(put.object.body).renewals;
        const ApiResult result = co_await Heartbeat(put);
        if (result.Ok())
        {
            *lease = result.object;
            co_return true;
        }
        if (result.status == 409)
        {
            bool created = false;
            *lease = co_await EnsureLease(&created);
        }
        else if (tries > 0 && m_common.version.kubeletReconnects)
        {
            m_process->client->Reconnect();
        }
    }
    co_return false;
}

/// Reads or creates the lease, however long that takes.
Task<ObjectPtr>
Kubelet::EnsureLease(bool* created)
{
    const auto& type = m_process->client->Types().Get("leases");
    const ObjectKey key{"kube-node-lease", m_name};
    const ApiCall get{"GET", &type, key};
    const ApiCall post{"POST",
                       &type,
                       key,
                       ReadFrom::ETCD,
                       NewObject(type, key, NODE_LEASE_BYTES, LeaseBody{m_name, 0})};
    for (auto backoff = FIRST_LEASE_BACKOFF;;
         backoff = std::min(2 * backoff, LONGEST_LEASE_BACKOFF))
    {
        ApiResult result = co_await Heartbeat(get);
        if (result.status == 404)
        {
            result = co_await Heartbeat(post);
            *created = result.Ok();
        }
        if (result.Ok())
        {
            co_return result.object;
        }
        co_await Sleep(backoff);
    }
}

Task<>
Kubelet::WatchNode()
{
    const auto& config = m_common.config;
    const auto& type = m_process->node.Type();
    const ObjectKey key{"", m_name};
    const ApiCall get{"GET", &type, key, ReadFrom::WATCH_CACHE};
    if (m_common.version.kubeletCachesNode)
    {
        m_process->node.Start();
    }
    // In a cluster that has run for a while, the kubelets' reports are spread over their period.
    auto reported = Now() - std::chrono::seconds(m_number - 1) % config.statusReport;
    while (true)
    {
        ApiResult read;
        read.object = m_process->node.Get(key);
        if (!m_common.version.kubeletCachesNode)
        {
            co_await Sleep(m_process->bucket.Take());
            read = co_await Heartbeat(get);
        }
        const bool lost = read.object && !std::get<NodeBody>(read.object->body).ready;
        const bool changed = lost || m_process->imagesChanged;
        if (read.object && (changed || Now() - reported >= config.statusReport))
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
            const ApiCall patch{"PATCH", &type, key, ReadFrom::ETCD, {}, report};
            const ApiResult patched = co_await Heartbeat(patch);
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
    if (!m_process || !m_process->booted || NodeOf(*pod) != m_name)
    {
        return;
    }
    auto& worker = m_process->workers[pod->key];
    if (worker && worker->Uid() == pod->uid)
    {
        worker->Update(pod);
        m_process->status.Reconcile(*pod);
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
