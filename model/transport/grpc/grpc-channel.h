// SPDX-License-Identifier: GPL-2.0-only
// The client side of gRPC: one connection to each endpoint, and a policy that spreads the calls.
#pragma once

#include "model/transport/balancer/balancer.h"
#include "model/transport/grpc/grpc-connection.h"
#include "model/transport/grpc/grpc-stream.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// Where a channel may send calls.
struct Endpoint
{
    std::string name;
    ns3::Ptr<ns3::Node> node;
    std::uint16_t port = 0;
    bool relays = false; //!< it is a proxy, not a server
};

/// How a call ended.
struct RpcResult
{
    RpcResponse response;     //!< its code says whether it succeeded
    std::size_t endpoint = 0; //!< index of its endpoint; the number of endpoints if it had none
    std::uint32_t requestBytes = 0;  //!< HTTP/2 bytes of the call's HEADERS and DATA
    std::uint32_t responseBytes = 0; //!< the same of its answer, with trailers; 0 if none came

    bool Ok() const
    {
        return response.code == GrpcCode::OK;
    }
};

/// How a channel reconnects (grpc-go backoff.DefaultConfig, internal/backoff).
struct GrpcChannelOptions
{
    StreamOptions stream = {};
    Duration backoffBase{1'000'000'000};        //!< wait after the first failure, without jitter
    double backoffFactor = 1.6;                 //!< growth of the wait with each failure
    double backoffJitter = 0.2;                 //!< from the second failure on: +- this share
    Duration backoffMax{120'000'000'000};       //!< longest wait, before jitter
    Duration minConnectTimeout{20'000'000'000}; //!< an attempt's limit; its backoff if longer
    /// Off by default. When on, the connection also breaks if data stay unacknowledged for its
    /// timeout, because grpc-go sets TCP_USER_TIMEOUT to it.
    KeepaliveOptions keepalive = {};
    bool tls = false;
    RpcRequest question = {}; //!< what balancers ask endpoints; answered by a MemberAnswer
};

/**
 * A gRPC client connection as clientv3 3.4 uses it. It keeps one HTTP/2 connection to every
 * endpoint. For each call, its balancer chooses one; the call waits until there is one
 * (FailFast=false). If a connection breaks, the calls that were written on it end with UNAVAILABLE
 * and are not tried again. The channel reopens it at once. After a failed attempt it waits, each
 * time longer.
 *
 * A connection whose server says GOAWAY takes no more calls. Calls under way on it may end, while
 * the endpoint is connected anew. Calls that the server has not processed are made again, on any
 * connection that the balancer picks. That happens once: the second time they end with UNAVAILABLE
 * (grpc-go's transparent retry, stream.go:shouldRetry).
 */
class GrpcChannel
{
  public:
    using Done = std::function<void(const RpcResult&)>;

    /// @param network must outlive the channel
    GrpcChannel(Network& network,
                ns3::Ptr<ns3::Node> from,
                std::vector<Endpoint> endpoints,
                std::unique_ptr<Balancer> balancer,
                GrpcChannelOptions options = {});
    /// Drops everything without a callback. Call Shutdown to end connections in order.
    ~GrpcChannel();
    GrpcChannel(const GrpcChannel&) = delete;
    GrpcChannel& operator=(const GrpcChannel&) = delete;

    /// Connect to all endpoints, in an event at the current time.
    void Start();

    bool AllReady() const;

    /// See Balancer::HasActed.
    bool HasBalancerActed() const;
    bool IsReady(std::size_t endpoint) const;

    /// Called whenever a connection has become ready or failed.
    void OnChange(std::function<void()> handler);

    /// An endpoint that the balancer would send writes to.
    struct Choice
    {
        const Endpoint* endpoint;
        const ByteStream* stream; //!< nullptr unless its connection is ready
    };

    /// If the balancer has none, these are all endpoints, without streams.
    std::vector<Choice> Choices() const;

    struct ObservedPick
    {
        const Endpoint* endpoint; //!< nullptr if the call had to wait
        Duration time;
    };

    /// Where the latest write went, or before the first one, the latest read. It is unset if the balancer
    /// is known to use all its Choices equally.
    std::optional<ObservedPick> LatestPick() const;

    /// How often it has tried to send a write.
    std::uint64_t Writes() const;

    /// Set what is called when either may have changed. It must not use the channel.
    void OnChoices(std::function<void()> handler);

    /// From now on, keepalive treats every connection as if calls were under way.
    void PingWithoutCalls();

    using CallId = std::uint64_t;

    /// Make a call. `done` is called once, always later than this.
    CallId Call(RpcRequest request, Done done);

    /// Cancel a call whose deadline has passed: `done` is not called any more. A server that has the
    /// request is told (RST_STREAM). Does nothing if the call has ended.
    void Cancel(CallId call);

    /// Make a streaming call, with its first message if there is one. It waits for a connection as
    /// a unary call does, and stays on the one that the balancer picks. Set the handle's handlers
    /// before this event ends.
    GrpcClientStreamPtr OpenStream(std::string_view method,
                                   std::optional<RpcMessage> first = std::nullopt);

    /// Open streaming calls that have a connection.
    std::size_t Streams() const;

    /// Calls that wait for a connection, streaming ones included.
    std::size_t Waiting() const;
    /// Unary calls that wait for an answer.
    std::size_t InFlight() const;

    /// End all connections. Unanswered calls and streams end with CANCELLED before this returns.
    void Shutdown();
    /// Reset all connections and forget the calls, as when the process dies.
    void Abort();

    const std::vector<Endpoint>& Endpoints() const;
    const GrpcTraffic& Traffic() const;

    /// For the backoff's jitter. @return the number of streams used (1)
    std::int64_t AssignStreams(std::int64_t stream);

  private:
    struct Unary;
    struct Session;
    using SessionPtr = std::shared_ptr<Session>;
    struct SubConn;
    struct Pending;
    struct Impl;
    std::shared_ptr<Impl> m_impl;
};

} // namespace etcdlab
