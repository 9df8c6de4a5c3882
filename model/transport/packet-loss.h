// SPDX-License-Identifier: GPL-2.0-only
// Decides which packets are lost: each by itself, or several in a row.
#pragma once

namespace etcdlab
{

/**
 * One direction of a link is good and loses nothing, or is bad and loses all. It may change with each
 * packet (Gilbert 1960, "Capacity of a burst-noise channel"; `loss gemodel` of tc-netem).
 */
class PacketLoss
{
  public:
    /// @param burst see LinkConfig::lossBurst
    explicit PacketLoss(double burst = 1)
        : m_burst(burst)
    {
    }

    /// @param share of all packets that are lost @param random uniform in [0, 1)
    bool LosesNext(double share, double random)
    {
        // Losses that have nothing to do with each other come in rows of 1 / (1 - share), too.
        const bool independent = m_burst * (1 - share) <= 1;
        m_bad = random < (independent ? share
                          : m_bad     ? 1 - 1 / m_burst
                                      : share / (m_burst * (1 - share)));
        return m_bad;
    }

  private:
    double m_burst;
    bool m_bad = false;
};

} // namespace etcdlab
