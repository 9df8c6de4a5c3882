// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/logging-network.h"

#include "model/transport/forwarding-stream.h"

#include <ns3/simulator.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdlab
{

namespace
{

Duration
LogTime()
{
    return Duration(ns3::Simulator::Now().GetNanoSeconds());
}

/// Tells the other end where a message comes from, and since when it is under way.
struct Posted : Message
{
    std::list<LoggedMessage>::iterator entry;
};

} // namespace

class LoggingNetwork::Stream : public ForwardingStream
{
  public:
    Stream(ByteStreamPtr stream, std::uint32_t node, std::uint32_t peer, LoggingNetwork& network)
        : ForwardingStream(std::move(stream)),
          m_node(node),
          m_peer(peer),
          m_number(++network.m_ends),
          m_owner(network)
    {
    }

  private:
    void Leaving(Chunk& chunk) override
    {
        if (m_owner.m_stopped)
        {
            return;
        }
        if (m_unfinished == 0)
        {
            m_begun = LogTime();
        }
        std::uint32_t before = 0;
        for (auto& mark : chunk.marks)
        {
            const auto posted = std::make_shared<Posted>();
            m_owner.m_underWay.push_back({m_node,
                                          m_peer,
                                          m_number,
                                          std::exchange(m_unfinished, 0) + mark.end - before,
                                          std::exchange(m_begun, LogTime()),
                                          {},
                                          std::move(mark.message)});
            posted->entry = std::prev(m_owner.m_underWay.end());
            mark.message = posted;
            before = mark.end;
        }
        m_unfinished += chunk.bytes - before;
    }

    void Arriving(Chunk& chunk) override
    {
        for (auto& mark : chunk.marks)
        {
            const auto* posted = As<Posted>(mark.message);
            if (posted == nullptr)
            {
                continue; // sent after Stop
            }
            auto entry = std::move(*posted->entry);
            m_owner.m_underWay.erase(posted->entry);
            m_peer = entry.from;
            m_number = std::min(entry.connection, m_number);
            entry.to = m_node;
            entry.connection = m_number;
            entry.received = LogTime();
            mark.message = entry.message;
            if (!m_owner.m_wanted || m_owner.m_wanted(entry))
            {
                m_owner.m_log.push_back(std::move(entry));
            }
        }
    }

    std::uint32_t m_node;
    std::uint32_t m_peer;           //!< an end that accepts learns it from the first message
    std::uint32_t m_number;         //!< of this end; from the first message on, the lesser of both
    std::uint32_t m_unfinished = 0; //!< bytes sent of a message that has not ended
    Duration m_begun{0};            //!< when the first of them were sent
    LoggingNetwork& m_owner;
};

LoggingNetwork::LoggingNetwork(Network& network, MessageLog& log)
    : m_network(network),
      m_log(log)
{
}

ByteStreamPtr
LoggingNetwork::Logged(const ByteStreamPtr& stream, std::uint32_t node, std::uint32_t peer)
{
    if (!stream)
    {
        return nullptr;
    }
    const auto logged = std::make_shared<Stream>(stream, node, peer, *this);
    logged->Start();
    return logged;
}

void
LoggingNetwork::Listen(ns3::Ptr<ns3::Node> node,
                       std::uint16_t port,
                       StreamOptions options,
                       AcceptHandler accept)
{
    m_network.Listen(
        node, port, options, [this, id = node->GetId(), accept](const ByteStreamPtr& stream) {
            accept(Logged(stream, id, id));
        });
}

void
LoggingNetwork::StopListening(ns3::Ptr<ns3::Node> node, std::uint16_t port)
{
    m_network.StopListening(node, port);
}

void
LoggingNetwork::Connect(ns3::Ptr<ns3::Node> from,
                        ns3::Ptr<ns3::Node> to,
                        std::uint16_t port,
                        StreamOptions options,
                        ConnectHandler connected)
{
    m_network.Connect(from,
                      to,
                      port,
                      options,
                      [this, id = from->GetId(), peer = to->GetId(), connected](const auto& stream) {
                          connected(Logged(stream, id, peer));
                      });
}

} // namespace etcdlab
