// SPDX-License-Identifier: GPL-2.0-only
// How a channel's connections are opened, fail, drain and are opened again.
#include "model/simulator/clock.h"
#include "model/transport/grpc/grpc-channel-impl.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

ns3::EventId
GrpcChannel::Impl::After(Duration delay, std::size_t i, void (Impl::*function)(std::size_t))
{
    return ns3::Simulator::Schedule(
        ns3::NanoSeconds(delay.count()),
        [weak = weak_from_this(), i, function, attempt = subConns[i].attempt] {
            const auto self = weak.lock();
            if (self && !self->closed && self->subConns[i].attempt == attempt)
            {
                ((*self).*function)(i);
            }
        });
}

/// grpc-go internal/backoff/backoff.go:Exponential.Backoff: the first wait has no jitter.
Duration
GrpcChannel::Impl::Backoff(std::uint32_t failures) const
{
    if (failures == 0)
    {
        return options.backoffBase;
    }
    const auto max = static_cast<double>(options.backoffMax.count());
    auto wait = static_cast<double>(options.backoffBase.count());
    for (std::uint32_t i = 0; i < failures && wait < max; ++i)
    {
        wait *= options.backoffFactor;
    }
    wait =
        std::min(wait, max) * (1 + jitter->GetValue(-options.backoffJitter, options.backoffJitter));
    return Duration(static_cast<Duration::rep>(wait));
}

void
GrpcChannel::Impl::Connect(std::size_t i)
{
    const std::uint64_t attempt = ++subConns[i].attempt;
    network.Connect(from,
                    endpoints[i].node,
                    endpoints[i].port,
                    options.stream,
                    [weak = weak_from_this(), i, attempt](ByteStreamPtr stream) {
                        const auto self = weak.lock();
                        if (self && !self->closed && self->subConns[i].attempt == attempt)
                        {
                            self->Connected(i, std::move(stream));
                        }
                        else if (stream)
                        {
                            stream->Abort();
                        }
                    });
    // grpc-go clientconn.go:addrConn.resetTransport.
    subConns[i].backoff = Backoff(subConns[i].failures);
    const Duration limit = std::max(options.minConnectTimeout, subConns[i].backoff);
    subConns[i].timer = After(limit, i, &Impl::Failed);
}

void
GrpcChannel::Impl::Connected(std::size_t i, ByteStreamPtr stream)
{
    if (!stream)
    {
        Failed(i);
        return;
    }
    // The channel owns the session while its connection is open. Therefore the channel exists
    // whenever a handler is called, and weak.lock() keeps it until the handler returns.
    auto connection =
        std::make_shared<GrpcConnection>(GrpcConnection::Role::CLIENT, std::move(stream));
    const auto session = std::make_shared<Session>();
    session->endpoint = i;
    session->connection = connection;
    subConns[i].session = session;
    const auto weak = weak_from_this();
    connection->OnReady([weak, i] { weak.lock()->Ready(i); });
    connection->OnBroken([weak, t = session.get()] { weak.lock()->Broken(*t); });
    connection->OnGoAway(
        [weak, t = session.get()](std::uint32_t last) { weak.lock()->GoAway(*t, last); });
    connection->OnResponse([weak, t = session.get()](
                               std::uint32_t id, const RpcResponse& response, std::uint32_t bytes) {
        weak.lock()->Answered(*t, id, response, bytes);
    });
    connection->OnStream([weak, t = session.get()](const StreamEvent& event) {
        weak.lock()->HandleStream(*t, event);
    });
    connection->Start(options.tls);
    if (options.keepalive.time > Duration(0))
    {
        connection->KeepAlive(options.keepalive, [this, t = session.get()] {
            return !t->Idle() || pingsWithoutCalls;
        });
    }
}

void
GrpcChannel::Impl::Change(std::size_t i, SubConnState state)
{
    if (states[i] != state)
    {
        states[i] = state;
        balancer->OnChange(states);
        if (state == SubConnState::READY && latestPick && latestPick->endpoint == nullptr)
        {
            latestPick.reset(); // The balancer may have waited for this connection.
        }
        if (onChoices)
        {
            onChoices();
        }
    }
}

void
GrpcChannel::Impl::Ready(std::size_t i)
{
    subConns[i].timer.Cancel();
    subConns[i].failures = 0;
    Change(i, SubConnState::READY);
    SendQuestions(i);
    Dispatch();
    if (onChange)
    {
        onChange();
    }
}

void
GrpcChannel::Impl::Failed(std::size_t i)
{
    SubConn& subConn = subConns[i];
    subConn.timer.Cancel();
    if (const auto session = std::exchange(subConn.session, nullptr))
    {
        session->connection->Abort();
    }
    ++subConn.attempt; // a connection that still comes is too late
    ++subConn.failures;
    subConn.timer = After(subConn.backoff, i, &Impl::Connect);
    Change(i, SubConnState::FAILED);
    Dispatch();
    if (onChange)
    {
        onChange();
    }
}

