// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/store/kv-store.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Bytes of a version in the database besides key and value: its revision as bbolt's key (17), the
/// element's header (16), and the other fields of mvccpb.KeyValue (about 15).
constexpr std::uint64_t VERSION_OVERHEAD = 48;

} // namespace

std::span<const KvStore::Version>
KvStore::History::Versions() const
{
    return {m_shared->data(), m_size};
}

void
KvStore::History::Append(const Version& version)
{
    if (m_size < m_shared->size() && (*m_shared)[m_size] != version)
    {
        m_shared = std::make_shared<std::vector<Version>>(Versions().begin(), Versions().end());
    }
    if (m_size == m_shared->size())
    {
        m_shared->push_back(version);
    }
    ++m_size;
}

void
KvStore::History::Forget(std::size_t oldest)
{
    if (oldest > 0)
    {
        const auto kept = Versions().subspan(oldest);
        m_shared = std::make_shared<std::vector<Version>>(kept.begin(), kept.end());
        m_size = m_shared->size();
    }
}

const KvStore::Version*
KvStore::History::At(Revision revision) const
{
    const auto versions = Versions();
    const auto after = std::upper_bound(
        versions.begin(), versions.end(), revision, [](Revision wanted, const Version& version) {
            return wanted < version.modRevision;
        });
    if (after == versions.begin() || std::prev(after)->version == 0)
    {
        return nullptr;
    }
    return &*std::prev(after);
}

KeyValue
KvStore::WithKey(const std::string& key, const Version& version)
{
    return {key,
            version.value,
            version.createRevision,
            version.modRevision,
            version.version,
            version.lease};
}

std::uint64_t
KvStore::Bytes(const std::string& key, const Version& version)
{
    return key.size() + version.value.bytes + VERSION_OVERHEAD;
}

std::pair<KvStore::Keys::const_iterator, KvStore::Keys::const_iterator>
KvStore::Find(const std::string& key, const std::string& rangeEnd) const
{
    if (!rangeEnd.empty())
    {
        return {m_keys.lower_bound(key), m_keys.lower_bound(rangeEnd)};
    }
    const auto found = m_keys.find(key);
    return {found, found == m_keys.end() ? found : std::next(found)};
}

KvStore::History&
KvStore::HistoryOf(const std::string& key)
{
    const auto place = m_keys.lower_bound(key);
    if (place != m_keys.end() && place->first == key)
    {
        return place->second;
    }
    auto& pooled = (*m_pool)[key];
    auto versions = pooled.lock();
    if (!versions)
    {
        pooled = versions = std::make_shared<std::vector<Version>>();
    }
    return m_keys.emplace_hint(place, key, std::move(versions))->second;
}

Revision
KvStore::ModRevision(const std::string& key) const
{
    const auto found = m_keys.find(key);
    const auto* now = found == m_keys.end() ? nullptr : found->second.At(m_revision);
    return now == nullptr ? 0 : now->modRevision;
}

void
KvStore::PutAt(const PutRequest& request, Revision revision, std::vector<KeyValue>* changes)
{
    auto& history = HistoryOf(request.key);
    const auto versions = history.Versions();
    const bool exists = !versions.empty() && versions.back().version > 0;
    Add(request.key,
        history,
        {request.value,
         exists ? versions.back().createRevision : revision,
         revision,
         exists ? versions.back().version + 1 : 1,
         request.lease},
        changes);
}

void
KvStore::Add(const std::string& key,
             History& history,
             const Version& version,
             std::vector<KeyValue>* changes)
{
    m_bytesInUse += Bytes(key, version);
    m_fileBytes = std::max(m_fileBytes, m_bytesInUse);
    history.Append(version);
    if (changes != nullptr)
    {
        changes->push_back(WithKey(key, version));
    }
}

std::uint64_t
KvStore::LiveKeys() const
{
    std::uint64_t count = 0;
    for (const auto& [key, history] : m_keys)
    {
        count += history.Versions().back().version > 0 ? 1 : 0;
    }
    return count;
}

std::int64_t
KvStore::DeleteAt(const DeleteRangeRequest& request,
                  Revision revision,
                  std::vector<KeyValue>* changes)
{
    const auto [first, last] = Find(request.key, request.rangeEnd);
    std::int64_t deleted = 0;
    for (auto it = first; it != last; ++it)
    {
        auto& history = m_keys.find(it->first)->second;
        if (history.Versions().back().version > 0)
        {
            Version tombstone;
            tombstone.modRevision = revision;
            Add(it->first, history, tombstone, changes);
            ++deleted;
        }
    }
    return deleted;
}

