// SPDX-License-Identifier: GPL-2.0-only
// Byte streams with TCP's timing but without packets.
#pragma once

#include "model/transport/byte-stream.h"
#include "model/transport/message/message-wan.h"
#include "model/transport/tcp-config.h"

#include <map>
#include <memory>
#include <utility>

namespace etcdlab
{

/**
 * TcpNetwork's twin for sweeps. It has the same handshakes, slow start, acknowledgements, losses
 * and ends. It computes them for segments that are sent together, instead of simulating packets
 * (see message-stream.h). docs/explanation/network-model.md tells how well the two agree, and where they do not.
 *
 * Listen and Connect may be called before the simulation starts.
 */
class MessageNetwork : public Network
{
  public:
    /// @param wan must outlive the network, its streams and the simulation
    explicit MessageNetwork(const MessageWan& wan, TcpConfig config = {});
    ~MessageNetwork() override;

    /// @throws std::invalid_argument if the port is taken, or the node is not in this network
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

    struct State; //!< what listeners and attempts share

  private:
    std::shared_ptr<State> m_state;
};

} // namespace etcdlab
