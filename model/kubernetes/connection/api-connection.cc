// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/connection/api-connection.h"

#include "model/kubernetes/connection/fixed-delay-stream.h"
#include "model/kubernetes/connection/load-balancer.h"
#include "model/transport/grpc/grpc-sizes.h"

namespace etcdlab::kube
{

namespace
{

constexpr Duration DIAL_TIMEOUT = std::chrono::seconds(30); // client-go transport/cache.go
constexpr Duration READ_IDLE_TIMEOUT = std::chrono::seconds(30);
constexpr Duration PING_TIMEOUT = std::chrono::seconds(15);
constexpr Duration FIRST_SYN_RETRY = std::chrono::seconds(1); // RFC 6298

ApiFramePtr
PingFrame(std::uint32_t bytes, std::uint32_t replyBytes)
{
    return std::make_shared<ApiFrame>(0, ApiFrame::Ping{bytes, replyBytes});
}

} // namespace

ApiConnection::ApiConnection(ApiRoute route, Handlers handlers)
    : m_route(std::move(route)),
      m_handlers(std::move(handlers))
{
    m_tasks.Start(Open());
}

ApiConnection::~ApiConnection()
{
    if (m_route.balancer != nullptr)
    {
        m_route.balancer->Forget(m_tracked);
    }
    if (m_stream)
    {
        m_stream->Abort();
    }
}

void
ApiConnection::Send(ApiFramePtr frame)
{
    if (m_established)
    {
        m_stream->Send(ChunkOf(frame));
        return;
    }
    m_waiting.push_back(std::move(frame));
}

void
ApiConnection::Withdraw(std::uint64_t stream)
{
    std::erase_if(m_waiting, [stream](const auto& frame) { return frame->stream == stream; });
}

void
ApiConnection::End()
{
    ns3::Simulator::ScheduleNow(m_life.Guard(m_handlers.ended));
}

/// A load balancer tries a second server (HAProxy's `retries 1` and `option redispatch`).
Task<>
ApiConnection::Open()
{
    auto* balancer = m_route.balancer;
    const bool relays = balancer != nullptr && !balancer->Config().IsVirtualIp();
    const auto limit = relays ? LoadBalancerConfig::CONNECT_TIMEOUT : DIAL_TIMEOUT;
    m_server = nullptr;
    for (int attempt = 0; attempt < (relays ? 2 : 1); ++attempt)
    {
        auto* preferred = attempt == 0 ? m_route.server : nullptr;
        m_server = balancer != nullptr ? balancer->Pick(preferred, m_server) : preferred;
        if (m_server == nullptr)
        {
            co_await Sleep(2 * m_route.latency);
            break;
        }
        if (balancer != nullptr)
        {
            balancer->Forget(m_tracked);
            m_tracked = balancer->Track(m_server, [this] { Dropped(); });
        }
        auto dial = m_route.from ? DialOverNetwork(limit) : DialDirectly(limit);
        ByteStreamPtr stream = co_await dial;
        if (stream)
        {
            Use(std::move(stream));
            co_return;
        }
    }
    End();
}

Task<ByteStreamPtr>
ApiConnection::DialDirectly(Duration limit)
{
    const auto deadline = Now() + limit;
    for (auto wait = FIRST_SYN_RETRY; !m_server->HasPower(); wait *= 2)
    {
        co_await Sleep(std::min(wait, deadline - Now()));
        if (Now() >= deadline)
        {
            co_return nullptr;
        }
    }
    const auto ends =
        FixedDelayStream::Pair(m_route.latency, [server = m_server] { return server->HasPower(); });
    if (m_server->Accept(ends.second))
    {
        co_return ends.first;
    }
    co_await Sleep(2 * m_route.latency);
    co_return nullptr;
}

Task<ByteStreamPtr>
ApiConnection::DialOverNetwork(Duration limit)
{
    Later<ByteStreamPtr> dialed([this, limit](const Later<ByteStreamPtr>::Callback& done) {
        const auto late = ns3::Simulator::Schedule(ToTime(limit), [done] { done(nullptr); });
        const auto connected = [this, alive = m_life.Watch(), server = m_server, late, done](
                                   const ByteStreamPtr& stream) {
            if (alive && m_server == server && !late.IsExpired())
            {
                ns3::Simulator::Cancel(late);
                done(stream);
            }
            else if (stream)
            {
                stream->Abort();
            }
        };
        m_server->Dial(m_route.from, connected);
    });
    ByteStreamPtr stream = co_await dialed;
    co_return stream;
}

void
ApiConnection::Use(ByteStreamPtr stream)
{
    m_stream = std::move(stream);
    m_stream->OnReceive(m_life.Guard([this](Chunk&& chunk) {
        const auto alive = m_life.Watch(); // A response may end the client.
        for (const auto& mark : chunk.marks)
        {
            if (alive)
            {
                Receive(*As<ApiFrame>(mark.message));
            }
        }
    }));
    m_stream->OnEnd(m_life.Guard([this](StreamEnd) { End(); }));
    m_lastRead = Now();
    m_tasks.Start(CheckHealth());
    if (m_route.from)
    {
        m_stream->Send(ChunkOf(PingFrame(grpc::TLS_CLIENT_HELLO, grpc::TLS_SERVER_HELLO)));
        return;
    }
    Flush();
}

void
ApiConnection::Receive(const ApiFrame& frame)
{
    m_lastRead = Now();
    if (!std::holds_alternative<ApiFrame::Ping>(frame.content))
    {
        m_handlers.receive(frame);
    }
    else if (!m_established)
    {
        m_stream->Send(ChunkOf(PingFrame(grpc::TLS_CLIENT_FINISHED, grpc::SERVER_SETTINGS)));
        Flush();
    }
}

void
ApiConnection::Flush()
{
    m_established = true;
    for (const auto& frame : std::exchange(m_waiting, {}))
    {
        m_stream->Send(ChunkOf(frame));
    }
}

/// The balancer has closed it, or the virtual IP has moved. The next SYN reaches another server.
void
ApiConnection::Dropped()
{
    if (m_stream)
    {
        End();
        return;
    }
    m_tasks.Clear();
    m_tasks.Start(Open());
}

Task<>
ApiConnection::CheckHealth()
{
    while (true)
    {
        const auto read = m_lastRead;
        co_await Sleep(read + READ_IDLE_TIMEOUT - Now());
        if (m_lastRead == read)
        {
            m_stream->Send(ChunkOf(PingFrame(grpc::PING, grpc::PING)));
            co_await Sleep(PING_TIMEOUT);
        }
        if (m_lastRead == read)
        {
            End();
            co_return;
        }
    }
}

} // namespace etcdlab::kube
