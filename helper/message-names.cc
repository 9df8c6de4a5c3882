// SPDX-License-Identifier: GPL-2.0-only
#include "helper/message-names.h"

#include "model/etcd/kv-messages.h"
#include "model/etcd/peers/peer-http.h"
#include "model/etcd/peers/peer-pipeline.h"
#include "model/etcd/peers/peer-stream-writer.h"
#include "model/etcd/server/snapshots.h"
#include "model/kubernetes/connection/api-frames.h"
#include "model/monitoring/http-server.h"
#include "model/transport/grpc/grpc-connection.h"

#include <algorithm>
#include <array>
#include <map>
#include <span>
#include <utility>

namespace etcdlab
{

namespace
{

std::string
RaftTypeName(raft::MessageType type)
{
    constexpr std::array<const char*, 14> NAMES = {"MsgProp",
                                                   "MsgApp",
                                                   "MsgAppResp",
                                                   "MsgSnap",
                                                   "MsgVote",
                                                   "MsgVoteResp",
                                                   "MsgPreVote",
                                                   "MsgPreVoteResp",
                                                   "MsgHeartbeat",
                                                   "MsgHeartbeatResp",
                                                   "MsgReadIndex",
                                                   "MsgReadIndexResp",
                                                   "MsgTimeoutNow",
                                                   "MsgTransferLeader"};
    return NAMES.at(static_cast<std::size_t>(type));
}

/// The entries of all appends sent together, and the commit index of appends without entries.
std::string
AppendDetail(std::span<const raft::Message> messages)
{
    raft::Index first = 0;
    raft::Index last = 0;
    raft::Index commit = 0;
    for (const auto& message : messages)
    {
        if (message.type != raft::MessageType::APP)
        {
            continue;
        }
        if (message.entries.empty())
        {
            commit = std::max(commit, message.commit);
            continue;
        }
        first = first == 0 ? message.index + 1 : std::min(first, message.index + 1);
        last = std::max(last, message.index + message.entries.size());
    }
    const auto entries = first == last
                             ? ", entry " + std::to_string(first)
                             : ", entries " + std::to_string(first) + " to " + std::to_string(last);
    return (last == 0 ? "" : entries) +
           (last == 0 || commit != 0 ? ", commit " + std::to_string(commit) : "");
}

/// What a message says besides its type, after a comma. For several of a type, the last counts.
std::string
RaftDetail(const raft::Message& message, std::span<const raft::Message> flush)
{
    const auto index = std::to_string(message.index);
    switch (message.type)
    {
    case raft::MessageType::APP:
        return AppendDetail(flush);
    case raft::MessageType::APP_RESP:
        return message.reject ? ", rejects " + index : ", has " + index;
    case raft::MessageType::READ_INDEX_RESP:
        return ", " + index;
    case raft::MessageType::HEARTBEAT:
    case raft::MessageType::HEARTBEAT_RESP:
        return message.context != 0 ? ", for a read" : "";
    default:
        return "";
    }
}

bool
IsHeartbeat(const raft::Message& message)
{
    return (message.type == raft::MessageType::HEARTBEAT ||
            message.type == raft::MessageType::HEARTBEAT_RESP) &&
           message.context == 0;
}

/// Names each type once, with the number of its messages.
MessageName
NameBatch(const RaftBatch& batch)
{
    std::map<raft::MessageType, std::pair<std::size_t, const raft::Message*>> types;
    MessageName name{"", true};
    for (const auto& message : batch.messages)
    {
        auto& [count, last] = types[message.type];
        ++count;
        last = &message;
        name.background = name.background && IsHeartbeat(message);
    }
    for (const auto& [type, of] : types)
    {
        const auto& [count, last] = of;
        name.name += (name.name.empty() ? "" : " + ") +
                     (count > 1 ? std::to_string(count) + " " : "") + RaftTypeName(type) +
                     RaftDetail(*last, batch.messages);
    }
    return name;
}

} // namespace

MessageName
NameMessage(const Message* message)
{
    if (const auto* batch = RaftBatchIn(message))
    {
        return NameBatch(*batch);
    }
    if (dynamic_cast<const LinkHeartbeat*>(message) != nullptr)
    {
        return {"link heartbeat", true};
    }
    if (dynamic_cast<const MetricsRequest*>(message) != nullptr ||
        dynamic_cast<const MetricsResponse*>(message) != nullptr)
    {
        return {"GET /metrics", true};
    }
    if (dynamic_cast<const kube::ApiFrame*>(message) != nullptr)
    {
        return {"Kubernetes API", true};
    }
    const auto frame = message == nullptr ? FrameFacts() : GrpcConnection::Describe(*message);
    if (!frame.name.empty())
    {
        return {frame.name, frame.stream == 0 || frame.name == STATUS_METHOD, frame};
    }
    return {"peer HTTP", true};
}

std::string
NameRaftMessage(const raft::Message& message)
{
    return RaftTypeName(message.type) + RaftDetail(message, {&message, 1});
}

const RaftBatch*
RaftBatchIn(const Message* message)
{
    const auto* request = dynamic_cast<const PeerHttpRequest*>(message);
    const auto* post = request != nullptr ? As<RaftPost>(request->body) : nullptr;
    return post != nullptr ? &post->batch : dynamic_cast<const RaftBatch*>(message);
}

const raft::Message*
SnapshotIn(const MessagePtr& message)
{
    const auto* request = As<PeerHttpRequest>(message);
    const auto* post = request != nullptr ? As<SnapshotPost>(request->body) : nullptr;
    return post != nullptr ? &post->message : nullptr;
}

} // namespace etcdlab
