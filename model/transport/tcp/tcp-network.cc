// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/tcp-network.h"

#include "model/transport/tcp/linux-tcp-socket.h"
#include "model/transport/tcp/node-address.h"
#include "model/transport/tcp/wan-line.h"

#include <ns3/inet-socket-address.h>
#include <ns3/inet6-socket-address.h>
#include <ns3/packet.h>
#include <ns3/simulator.h>

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>

namespace etcdlab
{

using namespace ns3;

namespace
{

class TcpStream;

/// What a connection's two ends share: the messages under way, by direction.
struct Connection
{
    struct Mark
    {
        std::uint64_t end; //!< bytes of the direction up to the message's last
        MessagePtr message;
    };

    std::deque<Mark> toServer;
    std::deque<Mark> toClient;
    std::array<const ByteStream*, 2> ends =
        {}; //!< The server's and the client's, while they are open.
};

/// The client's address and port, the server's, and the node if both are on its loopback.
using ConnectionKey =
    std::tuple<Ipv6Address, std::uint16_t, Ipv6Address, std::uint16_t, std::uint32_t>;

/// The IP address and the port of a socket address. IPv4 addresses are mapped to IPv6.
std::pair<Ipv6Address, std::uint16_t>
SplitAddress(const Address& address)
{
    if (InetSocketAddress::IsMatchingType(address))
    {
        const auto v4 = InetSocketAddress::ConvertFrom(address);
        return {v4.GetIpv4().IsLocalhost() ? Ipv6Address::GetLoopback()
                                           : Ipv6Address::MakeIpv4MappedAddress(v4.GetIpv4()),
                v4.GetPort()};
    }
    const auto v6 = Inet6SocketAddress::ConvertFrom(address);
    return {v6.GetIpv6(), v6.GetPort()};
}

ConnectionKey
MakeKey(const Address& client, const Address& server, std::uint32_t node)
{
    const auto [clientIp, clientPort] = SplitAddress(client);
    const auto [serverIp, serverPort] = SplitAddress(server);
    return {clientIp, clientPort, serverIp, serverPort, serverIp.IsLocalhost() ? node : 0};
}

Address
LocalAddress(const Ptr<Socket>& socket)
{
    Address address;
    socket->GetSockName(address);
    return address;
}

} // namespace

struct TcpNetwork::State
{
    struct Listener
    {
        std::vector<Ptr<LinuxTcpSocket>> sockets; //!< One for each version of IP.
        AcceptHandler accept;
    };

    /// @param address to which it will bind or connect
    Ptr<LinuxTcpSocket> MakeSocket(const Ptr<Node>& node, const Address& address, bool nagle)
    {
        const bool loopback = SplitAddress(address).first.IsLocalhost();
        const bool ipv6 = Inet6SocketAddress::IsMatchingType(address);
        auto& pattern = patterns[{loopback, ipv6, nagle}];
        if (!pattern)
        {
            pattern = LinuxTcpSocket::Make(ipv6 ? config.OverIpv6() : config, loopback, nagle);
        }
        return pattern->CopyTo(node);
    }

    TcpConfig config;
    /// By loopback, IPv6 and Nagle.
    std::map<std::tuple<bool, bool, bool>, Ptr<LinuxTcpSocket>> patterns;
    std::map<std::pair<std::uint32_t, std::uint16_t>, std::shared_ptr<Listener>> listeners;
    std::map<ConnectionKey, std::shared_ptr<Connection>> unaccepted; //!< from SYN to accept
    std::set<std::shared_ptr<ByteStream>> flushing; //!< closed by their owners, with bytes queued
};

namespace
{

/// One end of a connection. Its socket has a plain pointer to it, until it lets go of the socket.
class TcpStream : public ByteStream, public std::enable_shared_from_this<TcpStream>
{
  public:
    TcpStream(Ptr<LinuxTcpSocket> socket,
              std::shared_ptr<Connection> connection,
              bool client,
              std::weak_ptr<TcpNetwork::State> state)
        : m_socket(std::move(socket)),
          m_connection(std::move(connection)),
          m_out(client ? m_connection->toServer : m_connection->toClient),
          m_in(client ? m_connection->toClient : m_connection->toServer),
          m_side(client ? 1 : 0),
          m_state(std::move(state))
    {
        m_connection->ends[m_side] = this;
        m_socket->SetRecvCallback(MakeCallback(&TcpStream::HandleReceive, this));
        m_socket->SetCloseCallbacks(MakeCallback(&TcpStream::HandleClose, this),
                                    MakeCallback(&TcpStream::HandleError, this));
    }

