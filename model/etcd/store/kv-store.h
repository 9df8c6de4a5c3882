// SPDX-License-Identifier: GPL-2.0-only
// The revisioned key-value store of a member (etcd mvcc/kvstore.go), in memory.
#pragma once

#include "model/etcd/store/requests.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

namespace etcdlab
{

/**
 * Every change gets the next revision; a transaction's changes share one. Old versions stay
 * readable until a compaction. The same requests in the same order lead to equal stores.
 */
class KvStore
{
  public:
    /// From now on, keep versions that are equal in both stores only once. That changes no content.
    void ShareMemoryWith(const KvStore& other)
    {
        m_pool = other.m_pool;
    }

    /// Why a request cannot be carried out (mvcc/kv.go).
    enum class Refusal
    {
        NONE,
        COMPACTED,      //!< ErrCompacted: the revision has been compacted
        FUTURE_REVISION //!< ErrFutureRev: the revision does not exist yet
    };

    /// Whether Apply may be called: ranges and compactions must ask for revisions that exist. Of a
    /// transaction, only the branch that it would take is checked.
    Refusal Check(const Request& request) const;

    /// Carry out a request, but none about leases. Read-only requests and alarms change nothing.
    /// @param changes the changed keys are added, in order; a deletion has version 0
    Response Apply(const Request& request, std::vector<KeyValue>* changes = nullptr);

    PutResponse Put(const PutRequest& request, std::vector<KeyValue>* changes = nullptr);
    DeleteRangeResponse DeleteRange(const DeleteRangeRequest& request,
                                    std::vector<KeyValue>* changes = nullptr);
    TxnResponse Txn(const TxnRequest& request, std::vector<KeyValue>* changes = nullptr);

    /// Delete keys in one transaction, as a lease that is revoked does.
    /// @return the revision afterwards
    Revision DeleteKeys(const std::vector<std::string>& keys,
                        std::vector<KeyValue>* changes = nullptr);

    /// True if all comparisons hold, so that the success branch is the one to be done.
    bool Holds(const TxnRequest& request) const;

    /// A revision in the future reads as now; see Check.
    RangeResponse Range(const RangeRequest& request) const;

    /**
     * Forget the versions that were replaced or deleted up to `revision` (mvcc/key_index.go:
     * compact). The store stays readable at `revision` and later ones.
     *
     * @param revision not in the future; nothing happens if it is compacted already
     * @return number of versions up to `revision`, kept ones included: the backend scans them all
     */
    std::uint64_t Compact(Revision revision);

    /// The revision of the last compaction, still readable; 0 if there was none.
    Revision CompactedRevision() const
    {
        return m_compacted;
    }

    /// About the size of all versions in the database: key, value and 48 bytes each. Pages have
    /// free parts, too, which are not counted.
    std::uint64_t BytesInUse() const
    {
        return m_bytesInUse;
    }

    /// The size of the database's file: the highest BytesInUse since Defragment. bbolt uses free
    /// pages again, but does not shrink the file.
    std::uint64_t FileBytes() const
    {
        return m_fileBytes;
    }

    /// Count data that no request touches.
    void Preload(std::uint64_t bytes)
    {
        m_bytesInUse += bytes;
        m_fileBytes += bytes;
    }

    /// Rewrite the file without free pages.
    void Defragment()
    {
        m_fileBytes = m_bytesInUse;
    }

    /// Every version of every key, by key, then by revision; a deletion has version 0.
    void VisitVersions(const std::function<void(const KeyValue&)>& visit) const;

    /// The changes of a key, or of the keys in [key, rangeEnd), from a revision on: by revision,
    /// then by key (in etcd then in the transaction's order). A deletion has version 0.
    std::vector<KeyValue> Changes(const std::string& key,
                                  const std::string& rangeEnd,
                                  Revision from) const;

    /// A key as it was at a revision; nothing if it did not exist.
    std::optional<KeyValue> Get(const std::string& key, Revision revision) const;

    /// The number of keys that exist now. Slow: visits every key.
    std::uint64_t LiveKeys() const;

    /// The revision of the last change; 1 if there was none.
    Revision CurrentRevision() const
    {
        return m_revision;
    }

  private:
    /// A KeyValue without its key, which all versions of a key share.
    struct Version
    {
        Value value;
        Revision createRevision = 0;
        Revision modRevision = 0;
        std::int64_t version = 0; //!< 0: a deletion
        std::int64_t lease = 0;

        bool operator==(const Version&) const = default;
    };

    using SharedVersions = std::shared_ptr<std::vector<Version>>;

    /// One key's life: its versions by ascending modification revision. Histories share their versions for
    /// as long as they agree, so that a snapshot or another member takes no memory for them.
    class History
    {
      public:
        /// An empty history. @param expected what another one has appended
        explicit History(SharedVersions expected)
            : m_shared(std::move(expected))
        {
        }

        std::span<const Version> Versions() const;
        const Version* At(Revision revision) const; //!< nullptr if it did not exist then
        void Append(const Version& version);
        void Forget(std::size_t oldest);

      private:
        SharedVersions m_shared; //!< Another history may have appended further ones.
        std::size_t m_size = 0;
    };

    static KeyValue WithKey(const std::string& key, const Version& version);
    static std::uint64_t Bytes(const std::string& key, const Version& version);

    using Keys = std::map<std::string, History>;

    std::pair<Keys::const_iterator, Keys::const_iterator> Find(const std::string& key,
                                                               const std::string& rangeEnd) const;
    History& HistoryOf(const std::string& key);
    Revision ModRevision(const std::string& key) const;
    void PutAt(const PutRequest& request, Revision revision, std::vector<KeyValue>* changes);
    Refusal CheckRange(const RangeRequest& range) const;
    void Add(const std::string& key,
             History& history,
             const Version& version,
             std::vector<KeyValue>* changes);
    std::int64_t DeleteAt(const DeleteRangeRequest& request,
                          Revision revision,
                          std::vector<KeyValue>* changes);

    /// The versions with which each key began in any of the stores that share their memory.
    using Pool = std::unordered_map<std::string, SharedVersions::weak_type>;

    Keys m_keys;
    std::shared_ptr<Pool> m_pool = std::make_shared<Pool>();
    /// The keys that DeleteRange has removed one at a time. They have lost their initial value.
    std::set<std::string> m_deleted;
    Revision m_revision = 1;
    Revision m_compacted = 0;
    std::uint64_t m_bytesInUse = 0;
    std::uint64_t m_fileBytes = 0;
};

/// What a put of so many bytes adds to the store's size (etcdserver/quota.go: costPut).
constexpr std::uint64_t
PutCost(std::uint64_t key, std::uint64_t value)
{
    const std::uint64_t overhead = 256;
    return key + value + overhead;
}

/// What a lease adds (quota.go: leaseOverhead).
inline constexpr std::uint64_t LEASE_COST = 64;

/// The most that a request may add; 0 if it needs no space (quota.go: Cost).
std::uint64_t SpaceCost(const Request& request);
} // namespace etcdlab
