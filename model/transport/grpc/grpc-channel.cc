// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/grpc/grpc-channel.h"

#include "model/transport/balancer/known-choices.h"
#include "model/transport/grpc/grpc-channel-impl.h"

#include <ns3/simulator.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace etcdlab
{

void
GrpcChannel::Impl::Dispatch()
{
    while (!waiting.empty() && !closed)
    {
        const auto i = Pick(waiting.front().request.write);
        if (!i)
        {
            return;
        }
        Pending next = std::move(waiting.front());
        waiting.pop_front();
        if (next.stream)
        {
            Attach(*i, next.stream);
        }
        else
        {
            Send(*i, std::move(next));
        }
    }
}

void
GrpcChannel::Impl::Send(std::size_t i, Pending next)
{
    Session& session = *subConns[i].session;
    traffic.sent += next.request.bytes;
    if (next.request.body && !endpoints[i].relays)
    {
        next.request.body->NoteServer(endpoints[i].name);
    }
    const std::uint32_t id = std::exchange(session.nextId, session.nextId + 2);
    const std::uint32_t bytes = session.connection->SendRequest(id, next.request);
    session.calls.emplace(
        id, Unary{next.call, std::move(next.done), bytes, std::move(next.request), next.retried});
}

void
GrpcChannel::Impl::Attach(std::size_t i, const GrpcClientStreamPtr& stream)
{
    const SessionPtr session = subConns[i].session;
    const std::uint32_t id = std::exchange(session->nextId, session->nextId + 2);
    session->streams.emplace(id, stream);
    stream->m_forget = [weak = weak_from_this(), id, on = std::weak_ptr(session)] {
        const auto self = weak.lock();
        const auto kept = on.lock();
        if (self && kept)
        {
            kept->streams.erase(id);
            self->CloseIfDrained(*kept);
        }
    };
    stream->Attach(session->connection, id, i);
}

/// The stream waits for a connection. If it is cancelled, it leaves the queue.
void
GrpcChannel::Impl::AwaitConnection(const GrpcClientStreamPtr& stream)
{
    stream->m_forget = [weak = weak_from_this(), weakStream = std::weak_ptr(stream)] {
        if (const auto self = weak.lock())
        {
            std::erase_if(self->waiting, [&weakStream](const Pending& pending) {
                return pending.stream && pending.stream == weakStream.lock();
            });
        }
    };
}

void
GrpcChannel::Impl::HandleStream(Session& session, const StreamEvent& event)
{
    const auto found = session.streams.find(event.id);
    if (found == session.streams.end())
    {
        return; // cancelled meanwhile
    }
    const GrpcClientStreamPtr stream = found->second;
    if (event.kind == StreamEvent::Kind::ENDED)
    {
        session.streams.erase(found);
        CloseIfDrained(session); // it may be gone now
        stream->End(event.code, event.error);
        return;
    }
    traffic.received += event.message.bytes;
    stream->Receive(event);
}

void
GrpcChannel::Impl::Answered(Session& session,
                            std::uint32_t id,
                            const RpcResponse& response,
                            std::uint32_t bytes)
{
    if (const auto call = session.calls.extract(id))
    {
        const std::size_t endpoint = session.endpoint;
        traffic.received += response.bytes;
        CloseIfDrained(session); // it may be gone now
        Report(endpoint, call.mapped().request, response);
        call.mapped().done(RpcResult{response, endpoint, call.mapped().bytes, bytes});
    }
}

GrpcChannel::GrpcChannel(Network& network,
                         ns3::Ptr<ns3::Node> from,
                         std::vector<Endpoint> endpoints,
                         std::unique_ptr<Balancer> balancer,
                         GrpcChannelOptions options)
    : m_impl(
          std::make_shared<Impl>(network, from, std::move(endpoints), std::move(balancer), options))
{
    if (m_impl->endpoints.empty())
    {
        throw std::invalid_argument("a gRPC channel needs at least one endpoint");
    }
}

GrpcChannel::~GrpcChannel() = default;

void
GrpcChannel::Start()
{
    m_impl->observesPicks = dynamic_cast<KnowsItsChoices*>(m_impl->balancer.get()) == nullptr;
    m_impl->balancer->Start(*m_impl);
    m_impl->balancer->OnChange(m_impl->states);
    for (std::size_t i = 0; i < m_impl->endpoints.size(); ++i)
    {
        m_impl->Connect(i);
    }
}

bool
GrpcChannel::AllReady() const
{
    return std::all_of(m_impl->states.begin(), m_impl->states.end(), [](SubConnState state) {
        return state == SubConnState::READY;
    });
}

bool
GrpcChannel::HasBalancerActed() const
{
    return m_impl->balancer->HasActed();
}

std::uint64_t
GrpcChannel::Writes() const
{
    return m_impl->writes;
}

bool
GrpcChannel::IsReady(std::size_t endpoint) const
{
    return m_impl->states.at(endpoint) == SubConnState::READY;
}

void
GrpcChannel::OnChange(std::function<void()> handler)
{
    m_impl->onChange = std::move(handler);
}

std::vector<GrpcChannel::Choice>
GrpcChannel::Choices() const
{
    const bool waits = m_impl->latestPick && m_impl->latestPick->endpoint == nullptr;
    const auto chosen =
        waits ? std::vector<std::size_t>() : m_impl->balancer->Choices(m_impl->states);
    std::vector<Choice> choices;
    for (std::size_t i = 0; i < m_impl->endpoints.size(); ++i)
    {
        const auto& session = m_impl->subConns[i].session;
        const bool isChosen = std::ranges::count(chosen, i) > 0;
        if (isChosen && IsReady(i) && session && session->connection->IsOpen())
        {
            choices.push_back({&m_impl->endpoints[i], &session->connection->Stream()});
        }
        else if (isChosen || chosen.empty())
        {
            choices.push_back({&m_impl->endpoints[i], nullptr});
        }
    }
    return choices;
}

std::optional<GrpcChannel::ObservedPick>
GrpcChannel::LatestPick() const
{
    return m_impl->latestPick;
}

void
GrpcChannel::OnChoices(std::function<void()> handler)
{
    m_impl->onChoices = std::move(handler);
    m_impl->choices = m_impl->balancer->Choices(m_impl->states);
}

void
GrpcChannel::PingWithoutCalls()
{
    m_impl->pingsWithoutCalls = true;
    for (const auto& session : m_impl->Transports())
    {
        session->connection->WakeKeepalive();
    }
}

GrpcChannel::CallId
GrpcChannel::Call(RpcRequest request, Done done)
{
    const CallId call = m_impl->nextCall++;
    if (m_impl->closed)
    {
        ns3::Simulator::ScheduleNow([done = std::move(done), none = m_impl->endpoints.size()] {
            done(RpcResult{{.code = GrpcCode::CANCELLED,
                            .error = "grpc: the client connection is closing",
                            .bytes = 0,
                            .body = {}},
                           none});
        });
        return call;
    }
    m_impl->waiting.push_back({std::move(request), std::move(done), nullptr, call});
    m_impl->Dispatch();
    return call;
}

void
GrpcChannel::Cancel(CallId call)
{
    m_impl->Cancel(call);
}

GrpcClientStreamPtr
GrpcChannel::OpenStream(std::string_view method, std::optional<RpcMessage> first)
{
    const auto impl = m_impl;
    auto stream = std::make_shared<GrpcClientStream>(method, impl->endpoints.size());
    if (impl->closed)
    {
        ns3::Simulator::ScheduleNow([stream] {
            stream->End(GrpcCode::CANCELLED, "grpc: the client connection is closing");
        });
        return stream;
    }
    const std::weak_ptr<Impl> weak = impl;
    stream->m_sent = [weak](std::uint64_t bytes) {
        if (const auto self = weak.lock())
        {
            self->traffic.sent += bytes;
        }
    };
    impl->AwaitConnection(stream);
    if (first)
    {
        stream->Send(std::move(*first));
    }
    impl->waiting.push_back({{}, nullptr, stream});
    impl->Dispatch();
    return stream;
}

std::size_t
GrpcChannel::Streams() const
{
    std::size_t count = 0;
    for (const SessionPtr& session : m_impl->Transports())
    {
        count += session->streams.size();
    }
    return count;
}

std::size_t
GrpcChannel::Waiting() const
{
    return m_impl->waiting.size();
}

std::size_t
GrpcChannel::InFlight() const
{
    std::size_t count = 0;
    for (const SessionPtr& session : m_impl->Transports())
    {
        count += session->calls.size();
    }
    return count;
}

void
GrpcChannel::Shutdown()
{
    const auto impl = m_impl;
    if (std::exchange(impl->closed, true))
    {
        return;
    }
    const RpcResponse cancelled{.code = GrpcCode::CANCELLED,
                                .error = "grpc: the client connection is closing",
                                .bytes = 0,
                                .body = {}};
    const auto sessions = impl->Transports();
    for (const SessionPtr& session : sessions)
    {
        session->connection->Close();
    }
    impl->ForgetConnections();
    for (const SessionPtr& session : sessions)
    {
        impl->FailCalls(*session, cancelled);
    }
    for (const Pending& pending : std::exchange(impl->waiting, {}))
    {
        if (pending.stream)
        {
            pending.stream->End(cancelled.code, cancelled.error);
        }
        else
        {
            pending.done(RpcResult{cancelled, impl->endpoints.size()});
        }
    }
}

void
GrpcChannel::Abort()
{
    m_impl->closed = true;
    for (const Pending& pending : std::exchange(m_impl->waiting, {}))
    {
        if (pending.stream)
        {
            pending.stream->Drop();
        }
    }
    for (const SessionPtr& session : m_impl->Transports())
    {
        session->calls.clear();
        for (const auto& [id, stream] : std::exchange(session->streams, {}))
        {
            stream->Drop();
        }
        session->connection->Abort();
    }
    m_impl->ForgetConnections();
}

const std::vector<Endpoint>&
GrpcChannel::Endpoints() const
{
    return m_impl->endpoints;
}

const GrpcTraffic&
GrpcChannel::Traffic() const
{
    return m_impl->traffic;
}

std::int64_t
GrpcChannel::AssignStreams(std::int64_t stream)
{
    m_impl->jitter->SetStream(stream);
    return 1;
}

} // namespace etcdlab
