// SPDX-License-Identifier: GPL-2.0-only
// The parts of GrpcChannel, which its source files share.
#pragma once

#include "model/simulator/random-stream.h"
#include "model/transport/grpc/grpc-channel.h"

#include <ns3/event-id.h>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace etcdlab
{

/// A unary call that was written on a connection.
struct GrpcChannel::Unary
{
    CallId call;
    Done done;
    std::uint32_t bytes; //!< written
    RpcRequest request;  //!< sent again if the server has not processed it
    bool retried;        //!< it is being sent again
};

/// A connection and the calls on it. It is the current one of its endpoint, or it drains.
struct GrpcChannel::Session : std::enable_shared_from_this<GrpcChannel::Session>
{
    std::size_t endpoint = 0;
    std::shared_ptr<GrpcConnection> connection;
    std::map<std::uint32_t, Unary> calls;                 //!< by stream id
    std::map<std::uint32_t, GrpcClientStreamPtr> streams; //!< by stream id
    std::uint32_t nextId = 1;                             //!< odd numbers, RFC 7540 section 5.1.1
    bool draining = false;                                //!< the server takes no more calls

    bool Idle() const
    {
        return calls.empty() && streams.empty();
    }
};

/// A unary or streaming call that waits for a connection.
struct GrpcChannel::Pending
{
    RpcRequest request;
    Done done;
    GrpcClientStreamPtr stream; //!< null if unary
    CallId call = 0;            //!< if unary
    bool retried = false;       //!< a server has refused it once without processing it
};

/// The state of one endpoint.
struct GrpcChannel::SubConn
{
    SessionPtr session;         //!< null while TCP is not connected
    std::uint32_t failures = 0; //!< attempts since it was last ready
    std::uint64_t attempt = 0;  //!< the current attempt's number; events of older ones are ignored
    Duration backoff{0};        //!< the wait if this attempt fails
    ns3::EventId timer;         //!< the attempt's time limit, or the wait before the next one
    std::vector<Pending> questions; //!< of the balancer, until it is ready
};

struct GrpcChannel::Impl : BalancerChannel, std::enable_shared_from_this<GrpcChannel::Impl>
{
    Impl(Network& net,
         ns3::Ptr<ns3::Node> node,
         std::vector<Endpoint> ends,
         std::unique_ptr<Balancer> policy,
         GrpcChannelOptions opts)
        : network(net),
          from(node),
          endpoints(std::move(ends)),
          balancer(std::move(policy)),
          options(opts),
          states(endpoints.size(), SubConnState::CONNECTING),
          subConns(endpoints.size())
    {
        if (options.keepalive.time > Duration(0))
        {
            options.stream.userTimeout = options.keepalive.timeout;
        }
    }

    void Connect(std::size_t i);
    void Connected(std::size_t i, ByteStreamPtr stream);
    void Ready(std::size_t i);
    void Failed(std::size_t i);
    void Broken(Session& session);
    void GoAway(Session& session, std::uint32_t last);
    void RetryUnprocessed(Session& session, std::uint32_t last);
    void CloseIfDrained(Session& session);
    SessionPtr Forget(const Session& session);
    void Change(std::size_t i, SubConnState state);
    Duration Backoff(std::uint32_t failures) const;

    void Dispatch();
    void Send(std::size_t i, Pending next);
    void Answered(Session& session,
                  std::uint32_t id,
                  const RpcResponse& response,
                  std::uint32_t bytes);
    void Attach(std::size_t i, const GrpcClientStreamPtr& stream);
    void AwaitConnection(const GrpcClientStreamPtr& stream);
    void HandleStream(Session& session, const StreamEvent& event);
    void FailCalls(Session& session, const RpcResponse& response);
    /// @return whether the call had not ended
    bool Cancel(CallId call);
    /// Ask the balancer for a call's endpoint.
    std::optional<std::size_t> Pick(bool isWrite);
    /// Tell the balancer how a call has ended.
    void Report(std::size_t i, const RpcRequest& request, const RpcResponse& response);
    /// Call onChoices if the balancer has changed its mind.
    void CheckChoices();
    /// Drop all connections when the channel closes.
    void ForgetConnections();
    /// All connections. Those that drain are last.
    std::vector<SessionPtr> Transports() const;

    void Ask(std::size_t i,
             Duration timeout,
             std::function<void(const EndpointStatus&)> done) override;
    void SendQuestions(std::size_t i);
    void Schedule(Duration delay, std::function<void()> what) override;
    double Random() override;

    /// Run a member function later, if the channel and the same attempt still exist then.
    ns3::EventId After(Duration delay, std::size_t i, void (Impl::*function)(std::size_t));

    Network& network;
    ns3::Ptr<ns3::Node> from;
    std::vector<Endpoint> endpoints;
    std::unique_ptr<Balancer> balancer;
    GrpcChannelOptions options;
    SubConnStates states;
    std::vector<SubConn> subConns;
    std::vector<SessionPtr> draining;
    std::deque<Pending> waiting;
    CallId nextCall = 1;
    std::function<void()> onChange;
    std::function<void()> onChoices;  //!< may be empty
    std::vector<std::size_t> choices; //!< the balancer's, when onChoices was last set or called
    bool observesPicks = false;
    std::uint64_t writes = 0; //!< attempts
    bool pingsWithoutCalls = false;
    std::optional<ObservedPick> latestPick;
    GrpcTraffic traffic;
    ns3::Ptr<RandomStream> jitter = ns3::Create<RandomStream>();
    bool closed = false;
};

} // namespace etcdlab
