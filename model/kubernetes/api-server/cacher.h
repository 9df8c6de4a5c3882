// SPDX-License-Identifier: GPL-2.0-only
// Keeps a watch cache in step with etcd, and lets components watch it.
#pragma once

#include "model/client/watcher.h"
#include "model/kubernetes/api-server/store.h"
#include "model/kubernetes/api/watch-cache.h"

#include <ns3/event-id.h>

#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab::kube
{

/// storage/cacher/cacher.go: storageWatchListPageSize
inline constexpr std::int64_t CACHER_PAGE = 10000;

/**
 * Fills a watch cache (storage/cacher/cacher.go and its reflector): lists the resource, then
 * follows etcd's watch. clientv3 resumes broken streams by itself. When etcd ends the watch, for
 * lack of a leader or after a compaction, all watches of components end. Then it pauses and lists
 * again.
 */
class Cacher
{
  public:
    /// @param client, store and objects must outlive the cacher
    /// @param hearsProgress whether etcd tells it now and then how far it is
    /// @param forgets whether it removes replaced versions: one cacher of each type does
    Cacher(EtcdClient& client,
           Store& store,
           ObjectTable& objects,
           const ResourceType& type,
           bool hearsProgress,
           bool forgets);
    ~Cacher();
    Cacher(const Cacher&) = delete;
    Cacher& operator=(const Cacher&) = delete;

    void Start();

    /// The API server ends: all watches end, also those that wait until it is ready.
    void Close();

    bool IsReady() const
    {
        return m_cache.IsReady() && m_following;
    }

    /// Call `then` when it is ready: at once if it is.
    void WhenReady(std::function<void()> then);

    /// False if it has not got all changes up to that revision after 3 s. While anybody waits, the
    /// member that serves the watch is asked every 100 ms how far it is.
    Later<bool> CatchUp(Revision revision);

    const WatchCache& Cache() const
    {
        return m_cache;
    }

    bool IsWatching() const
    {
        return m_watcher && m_watcher->IsWatching();
    }

    /// Index of the endpoint that serves the watch.
    std::size_t Endpoint() const
    {
        return m_watcher ? m_watcher->Endpoint() : m_client.Channel().Endpoints().size();
    }

    /// A component's watch. `deliver` gets each change at once; `end` is called if no more will
    /// come.
    struct Subscriber
    {
        std::string nameSpace; //!< empty: all
        std::function<void(const WatchEvent&)> deliver;
        std::function<void(const std::string& reason)> end;
        std::string node = {}; //!< as in WatchHandlers
    };

    /// Deliver the changes after a revision; 0: all current objects first.
    /// @return the subscriber's number; 0 if the revision is too old, or after Close
    std::uint64_t Subscribe(Revision after, Subscriber subscriber);
    void Unsubscribe(std::uint64_t number);

    /// How often it has listed.
    std::uint64_t Lists() const
    {
        return m_lists;
    }

  private:
    Task<> List();
    void Follow(Revision revision);
    void Receive(const WatchResponse& response);
    std::optional<WatchEvent> EventOf(const Event& event);
    void Deliver(const WatchEvent& event, const std::string& node);
    void EndSubscriptions();
    void Remember(const Value& replaced);
    void Lose();
    void Advance(Revision revision);
    Task<> AskProgress();

    EtcdClient& m_client;
    Store& m_store;
    ObjectTable& m_objects;
    const ResourceType& m_type;
    bool m_hearsProgress;
    bool m_forgets;
    WatchCache m_cache;
    bool m_following = false; //!< has listed since it lost the watch
    bool m_closed = false;
    std::uint64_t m_lists = 0;
    std::unique_ptr<Watcher> m_watcher;
    std::deque<std::pair<Duration, Value>> m_replaced; //!< with the time of their replacement
    ns3::EventId m_again;

    struct Subscription : Subscriber
    {
        Revision after; //!< It may come from an API server that is further ahead.
    };

    std::map<std::uint64_t, Subscription> m_subscribers;     //!< by number
    std::map<std::string, std::set<std::uint64_t>> m_ofNode; //!< their numbers, by Subscriber::node
    std::uint64_t m_next = 1;
    std::vector<std::function<void()>> m_waiting;

    /// Waits for a revision.
    struct Reader
    {
        Revision revision;
        Later<bool>::Callback done;
        ns3::EventId patience;
    };

    std::list<Reader> m_readers;
    bool m_asking = false; //!< AskProgress runs
    Tasks m_tasks;
};

} // namespace etcdlab::kube
