// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/resource-storage.h"

#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

// registry/generic/registry/store.go: resourceCountPollPeriodJitter; storage_factory.go: 1 min
constexpr Duration COUNT_INTERVAL = 60s;
constexpr double COUNT_JITTER = 1.2;
// etcd3/stats.go: sizerRefreshInterval
constexpr Duration CLEAN_INTERVAL = 60s;
// storage/cacher/delegator.go: ConsistencyCheckPeriod
constexpr Duration COMPARE_INTERVAL = 300s;
constexpr double CLEAN_JITTER = 0.5; // of both

/// wait.Jitter
Duration
Jittered(Duration interval, double factor, const EtcdAccess& access)
{
    const auto longer = access.random() * factor * static_cast<double>(interval.count());
    return interval + Duration(static_cast<Duration::rep>(longer));
}

} // namespace

std::string_view
ResourcePath(const ResourceType& type)
{
    constexpr std::string_view ROOT = "/registry/";
    return std::string_view(type.prefix).substr(ROOT.size(), type.prefix.size() - ROOT.size() - 1);
}

ResourceStorage::ResourceStorage(const EtcdAccess& access,
                                 ObjectTable& objects,
                                 const ResourceType& type,
                                 bool primary)
    : m_access(access),
      m_type(type),
      m_client(access, ResourcePath(type)),
      m_store(m_client, objects, type),
      m_cacher(type.watchCached
                   ? std::make_unique<Cacher>(
                         m_client, m_store, objects, type, access.version->listsFromCache, primary)
                   : nullptr)
{
}

void
ResourceStorage::Start()
{
    m_client.Start();
    if (m_cacher)
    {
        m_cacher->Start();
    }
    if (m_type.custom)
    {
        // Measured with 1.20.2: a new storage of a custom type sends two lists at the same moment.
        m_tasks.Start(m_store.List("", CACHER_PAGE, {ORIGIN_CUSTOM_CACHER}));
    }
    m_tasks.Start(CountKeys());
    if (Version().checksCaches)
    {
        m_tasks.Start(CleanSizes());
    }
    if (Version().checksCaches && m_cacher)
    {
        m_tasks.Start(CompareCache());
    }
}

bool
ResourceStorage::IsReady() const
{
    auto& channel = const_cast<EtcdClient&>(m_client).Channel();
    return channel.AllReady() && (!m_cacher || (m_cacher->IsReady() && m_cacher->IsWatching()));
}

/// Whether the watch cache can say how new it is (storage/cacher/delegator/interface.go).
bool
ResourceStorage::CacheAnswers() const
{
    return Version().listsFromCache && m_access.progressWhenSynced() && m_cacher &&
           m_cacher->IsReady();
}

/// storage/cacher/delegator.go:GetList
Task<ListResult>
ResourceStorage::List(std::string nameSpace, Context context)
{
    if (CacheAnswers())
    {
        ListResult list = co_await m_store.Newest(context);
        if (list.revision == 0)
        {
            co_return list;
        }
        const bool caughtUp = co_await m_cacher->CatchUp(list.revision);
        if (caughtUp)
        {
            list.items = m_cacher->Cache().List(nameSpace);
            list.revision = m_cacher->Cache().GetRevision();
            co_return list;
        }
    }
    const ListResult list = co_await m_store.List(nameSpace, 0, context);
    co_return list;
}

/// wait.JitterUntil: the first one at once.
Task<>
ResourceStorage::CountKeys()
{
    while (true)
    {
        if (Version().checksCaches)
        {
            co_await CountInCache();
        }
        else
        {
            m_store.Count({ORIGIN_COUNTS});
        }
        co_await Sleep(Jittered(COUNT_INTERVAL, COUNT_JITTER, m_access));
    }
}

/// storage/cacher/cacher.go:getKeys. Also forgets the sizes of objects that are gone.
Task<>
ResourceStorage::CountInCache()
{
    if (!CacheAnswers())
    {
        m_store.Count({ORIGIN_COUNTS});
    }
    else
    {
        const std::string everywhere;
        const Context context{ORIGIN_COUNTS};
        co_await List(everywhere, context);
    }
    m_counted = Now();
}

/// etcd3/stats.go:cleanKeysIfNeeded
Task<>
ResourceStorage::CleanSizes()
{
    while (true)
    {
        co_await Sleep(Jittered(CLEAN_INTERVAL, CLEAN_JITTER, m_access));
        if (Now() - m_counted >= CLEAN_INTERVAL)
        {
            co_await CountInCache();
        }
    }
}

/// storage/cacher/delegator.go:consistencyChecker reads all objects as they were at the cache's
/// revision.
Task<>
ResourceStorage::CompareCache()
{
    const std::string everywhere;
    const Context context{ORIGIN_COMPARISON};
    while (true)
    {
        co_await Sleep(Jittered(COMPARE_INTERVAL, CLEAN_JITTER, m_access));
        if (m_cacher->IsReady())
        {
            const auto revision = m_cacher->Cache().GetRevision();
            co_await m_store.List(everywhere, CACHER_PAGE, context, revision);
        }
    }
}

} // namespace etcdlab::kube
