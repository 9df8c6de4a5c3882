// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/registry-store.h"

#include "model/kubernetes/api/generation.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

/// store.go: errEmptiedFinalizers. The update removed the last finalizer of a deleted object.
const ApiError EMPTIED{0, "EmptiedFinalizers"};

/// Keep the fields that an update cannot change.
void
Keep(const Object& current, Object& next)
{
    next.uid = current.uid;
    next.deletionTimestamp = current.deletionTimestamp;
    const auto* was = std::get_if<ServiceBody>(&current.body);
    auto* is = std::get_if<ServiceBody>(&next.body);
    if (was != nullptr && is != nullptr && is->clusterIp == 0)
    {
        is->clusterIp = was->clusterIp;
    }
    next.generation = NextGeneration(current, next);
}

} // namespace

ApiResult
ResultOf(const StoreResult& result, int status)
{
    ApiResult answer;
    answer.status = result.Ok() ? status : result.error.status;
    answer.reason = result.Ok() ? "" : result.error.reason;
    answer.object = result.object;
    return answer;
}

ApiResult
ResultOf(const ApiError& error)
{
    return ResultOf(StoreResult{nullptr, error});
}

RegistryStore::RegistryStore(ResourceStorage& storage, RegistryParts parts)
    : m_storage(storage),
      m_type(storage.Type()),
      m_parts(std::move(parts))
{
}

Task<ApiResult>
RegistryStore::Handle(const ApiCall& call, const Context& context)
{
    return !call.subresource.empty() ? IssueToken(call, context)
           : call.verb == "GET"      ? Get(call.key, call.from, context)
           : call.verb == "LIST"     ? List(call.key, call.node, call.from, context)
           : call.verb == "POST"     ? Create(call.object, context)
           : call.verb == "PUT"      ? Update(call.object, context)
           : call.verb == "PATCH"    ? Patch(call.key, call.mutation, context)
                                     : Delete(call.key, call.options, context);
}

/// registry/core/serviceaccount/storage/token.go:Create
Task<ApiResult>
RegistryStore::IssueToken(ApiCall call, Context context)
{
    const StoreResult account = co_await m_storage.GetStore().Get(call.key, context);
    const StoreResult pod = co_await m_parts.pods.GetStore().Get(call.object.key, context);
    co_return ResultOf(pod.Ok() ? account : pod, 201);
}

ObjectPtr
RegistryStore::Cached(const ObjectKey& key) const
{
    const auto* cacher = m_storage.GetCacher();
    return cacher != nullptr ? cacher->Cache().Find(key) : nullptr;
}

/// The cache that answers a read; nullptr if etcd does. Until the cache is ready, etcd is read
/// (storage/cacher/cacher.go: Get, GetToList, List).
const WatchCache*
RegistryStore::CacheFor(ReadFrom from) const
{
    const auto* cacher = m_storage.GetCacher();
    const bool answers = from == ReadFrom::WATCH_CACHE && cacher != nullptr && cacher->IsReady();
    return answers ? &cacher->Cache() : nullptr;
}

Task<ApiResult>
RegistryStore::Get(ObjectKey key, ReadFrom from, Context context)
{
    StoreResult read{nullptr, {404, "NotFound"}};
    if (const auto* cache = CacheFor(from))
    {
        read.object = cache->Find(key);
    }
    else
    {
        read = co_await m_storage.GetStore().Get(key, context);
    }
    co_return ResultOf(read);
}

Task<ApiResult>
RegistryStore::List(ObjectKey key, std::string node, ReadFrom from, Context context)
{
    ApiResult answer;
    if (const auto* cache = CacheFor(from))
    {
        answer.items = node.empty() ? cache->List(key.nameSpace) : cache->ListOfNode(node);
        answer.revision = cache->GetRevision();
    }
    else
    {
        const ListResult list = co_await m_storage.List(key.nameSpace, context);
        if (list.revision == 0)
        {
            co_return ResultOf(list.error);
        }
        answer.items = list.items;
        std::erase_if(answer.items,
                      [&node](const auto& item) { return !node.empty() && NodeOf(*item) != node; });
        answer.revision = list.revision;
    }
    if (!key.name.empty()) // a field selector
    {
        std::erase_if(answer.items,
                      [&key](const auto& item) { return item->key.name != key.name; });
    }
    co_return answer;
}

Task<ApiResult>
RegistryStore::Create(Object object, Context context)
{
    object.type = &m_type;
    object.uid = m_parts.data.nextUid++;
    object.generation = 1;
    object.resourceVersion = 0;
    object.deletionTimestamp.reset();
    const Refusal refused = co_await m_parts.admission.Admit(m_type, object.key.nameSpace);
    if (refused)
    {
        co_return ResultOf(*refused);
    }
    const auto* service = std::get_if<ServiceBody>(&object.body);
    auto insert = service != nullptr && !service->headless ? InsertService(object, context)
                                                           : Insert(object, context);
    const ApiResult inserted = co_await insert;
    co_return inserted;
}