    TcpStream(const TcpStream&) = delete;
    TcpStream& operator=(const TcpStream&) = delete;

    ~TcpStream() override
    {
        if (m_socket)
        {
            DetachSocket();
        }
    }

    void Send(Chunk&& chunk) override
    {
        if (!m_socket || m_closing)
        {
            return;
        }
        for (Chunk::Mark& mark : chunk.marks)
        {
            m_out.push_back({m_bytesSent + mark.end, std::move(mark.message)});
        }
        m_bytesSent += chunk.bytes;
        m_queued += chunk.bytes;
        if (!m_waiting)
        {
            Flush();
        }
    }

    void Close() override
    {
        if (!m_socket || m_closing)
        {
            return;
        }
        m_closing = true;
        OnReceive(nullptr);
        m_end = nullptr;
        if (m_queued == 0)
        {
            CloseSocket();
        }
        else if (const auto state = m_state.lock())
        {
            state->flushing.insert(shared_from_this());
        }
    }

    void Abort() override
    {
        if (m_socket)
        {
            const Ptr<LinuxTcpSocket> socket = m_socket;
            OnReceive(nullptr);
            m_end = nullptr;
            ReleaseSocket();
            socket->Reset();
        }
    }

    std::uint64_t Queued() const override
    {
        return m_socket ? m_queued + m_socket->BeyondSendBuffer() : 0;
    }

    void KeepAlive(Duration idle)
    {
        m_keepalive = m_socket->KeepAlive(idle, [this] {
            const Ptr<LinuxTcpSocket> socket = m_socket;
            HandleEnd(StreamEnd::RESET);
            socket->Reset();
        });
    }

  private:
    StreamProgress GetProgress() const override
    {
        const auto& ends = m_connection->ends;
        return ProgressWith(ends[m_side] == nullptr ? nullptr : ends[1 - m_side]);
    }

    /// Hand queued bytes to the socket's buffer, as many as fit.
    void Flush()
    {
        while (m_queued > 0)
        {
            const auto size = static_cast<std::uint32_t>(
                std::min<std::uint64_t>(m_queued, m_socket->GetTxAvailable()));
            if (size == 0 || m_socket->Send(Create<Packet>(size), 0) < 0)
            {
                if (!m_waiting)
                {
                    m_waiting = true;
                    m_socket->SetSendCallback(MakeCallback(&TcpStream::HandleSend, this));
                }
                return;
            }
            m_queued -= size;
        }
        if (m_waiting)
        {
            m_waiting = false;
            m_socket->SetSendCallback(MakeNullCallback<void, Ptr<Socket>, std::uint32_t>());
        }
        if (m_closing)
        {
            CloseSocket();
        }
    }

    void HandleSend(Ptr<Socket>, std::uint32_t)
    {
        const auto keep = shared_from_this();
        Flush();
    }

    void HandleReceive(Ptr<Socket>)
    {
        const Ptr<Packet> packet = m_socket->Recv(UINT32_MAX, 0);
        if (!packet || packet->GetSize() == 0)
        {
            return;
        }
        Chunk chunk;
        chunk.bytes = packet->GetSize();
        const std::uint64_t before = m_bytesReceived;
        m_bytesReceived += chunk.bytes;
        while (!m_in.empty() && m_in.front().end <= m_bytesReceived)
        {
            chunk.marks.push_back({static_cast<std::uint32_t>(m_in.front().end - before),
                                   std::move(m_in.front().message)});
            m_in.pop_front();
        }
        const auto keep = shared_from_this();
        HandOver(std::move(chunk));
    }

    /// ns-3 calls this for the other side's FIN and for its reset.
    void HandleClose(Ptr<Socket>)
    {
        HandleEnd(m_socket->PeerFinished() ? StreamEnd::CLOSED : StreamEnd::RESET);
    }

    void HandleError(Ptr<Socket>)
    {
        HandleEnd(StreamEnd::RESET);
    }

