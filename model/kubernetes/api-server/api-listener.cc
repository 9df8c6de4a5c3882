// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/api-listener.h"

#include "model/kubernetes/api-server/component-watch.h"

namespace etcdlab::kube
{

ApiListener::ApiListener(ApiServer& server)
    : m_server(server)
{
    if (const auto& setup = server.Setup(); setup.listens)
    {
        setup.network->Listen(setup.node, API_PORT, {}, m_life.Guard([this](ByteStreamPtr stream) {
            Accept(std::move(stream));
        }));
    }
}

ApiListener::~ApiListener()
{
    if (const auto& setup = m_server.Setup(); setup.listens)
    {
        setup.network->StopListening(setup.node, API_PORT);
    }
    for (const auto& [number, session] : m_sessions)
    {
        session.stream->Abort();
    }
}

void
ApiListener::Accept(ByteStreamPtr stream)
{
    const auto session = ++m_accepted;
    stream->OnReceive(m_life.Guard([this, session](Chunk&& chunk) {
        for (const auto& mark : chunk.marks)
        {
            Receive(session, *As<ApiFrame>(mark.message));
        }
    }));
    stream->OnEnd(m_life.Guard([this, session](StreamEnd) {
        ns3::Simulator::ScheduleNow(m_life.Guard([this, session] { m_sessions.erase(session); }));
    }));
    m_sessions[session].stream = std::move(stream);
}

void
ApiListener::Receive(std::uint64_t session, const ApiFrame& frame)
{
    const auto reply = [this, session, stream = frame.stream](auto content) {
        Reply(session, stream, std::move(content));
    };
    if (const auto* request = std::get_if<ApiFrame::Request>(&frame.content))
    {
        m_server.Serve(request->call, request->caller, m_life.Guard(reply));
    }
    else if (const auto* asked = std::get_if<ApiFrame::Watch>(&frame.content))
    {
        const auto ended = [reply](const std::string& reason) {
            reply(ApiFrame::WatchEnd{reason});
        };
        auto watch = std::make_unique<ComponentWatch>(m_server,
                                                      *asked->type,
                                                      asked->nameSpace,
                                                      Duration{0},
                                                      WatchHandlers{reply, ended, asked->node});
        watch->Start(asked->after);
        m_sessions.at(session).watches[frame.stream] = std::move(watch);
    }
    else if (const auto* ping = std::get_if<ApiFrame::Ping>(&frame.content))
    {
        reply(ApiFrame::Ping{ping->replyBytes, 0});
    }
    else
    {
        m_sessions.at(session).watches.erase(frame.stream);
    }
}

void
ApiListener::Reply(std::uint64_t session, std::uint64_t stream, ApiFrame::Content content)
{
    if (const auto found = m_sessions.find(session); found != m_sessions.end())
    {
        found->second.stream->Send(ChunkOf(std::make_shared<ApiFrame>(stream, std::move(content))));
    }
}

} // namespace etcdlab::kube
