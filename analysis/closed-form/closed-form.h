// SPDX-License-Identifier: GPL-2.0-only
// Computes the latency of one request on an idle cluster as a sum of named hops. `etcdlab explain`
// prints these sums, and tests compare the simulation with them. No ns-3.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/base/units.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

struct Hop
{
    /// "client link", "forward", "quorum", … An identifier: `explain --json` has it, and the web app
    /// chooses colours by it.
    std::string name;
    Duration duration; //!< never negative, and never zero in a closed form
    /// The follower that completes the quorum, or the member whose disk one waits for; else empty.
    std::string node = {};
    bool operator==(const Hop&) const = default;
};

/// The latency of a client's request for an operation, through a member.
struct ClosedForm
{
    std::string client;
    std::string member; //!< takes the request and answers it
    std::string operation;
    std::vector<Hop> hops; //!< in order of time, without hops that take no time

    Duration Total() const;
    /// The sum of all hops with this name; zero if there are none.
    Duration Of(const std::string& hop) const;
};

/// The time that a message of `bytes` application bytes takes between two nodes; zero on one node.
using DelayFunction =
    std::function<Duration(const std::string& from, const std::string& to, std::uint64_t bytes)>;

/// What a closed form depends on.
struct ClosedFormInput
{
    /// In the scenario's order. If two complete the quorum at once, the earlier one counts.
    std::vector<std::string> members;
    std::string leader;
    Accounting accounting = Accounting::ETCD;
    /// The settings of a member: disk and CPU.
    std::function<const MemberConfig&(const std::string&)> member;
    ByteSize keySize{40};
    ByteSize valueSize{1024};
    DelayFunction delay;
    /// Members that do not answer the leader. They count for N; the others must be a quorum.
    std::vector<std::string> away = {};
    std::map<std::string, Duration> slow = {}; //!< how much longer each sync of a member takes
    bool tls = false;                          //!< Of the clients.
    QuorumRule quorum = {};
};

struct ProxyHop
{
    std::string node;
    Duration cpuPerChunk{0};
    ByteSize chunk{65536};
    Duration delay{0}; //!< each way
};

/**
 * The closed form of one request.
 *
 * N members, q = N/2 + 1 of them a quorum; L the leader, f any follower, c the client; d(a,b) the
 * time from a to b; F(x) the mean time of a WAL sync at member x. The formulas follow etcd 3.4.23
 * (etcdserver/raft.go:start, raft/raft.go:stepLeader, raft/read_only.go). They were compared with
 * measurements of that version.
 *
 * Writes (put, txn, delete_range):
 *
 *     through L   d(c,L) + Q + d(L,c)
 *     through f   d(c,f) + d(f,L) + Q + d(L,f) + d(f,c)           accounting etcd
 *                 d(c,f) + d(f,L) + W + d(L,f) + d(f,c)           accounting thesis
 *
 *     Q   the (q-1)-th smallest of d(L,x) + F(x) + d(x,L) over the followers x, but at least F(L):
 *         the leader sends before its own sync, and publishes the commit after it. With one
 *         member, only F(L)
 *     W   the (q-2)-th smallest of the same over the followers other than f, but at least F(L);
 *         0 if q <= 2
 *
 * In the thesis' accounting the forward counts as f's acknowledgement. So with three members, the
 * leader and f are the quorum, and the leader waits for nobody else. Through L nothing changes.
 *
 * The leader tells the follower of the commit with a notice, d(L,f). The follower applies the entry
 * when it has also synced it. It got the entry Q (or W) earlier, so F(f) - Q is added if that is
 * positive. (With W = 0 the entry is already committed when it arrives, and is applied after its
 * sync: etcd's shouldWaitWALSync.) The follower then answers its client itself.
 *
 * Linearizable ranges are the same with F = 0: a read index request replaces the forward, a round
 * of heartbeats replaces the quorum, and the read index answer replaces the notice. Serializable
 * ranges only cost d(c,m) + d(m,c).
 *
 * A proxy p replaces d(c,m) by d(c,p) + d(p,m), also on the way back, and adds its CPU time per
 * chunk.
 *
 * Disks and CPUs are estimates for an idle cluster. F(x) is the disk's mean latency, plus the entry's
 * bytes over the bandwidth. The request waits for this CPU work: at the member that takes it,
 * `request` and `request_wakeup`, and for writes `apply`; and `message` and `message_wakeup` for
 * each Raft message: the forward (at L), the append (x), its acknowledgement (L) and the notice
 * (f), or those of a read. CpuCosts adds the first Ready, bytes and TLS. Other work happens in parallel.
 *
 * The result is exact for ideal disks and CPUs. Otherwise it is an estimate: the k-th smallest mean
 * is not the mean of the k-th smallest, and a request may wait for an earlier sync. Not included:
 * queues, loss, TCP's windows and timers, Nagle's algorithm, waits for earlier read index rounds.
 *
 * @param client the client's node
 * @param proxy null: the client is connected to the member itself
 * @throws std::invalid_argument if the operation, the member or the leader is unknown
 */
ClosedForm MakeClosedForm(const ClosedFormInput& input,
                          const std::string& client,
                          const std::string& member,
                          const std::string& operation,
                          const ProxyHop* proxy = nullptr);

} // namespace etcdlab
