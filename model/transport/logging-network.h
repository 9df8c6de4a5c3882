// SPDX-License-Identifier: GPL-2.0-only
// A network that logs the messages it carries, for ladder diagrams and traces.
#pragma once

#include "model/transport/byte-stream.h"

#include <functional>
#include <list>
#include <utility>
#include <vector>

namespace etcdlab
{

/// A message that has arrived. Ends are node numbers (ns3::Node::GetId).
struct LoggedMessage
{
    std::uint32_t from = 0;
    std::uint32_t to = 0;
    std::uint32_t connection = 0; //!< the connection's number, the same in both directions
    std::uint32_t bytes = 0;      //!< of the stream, from the end of the message before
    Duration sent{0};             //!< when its first byte was handed to the stream
    Duration received{0};         //!< when its last byte was handed over
    MessagePtr message;
};

using MessageLog = std::vector<LoggedMessage>;

/// Logs the messages of another network's streams. A message that is lost with its connection
/// stays in UnderWay. Logging does not change the course of a run.
class LoggingNetwork : public Network
{
  public:
    /// @param network, log must outlive this network and its streams
    LoggingNetwork(Network& network, MessageLog& log);

    void Listen(ns3::Ptr<ns3::Node> node,
                std::uint16_t port,
                StreamOptions options,
                AcceptHandler accept) override;
    void StopListening(ns3::Ptr<ns3::Node> node, std::uint16_t port) override;
    void Connect(ns3::Ptr<ns3::Node> from,
                 ns3::Ptr<ns3::Node> to,
                 std::uint16_t port,
                 StreamOptions options,
                 ConnectHandler connected) override;

    /// Log only the messages for which `wanted` is true when they arrive. Empty: all.
    void Filter(std::function<bool(const LoggedMessage&)> wanted)
    {
        m_wanted = std::move(wanted);
    }

    /// Ignore what is sent from now on.
    void Stop()
    {
        m_stopped = true;
    }

    /// The messages that have not arrived, by `sent`. They lack `received`. If the sender had
    /// accepted the connection and heard nothing on it yet, `to` is the sender itself.
    const std::list<LoggedMessage>& UnderWay() const
    {
        return m_underWay;
    }

  private:
    class Stream;

    ByteStreamPtr Logged(const ByteStreamPtr& stream, std::uint32_t node, std::uint32_t peer);

    Network& m_network;
    MessageLog& m_log;
    std::list<LoggedMessage> m_underWay;
    std::function<bool(const LoggedMessage&)> m_wanted;
    bool m_stopped = false;
    std::uint32_t m_ends = 0; //!< number of stream ends so far
};

} // namespace etcdlab
