// SPDX-License-Identifier: GPL-2.0-only
// The default congestion control of LinuxTcpSocket.
#pragma once

#include "model/transport/reno-friendly-window.h"

#include <ns3/tcp-cubic.h>
#include <ns3/tcp-socket-state.h>

namespace etcdlab
{

/**
 * CUBIC whose window grows only while it limits the sender (RFC 2861; Linux include/net/tcp.h:
 * tcp_is_cwnd_limited). In ns-3.37 it grows with every acknowledgement: after some hundred small
 * requests, a large one would go without slow start.
 */
class LinuxCubic : public ns3::TcpCubic
{
  public:
    static ns3::TypeId GetTypeId();

    /// Data were sent (Linux net/ipv4/tcp_output.c: tcp_cwnd_validate). `flight` bytes are now
    /// unacknowledged: those from `acked` to `next`.
    void Sent(std::uint32_t flight,
              const ns3::SequenceNumber32& acked,
              const ns3::SequenceNumber32& next,
              const ns3::TcpSocketState& state);

    /// The next call of IncreaseWindow is for so many more segments than ns-3 counts.
    void AlsoAcknowledged(std::uint32_t segments);

    void IncreaseWindow(ns3::Ptr<ns3::TcpSocketState> state, std::uint32_t segmentsAcked) override;
    ns3::Ptr<ns3::TcpCongestionOps> Fork() override;

  private:
    std::uint32_t m_maxFlight = 0;       //!< bytes, in the round trip that ends at m_roundEnd
    ns3::SequenceNumber32 m_roundEnd{0}; //!< end of the data sent when m_maxFlight was measured
    bool m_limited = false;              //!< m_maxFlight filled the window
    std::uint32_t m_alsoAcknowledged = 0;
    RenoFriendlyWindow m_reno;
};

} // namespace etcdlab