/// Drop a session whose connection has ended. @return its owner, for as long as it is needed
GrpcChannel::SessionPtr
GrpcChannel::Impl::Forget(const Session& session)
{
    SessionPtr& current = subConns[session.endpoint].session;
    if (current.get() == &session)
    {
        return std::exchange(current, nullptr);
    }
    const auto found = std::find_if(
        draining.begin(), draining.end(), [&](const auto& each) { return each.get() == &session; });
    const SessionPtr kept = *found;
    draining.erase(found);
    return kept;
}

void
GrpcChannel::Impl::Broken(Session& session)
{
    const std::size_t i = session.endpoint;
    const auto kept = Forget(session);
    if (!kept->draining && states[i] != SubConnState::READY)
    {
        Failed(i);
        return;
    }
    if (!kept->draining)
    {
        Change(i, SubConnState::CONNECTING);
        Connect(i);
    }
    FailCalls(
        *kept,
        {.code = GrpcCode::UNAVAILABLE, .error = "transport is closing", .bytes = 0, .body = {}});
    if (!kept->draining && onChange)
    {
        onChange();
    }
}

/// grpc-go internal/transport/http2_client.go:handleGoAway, clientconn.go:addrConn.createTransport.
void
GrpcChannel::Impl::GoAway(Session& session, std::uint32_t last)
{
    const auto keep = session.shared_from_this(); // handlers may shut the channel down
    const std::size_t i = session.endpoint;
    const bool first = !std::exchange(session.draining, true);
    if (first)
    {
        subConns[i].timer.Cancel();
        draining.push_back(std::exchange(subConns[i].session, nullptr));
        Change(i, SubConnState::CONNECTING);
        Connect(i);
    }
    RetryUnprocessed(session, last);
    CloseIfDrained(session);
    Dispatch();
    if (first && onChange)
    {
        onChange();
    }
}

/// A call is retried once, and before calls that already wait (grpc-go
/// stream.go:clientStream.shouldRetry).
void
GrpcChannel::Impl::RetryUnprocessed(Session& session, std::uint32_t last)
{
    static const RpcResponse refused{
        .code = GrpcCode::UNAVAILABLE,
        .error = "the stream is rejected because server is draining the connection",
        .bytes = 0,
        .body = {}};
    std::map<std::uint32_t, Pending> again; // in the order they were made
    Session lost;
    lost.endpoint = session.endpoint;
    for (auto call = session.calls.upper_bound(last); call != session.calls.end();)
    {
        auto next = session.calls.extract(call++);
        Unary& unary = next.mapped();
        if (unary.retried)
        {
            lost.calls.insert(std::move(next));
            continue;
        }
        again[next.key()] = {
            std::move(unary.request), std::move(unary.done), nullptr, unary.call, true};
    }
    for (auto call = session.streams.upper_bound(last); call != session.streams.end();)
    {
        auto next = session.streams.extract(call++);
        const GrpcClientStreamPtr& stream = next.mapped();
        if (stream->Detach(endpoints.size()))
        {
            AwaitConnection(stream);
            again[next.key()] = {{}, nullptr, stream, 0, true};
            continue;
        }
        lost.streams.insert(std::move(next));
    }
    for (auto call = again.rbegin(); call != again.rend(); ++call)
    {
        waiting.push_front(std::move(call->second));
    }
    FailCalls(lost, refused);
}

/// The client ends a draining connection after its last call (http2_client.go:GracefulClose).
void
GrpcChannel::Impl::CloseIfDrained(Session& session)
{
    if (session.draining && session.Idle() && session.connection->IsOpen())
    {
        session.connection->Close();
        Forget(session);
    }
}

void
GrpcChannel::Impl::ForgetConnections()
{
    for (SubConn& subConn : subConns)
    {
        subConn.timer.Cancel();
        subConn.session = nullptr;
    }
    draining.clear();
    std::fill(states.begin(), states.end(), SubConnState::FAILED);
    if (onChoices)
    {
        onChoices();
    }
}

std::vector<GrpcChannel::SessionPtr>
GrpcChannel::Impl::Transports() const
{
    std::vector<SessionPtr> all;
    for (const SubConn& subConn : subConns)
    {
        if (subConn.session)
        {
            all.push_back(subConn.session);
        }
    }
    all.insert(all.end(), draining.begin(), draining.end());
    return all;
}

void
GrpcChannel::Impl::FailCalls(Session& session, const RpcResponse& response)
{
    const auto calls = std::exchange(session.calls, {});
    for (const auto& [id, call] : calls)
    {
        Report(session.endpoint, call.request, response);
        call.done(RpcResult{response, session.endpoint, call.bytes, 0});
    }
    const auto streams = std::exchange(session.streams, {});
    for (const auto& [id, stream] : streams)
    {
        stream->End(response.code, response.error);
    }
}

} // namespace etcdlab
