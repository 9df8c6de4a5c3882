// SPDX-License-Identifier: GPL-2.0-only
// How components use an API server.
#pragma once

#include "model/kubernetes/api/object.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::kube
{

inline constexpr int TOO_MANY_REQUESTS = 429;

/// How a request ended.
struct ApiResult
{
    int status = 200;   //!< HTTP; 0: no answer, the API server could not be reached
    std::string reason; //!< metav1.StatusReason: Conflict, NotFound, Timeout …; empty on success
    ObjectPtr object;   //!< of a request about one object
    std::vector<ObjectPtr> items;                  //!< of a list, sorted by key
    Revision revision = 0;                         //!< of a list: a watch continues from here
    Duration retryAfter = std::chrono::seconds(1); //!< With the status 429.

    bool Ok() const
    {
        return status >= 200 && status < 300;
    }
};

/// The size of the objects in a response.
inline std::uint64_t
BytesOf(const ApiResult& result)
{
    std::uint64_t bytes = result.object ? result.object->bytes : 0;
    for (const auto& item : result.items)
    {
        bytes += item->bytes;
    }
    return bytes;
}

/// Where a read gets its data.
enum class ReadFrom
{
    ETCD,       //!< no resource version: a linearizable read
    WATCH_CACHE //!< resourceVersion=0: the watch cache, or etcd if the type has no cache
};

enum class WatchEventType
{
    ADDED,
    MODIFIED,
    DELETED
};

struct WatchEvent
{
    WatchEventType type = WatchEventType::ADDED;
    ObjectPtr object; //!< of a deletion: the last version
};

struct WatchHandlers
{
    std::function<void(const WatchEvent&)> event;
    /// The watch is over: the API server is gone, or the revision too old ("Expired"). List again.
    std::function<void(const std::string& reason)> ended;
    std::string node = {}; //!< only this node, or its pods; empty: all objects
};

/// A watch. Destroying it ends it, and no handler is called any more.
class ApiWatch
{
  public:
    virtual ~ApiWatch() = default;
};

using ApiWatchPtr = std::unique_ptr<ApiWatch>;

struct ApiCall;

/// A component's client for an API server, like client-go's. api-calls.h makes its requests.
class ApiClient
{
  public:
    using Done = std::function<void(const ApiResult&)>;
    /// Returns a new version of the object, or nothing if the current one is right. The API server
    /// calls it with the cached version first, and again with etcd's if that was stale.
    using Mutation = std::function<std::optional<Object>(const Object& current)>;

    struct DeleteOptions
    {
        std::uint64_t uid = 0;                 //!< delete only the object with this uid; 0: any
        std::optional<Duration> gracePeriod{}; //!< of a pod; unset: 30 s, zero: at once
    };

    virtual ~ApiClient() = default;

    virtual const ResourceTypes& Types() const = 0;

    /// Make a request. `done` is called once, always later than this call. It is never called if
    /// the client is destroyed first.
    virtual void Send(ApiCall call, Done done) = 0;

    /// Watch from the revision after this one. @param nameSpace empty: all
    virtual ApiWatchPtr Watch(const ResourceType& type,
                              const std::string& nameSpace,
                              Revision after,
                              WatchHandlers handlers) = 0;

    /// Close the connection, so that the next request opens a new one.
    virtual void Reconnect() {}
};

/// One request.
struct ApiCall
{
    std::string_view verb; //!< GET, LIST, POST, PUT, PATCH or DELETE
    const ResourceType* type = nullptr;
    ObjectKey key{};                    //!< of a list: its namespace; empty: all. Or one name
    ReadFrom from = ReadFrom::ETCD;     //!< for GET and LIST
    Object object{};                    //!< for POST and PUT
    ApiClient::Mutation mutation{};     //!< for PATCH
    ApiClient::DeleteOptions options{}; //!< for DELETE
    std::string_view subresource{};     //!< "token": POST of a service account's, for a pod
    std::string node{};                 //!< for LIST: as in WatchHandlers
    Duration timeout{0};                //!< after which the client gives up; 0: never
};

} // namespace etcdlab::kube
