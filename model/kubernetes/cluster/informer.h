// SPDX-License-Identifier: GPL-2.0-only
// client-go's informer: a local copy of all objects of a type, and handlers for their changes.
#pragma once

#include "model/kubernetes/api-calls.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::kube
{

/// Uniform in [0, 1).
using Random = std::function<double()>;

/**
 * Lists with resourceVersion=0 and watches from there. Newer versions begin with a watch that sends
 * all objects there are now, which costs what such a list does. If the connection ends, it watches
 * again from the last revision. If the list fails or the server ends the watch with an error, it
 * pauses and lists again (tools/cache/reflector.go). The pause doubles from 800 ms to 30 s, and is
 * up to twice as long at random.
 */
class Informer
{
  public:
    struct Handlers
    {
        std::function<void(const ObjectPtr&)> added;
        std::function<void(const ObjectPtr& old, const ObjectPtr& now)> updated;
        std::function<void(const ObjectPtr&)> deleted; //!< gets the last version it knew
    };

    using Store = std::map<ObjectKey, ObjectPtr>;

    /// @param from where it gets its lists from
    Informer(ApiClient& client,
             const ResourceType& type,
             Random random,
             ReadFrom from = ReadFrom::WATCH_CACHE);

    /// Follow only this node, or its pods. Call this before Start.
    void SelectNode(std::string node)
    {
        m_node = std::move(node);
    }

    /// Call this before Start.
    void AddHandlers(Handlers handlers);

    /// One handler for all changes. It gets the present version; of a deletion, the last one.
    void OnChange(const std::function<void(const ObjectPtr&)>& changed);

    void Start();

    /// Call `synced` when it has listed once: at once if it has.
    void WhenSynced(std::function<void()> synced);

    /// The last version it knows; nullptr if there is none.
    ObjectPtr Get(const ObjectKey& key) const;

    const Store& Items() const
    {
        return m_store;
    }

    /// The objects that the owner with this uid controls, sorted by key.
    std::vector<ObjectPtr> ControlledBy(std::uint64_t uid) const;

    const ResourceType& Type() const
    {
        return m_type;
    }

  private:
    Task<> Reflect();
    Task<> Follow();
    Task<> BackOff();
    void Replace(const std::vector<ObjectPtr>& items);
    void Receive(const WatchEvent& event);
    void Put(const ObjectPtr& object);
    void Remove(const ObjectKey& key);

    ApiClient& m_client;
    const ResourceType& m_type;
    Random m_random;
    ReadFrom m_from; //!< lists
    std::string m_node;
    Revision m_revision = 0; //!< of the last list or event
    Duration m_backoff{0};
    std::vector<Handlers> m_handlers;
    Store m_store;
    std::map<std::uint64_t, std::set<ObjectKey>> m_controlled; //!< by the owner's uid
    bool m_synced = false;
    std::vector<std::function<void()>> m_whenSynced;
    ApiWatchPtr m_watch;
    Tasks m_tasks;
};

/// The informers of one process, one for each type, all on one client.
class InformerFactory
{
  public:
    /// @param from where they get their lists from
    InformerFactory(std::unique_ptr<ApiClient> client, Random random, ReadFrom from);

    ReadFrom ListsFrom() const
    {
        return m_from;
    }

    /// The informer of a resource. The first call makes it.
    Informer& For(const std::string& resource);

    /// Start all that exist. `synced` is called when each has listed.
    void Start(std::function<void()> synced);

  private:
    std::unique_ptr<ApiClient> m_client;
    Random m_random;
    ReadFrom m_from;
    std::map<std::string, std::unique_ptr<Informer>> m_informers;
};

} // namespace etcdlab::kube
