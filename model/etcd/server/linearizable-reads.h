// SPDX-License-Identifier: GPL-2.0-only
// Reads that must not be outdated (etcd 3.4.23 etcdserver/v3_server.go: linearizableReadLoop).
#pragma once

#include "model/base/lifetime.h"
#include "model/etcd/member-config.h"
#include "model/etcd/server/pending-requests.h"
#include "model/etcd/server/raft-node.h"
#include "model/etcd/wire/wire-size.h"
#include "model/simulator/timer.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace etcdlab
{

/**
 * Serves reads in rounds. A round asks Raft for the read index, again every 500 ms until Raft
 * answers. Since 3.5.28 each question has an id of its own, so that no answer is older than it. A
 * round's reads are served once the member has applied that index. A member has one round in
 * flight; reads that arrive meanwhile wait for the next one. Only the wait for the index has a
 * limit, so a read that cannot be served fails after one to two request timeouts.
 */
class LinearizableReads
{
  public:
    using Serve = std::function<void(std::uint64_t id, const Request& request)>;

    /// All references must outlive this object.
    /// @param applied the index that the member has applied; call OnApplied when it has changed
    /// @param serve called when a read may be served
    LinearizableReads(const MemberConfig& config,
                      RaftNode& raft,
                      RequestIds& ids,
                      PendingRequests& pending,
                      const raft::Index& applied,
                      Serve serve);
    ~LinearizableReads();
    LinearizableReads(const LinearizableReads&) = delete;
    LinearizableReads& operator=(const LinearizableReads&) = delete;

    /// @param id of the read in PendingRequests
    void Add(std::uint64_t id, const Request& request);

    void OnReadState(const raft::ReadState& state);
    void OnApplied();
    /// The first entry of a term has been applied: ask for the read index again. A leader drops
    /// requests that come before that (firstCommitInTermNotify).
    void OnTermBegun();
    /// There is a new leader: the round fails, unless it already has its read index.
    void OnNewLeader();

    void Stop();

    /// The reads that wait for the present round or the next one.
    std::size_t Waiting() const
    {
        return m_roundReads.size() + m_nextReads.size();
    }

    /// Rounds that ended because the leader changed (etcd_server_read_indexes_failed_total).
    std::uint64_t FailedRounds() const
    {
        return m_failedRounds;
    }

    /// Rounds that timed out (etcd_server_slow_read_indexes_total).
    std::uint64_t SlowRounds() const
    {
        return m_slowRounds;
    }

  private:
    void StartRound();
    void Retry();
    void AskAgain();
    void Release();
    void FailRound(GrpcCode code, const char* error);

    /// A waiting read, with its id in PendingRequests.
    struct PendingRead
    {
        std::uint64_t id;
        Request request;
    };

    const MemberConfig& m_config;
    RaftNode& m_raft;
    RequestIds& m_ids;
    PendingRequests& m_pending;
    const raft::Index& m_applied;
    Serve m_serve;
    std::vector<PendingRead> m_nextReads;  //!< arrived since the present round began
    std::vector<PendingRead> m_roundReads; //!< served by the present round
    raft::Context m_round = 0;             //!< the id it began with; 0: none
    raft::Context m_asked = 0;             //!< the id it last asked under
    raft::Index m_roundIndex = 0;          //!< the round's read index; 0: not known yet
    Duration m_roundDeadline{0};
    std::uint64_t m_failedRounds = 0;
    std::uint64_t m_slowRounds = 0;
    Timer m_retry{[this] { Retry(); }}; //!< It runs only during a round.
    Lifetime m_life;
};

} // namespace etcdlab
