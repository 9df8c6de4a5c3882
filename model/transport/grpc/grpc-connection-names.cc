// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/grpc/grpc-connection-frames.h"

namespace etcdlab
{

FrameFacts
GrpcConnection::Describe(const Message& message)
{
    const auto* frame = dynamic_cast<const Frame*>(&message);
    if (frame == nullptr)
    {
        return {};
    }
    if (const auto* request = dynamic_cast<const RequestFrame*>(frame))
    {
        const auto& call = request->request;
        return {std::string(call.method), frame->id, false, call.body.get()};
    }
    if (const auto* response = dynamic_cast<const ResponseFrame*>(frame))
    {
        const auto& answer = response->response;
        return {answer.code == GrpcCode::OK ? "answer" : "error: " + answer.error, frame->id};
    }
    switch (frame->kind)
    {
    case Frame::Kind::CLIENT_HELLO:
    case Frame::Kind::SERVER_HELLO:
        return {"TLS hello"};
    case Frame::Kind::PREFACE:
        return {"preface, SETTINGS"};
    case Frame::Kind::SETTINGS:
    case Frame::Kind::WINDOW_SETTINGS:
        return {"SETTINGS"};
    case Frame::Kind::SETTINGS_ACK:
        return {"SETTINGS ACK"};
    case Frame::Kind::DATA:
        return {"DATA", frame->id, true};
    case Frame::Kind::STREAM:
    case Frame::Kind::STREAM_DATA:
        return {"stream message", frame->id};
    case Frame::Kind::PING:
    case Frame::Kind::KEEPALIVE:
    case Frame::Kind::DRAIN_PING:
        return {"PING"};
    case Frame::Kind::PING_ACK:
    case Frame::Kind::KEEPALIVE_ACK:
    case Frame::Kind::DRAIN_PING_ACK:
        return {"PING ACK"};
    case Frame::Kind::WINDOW_UPDATE:
        return {"WINDOW_UPDATE"};
    case Frame::Kind::GOAWAY:
        return {"GOAWAY"};
    case Frame::Kind::REQUEST:
    case Frame::Kind::RESPONSE:
        break; // handled above
    }
    return {"frame"};
}

} // namespace etcdlab
