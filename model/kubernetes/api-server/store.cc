// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/store.h"

#include "model/etcd/wire/stream-messages.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

const ApiError NOT_FOUND{404, "NotFound"};

StoreResult
Failed(ApiError error)
{
    return {nullptr, std::move(error)};
}

StoreResult
Found(ObjectPtr object)
{
    return {std::move(object), {}};
}

StoreResult
Written(Object object, Revision revision)
{
    object.resourceVersion = revision;
    return Found(std::make_shared<const Object>(std::move(object)));
}

RangeRequest
GetOf(const std::string& key)
{
    RangeRequest range;
    range.key = key;
    return range;
}

/// Do this if the key has not changed since that revision; else read it.
Request
IfUnchanged(const std::string& key, Revision revision, TxnOperation operation)
{
    return TxnRequest{{{key, revision}}, {std::move(operation)}, {GetOf(key)}};
}

} // namespace

ApiError
ErrorOf(const EtcdClient::Result& result)
{
    // endpoints/handlers/rest.go:finishRequest. Other errors of etcd become internal errors.
    return result.code == GrpcCode::DEADLINE_EXCEEDED ? ApiError{504, "Timeout"}
                                                      : ApiError{500, "InternalError"};
}

Store::Store(EtcdClient& client, ObjectTable& objects, const ResourceType& type)
    : m_client(client),
      m_objects(objects),
      m_type(type)
{
}

/// The object of a key that was read; nullptr if there is none.
ObjectPtr
Store::Decode(const RangeResponse& range) const
{
    return range.kvs.empty() ? nullptr : m_objects.Decode(range.kvs.front());
}

Task<StoreResult>
Store::Get(ObjectKey key, Context context)
{
    const Request get = GetOf(EtcdKey(m_type, key));
    const EtcdClient::Result result = co_await m_client.Ask(get, "Range-get", context);
    if (!result.Ok())
    {
        co_return Failed(ErrorOf(result));
    }
    const auto object = Decode(std::get<RangeResponse>(*result.response));
    co_return object ? Found(object) : Failed(NOT_FOUND);
}

Task<ListResult>
Store::List(std::string nameSpace, std::int64_t page, Context context, Revision revision)
{
    RangeRequest range;
    range.key = m_type.prefix + (nameSpace.empty() ? "" : nameSpace + "/");
    range.rangeEnd = PrefixEnd(range.key);
    range.limit = page;
    range.revision = revision;
    ListResult list;
    while (true)
    {
        const Request request = range;
        const EtcdClient::Result result = co_await m_client.Ask(request, "Range-list", context);
        if (!result.Ok())
        {
            list = {};
            list.error = ErrorOf(result);
            co_return list;
        }
        const auto& answer = std::get<RangeResponse>(*result.response);
        for (const auto& kv : answer.kvs)
        {
            if (auto object = m_objects.Decode(kv))
            {
                list.items.push_back(std::move(object));
            }
        }
        list.revision = range.revision == 0 ? answer.revision : range.revision;
        if (!answer.more)
        {
            co_return list;
        }
        range.key = answer.kvs.back().key + '\0';
        range.revision = list.revision;
    }
}

/// etcd3/store.go:GetCurrentResourceVersion
Task<ListResult>
Store::Newest(Context context)
{
    const Request get = GetOf(m_type.prefix.substr(0, m_type.prefix.size() - 1));
    const EtcdClient::Result result = co_await m_client.Ask(get, "Range-revision", context);
    ListResult newest;
    if (result.Ok())
    {
        newest.revision = std::get<RangeResponse>(*result.response).revision;
    }
    else
    {
        newest.error = ErrorOf(result);
    }
    co_return newest;
}

Task<StoreResult>
Store::Create(Object object, std::int64_t lease, Context context)
{
    const auto key = EtcdKey(m_type, object.key);
    const auto value = m_objects.Encode(std::make_shared<const Object>(object));
    const Request create = TxnRequest{{{key, 0}}, {PutRequest{key, value, lease}}, {}};
    const EtcdClient::Result result = co_await m_client.Ask(create, "Txn-create", context);
    if (!result.Ok())
    {
        co_return Failed(ErrorOf(result));
    }
    const auto& answer = std::get<TxnResponse>(*result.response);
    if (!answer.succeeded)
    {
        m_objects.Forget(value);
        co_return Failed({409, "AlreadyExists"});
    }
    co_return Written(std::move(object), answer.revision);
}

Task<StoreResult>
Store::GuaranteedUpdate(
    ObjectKey key, ObjectPtr current, std::int64_t lease, Context context, Update update)
{
    const auto etcdKey = EtcdKey(m_type, key);
    bool fresh = false; // `current` was read from etcd during this update
    while (true)
    {
        if (!current)
        {
            const StoreResult read = co_await Get(key, context);
            if (!read.Ok())
            {
                co_return read;
            }
            current = read.object;
            fresh = true;
        }
        const auto next = update(*current);
        const auto* error = std::get_if<ApiError>(&next);
        if (error != nullptr || SameContent(std::get<Object>(next), *current))
        {
            if (fresh)
            {
                co_return error != nullptr ? Failed(*error) : Found(current);
            }
            current = nullptr; // that counts only if it is about the newest version
            continue;
        }
        const auto& object = std::get<Object>(next);
        const auto value = m_objects.Encode(std::make_shared<const Object>(object));
        const auto write =
            IfUnchanged(etcdKey, current->resourceVersion, PutRequest{etcdKey, value, lease});
        const EtcdClient::Result result = co_await m_client.Ask(write, "Txn-update", context);
        if (!result.Ok())
        {
            co_return Failed(ErrorOf(result));
        }
        const auto& answer = std::get<TxnResponse>(*result.response);
        if (answer.succeeded)
        {
            co_return Written(object, answer.revision);
        }
        m_objects.Forget(value);
        current = Decode(std::get<RangeResponse>(answer.responses.front()));
        fresh = true;
        if (!current)
        {
            co_return Failed(NOT_FOUND);
        }
    }
}

Task<StoreResult>
Store::Delete(ObjectKey key, ObjectPtr cached, Context context, Check check)
{
    const auto etcdKey = EtcdKey(m_type, key);
    bool fresh = !cached; // `current` was read from etcd during this deletion
    StoreResult current = Found(std::move(cached));
    if (fresh)
    {
        current = co_await Get(key, context);
    }
    while (current.Ok())
    {
        const auto error = check ? check(*current.object) : std::nullopt;
        if (error && fresh)
        {
            co_return Failed(*error);
        }
        if (error) // that counts only if it is about the newest version
        {
            current = co_await Get(key, context);
            fresh = true;
            continue;
        }
        const auto remove =
            IfUnchanged(etcdKey, current.object->resourceVersion, DeleteRangeRequest{etcdKey, ""});
        const EtcdClient::Result result = co_await m_client.Ask(remove, "Txn-delete", context);
        if (!result.Ok())
        {
            co_return Failed(ErrorOf(result));
        }
        const auto& answer = std::get<TxnResponse>(*result.response);
        if (answer.succeeded)
        {
            break;
        }
        const auto now = Decode(std::get<RangeResponse>(answer.responses.front()));
        current = now ? Found(now) : Failed(NOT_FOUND);
        fresh = true;
    }
    co_return current;
}

void
Store::Count(const Context& context)
{
    RangeRequest range;
    range.key = m_type.prefix;
    range.rangeEnd = PrefixEnd(range.key);
    range.countOnly = true;
    m_client.Ask(range, "Range-count", context).Then([](const auto&) {});
}

} // namespace etcdlab::kube