/// The object of a service address.
Object
RegistryStore::AddressOf(std::uint32_t number) const
{
    constexpr std::uint32_t BYTES = 500;
    return NewObject(m_parts.addresses->Type(), {"", std::to_string(number)}, BYTES);
}

/// registry/core/service/storage/rest.go:Create
Task<ApiResult>
RegistryStore::InsertService(Object service, Context context)
{
    auto& number = std::get<ServiceBody>(service.body).clusterIp;
    auto& numbers = m_parts.data.serviceIps;
    bool taken = false; // by this service
    const std::function<bool()> take = [this, &number, &numbers, &taken] {
        if (number != 0)
        {
            return taken = numbers.Take(number);
        }
        number = numbers.Take(m_parts.random).value_or(0);
        return taken = number != 0;
    };
    RangeAllocator::Write write;
    if (m_parts.addresses != nullptr)
    {
        write = [this, &number, context] {
            return m_parts.addresses->GetStore().Create(AddressOf(number), 0, context);
        };
    }
    const Refusal refused = co_await m_parts.serviceIps.Change(context, take, write);
    if (refused)
    {
        if (taken)
        {
            numbers.Release(number);
        }
        co_return ResultOf(*refused);
    }
    const ApiResult inserted = co_await Insert(service, context);
    if (!inserted.Ok())
    {
        co_await Release(service, context);
    }
    co_return inserted;
}

Task<ApiResult>
RegistryStore::Insert(Object object, Context context)
{
    EtcdLease lease;
    if (m_type.resource == "events")
    {
        lease = co_await m_parts.eventLeases.Get();
    }
    if (lease.error)
    {
        co_return ResultOf(*lease.error);
    }
    const StoreResult created = co_await m_storage.GetStore().Create(object, lease.id, context);
    if (!created.Ok() && created.error.status == 409)
    {
        // store.go:Create reads the existing object, to report if it is being deleted.
        co_await m_storage.GetStore().Get(object.key, context);
    }
    const auto* definition = std::get_if<DefinitionBody>(&object.body);
    if (created.Ok() && definition != nullptr)
    {
        m_parts.data.AddCustomType(*definition);
    }
    co_return ResultOf(created, 201);
}

/// Adds the rules for all updates.
Store::Update
RegistryStore::Checked(Store::Update update) const
{
    return [this,
            update = std::move(update)](const Object& current) -> std::variant<Object, ApiError> {
        auto result = update(current);
        if (auto* next = std::get_if<Object>(&result))
        {
            Keep(current, *next);
            // A pod goes only after its kubelet has said so.
            const bool over =
                m_type.resource != "pods" ||
                (!current.finalizers.empty() && current.deletionTimestamp <= std::optional(Now()));
            if (current.deletionTimestamp && next->finalizers.empty() && over)
            {
                return EMPTIED;
            }
        }
        return result;
    };
}

Task<ApiResult>
RegistryStore::Change(ObjectKey key, Context context, Store::Update update)
{
    EtcdLease lease;
    if (m_type.resource == "events")
    {
        lease = co_await m_parts.eventLeases.Get();
    }
    if (lease.error)
    {
        co_return ResultOf(*lease.error);
    }
    auto& store = m_storage.GetStore();
    const auto checked = Checked(std::move(update));
    StoreResult changed =
        co_await store.GuaranteedUpdate(key, Cached(key), lease.id, context, checked);
    if (!changed.Ok() && changed.error.reason == EMPTIED.reason)
    {
        const Store::Check any;
        changed = co_await store.Delete(key, CachedForDeletion(key), context, any);
    }
    co_return ResultOf(changed);
}

Task<ApiResult>
RegistryStore::Update(Object object, const Context& context)
{
    object.type = &m_type;
    const auto key = object.key;
    return Change(
        key,
        context,
        [object = std::move(object)](const Object& current) -> std::variant<Object, ApiError> {
            const bool stale =
                object.resourceVersion != 0 && object.resourceVersion != current.resourceVersion;
            if (stale || (object.uid != 0 && object.uid != current.uid))
            {
                return ApiError{409, "Conflict"};
            }
            return object;
        });
}

Task<ApiResult>
RegistryStore::Patch(const ObjectKey& key, ApiClient::Mutation mutation, const Context& context)
{
    return Change(
        key,
        context,
        [mutation = std::move(mutation)](const Object& current) -> std::variant<Object, ApiError> {
            auto next = mutation(current);
            return next ? std::move(*next) : current;
        });
}

} // namespace etcdlab::kube
