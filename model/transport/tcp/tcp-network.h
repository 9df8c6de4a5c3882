// SPDX-License-Identifier: GPL-2.0-only
// Byte streams over ns-3's TCP sockets, tuned to behave like Linux's.
#pragma once

#include "model/transport/byte-stream.h"
#include "model/transport/tcp-config.h"

#include <ns3/ipv4-address.h>
#include <ns3/log.h>
#include <ns3/nstime.h>

#include <map>
#include <memory>
#include <tuple>

namespace etcdlab
{

/**
 * The TCP of a simulated network of IPv4 or IPv6 nodes.
 *
 * Packets carry zeros. The messages wait beside the connection until their bytes have arrived. A
 * node reaches itself over its loopback interface, which takes no time.
 *
 * End a stream with Close or Abort, unless the other side has ended it. A stream that is only
 * dropped falls silent, and its socket stays open. Listen and Connect may be called before the
 * simulation starts; connections are then opened by an event at the current time.
 *
 * node-address.h says which of a node's addresses is used.
 */
class TcpNetwork : public Network
{
  public:
    explicit TcpNetwork(TcpConfig config = {});
    ~TcpNetwork() override;

    /// @throws std::invalid_argument if the port is taken, or the node has no TCP
    void Listen(ns3::Ptr<ns3::Node> node,
                std::uint16_t port,
                StreamOptions options,
                AcceptHandler accept) override;
    void StopListening(ns3::Ptr<ns3::Node> node, std::uint16_t port) override;

    /// The handler gets nullptr if the other side refuses, if the SYN and its 10 retries are not
    /// answered (127 s), or, in the next event, if there is no route.
    void Connect(ns3::Ptr<ns3::Node> from,
                 ns3::Ptr<ns3::Node> to,
                 std::uint16_t port,
                 StreamOptions options,
                 ConnectHandler connected) override;

    struct State; //!< what streams, listeners and attempts share

  private:
    std::shared_ptr<State> m_state;
    static ns3::LogComponent g_log; //!< NS_LOG=TcpNetwork
};

} // namespace etcdlab
