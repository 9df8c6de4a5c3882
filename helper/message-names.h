// SPDX-License-Identifier: GPL-2.0-only
// Names the messages of a run for people.
#pragma once

#include "model/raft/types.h"
#include "model/transport/grpc/grpc-connection.h"

#include <string>

namespace etcdlab
{

struct RaftBatch;

struct MessageName
{
    std::string name; //!< "/etcdserverpb.KV/Put", "MsgApp, entry 334", "PING"
    bool background =
        false; //!< background traffic: heartbeats, PINGs, probes, questions for the leader
    FrameFacts frame = {}; //!< for gRPC messages; no name: another kind
};

/// Names Raft's messages as etcd does (raftpb.MessageType). Messages sent together share one name,
/// such as "3 MsgProp + MsgAppResp, has 7".
/// @param message null for a peer's POST, or the beginning of an answer: they have none
MessageName NameMessage(const Message* message);

/// The name of a Raft message that is sent alone.
std::string NameRaftMessage(const raft::Message& message);

/// The Raft messages that a stream or a POST carries; nullptr if it is something else.
const RaftBatch* RaftBatchIn(const Message* message);

/// The MsgSnap that a request between members carries; nullptr for any other message.
const raft::Message* SnapshotIn(const MessagePtr& message);

} // namespace etcdlab
