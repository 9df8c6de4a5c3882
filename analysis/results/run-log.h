// SPDX-License-Identifier: GPL-2.0-only
// Log entries about members, proxies and API servers.
#pragma once

#include "model/base/cpu.h"
#include "model/base/units.h"
#include "model/raft/types.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

/// A sync of a member's log, or a commit of its backend.
struct LoggedSync
{
    std::string node;
    Duration begin{0};
    Duration end{0};
    std::vector<raft::Entry> entries = {}; //!< the entries that it makes durable; none of a commit
    /// A commit of the backend: meanwhile the member applies nothing, and begins no read.
    bool isCommit = false;
};

/// CPU work of a member, proxy or API server.
struct LoggedWork
{
    std::string node;
    CpuWork work;
};

/// The client's call to which a message belongs.
struct LadderCall
{
    std::uint64_t request = 0; //!< its number; 0: none
    bool answer = false;       //!< whether the message is the answer
    std::uint64_t id = 0; //!< when a request arrives at a member: its id, from EtcdServer::Handle
    bool linearizable = false; //!< whether the call is a linearizable read
};

/// A complete gRPC message, all Raft messages that are sent together, or another single frame.
struct LadderMessage
{
    std::string from;
    std::string to;
    std::string name;
    std::uint32_t bytes = 0; //!< in the stream: with framing, without TCP and IP headers
    Duration sent{0};
    Duration received{0};
    bool background = false; //!< whether it would also be sent without requests
    LadderCall call = {};
    std::shared_ptr<const std::vector<raft::Message>> raft = {}; //!< null if not between members
    std::shared_ptr<const raft::Message> snapshot = {};          //!< a MsgSnap; it is not in `raft`
    bool lost = false; //!< it never arrives; `received` is when it would have
};

} // namespace etcdlab
