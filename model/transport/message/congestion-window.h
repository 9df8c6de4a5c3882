// SPDX-License-Identifier: GPL-2.0-only
// TCP's congestion window and retransmission timeout, for the transport without packets. They
// behave as those of linux-tcp-socket.h.
#pragma once

#include "model/transport/reno-friendly-window.h"
#include "model/transport/tcp-config.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <limits>

namespace etcdlab
{

/// Linux's retransmission timeout: smoothed round trip + max(4 * deviation, 200 ms)
/// (net/ipv4/tcp_input.c: tcp_rtt_estimator).
class RetransmissionTimeout
{
  public:
    explicit RetransmissionTimeout(const TcpConfig& config);

    void Measured(Duration roundTrip);

    /// Without back-off.
    Duration Get() const
    {
        return m_timeout;
    }

  private:
    Duration m_minimum;
    Duration m_timeout;
    double m_smoothed = 0; //!< ns; 0: nothing measured
    double m_deviation = 0;
};

/**
 * CUBIC's congestion window in bytes (RFC 9438). It grows only while it limits the sender, and
 * shrinks while the connection is idle (RFC 2861). Slow start counts bytes, as ns-3 does, and Linux
 * at a connection's start: the window doubles each round trip. HyStart is left out: it ends slow
 * start only where a queue has already grown.
 */
class CongestionWindow
{
  public:
    CongestionWindow(const TcpConfig& config, std::uint32_t segment);

    std::uint64_t Bytes() const
    {
        return m_window;
    }

    /// Data were sent. `flight` bytes are now unacknowledged: those from `acknowledged` to `next`.
    void Sent(std::uint64_t flight, std::uint64_t acknowledged, std::uint64_t next);

    /// Bytes were acknowledged, outside of recovery.
    void Acknowledged(std::uint64_t bytes, Duration now);

    /// HyStart: slow start ends once a queue has doubled the RTT, as in ns-3's TcpCubic.
    void Measured(Duration roundTrip);

    /// Nothing was sent for this long.
    void Idle(Duration time, Duration timeout);

    /// Acknowledgements of later data showed a loss.
    void Lost();

    /// A retransmission timeout has passed.
    void TimedOut();

  private:
    void Reduce();
    void Cubic(std::uint64_t segments, Duration now);
    /// So many segments must be acknowledged before the window grows by one.
    std::uint64_t Price(std::uint64_t target) const;

    std::uint64_t m_segment;
    std::uint64_t m_initial;
    std::uint64_t m_window;
    std::uint64_t m_threshold = std::numeric_limits<std::uint64_t>::max();
    std::uint64_t m_remainder = 0; //!< acknowledged bytes that do not fill a segment yet
    std::uint64_t m_maxFlight = 0; //!< in the round trip that ends at m_roundEnd
    std::uint64_t m_roundEnd = 0;
    bool m_limited = false; //!< m_maxFlight filled the window
    // In whole segments, as Linux and ns-3 count them. Fractions would let small windows grow
    // seconds later.
    std::uint64_t m_most = 0;   //!< the window before the last reduction; 0 after a timeout
    std::uint64_t m_origin = 0; //!< the window that growth slows down at
    std::uint64_t m_credit = 0; //!< acknowledged segments that the window has not grown for yet
    Duration m_epoch{-1};       //!< when growth began after the last reduction; -1: not yet
    double m_plateauTime = 0;   //!< seconds from m_epoch until m_origin is reached
    RenoFriendlyWindow m_reno;
    Duration m_shortestRoundTrip = Duration::max();
};

} // namespace etcdlab
