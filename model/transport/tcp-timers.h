// SPDX-License-Identifier: GPL-2.0-only
// Linux's slow TCP timers, for both transports: the back-off of retransmissions, and keepalive.
//
// They decide when a connection resumes or ends after a long cut. Each doubling of a timeout also doubles
// its rounding, so the kernel's tick and its timer wheel add seconds.
#pragma once

#include "model/base/units.h"
#include "model/simulator/timer.h"

#include <cstdint>
#include <functional>

namespace etcdlab
{

/// A timer expires at the end of a slot, which is wider for a longer timeout (kernel/time/timer.c).
class TimerWheel
{
  public:
    /// The phase of its slots is random, and the same on all nodes.
    TimerWheel();

    Duration Expiry(Duration start, Duration timeout) const;

    /// When the retransmission timer expires that starts after so many timeouts in a row.
    /// @param rto before the first of them
    Duration BackoffExpiry(Duration start, Duration rto, std::uint32_t timeouts) const;

  private:
    Duration m_phase;
};

/// SO_KEEPALIVE: probes an idle connection, and gives it up if nothing responds.
class TcpKeepalive
{
  public:
    struct Socket
    {
        std::function<Duration()> lastHeard; //!< When any segment last arrived.
        std::function<void()> probe;
        std::function<void()> giveUp; //!< It may destroy the TcpKeepalive.
    };

    /// @param idle the silence before the first probe
    TcpKeepalive(Duration idle, TimerWheel wheel, Socket socket);

  private:
    void Expire();

    Duration m_idle;
    TimerWheel m_wheel;
    Socket m_socket;
    std::uint32_t m_probes = 0; //!< Since something was last heard.
    Timer m_timer{[this] { Expire(); }};
};

} // namespace etcdlab
