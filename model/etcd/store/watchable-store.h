// SPDX-License-Identifier: GPL-2.0-only
// The watchers of a member's store, and the changes that each must still get (etcd 3.4.23
// mvcc/watchable_store.go, watcher_group.go, watcher.go).
#pragma once

#include "model/base/units.h"
#include "model/etcd/store/kv-store.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// A watch's number on its stream: 0, 1, …
using WatchId = std::int64_t;

/// Stands for all watches of a stream (clientv3/watch.go: InvalidWatchID).
inline constexpr WatchId ALL_WATCHES = -1;

/// One notification for a watcher.
struct WatchNotification
{
    WatchId watch = 0;
    /// The store's revision when this was made, for the response's header.
    Revision revision = 0;
    /// By revision; version 0 for a deletion. Empty for progress, and for the end of a watch.
    std::vector<KeyValue> events;
    /// Not 0: the watch asked for a revision that has been compacted, and ends.
    Revision compactRevision = 0;
};

/// The buffer between the store and a client's watch stream.
class WatchBuffer
{
  public:
    /// mvcc/watchable_store.go: chanBufLen
    static constexpr std::size_t CAPACITY = 128;

    /// @param filled called whenever something has been put in. It must not cancel a watch.
    explicit WatchBuffer(std::function<void()> filled)
        : m_filled(std::move(filled))
    {
    }

    bool IsEmpty() const
    {
        return m_queue.empty();
    }

    std::size_t Size() const
    {
        return m_queue.size();
    }

    /// The number of events in all notifications.
    std::size_t Events() const;

    /// @return the oldest one; there must be one
    WatchNotification Take();

  private:
    friend class WatchableStore;

    /// @return false if there is no room. The notification is then not moved from.
    bool Put(WatchNotification&& notification);
    void Forget(WatchId watch);

    std::deque<WatchNotification> m_queue;
    std::function<void()> m_filled;
    std::vector<std::uint64_t>
        m_watchers; //!< By WatchId: the number under which the store has or had it.
};

/**
 * The watchers of a store. Each is in one of three states:
 *
 *   - synced: it has seen all changes. Notify tells it the next ones.
 *   - unsynced: it lacks older changes. SyncWatchers catches it up.
 *   - victim: its buffer was full. RetryVictims delivers what it missed when there is room; then it
 *     is unsynced if more has happened, else synced.
 *
 * The owner must call SyncWatchers every SYNC_INTERVAL while there are unsynced watchers, and
 * RetryVictims every VICTIM_INTERVAL while there are victims.
 */
class WatchableStore
{
  public:
    /// mvcc/watchable_store.go: syncWatchersLoop, syncVictimsLoop
    static constexpr Duration SYNC_INTERVAL{100'000'000};
    static constexpr Duration VICTIM_INTERVAL{10'000'000};
    /// mvcc/watchable_store.go: maxWatchersPerSync; watcher_group.go: watchBatchMaxRevs
    static constexpr std::size_t MAX_WATCHERS_PER_SYNC = 512;
    static constexpr std::size_t MAX_REVISIONS_PER_BATCH = 1000;

    /// @param store must outlive this
    explicit WatchableStore(const KvStore& store)
        : m_store(store)
    {
    }

    /**
     * Watch a key, or all keys in [key, rangeEnd).
     *
     * @param start the first revision wanted; 0: what happens from now on
     * @param buffer must outlive the watch, see CancelAll
     */
    WatchId Watch(WatchBuffer& buffer, std::string key, std::string rangeEnd, Revision start);

    /// End a watch, and remove its notifications from the buffer.
    /// @return false if there is none
    bool Cancel(WatchBuffer& buffer, WatchId watch);
    void CancelAll(WatchBuffer& buffer);

    /// A transaction has made these changes, at the store's present revision.
    void Notify(const std::vector<KeyValue>& changes);

    /// Tell a watcher the present revision, if it is synced and its buffer has room.
    void Progress(WatchBuffer& buffer, WatchId watch);

    /// Tell a stream the present revision, as ALL_WATCHES, if all its watchers are synced and none
    /// begins later.
    void ProgressOfAll(WatchBuffer& buffer);

    /// One pass over the unsynced watchers.
    /// @return true if this pass has caught some up and others wait: call it again at once
    bool SyncWatchers();

    /// Deliver what victims have missed, as far as their buffers have room.
    void RetryVictims();

    /// The store's content was replaced by a snapshot's: watchers may have missed something.
    void Restored();

    /// False if there is no watcher: changes need not be collected for Notify.
    bool HasWatchers() const
    {
        return !m_watchers.empty();
    }

    std::size_t Size() const
    {
        return m_watchers.size();
    }

    std::size_t Unsynced() const
    {
        return m_unsynced;
    }

    std::size_t Victims() const
    {
        return m_victims;
    }

  private:
    enum class State
    {
        SYNCED,
        UNSYNCED,
        VICTIM
    };

    struct Watcher
    {
        WatchBuffer* buffer = nullptr;
        WatchId id = 0;
        std::string key;
        std::string rangeEnd;
        Revision start = 0;
        Revision next = 0; //!< it has got all changes before this revision
        State state = State::SYNCED;
        WatchNotification undelivered; //!< a victim's

        bool Watches(const std::string& changed) const
        {
            return rangeEnd.empty() ? changed == key : key <= changed && changed < rangeEnd;
        }
    };

    using Watchers = std::map<std::uint64_t, Watcher>;

    /// A watcher in the index of their ranges.
    struct IndexEntry
    {
        const Watchers::value_type* watcher;
        std::string_view
            lastEnd; //!< The highest key or end of a range, of it and of those before it.

        const std::string& Key() const
        {
            return watcher->second.key;
        }
    };

    std::vector<std::uint64_t> WatchersOf(const std::vector<KeyValue>& changes);
    void BuildIndex();
    Watchers::iterator Find(const WatchBuffer& buffer, WatchId watch);
    void SetState(Watcher& watcher, State state);
    /// @return false if the watch has ended
    bool SyncOne(Watcher& watcher);
    /// The next changes for a watcher, at most a batch. Moves its `next` behind them.
    std::vector<KeyValue> TakeBatch(Watcher& watcher) const;

    const KvStore& m_store;
    Watchers m_watchers;             //!< by order of creation
    std::vector<IndexEntry> m_index; //!< By key. Emptied when m_watchers changes.
    std::uint64_t m_nextKey = 0;
    std::uint64_t m_syncFrom = 0; //!< where the next pass over the unsynced ones begins
    std::size_t m_unsynced = 0;
    std::size_t m_victims = 0;
};

} // namespace etcdlab
