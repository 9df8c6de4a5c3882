// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp-timers.h"

#include "model/simulator/random-stream.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// The kernel's tick with CONFIG_HZ=250, as in Debian.
constexpr Duration JIFFY = 4ms;
// kernel/time/timer.c: a level has timeouts of up to 63 slots, and the next one's slots are 8 times as wide.
constexpr std::int64_t SLOTS_OF_LEVEL = 63;
constexpr std::int64_t LEVEL_FACTOR = 8;
/// Of the level that has the timeouts from 16 to 129 s.
constexpr Duration WIDEST_SLOT = 512 * JIFFY;
/// include/net/tcp.h: TCP_RTO_MAX
constexpr Duration MAX_RTO = 120s;
// Go's defaults since 1.23, which a net.Dialer keeps if it sets the idle time (net/dial.go).
constexpr Duration PROBE_INTERVAL = 15s;
constexpr std::uint32_t MAX_PROBES = 9;
/// The random stream of the phase. It is above all those of helper/random-streams.h.
constexpr std::int64_t PHASE_STREAM = 1'000'000'001;

Duration
RoundedUp(Duration time, Duration step)
{
    return (time + step - 1ns) / step * step;
}

} // namespace

TimerWheel::TimerWheel()
{
    RandomStream random;
    random.SetStream(PHASE_STREAM);
    m_phase = std::chrono::round<Duration>(random.GetValue(0, 1) * WIDEST_SLOT);
}

Duration
TimerWheel::Expiry(Duration start, Duration timeout) const
{
    auto slot = JIFFY;
    while (timeout >= SLOTS_OF_LEVEL * slot)
    {
        slot *= LEVEL_FACTOR;
    }
    return ((start + timeout + m_phase) / slot + 1) * slot - m_phase;
}

Duration
TimerWheel::BackoffExpiry(Duration start, Duration rto, std::uint32_t timeouts) const
{
    auto timeout = RoundedUp(rto, JIFFY);
    for (; timeouts > 0; --timeouts)
    {
        timeout = std::min(2 * timeout, MAX_RTO);
    }
    return Expiry(start, timeout);
}

TcpKeepalive::TcpKeepalive(Duration idle, TimerWheel wheel, Socket socket)
    : m_idle(idle),
      m_wheel(wheel),
      m_socket(std::move(socket))
{
    m_timer.Set(m_wheel.Expiry(Now(), m_idle));
}

/// net/ipv4/tcp_timer.c: tcp_keepalive_timer
void
TcpKeepalive::Expire()
{
    if (const auto silence = Now() - m_socket.lastHeard(); silence < m_idle)
    {
        m_probes = 0;
        m_timer.Set(m_wheel.Expiry(Now(), m_idle - silence));
    }
    else if (m_probes < MAX_PROBES)
    {
        ++m_probes;
        m_timer.Set(m_wheel.Expiry(Now(), std::min(PROBE_INTERVAL, m_idle)));
        m_socket.probe();
    }
    else
    {
        std::exchange(m_socket.giveUp, nullptr)();
    }
}

} // namespace etcdlab