void
KvStore::VisitVersions(const std::function<void(const KeyValue&)>& visit) const
{
    for (const auto& [key, history] : m_keys)
    {
        for (const auto& version : history.Versions())
        {
            visit(WithKey(key, version));
        }
    }
}

std::vector<KeyValue>
KvStore::Changes(const std::string& key, const std::string& rangeEnd, Revision from) const
{
    std::vector<KeyValue> changes;
    const auto [first, last] = Find(key, rangeEnd);
    for (auto it = first; it != last; ++it)
    {
        const auto versions = it->second.Versions();
        auto version = std::lower_bound(
            versions.begin(), versions.end(), from, [](const Version& v, Revision wanted) {
                return v.modRevision < wanted;
            });
        for (; version != versions.end(); ++version)
        {
            changes.push_back(WithKey(it->first, *version));
        }
    }
    std::stable_sort(changes.begin(), changes.end(), [](const KeyValue& a, const KeyValue& b) {
        return a.modRevision < b.modRevision;
    });
    return changes;
}

std::optional<KeyValue>
KvStore::Get(const std::string& key, Revision revision) const
{
    const auto found = m_keys.find(key);
    const auto* then = found == m_keys.end() ? nullptr : found->second.At(revision);
    return then == nullptr ? std::nullopt : std::optional(WithKey(key, *then));
}

PutResponse
KvStore::Put(const PutRequest& request, std::vector<KeyValue>* changes)
{
    PutAt(request, ++m_revision, changes);
    return {m_revision};
}

DeleteRangeResponse
KvStore::DeleteRange(const DeleteRangeRequest& request, std::vector<KeyValue>* changes)
{
    if (request.rangeEnd.empty())
    {
        m_deleted.insert(request.key);
    }
    const auto deleted = DeleteAt(request, m_revision + 1, changes);
    m_revision += deleted > 0 ? 1 : 0;
    return {m_revision, deleted};
}

Revision
KvStore::DeleteKeys(const std::vector<std::string>& keys, std::vector<KeyValue>* changes)
{
    std::int64_t deleted = 0;
    for (const auto& key : keys)
    {
        deleted += DeleteAt({key, ""}, m_revision + 1, changes);
    }
    m_revision += deleted > 0 ? 1 : 0;
    return m_revision;
}

RangeResponse
KvStore::Range(const RangeRequest& request) const
{
    RangeResponse response;
    response.revision = m_revision;
    const auto at = request.revision > 0 ? request.revision : m_revision;
    const auto [first, last] = Find(request.key, request.rangeEnd);
    if (first == last && request.initialBytes && !m_deleted.contains(request.key))
    {
        response.initial = KeyValue{request.key, {*request.initialBytes}, 1, 1, 1};
        response.count = 1;
    }
    for (auto it = first; it != last; ++it)
    {
        const auto* version = it->second.At(at);
        if (version == nullptr)
        {
            continue;
        }
        ++response.count;
        if (request.countOnly)
        {
            continue;
        }
        if (request.limit > 0 && response.count > request.limit)
        {
            response.more = true;
            continue;
        }
        response.kvs.push_back(WithKey(it->first, *version));
    }
    return response;
}

bool
KvStore::Holds(const TxnRequest& request) const
{
    return std::all_of(request.compare.begin(), request.compare.end(), [&](const Compare& compare) {
        return ModRevision(compare.key) == compare.modRevision;
    });
}

TxnResponse
KvStore::Txn(const TxnRequest& request, std::vector<KeyValue>* changes)
{
    TxnResponse response;
    response.succeeded = Holds(request);
    const auto next = m_revision + 1;
    bool changed = false;
    for (const auto& operation : response.succeeded ? request.success : request.failure)
    {
        if (const auto* put = std::get_if<PutRequest>(&operation))
        {
            PutAt(*put, next, changes);
            changed = true;
            response.responses.emplace_back(PutResponse{next});
        }
        else if (const auto* remove = std::get_if<DeleteRangeRequest>(&operation))
        {
            const auto deleted = DeleteAt(*remove, next, changes);
            changed |= deleted > 0;
            response.responses.emplace_back(DeleteRangeResponse{next, deleted});
        }
        else
        {
            auto range = std::get<RangeRequest>(operation);
            if (changed && range.revision == 0)
            {
                range.revision = next; // reads its own transaction's writes
            }
            response.responses.emplace_back(Range(range));
        }
    }
    m_revision += changed ? 1 : 0;
    response.revision = m_revision;
    return response;
}

