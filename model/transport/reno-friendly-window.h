// SPDX-License-Identifier: GPL-2.0-only
// The lower bound of CUBIC's congestion window, for both transports.
#pragma once

#include <algorithm>
#include <cstdint>

namespace etcdlab
{

/**
 * The window that Reno would have reached since the last loss (RFC 9438 section 4.3). CUBIC's own
 * curve grows with time, not with RTTs. On a short path with packet loss, it would stay at a few
 * segments. ns-3 has this bound only since 3.41.
 */
class RenoFriendlyWindow
{
  public:
    /// Segments were acknowledged in congestion avoidance.
    /// @param window CUBIC's, in segments
    /// @return the window to use
    std::uint64_t AtLeast(std::uint64_t window, std::uint64_t segments)
    {
        if (m_last == 0 || window < m_last)
        {
            m_estimate = static_cast<double>(window);
        }
        m_estimate += ALPHA * static_cast<double>(segments) / static_cast<double>(window);
        m_last = std::max(window, static_cast<std::uint64_t>(m_estimate));
        return m_last;
    }

  private:
    static constexpr double ALPHA = 3 * (1 - 0.7) / (1 + 0.7); //!< Segments per RTT, with beta 0.7.

    double m_estimate = 0;
    std::uint64_t m_last = 0; //!< The last result. A smaller window means that it was reduced.
};

} // namespace etcdlab
