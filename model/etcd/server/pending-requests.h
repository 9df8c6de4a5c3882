// SPDX-License-Identifier: GPL-2.0-only
// Requests that wait for their answer or time out (etcd 3.4.23 pkg/wait).
#pragma once

#include "model/base/ring.h"
#include "model/etcd/member-config.h"
#include "model/etcd/server-result.h"
#include "model/simulator/timer.h"

#include <cstdint>
#include <functional>
#include <unordered_map>

namespace etcdlab
{

/// Answers each request at most once: with its result, or with the error of a timeout.
class PendingRequests
{
  public:
    using Done = std::function<void(const ServerResult&)>;
    /// Gives the error for a request that began at `start`, and has no answer now that its time is over.
    using TimedOut = std::function<const char*(Duration start)>;

    /// @param config must outlive this object
    PendingRequests(const MemberConfig& config, TimedOut timedOut);
    ~PendingRequests();
    PendingRequests(const PendingRequests&) = delete;
    PendingRequests& operator=(const PendingRequests&) = delete;

    void Add(std::uint64_t id, Done done);
    /// The same for a request that never times out here.
    void AddWithoutLimit(std::uint64_t id, Done done);

    /// Requests not answered yet.
    std::size_t Size() const
    {
        return m_waiters.size();
    }

    /// Whether a request has not been answered yet.
    bool Contains(std::uint64_t id) const;

    /// Answer a request. Nothing happens if it has been answered.
    void Finish(std::uint64_t id, const ServerResult& result);
    void Fail(std::uint64_t id, GrpcCode code, const char* error);

    /// Nobody is answered any more.
    void Stop();

  private:
    struct Deadline
    {
        Duration when;
        std::uint64_t id;
    };

    void CheckTimeouts();

    const MemberConfig& m_config;
    TimedOut m_timedOut;
    std::unordered_map<std::uint64_t, Done> m_waiters; //!< looked up, never iterated
    Ring<Deadline> m_deadlines;                        //!< ascending: all timeouts are equal
    Timer m_timeout{[this] { CheckTimeouts(); }};
};

} // namespace etcdlab
