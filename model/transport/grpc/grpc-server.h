// SPDX-License-Identifier: GPL-2.0-only
// A gRPC server: takes calls on a port and answers them when told to.
#pragma once

#include "model/transport/grpc/grpc-connection.h"
#include "model/transport/grpc/grpc-stream.h"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace etcdlab
{

/// Counts of one method's calls, as grpc_prometheus keeps them.
struct GrpcMethodCounts
{
    std::string_view method;
    bool streaming = false;
    std::uint64_t started = 0;
    std::uint64_t received = 0; //!< messages
    std::uint64_t sent = 0;
    std::array<std::uint64_t, 17> handled{}; //!< by code
};

class GrpcServer
{
    struct Session;
    struct Handlers;

  public:
    /// Answers one call, at any later time and at most once. Copies stand for the same call. An
    /// answer to a connection that has ended meanwhile, or to a server that was stopped, is
    /// ignored.
    class Responder
    {
      public:
        Responder() = default;
        void operator()(RpcResponse response) const;

        /// False once the call is answered or cancelled, or its connection has ended.
        bool IsAwaited() const;

        /// nullptr once it has ended.
        std::shared_ptr<const GrpcConnection> Connection() const;

      private:
        friend class GrpcServer;
        Responder(std::weak_ptr<Session> session, std::uint32_t call, std::size_t method);

        std::weak_ptr<Session> m_session;
        std::uint32_t m_call = 0;
        std::size_t m_method = 0;
    };

    using Handler = std::function<void(const RpcRequest&, Responder)>;
    /// A client opened a streaming call; GrpcServerStream::Method names it. Set the stream's
    /// handlers now: its first message has not come yet.
    using StreamHandler = std::function<void(GrpcServerStreamPtr)>;

    GrpcServer() = default;
    /// Drops the connections without ending them. Call Stop or Abort to end them.
    ~GrpcServer();
    GrpcServer(const GrpcServer&) = delete;
    GrpcServer& operator=(const GrpcServer&) = delete;

    /// Accept connections. The network must outlive the server, unless Stop or Abort is called
    /// before. Without `streams`, streaming calls end with UNIMPLEMENTED.
    /// @throws std::invalid_argument if the port is taken
    void Listen(Network& network,
                ns3::Ptr<ns3::Node> node,
                std::uint16_t port,
                Handler handler,
                StreamHandler streams = nullptr);

    /// Stop listening and end all connections in order. Answers that were given are still
    /// delivered. Calls under way get none (grpc-go's Server.Stop).
    void Stop();

    /// Stop listening and let the calls under way end, streaming ones included (grpc-go's
    /// Server.GracefulStop). Every connection drains (GrpcConnection::Drain) and ends with its last
    /// call. `done` is called once, later, when no connection is left, unless Stop or Abort come
    /// before. Does nothing if the server does not listen.
    void StopGracefully(std::function<void()> done);

    /// Stop listening and reset all connections, as when the process dies.
    void Abort();

    std::size_t Connections() const;
    /// Unary calls without an answer yet.
    std::size_t Running() const;
    /// Open streaming calls.
    std::size_t Streams() const;

    /// Counts of every method called since the server was made.
    const std::vector<GrpcMethodCounts>& Methods() const
    {
        return *m_methods;
    }

    /// The sum over all connections, past ones included.
    GrpcTraffic Traffic() const;

    /// The same without the bytes on the wire of open connections, which take time to add up.
    const GrpcTraffic& MessageTraffic() const
    {
        return *m_traffic;
    }

  private:
    void Accept(ByteStreamPtr stream);
    bool StopListening();
    void End(bool abort);
    void Ended(std::uint64_t session);
    void TellIfDrained();

    Network* m_network = nullptr;
    ns3::Ptr<ns3::Node> m_node;
    std::uint16_t m_port = 0;
    std::shared_ptr<Handlers> m_handlers;
    std::shared_ptr<GrpcTraffic> m_traffic = std::make_shared<GrpcTraffic>();
    std::shared_ptr<std::vector<GrpcMethodCounts>> m_methods =
        std::make_shared<std::vector<GrpcMethodCounts>>();
    std::map<std::uint64_t, std::shared_ptr<Session>> m_sessions; //!< by order of acceptance
    std::uint64_t m_accepted = 0;
    std::shared_ptr<bool> m_listening; //!< false once stopped; accepting callbacks look at it
    std::function<void()> m_drained;   //!< called when the last connection has ended
};

} // namespace etcdlab
