// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/cacher.h"

#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

// storage/cacher/cacher.go: wait.Until(startCaching, time.Second)
constexpr Duration AGAIN = 1s;
/// An interrupted watch may still ask for replaced values. After this time it has to list again.
constexpr Duration FORGET_AFTER = 120s;
constexpr Duration PATIENCE = 3s; // storage/cacher/watch_cache.go: blockTimeout
// storage/cacher/progress/watch_progress.go: progressRequestPeriod
constexpr Duration PROGRESS_PERIOD = 100ms;

} // namespace

Cacher::Cacher(EtcdClient& client,
               Store& store,
               ObjectTable& objects,
               const ResourceType& type,
               bool hearsProgress,
               bool forgets)
    : m_client(client),
      m_store(store),
      m_objects(objects),
      m_type(type),
      m_hearsProgress(hearsProgress),
      m_forgets(forgets)
{
}

Cacher::~Cacher()
{
    m_again.Cancel();
    for (auto& reader : m_readers)
    {
        reader.patience.Cancel();
    }
}

void
Cacher::Start()
{
    m_tasks.Start(List());
}

void
Cacher::WhenReady(std::function<void()> then)
{
    if (IsReady())
    {
        then();
        return;
    }
    m_waiting.push_back(std::move(then));
}

Task<>
Cacher::List()
{
    ++m_lists;
    const std::string everywhere;
    const Context context{m_type.custom ? ORIGIN_CUSTOM_CACHER : ORIGIN_CACHER};
    const ListResult result = co_await m_store.List(everywhere, CACHER_PAGE, context);
    if (result.revision == 0)
    {
        m_again = ns3::Simulator::Schedule(ToTime(AGAIN), &Cacher::Start, this);
        co_return;
    }
    m_cache.Replace(result.items, result.revision);
    m_following = true;
    Follow(result.revision);
    Advance(result.revision);
    for (const auto& then : std::exchange(m_waiting, {}))
    {
        then();
    }
}

void
Cacher::Follow(Revision revision)
{
    WatcherSettings settings;
    settings.request.key = m_type.prefix;
    settings.request.rangeEnd = PrefixEnd(m_type.prefix);
    settings.request.start = revision + 1;
    settings.request.previousKv = true;
    settings.request.progressNotify = m_hearsProgress;
    settings.requireLeader = true;
    Watcher::Handlers handlers;
    handlers.response = [this](const auto& response, const auto&) { Receive(response); };
    handlers.ended = [this](const auto&) { Lose(); };
    m_watcher = std::make_unique<Watcher>(m_client.Channel(), settings, std::move(handlers));
    m_watcher->Start();
}

std::optional<WatchEvent>
Cacher::EventOf(const Event& event)
{
    if (!event.IsDelete())
    {
        auto object = m_objects.Decode(event.kv);
        if (!object)
        {
            return std::nullopt;
        }
        return WatchEvent{event.IsCreate() ? WatchEventType::ADDED : WatchEventType::MODIFIED,
                          object};
    }
    const auto last = event.previous ? m_objects.Decode(*event.previous) : nullptr;
    if (!last)
    {
        return std::nullopt;
    }
    auto object = *last;
    object.resourceVersion = event.kv.modRevision;
    return WatchEvent{WatchEventType::DELETED, std::make_shared<const Object>(std::move(object))};
}

void
Cacher::Receive(const WatchResponse& response)
{
    for (const auto& event : response.events)
    {
        const auto told = EventOf(event);
        if (!told)
        {
            Lose();
            return;
        }
        if (event.previous)
        {
            Remember(event.previous->value);
        }
        m_cache.Apply(event.kv.modRevision, *told, Now());
        Deliver(*told, "");
        if (const auto& node = NodeOf(*told->object); !node.empty())
        {
            Deliver(*told, node);
        }
    }
    Advance(response.IsProgress() ? response.revision : m_cache.GetRevision());
}

