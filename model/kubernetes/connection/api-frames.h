// SPDX-License-Identifier: GPL-2.0-only
// What a client and an API server send each other over HTTP/2.
#pragma once

#include "model/kubernetes/api/api-client.h"
#include "model/transport/byte-stream.h"

#include <variant>

namespace etcdlab::kube
{

inline constexpr std::uint16_t API_PORT = 6443;

/// The kinds of users that the default flow schemas tell apart.
enum class UserKind
{
    EXEMPT,        //!< system:masters
    CONTROL_PLANE, //!< The scheduler, the controller manager and its controllers.
    KUBELET,
    SERVICE_ACCOUNT, //!< Outside kube-system.
    ORDINARY
};

/// Who makes a request. The names are literals or the texts of Symbols.
struct Caller
{
    std::string_view name;   //!< Its flow in API Priority and Fairness.
    std::string_view origin; //!< Its name in etcd-requests.csv.
    UserKind user = UserKind::EXEMPT;
};

struct ApiFrame : Message
{
    struct Request
    {
        std::shared_ptr<const ApiCall> call;
        Caller caller;
    };

    struct Watch
    {
        const ResourceType* type;
        std::string nameSpace;
        std::string node;
        Revision after;
    };

    struct WatchEnd
    {
        std::string reason; //!< Empty if the client ends it.
    };

    /// An HTTP/2 PING or TLS' first message, and the server's reply.
    struct Ping
    {
        std::uint32_t bytes;
        std::uint32_t replyBytes;
    };

    using Content = std::variant<Request, ApiResult, Watch, WatchEvent, WatchEnd, Ping>;

    ApiFrame(std::uint64_t number, Content what)
        : stream(number),
          content(std::move(what))
    {
    }

    std::uint64_t stream; //!< The client numbers its requests and watches.
    Content content;
};

using ApiFramePtr = std::shared_ptr<const ApiFrame>;

/// The frame with its size: objects as they are stored, and headers.
Chunk ChunkOf(const ApiFramePtr& frame);

} // namespace etcdlab::kube
