// SPDX-License-Identifier: GPL-2.0-only
// Serves watch streams from a member's own store (etcd 3.4.23 etcdserver/api/v3rpc/watch.go,
// interceptor.go).
#pragma once

#include "model/base/lifetime.h"
#include "model/base/units.h"
#include "model/etcd/kv-messages.h"
#include "model/etcd/member-config.h"
#include "model/etcd/server/etcd-server.h"
#include "model/transport/grpc/grpc-stream.h"

#include <ns3/event-id.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace etcdlab
{

/**
 * The watch streams of a member. The changes of a transaction are sent while it is applied, one
 * message for each watcher. If a client reads too slowly, its buffer fills and it is caught up
 * later (WatchableStore).
 *
 * A stream that requires a leader is refused while the member knows none. It ends after three
 * polls, one election timeout apart, that found none.
 */
class WatchService
{
  public:
    struct Context
    {
        std::string member;
        std::function<ResponseHeader()> header;
        /// Runs a function once a processor has done the work of a request.
        std::function<void(std::function<void()>)> work;
        std::function<double()> random; //!< uniform in [0, 1): for progress intervals
        ProcessCpu* cpu = nullptr;      //!< nullptr: events cost no time.
    };

    /// All references must stay valid until Stop or the destructor is called.
    WatchService(const MemberConfig& config, EtcdServer& server, Context context);
    ~WatchService();
    WatchService(const WatchService&) = delete;
    WatchService& operator=(const WatchService&) = delete;

    /// A client has opened a stream.
    void Open(const GrpcServerStreamPtr& stream);

    std::size_t Streams() const
    {
        return m_sessions.size();
    }

    /// Events that wait for a client's connection to take them.
    std::size_t PendingEvents() const;

    /// The store or the leader has changed.
    void OnStateChanged();

    /// This side has closed the connections: forget their streams.
    void Close();

    /// The process ends: nothing is sent any more.
    void Stop();

  private:
    struct Session;
    using SessionPtr = std::shared_ptr<Session>;

    void Receive(const SessionPtr& session, const WatchCall& call);
    void Create(Session& session, const WatchCreateRequest& request);
    void Cancel(Session& session, const WatchCancelRequest& request);
    void TellProgress(Session& session);
    void End(const SessionPtr& session, const char* error);
    void Forget(Session& session);
    /// Send what waits, as far as the stream takes it.
    void Drain(Session& session);
    void Send(Session& session, WatchResponse response);
    WatchResponse Respond(Session& session, WatchNotification notification) const;
    void Progress(std::uint64_t number);

    void Arm(ns3::EventId& event, Duration interval, void (WatchService::*loop)());
    void SyncWatchers();
    void RetryVictims();
    void PollLeader();

    const MemberConfig& m_config;
    EtcdServer& m_server;
    Context m_context;
    CpuCosts m_costs;
    Duration m_start;                               //!< the loops count from here
    std::map<std::uint64_t, SessionPtr> m_sessions; //!< by order of opening
    std::uint64_t m_opened = 0;
    ns3::EventId m_sync;
    ns3::EventId m_retry;
    ns3::EventId m_poll;
    int m_leaderlessPolls = 0;
    Lifetime m_life;
};

} // namespace etcdlab
