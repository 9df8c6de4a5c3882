// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/cluster/informer.h"

#include <algorithm>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

// tools/cache/reflector.go: NewReflector's backoff manager
constexpr Duration FIRST_LIST_BACKOFF = 800ms;
constexpr Duration LONGEST_LIST_BACKOFF = 30s;
constexpr Duration SHORT_WATCH = 1s; // reflector.go:handleWatch

} // namespace

Informer::Informer(ApiClient& client, const ResourceType& type, Random random, ReadFrom from)
    : m_client(client),
      m_type(type),
      m_random(std::move(random)),
      m_from(from)
{
}

void
Informer::AddHandlers(Handlers handlers)
{
    m_handlers.push_back(std::move(handlers));
}

void
Informer::OnChange(const std::function<void(const ObjectPtr&)>& changed)
{
    const auto updated = [changed](const ObjectPtr&, const ObjectPtr& now) { changed(now); };
    AddHandlers({changed, updated, changed});
}

void
Informer::Start()
{
    m_tasks.Start(Reflect());
}

void
Informer::WhenSynced(std::function<void()> synced)
{
    if (m_synced)
    {
        synced();
        return;
    }
    m_whenSynced.push_back(std::move(synced));
}

ObjectPtr
Informer::Get(const ObjectKey& key) const
{
    const auto found = m_store.find(key);
    return found == m_store.end() ? nullptr : found->second;
}

std::vector<ObjectPtr>
Informer::ControlledBy(std::uint64_t uid) const
{
    std::vector<ObjectPtr> objects;
    if (const auto found = m_controlled.find(uid); found != m_controlled.end())
    {
        for (const auto& key : found->second)
        {
            objects.push_back(m_store.at(key));
        }
    }
    return objects;
}

Task<>
Informer::Reflect()
{
    ApiCall list{"LIST", &m_type, {}, m_from};
    list.node = m_node;
    while (true)
    {
        const ApiResult listed = co_await Reply(m_client, list);
        if (listed.Ok())
        {
            m_backoff = Duration(0);
            m_revision = listed.revision;
            Replace(listed.items);
            co_await Follow();
        }
        co_await BackOff();
    }
}

/// Watches until the server reports an error.
Task<>
Informer::Follow()
{
    const auto watch = [this](const Later<std::string>::Callback& end) {
        m_watch =
            m_client.Watch(m_type,
                           "",
                           m_revision,
                           {[this](const WatchEvent& event) { Receive(event); }, end, m_node});
    };
    while (true)
    {
        const auto start = Now();
        const std::string error = co_await Later<std::string>(watch);
        m_watch.reset();
        if (!error.empty())
        {
            co_return;
        }
        if (Now() - start < SHORT_WATCH) // the connection was refused
        {
            co_await BackOff();
        }
        else if (Now() - start > 2 * LONGEST_LIST_BACKOFF)
        {
            m_backoff = Duration(0);
        }
    }
}

Task<>
Informer::BackOff()
{
    m_backoff = std::clamp(2 * m_backoff, FIRST_LIST_BACKOFF, LONGEST_LIST_BACKOFF);
    co_await Sleep(Duration(static_cast<Duration::rep>(m_backoff.count() * (1 + m_random()))));
}

void
Informer::Replace(const std::vector<ObjectPtr>& items)
{
    std::set<ObjectKey> listed;
    for (const auto& object : items)
    {
        listed.insert(object->key);
    }
    std::vector<ObjectPtr> gone;
    for (const auto& [key, object] : m_store)
    {
        if (!listed.contains(key))
        {
            gone.push_back(object);
        }
    }
    for (const auto& object : gone)
    {
        Remove(object->key);
    }
    for (const auto& object : items)
    {
        Put(object);
    }
    m_synced = true;
    const auto whenSynced = std::move(m_whenSynced);
    m_whenSynced.clear();
    for (const auto& synced : whenSynced)
    {
        synced();
    }
}

void
Informer::Receive(const WatchEvent& event)
{
    m_revision = std::max(m_revision, event.object->resourceVersion);
    if (event.type == WatchEventType::DELETED)
    {
        Remove(event.object->key);
        return;
    }
    Put(event.object);
}

void
Informer::Put(const ObjectPtr& object)
{
    auto& known = m_store[object->key];
    const auto old = std::exchange(known, object);
    if (old && old->resourceVersion == object->resourceVersion)
    {
        return;
    }
    if (const auto* owner = ControllerOf(*object))
    {
        m_controlled[owner->uid].insert(object->key);
    }
    for (const auto& handlers : m_handlers)
    {
        if (!old && handlers.added)
        {
            handlers.added(object);
        }
        else if (old && handlers.updated)
        {
            handlers.updated(old, object);
        }
    }
}

void
Informer::Remove(const ObjectKey& key)
{
    const auto known = m_store.find(key);
    if (known == m_store.end())
    {
        return;
    }
    const auto last = known->second;
    m_store.erase(known);
    if (const auto* owner = ControllerOf(*last))
    {
        const auto controlled = m_controlled.find(owner->uid);
        if (controlled != m_controlled.end() && controlled->second.erase(key) > 0 &&
            controlled->second.empty())
        {
            m_controlled.erase(controlled);
        }
    }
    for (const auto& handlers : m_handlers)
    {
        if (handlers.deleted)
        {
            handlers.deleted(last);
        }
    }
}

InformerFactory::InformerFactory(std::unique_ptr<ApiClient> client, Random random, ReadFrom from)
    : m_client(std::move(client)),
      m_random(std::move(random)),
      m_from(from)
{
}

Informer&
InformerFactory::For(const std::string& resource)
{
    auto& informer = m_informers[resource];
    if (!informer)
    {
        informer = std::make_unique<Informer>(
            *m_client, m_client->Types().Get(resource), m_random, m_from);
    }
    return *informer;
}

void
InformerFactory::Start(std::function<void()> synced)
{
    const auto open = std::make_shared<std::size_t>(m_informers.size());
    for (const auto& [resource, informer] : m_informers)
    {
        informer->WhenSynced([open, synced] {
            if (--*open == 0)
            {
                synced();
            }
        });
        informer->Start();
    }
}

} // namespace etcdlab::kube