    void HandleEnd(StreamEnd end)
    {
        const auto keep = shared_from_this();
        if (end == StreamEnd::RESET)
        {
            ReleaseSocket();
        }
        if (const EndHandler handler = std::exchange(m_end, nullptr))
        {
            handler(end);
        }
        Close();
    }

    void CloseSocket()
    {
        // Unread bytes would make ns-3 reset the connection.
        while (m_socket->GetRxAvailable() > 0)
        {
            m_socket->Recv(UINT32_MAX, 0);
        }
        const Ptr<LinuxTcpSocket> socket = m_socket;
        ReleaseSocket();
        socket->Close();
    }

    void DetachSocket()
    {
        m_connection->ends[m_side] = nullptr;
        m_keepalive.reset();
        m_socket->SetRecvCallback(MakeNullCallback<void, Ptr<Socket>>());
        m_socket->SetSendCallback(MakeNullCallback<void, Ptr<Socket>, std::uint32_t>());
        m_socket->SetCloseCallbacks(MakeNullCallback<void, Ptr<Socket>>(),
                                    MakeNullCallback<void, Ptr<Socket>>());
    }

    /// Let go of the socket. One of its functions may be running or scheduled, so it lives until
    /// the next event.
    void ReleaseSocket()
    {
        DetachSocket();
        m_queued = 0;
        Simulator::ScheduleNow([socket = std::exchange(m_socket, nullptr)] {});
        if (const auto state = m_state.lock())
        {
            const auto self = std::static_pointer_cast<ByteStream>(shared_from_this());
            state->flushing.erase(self);
        }
    }

    Ptr<LinuxTcpSocket> m_socket; //!< null when the stream has ended
    std::shared_ptr<Connection> m_connection;
    std::deque<Connection::Mark>& m_out;
    std::deque<Connection::Mark>& m_in;
    std::size_t m_side; //!< in Connection::ends
    std::weak_ptr<TcpNetwork::State> m_state;
    std::unique_ptr<TcpKeepalive> m_keepalive;
    std::uint64_t m_queued = 0; //!< not yet in the socket's buffer
    bool m_waiting = false;     //!< for room in that buffer
    bool m_closing = false;     //!< by this end
};

/// A connection attempt. The socket's callbacks own it.
struct TcpAttempt
{
    std::weak_ptr<TcpNetwork::State> state;
    std::shared_ptr<Connection> connection = std::make_shared<Connection>();
    ConnectionKey key;
    Duration keepalive{0};
    Network::ConnectHandler connected;