Response
KvStore::Apply(const Request& request, std::vector<KeyValue>* changes)
{
    if (const auto* put = std::get_if<PutRequest>(&request))
    {
        return Put(*put, changes);
    }
    if (const auto* remove = std::get_if<DeleteRangeRequest>(&request))
    {
        return DeleteRange(*remove, changes);
    }
    if (const auto* txn = std::get_if<TxnRequest>(&request))
    {
        return Txn(*txn, changes);
    }
    if (const auto* compaction = std::get_if<CompactionRequest>(&request))
    {
        Compact(compaction->revision);
        return CompactionResponse{m_revision};
    }
    if (std::holds_alternative<AlarmRequest>(request))
    {
        return AlarmResponse{m_revision};
    }
    return Range(std::get<RangeRequest>(request));
}

std::uint64_t
KvStore::Compact(Revision revision)
{
    std::uint64_t seen = 0;
    if (revision <= m_compacted)
    {
        return seen;
    }
    m_compacted = revision;
    m_revision = std::max(m_revision, revision);
    for (auto it = m_keys.begin(); it != m_keys.end();)
    {
        const auto versions = it->second.Versions();
        const auto later = std::find_if(versions.begin(), versions.end(), [&](const Version& v) {
            return v.modRevision > revision;
        });
        seen += static_cast<std::uint64_t>(later - versions.begin());
        // The last version up to `revision` is kept, unless it is a deletion.
        const bool stands = later != versions.begin() && std::prev(later)->version > 0;
        const auto keep = stands ? std::prev(later) : later;
        std::for_each(versions.begin(), keep, [&](const Version& version) {
            m_bytesInUse -= Bytes(it->first, version);
        });
        it->second.Forget(static_cast<std::size_t>(keep - versions.begin()));
        it = it->second.Versions().empty() ? m_keys.erase(it) : std::next(it);
    }
    return seen;
}

KvStore::Refusal
KvStore::CheckRange(const RangeRequest& range) const
{
    if (range.revision > m_revision)
    {
        return Refusal::FUTURE_REVISION;
    }
    return range.revision > 0 && range.revision < m_compacted ? Refusal::COMPACTED : Refusal::NONE;
}

KvStore::Refusal
KvStore::Check(const Request& request) const
{
    if (const auto* range = std::get_if<RangeRequest>(&request))
    {
        return CheckRange(*range);
    }
    if (const auto* txn = std::get_if<TxnRequest>(&request))
    {
        for (const auto& operation : Holds(*txn) ? txn->success : txn->failure)
        {
            const auto* range = std::get_if<RangeRequest>(&operation);
            const auto refusal = range == nullptr ? Refusal::NONE : CheckRange(*range);
            if (refusal != Refusal::NONE)
            {
                return refusal; // etcdserver/apply.go: checkRequests; nothing of it is done
            }
        }
    }
    if (const auto* compaction = std::get_if<CompactionRequest>(&request))
    {
        if (compaction->revision > m_revision)
        {
            return Refusal::FUTURE_REVISION;
        }
        return compaction->revision <= m_compacted ? Refusal::COMPACTED : Refusal::NONE;
    }
    return Refusal::NONE;
}

namespace
{

std::uint64_t
SpaceCost(const std::vector<TxnOperation>& operations)
{
    std::uint64_t cost = 0;
    for (const auto& operation : operations)
    {
        const auto* put = std::get_if<PutRequest>(&operation);
        cost += put == nullptr ? 0 : PutCost(put->key.size(), put->value.bytes);
    }
    return cost;
}

} // namespace

std::uint64_t
SpaceCost(const Request& request)
{
    if (const auto* put = std::get_if<PutRequest>(&request))
    {
        return PutCost(put->key.size(), put->value.bytes);
    }
    if (std::holds_alternative<LeaseGrantRequest>(request))
    {
        return LEASE_COST;
    }
    const auto* txn = std::get_if<TxnRequest>(&request);
    return txn == nullptr ? 0 : std::max(SpaceCost(txn->success), SpaceCost(txn->failure));
}

} // namespace etcdlab
