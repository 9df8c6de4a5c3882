// SPDX-License-Identifier: GPL-2.0-only
// etcd's calls as gRPC carries them.
#pragma once

#include "model/etcd/store/requests.h"
#include "model/etcd/versions.h"
#include "model/etcd/wire/stream-messages.h"
#include "model/raft/types.h"
#include "model/transport/grpc/grpc-connection.h"

#include <string>

namespace etcdlab
{

/// Maintenance.Status: asks a member who leads; has an empty request.
inline constexpr std::string_view STATUS_METHOD = "/etcdserverpb.Maintenance/Status";

/// The gRPC method of a request, such as "/etcdserverpb.KV/Put".
std::string_view MethodOf(const Request& request);

/// Body of a KV call.
struct KvCall : CallBody
{
    explicit KvCall(Request kvRequest)
        : request(std::move(kvRequest))
    {
    }

    Request request;
};

/// Body of a KV call's answer.
struct KvReply : MemberAnswer
{
    KvReply(Response kvResponse,
            Symbol memberName,
            std::uint32_t memberIncarnation,
            Symbol leaderName = {})
        : MemberAnswer(memberName, leaderName),
          response(std::move(kvResponse)),
          incarnation(memberIncarnation)
    {
    }

    Response response;
    std::uint32_t incarnation; //!< how often it had been restarted; not on the wire, for checkers
};

/// Body of a Status call's answer.
struct StatusReply : MemberAnswer
{
    StatusReply(Symbol memberName,
                Symbol leaderName,
                raft::Term raftTerm,
                const EtcdVersion& memberVersion)
        : MemberAnswer(memberName, leaderName),
          term(raftTerm),
          version(memberVersion)
    {
    }

    raft::Term term;
    const EtcdVersion& version;
    raft::Index appliedIndex = 0;
};

/// A KV or lease call ready to be made.
RpcRequest MakeCall(Request request);

// --- Streaming calls ---

inline constexpr std::string_view WATCH_METHOD = "/etcdserverpb.Watch/Watch";
inline constexpr std::string_view KEEP_ALIVE_METHOD = "/etcdserverpb.Lease/LeaseKeepAlive";

/// A message of a watch stream's client.
struct WatchCall : Message
{
    WatchCall(WatchRequest watchRequest, bool leaderRequired)
        : request(std::move(watchRequest)),
          requireLeader(leaderRequired)
    {
    }

    WatchRequest request;
    /// The stream's metadata "hasleader: true"; set it in the first message. In gRPC the stream's
    /// HEADERS carry it: a byte or two with HPACK, not counted here.
    bool requireLeader;
};

/// A message of a watch stream's server.
struct WatchReply : Message
{
    WatchReply(WatchResponse watchResponse, std::string memberName)
        : response(std::move(watchResponse)),
          member(std::move(memberName))
    {
    }

    WatchResponse response;
    std::string member; //!< that answered, as the response header's member id says
};

struct KeepAliveCall : Message
{
    explicit KeepAliveCall(LeaseId leaseId)
        : lease(leaseId)
    {
    }

    LeaseId lease;
};

struct KeepAliveReply : Message
{
    KeepAliveReply(LeaseId leaseId, std::int64_t timeToLive, std::string memberName)
        : lease(leaseId),
          ttl(timeToLive),
          member(std::move(memberName))
    {
    }

    LeaseId lease;
    std::int64_t ttl; //!< seconds; 0: there is no such lease
    std::string member;
};

/// A message of a watch stream's client, ready to be sent.
RpcMessage MakeWatchMessage(WatchRequest request, bool requireLeader);
RpcMessage MakeKeepAliveMessage(LeaseId lease);

} // namespace etcdlab