    void Finish(const Ptr<Socket>& socket, bool success)
    {
        const Network::ConnectHandler handler = std::exchange(connected, nullptr);
        if (!handler)
        {
            return;
        }
        const auto network = state.lock();
        if (!success)
        {
            if (network)
            {
                network->unaccepted.erase(key);
            }
            handler(nullptr);
            return;
        }
        auto stream = std::make_shared<TcpStream>(
            DynamicCast<LinuxTcpSocket>(socket), connection, true, state);
        if (keepalive > Duration{0})
        {
            stream->KeepAlive(keepalive);
        }
        handler(std::move(stream));
    }
};

/// Connect's event.
void
StartAttempt(const std::shared_ptr<TcpAttempt>& attempt,
             const Ptr<LinuxTcpSocket>& socket,
             const Address& server)
{
    const auto finish = [attempt](Ptr<Socket> s, bool success) {
        const auto keep = attempt;
        s->SetConnectCallback(MakeNullCallback<void, Ptr<Socket>>(),
                              MakeNullCallback<void, Ptr<Socket>>());
        if (success)
        {
            keep->Finish(s, true);
            return;
        }
        s->SetCloseCallbacks(MakeNullCallback<void, Ptr<Socket>>(),
                             MakeNullCallback<void, Ptr<Socket>>());
        // In an event of its own: the socket is in the middle of its work.
        Simulator::ScheduleNow([keep, s] { keep->Finish(s, false); });
    };
    using SocketCallback = Callback<void, Ptr<Socket>>;
    const SocketCallback failed([finish](Ptr<Socket> s) { finish(s, false); });
    socket->SetConnectCallback(SocketCallback([finish](Ptr<Socket> s) { finish(s, true); }),
                               failed);
    socket->SetCloseCallbacks(failed, failed);
    if (socket->Connect(server) != 0)
    {
        finish(socket, false);
        return;
    }
    if (const auto state = attempt->state.lock())
    {
        attempt->key = MakeKey(LocalAddress(socket), server, socket->GetNode()->GetId());
        state->unaccepted[attempt->key] = attempt->connection;
    }
}

/// A connection was accepted by a listener's socket.
void
Accept(const std::shared_ptr<TcpNetwork::State>& state,
       const std::shared_ptr<TcpNetwork::State::Listener>& listener,
       const Ptr<Socket>& socket,
       const Address& from)
{
    const auto key = MakeKey(from, LocalAddress(socket), socket->GetNode()->GetId());
    std::shared_ptr<Connection> connection;
    if (auto found = state->unaccepted.extract(key))
    {
        connection = found.mapped();
    }
    else
    {
        connection = std::make_shared<Connection>(); // not our program: no messages
    }
    const auto accept = listener->accept;
    accept(
        std::make_shared<TcpStream>(DynamicCast<LinuxTcpSocket>(socket), connection, false, state));
}

} // namespace

LogComponent TcpNetwork::g_log("TcpNetwork", __FILE__);

TcpNetwork::TcpNetwork(TcpConfig config)
    : m_state(std::make_shared<State>())
{
    m_state->config = config;
}

TcpNetwork::~TcpNetwork() = default;

void
TcpNetwork::Listen(Ptr<Node> node, std::uint16_t port, StreamOptions options, AcceptHandler accept)
{
    auto listener = std::make_shared<State::Listener>(State::Listener{{}, std::move(accept)});
    // Connections that are being accepted keep the callback when the listener has gone.
    const std::weak_ptr<State> weakState = m_state;
    const std::weak_ptr<State::Listener> weakListener = listener;
    const auto accepted = [weakState, weakListener](Ptr<Socket> s, const Address& from) {
        const auto state = weakState.lock();
        const auto owner = weakListener.lock();
        if (state && owner)
        {
            Accept(state, owner, s, from);
            return;
        }
        // The port was closed while the handshake was under way.
        Simulator::ScheduleNow([s] { DynamicCast<LinuxTcpSocket>(s)->Reset(); });
    };
    for (const auto& address : ListenAddresses(*node, port))
    {
        const auto socket = m_state->MakeSocket(node, address, options.nagle);
        if (socket->Bind(address) != 0)
        {
            throw std::invalid_argument("port " + std::to_string(port) + " of node " +
                                        std::to_string(node->GetId()) + " is already in use");
        }
        // Accepted sockets are copies of this one.
        socket->SetUserTimeout(NanoSeconds(options.userTimeout.count()));
        socket->Listen();
        socket->SetAcceptCallback(MakeNullCallback<bool, Ptr<Socket>, const Address&>(),
                                  Callback<void, Ptr<Socket>, const Address&>(accepted));
        listener->sockets.push_back(socket);
    }
    m_state->listeners[{node->GetId(), port}] = std::move(listener);
}

void
TcpNetwork::StopListening(Ptr<Node> node, std::uint16_t port)
{
    if (const auto found = m_state->listeners.extract({node->GetId(), port}))
    {
        for (const auto& socket : found.mapped()->sockets)
        {
            socket->Close();
        }
    }
}

void
TcpNetwork::Connect(Ptr<Node> from,
                    Ptr<Node> to,
                    std::uint16_t port,
                    StreamOptions options,
                    ConnectHandler connected)
{
    const auto server = ServerAddress(*from, *to, port);
    auto socket = m_state->MakeSocket(from, server, options.nagle);
    socket->SetUserTimeout(NanoSeconds(options.userTimeout.count()));
    auto attempt = std::make_shared<TcpAttempt>();
    attempt->state = m_state;
    attempt->keepalive = options.keepalive;
    attempt->connected = [client = from->GetId(),
                          host = to->GetId(),
                          port,
                          handler = std::move(connected)](ByteStreamPtr stream) {
        NS_LOG_INFO("node " << client << (stream ? " is connected to port " : " cannot reach port ")
                            << port << " of node " << host);
        handler(std::move(stream));
    };
    Simulator::ScheduleWithContext(from->GetId(), Time(), [attempt, socket, server, options] {
        StartAttempt(attempt, socket, server);
        if (options.isSnapshot)
        {
            socket->SetPriority(SNAPSHOT_PRIORITY); // ns-3's Connect resets it
        }
    });
}

} // namespace etcdlab
