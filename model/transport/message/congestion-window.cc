// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/message/congestion-window.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

constexpr double CUBIC_SCALE = 0.4; //!< C, RFC 9438 section 5
constexpr double CUBIC_BETA = 0.7;
/// When an epoch begins, the curve's distance from its plateau is a whole number. This keeps the last bit
/// of std::cbrt, which differs between C libraries, from rounding it down.
constexpr double ROUNDING_SEGMENTS = 1e-9;
// Bounds of CongestionWindow::Price (Linux net/ipv4/tcp_cubic.c: bictcp_update).
constexpr std::uint64_t FASTEST = 2;
constexpr std::uint64_t SLOWEST_AT_FIRST = 20; //!< until a loss was repaired without a timeout
constexpr std::uint64_t SLOWEST = 100;         //!< times the window

} // namespace

RetransmissionTimeout::RetransmissionTimeout(const TcpConfig& config)
    : m_minimum(config.minRto),
      m_timeout(config.initialRto)
{
}

void
RetransmissionTimeout::Measured(Duration roundTrip)
{
    const auto measured = static_cast<double>(roundTrip.count());
    if (m_smoothed == 0)
    {
        m_smoothed = measured;
        m_deviation = measured / 2;
    }
    else
    {
        const double error = measured - m_smoothed;
        m_smoothed += error / 8;
        m_deviation += (std::abs(error) - m_deviation) / 4;
    }
    const double margin = std::max(4 * m_deviation, static_cast<double>(m_minimum.count()));
    m_timeout = Duration(static_cast<std::int64_t>(m_smoothed + margin));
}

CongestionWindow::CongestionWindow(const TcpConfig& config, std::uint32_t segment)
    : m_segment(segment),
      m_initial(std::uint64_t{config.initialWindow} * segment),
      m_window(m_initial)
{
}

void
CongestionWindow::Sent(std::uint64_t flight, std::uint64_t acknowledged, std::uint64_t next)
{
    if (acknowledged >= m_roundEnd || flight > m_maxFlight)
    {
        m_maxFlight = flight;
        m_roundEnd = next;
        m_limited = flight + m_segment > m_window;
    }
}

void
CongestionWindow::Acknowledged(std::uint64_t bytes, Duration now)
{
    m_remainder += bytes;
    const auto segments = m_remainder / m_segment;
    m_remainder %= m_segment;
    if (m_window >= m_threshold)
    {
        if (m_limited)
        {
            Cubic(segments, now);
        }
    }
    else if (m_window < 2 * m_maxFlight)
    {
        // TCP checks the window at each acknowledgement, of two segments.
        const auto step = 2 * m_segment;
        const auto room = (2 * m_maxFlight - m_window + step - 1) / step * step;
        m_window += std::min(segments * m_segment, room);
    }
}

void
CongestionWindow::Measured(Duration roundTrip)
{
    constexpr std::uint64_t HYSTART_LOW_WINDOW = 16; // segments
    m_shortestRoundTrip = std::min(m_shortestRoundTrip, roundTrip);
    if (roundTrip > 2 * m_shortestRoundTrip && m_window >= HYSTART_LOW_WINDOW * m_segment)
    {
        m_threshold = std::min(m_threshold, m_window);
    }
}

void
CongestionWindow::Cubic(std::uint64_t segments, Duration now)
{
    if (m_epoch < Duration(0))
    {
        const auto window = m_window / m_segment;
        m_epoch = now;
        m_origin = std::max(m_most, window);
        m_plateauTime = std::cbrt(static_cast<double>(m_origin - window) / CUBIC_SCALE);
    }
    const double time = ToSeconds(now - m_epoch) - m_plateauTime;
    const auto distance =
        static_cast<std::uint64_t>(CUBIC_SCALE * std::abs(time * time * time) + ROUNDING_SEGMENTS);
    const auto target = time < 0 ? m_origin - distance : m_origin + distance;
    m_credit += segments;
    for (auto price = Price(target); m_credit >= price; price = Price(target))
    {
        m_credit -= price;
        m_window += m_segment;
    }
    m_window = std::max(m_window, m_reno.AtLeast(m_window / m_segment, segments) * m_segment);
}

std::uint64_t
CongestionWindow::Price(std::uint64_t target) const
{
    const auto window = m_window / m_segment;
    const auto price = target > window ? window / (target - window) : SLOWEST * window;
    return std::max(m_most == 0 ? std::min(price, SLOWEST_AT_FIRST) : price, FASTEST);
}

void
CongestionWindow::Idle(Duration time, Duration timeout)
{
    if (time <= timeout)
    {
        return;
    }
    m_threshold = std::max(m_threshold, m_window / 4 * 3);
    const auto least = std::min(m_initial, m_window);
    for (time -= timeout; time > Duration(0) && m_window > least; time -= timeout)
    {
        m_window /= 2;
    }
    m_window = std::max(m_window, least);
}

void
CongestionWindow::Reduce()
{
    const auto window = m_window / m_segment;
    const auto part = [window](double share) {
        return static_cast<std::uint64_t>(share * static_cast<double>(window));
    };
    m_most = window < m_most ? part((1 + CUBIC_BETA) / 2) : window; // RFC 9438 section 4.7
    m_epoch = Duration(-1);
    m_threshold = std::max<std::uint64_t>(2, part(CUBIC_BETA)) * m_segment;
}

void
CongestionWindow::Lost()
{
    Reduce();
    m_window = m_threshold;
}

void
CongestionWindow::TimedOut()
{
    if (m_window > m_segment)
    {
        Reduce();
    }
    m_most = 0;
    m_window = m_segment;
}

} // namespace etcdlab
