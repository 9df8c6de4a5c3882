// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/grpc/grpc-connection.h"

#include "model/simulator/clock.h"
#include "model/transport/grpc/grpc-connection-frames.h"
#include "model/transport/grpc/grpc-sizes.h"

#include <ns3/nstime.h>
#include <ns3/simulator.h>

#include <utility>

namespace etcdlab
{

std::string_view
GrpcCodeName(GrpcCode code)
{
    switch (code)
    {
    case GrpcCode::OK:
        return "OK";
    case GrpcCode::CANCELLED:
        return "Canceled";
    case GrpcCode::UNKNOWN:
        return "Unknown";
    case GrpcCode::INVALID_ARGUMENT:
        return "InvalidArgument";
    case GrpcCode::DEADLINE_EXCEEDED:
        return "DeadlineExceeded";
    case GrpcCode::NOT_FOUND:
        return "NotFound";
    case GrpcCode::RESOURCE_EXHAUSTED:
        return "ResourceExhausted";
    case GrpcCode::FAILED_PRECONDITION:
        return "FailedPrecondition";
    case GrpcCode::OUT_OF_RANGE:
        return "OutOfRange";
    case GrpcCode::UNIMPLEMENTED:
        return "Unimplemented";
    case GrpcCode::UNAVAILABLE:
        return "Unavailable";
    }
    return "?";
}

GrpcConnection::GrpcConnection(Role role, ByteStreamPtr stream)
    : m_role(role),
      m_stream(std::move(stream))
{
    m_stream->OnReceive([this](const Chunk& chunk) { HandleChunk(chunk); });
    m_stream->OnEnd([this](StreamEnd) { HandleEnd(); });
}

GrpcConnection::~GrpcConnection()
{
    Detach();
}

void
GrpcConnection::Detach()
{
    m_open = false;
    if (m_keepalive)
    {
        m_keepalive->event.Cancel();
    }
    if (m_draining)
    {
        m_draining->timer.Cancel();
    }
    m_stream->OnReceive(nullptr);
    m_stream->OnEnd(nullptr);
}

void
GrpcConnection::OnReady(ReadyHandler handler)
{
    m_ready = std::move(handler);
}

void
GrpcConnection::OnRequest(RequestHandler handler)
{
    m_request = std::move(handler);
}

void
GrpcConnection::OnResponse(ResponseHandler handler)
{
    m_response = std::move(handler);
}

void
GrpcConnection::OnStream(StreamHandler handler)
{
    m_streamEvent = std::move(handler);
}

void
GrpcConnection::OnBroken(BrokenHandler handler)
{
    m_broken = std::move(handler);
}

void
GrpcConnection::OnGoAway(GoAwayHandler handler)
{
    m_goAway = std::move(handler);
}

void
GrpcConnection::Start(bool tls)
{
    if (tls)
    {
        m_stream->Send(Chunk(grpc::TLS_CLIENT_HELLO, Frame::Plain<Frame::Kind::CLIENT_HELLO>()));
        return;
    }
    Write(Chunk(grpc::CLIENT_PREFACE, Frame::Plain<Frame::Kind::PREFACE>()));
}

/// Send bytes, in TLS with the overhead of their records. A record is read when all of it has come.
void
GrpcConnection::Write(Chunk&& chunk)
{
    if (m_tls)
    {
        for (auto& mark : chunk.marks)
        {
            mark.end = grpc::TlsBytes(mark.end);
        }
        chunk.bytes = grpc::TlsBytes(chunk.bytes);
    }
    m_stream->Send(std::move(chunk));
}

/// From here on everything is in records of TLS, and the server's windows are those of Go's HTTP/2
/// server: etcd serves gRPC inside it where TLS is on (embed/serve.go: grpcHandlerFunc).
void
GrpcConnection::UseTls()
{
    m_tls = true;
    if (m_role == Role::SERVER)
    {
        m_bdp = BdpEstimator(grpc::TLS_REQUEST_WINDOW);
        m_window = ConnectionReceiveWindow(grpc::TLS_REQUEST_WINDOW);
        return;
    }
    m_sender.AddToConnection(grpc::TLS_REQUEST_WINDOW - BdpEstimator::INITIAL);
    m_sender.SetStreamWindow(grpc::TLS_REQUEST_WINDOW);
}

void
GrpcConnection::KeepAlive(KeepaliveOptions options, std::function<bool()> active)
{
    m_keepalive = std::make_unique<Keepalive>(
        Keepalive{KeepaliveTimer(options, Now()), std::move(active), {}});
    Do({.wait = options.time});
}

void
GrpcConnection::WakeKeepalive()
{
    if (m_keepalive)
    {
        Do(m_keepalive->timer.Wake());
    }
}

void
GrpcConnection::FireKeepalive()
{
    const auto keep = shared_from_this();
    Do(m_keepalive->timer.Fire(Now(), m_keepalive->active()));
}

void
GrpcConnection::Do(const KeepaliveTimer::Action& action)
{
    if (action.ping)
    {
        Write(Chunk(grpc::PING, Frame::Plain<Frame::Kind::KEEPALIVE>()));
    }
    if (action.wait)
    {
        // Cancelled when the connection ends.
        m_keepalive->event = ns3::Simulator::Schedule(ns3::NanoSeconds(action.wait->count()),
                                                      [this] { FireKeepalive(); });
    }
    if (action.close)
    {
        EndAsBroken();
    }
}

void
GrpcConnection::HandleChunk(const Chunk& chunk)
{
    const auto keep = shared_from_this();
    if (m_keepalive && !chunk.marks.empty())
    {
        m_keepalive->timer.Read(Now());
    }
    for (const Chunk::Mark& mark : chunk.marks)
    {
        if (!m_open)
        {
            return;
        }
        // Every message on this connection is a Frame.
        HandleFrame(static_cast<const Frame&>(*mark.message));
    }
}

void
GrpcConnection::HandleFrame(const Frame& frame)
{
    if (m_role == Role::SERVER && IsRefused(frame))
    {
        return;
    }
    switch (frame.kind)
    {
    case Frame::Kind::CLIENT_HELLO:
        m_stream->Send(Chunk(grpc::TLS_SERVER_HELLO, Frame::Plain<Frame::Kind::SERVER_HELLO>()));
        UseTls();
        break;
    case Frame::Kind::SERVER_HELLO:
        UseTls();
        Write(Chunk(grpc::TLS_CLIENT_FINISHED + grpc::CLIENT_PREFACE,
                    Frame::Plain<Frame::Kind::PREFACE>()));
        break;
    case Frame::Kind::PREFACE:
    case Frame::Kind::SETTINGS:
        HandleSettings(frame);
        break;
    case Frame::Kind::SETTINGS_ACK:
        break;
    case Frame::Kind::DATA:
        HandleData(frame);
        break;
    case Frame::Kind::REQUEST:
        HandleData(frame);
        m_streamWindows.erase(frame.id);
        if (m_request)
        {
            m_request(frame.id, static_cast<const RequestFrame&>(frame).request);
        }
        break;
    case Frame::Kind::RESPONSE:
        m_streamWindows.erase(frame.id);
        if (m_response)
        {
            const auto& response = static_cast<const ResponseFrame&>(frame);
            m_response(frame.id, response.response, response.bytes);
        }
        break;
    case Frame::Kind::STREAM_DATA:
        HandleData(frame);
        [[fallthrough]];
    case Frame::Kind::STREAM:
        HandleStream(static_cast<const StreamFrame&>(frame));
        break;
    case Frame::Kind::PING:
        Write(Chunk(grpc::PING, Frame::Plain<Frame::Kind::PING_ACK>()));
        HandleWindow(frame);
        break;
    case Frame::Kind::PING_ACK:
        HandlePingAck();
        break;
    case Frame::Kind::KEEPALIVE:
        Write(Chunk(grpc::PING, Frame::Plain<Frame::Kind::KEEPALIVE_ACK>()));
        break;
    case Frame::Kind::KEEPALIVE_ACK:
        break;
    case Frame::Kind::GOAWAY:
        if (m_goAway)
        {
            m_goAway(frame.id);
        }
        break;
    case Frame::Kind::DRAIN_PING:
        Write(Chunk(grpc::PING, Frame::Plain<Frame::Kind::DRAIN_PING_ACK>()));
        break;
    case Frame::Kind::DRAIN_PING_ACK:
        Refuse();
        break;
    case Frame::Kind::WINDOW_UPDATE:
    case Frame::Kind::WINDOW_SETTINGS:
        HandleWindow(frame);
        break;
    }
}

void
GrpcConnection::HandleSettings(const Frame&)
{
    m_settled = true;
    Chunk answer;
    if (m_role == Role::SERVER)
    {
        // etcd's cmux gives the connection to the gRPC server only when the preface has come (etcd
        // 3.4.23 embed/serve.go:serve, cmux.HTTP2). The server's SETTINGS wait for that.
        answer.Append(Chunk(grpc::SERVER_SETTINGS, Frame::Plain<Frame::Kind::SETTINGS>()));
    }
    answer.Append(Chunk(grpc::SETTINGS_ACK, Frame::Plain<Frame::Kind::SETTINGS_ACK>()));
    Write(std::move(answer));
    if (m_ready)
    {
        m_ready();
    }
}

void
GrpcConnection::HandleStream(const StreamFrame& frame)
{
    switch (frame.event.kind)
    {
    case StreamEvent::Kind::OPENED:
        m_sender.Open(frame.id);
        m_streamWindows.emplace(frame.id, StreamReceiveWindow(m_bdp.Estimate()));
        break;
    case StreamEvent::Kind::RESET:
    case StreamEvent::Kind::ENDED:
        m_sender.Close(frame.id);
        m_streamWindows.erase(frame.id);
        Flush(); // its frames may have blocked others
        break;
    default:
        break;
    }
    if (m_streamEvent)
    {
        m_streamEvent(frame.event);
    }
}

void
GrpcConnection::HandleEnd()
{
    const auto keep = shared_from_this();
    Detach();
    if (m_broken)
    {
        m_broken();
    }
}

/// End the connection, and tell its owner as if the other side had ended it.
void
GrpcConnection::EndAsBroken()
{
    const ByteStreamPtr stream = m_stream;
    HandleEnd();
    stream->Close();
}

void
GrpcConnection::Close()
{
    if (m_open)
    {
        Detach();
        m_stream->Close();
    }
}

void
GrpcConnection::Abort()
{
    if (m_open)
    {
        Detach();
        m_stream->Abort();
    }
}

bool
GrpcConnection::IsOpen() const
{
    return m_open;
}

const ByteStream&
GrpcConnection::Stream() const
{
    return *m_stream;
}

} // namespace etcdlab