/// `deliver` only schedules work, so that no subscriber comes or goes in this loop.
void
Cacher::Deliver(const WatchEvent& event, const std::string& node)
{
    for (const auto number : m_ofNode[node])
    {
        const auto& subscriber = m_subscribers.at(number);
        if (event.object->resourceVersion > subscriber.after &&
            (subscriber.nameSpace.empty() || subscriber.nameSpace == event.object->key.nameSpace))
        {
            subscriber.deliver(event);
        }
    }
}

void
Cacher::EndSubscriptions()
{
    m_ofNode.clear();
    for (const auto& [number, subscriber] : std::exchange(m_subscribers, {}))
    {
        subscriber.end("");
    }
}

/// The cache has all changes up to a revision.
void
Cacher::Advance(Revision revision)
{
    m_cache.Advance(revision);
    std::vector<Later<bool>::Callback> served;
    for (auto reader = m_readers.begin(); reader != m_readers.end();)
    {
        if (reader->revision > m_cache.GetRevision())
        {
            ++reader;
            continue;
        }
        reader->patience.Cancel();
        served.push_back(std::move(reader->done));
        reader = m_readers.erase(reader);
    }
    for (const auto& done : served)
    {
        done(true);
    }
}

/// storage/cacher/watch_cache.go:waitUntilFreshAndBlock
Later<bool>
Cacher::CatchUp(Revision revision)
{
    return Later<bool>([this, revision](Later<bool>::Callback done) {
        if (m_cache.GetRevision() >= revision)
        {
            done(true);
            return;
        }
        m_readers.push_back({revision, std::move(done), {}});
        const auto reader = std::prev(m_readers.end());
        reader->patience = ns3::Simulator::Schedule(ToTime(PATIENCE), [this, reader] {
            const auto late = std::move(reader->done);
            m_readers.erase(reader);
            late(false);
        });
        if (!m_asking)
        {
            m_tasks.Start(AskProgress());
        }
    });
}

Task<>
Cacher::AskProgress()
{
    m_asking = true;
    while (!m_readers.empty())
    {
        if (IsWatching())
        {
            m_watcher->AskProgress();
        }
        co_await Sleep(PROGRESS_PERIOD);
    }
    m_asking = false;
}

void
Cacher::Remember(const Value& replaced)
{
    if (!m_forgets)
    {
        return;
    }
    m_replaced.emplace_back(Now(), replaced);
    while (m_replaced.front().first + FORGET_AFTER < Now())
    {
        m_objects.Forget(m_replaced.front().second);
        m_replaced.pop_front();
    }
}

/// storage/cacher/cacher.go:terminateAllWatchers
void
Cacher::Lose()
{
    m_following = false;
    m_watcher->Stop();
    EndSubscriptions();
    m_again = ns3::Simulator::Schedule(ToTime(AGAIN), &Cacher::Start, this);
}

void
Cacher::Close()
{
    m_closed = true;
    m_following = false;
    EndSubscriptions();
    for (const auto& then : std::exchange(m_waiting, {}))
    {
        then();
    }
}

std::uint64_t
Cacher::Subscribe(Revision after, Subscriber subscriber)
{
    if (m_closed)
    {
        return 0;
    }
    const auto wanted = [&](const Object& object) {
        return (subscriber.nameSpace.empty() || subscriber.nameSpace == object.key.nameSpace) &&
               (subscriber.node.empty() || subscriber.node == NodeOf(object));
    };
    if (after == 0)
    {
        for (const auto& object : m_cache.List(subscriber.nameSpace))
        {
            if (wanted(*object))
            {
                subscriber.deliver({WatchEventType::ADDED, object});
            }
        }
    }
    else if (!m_cache.Knows(after))
    {
        return 0;
    }
    else
    {
        for (const auto& change : m_cache.Since(after))
        {
            if (wanted(*change.event.object))
            {
                subscriber.deliver(change.event);
            }
        }
    }
    m_ofNode[subscriber.node].insert(m_next);
    m_subscribers.emplace(m_next, Subscription{std::move(subscriber), after});
    return m_next++;
}

void
Cacher::Unsubscribe(std::uint64_t number)
{
    if (const auto ended = m_subscribers.extract(number))
    {
        m_ofNode[ended.mapped().node].erase(number);
    }
}

} // namespace etcdlab::kube
