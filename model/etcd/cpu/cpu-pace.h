// SPDX-License-Identifier: GPL-2.0-only
// How the speed of a process varies, which gives latency its tail under load.
#pragma once

#include "model/base/cpu-config.h"

#include <functional>

namespace etcdlab
{

/**
 * Each piece of work has jitter. After a random amount of work, the process also has a slow phase,
 * which ends even if it is idle. Its length does not depend on `time_factor`.
 *
 * This describes the measured tails, and not their cause: they are the same without garbage collection.
 */
class CpuPace
{
  public:
    /// @param random uniform in [0, 1)
    CpuPace(const CpuConfig& cpu, std::function<double()> random);

    /// How long this work takes. See ProcessCpu::SetPace.
    Duration operator()(Duration now, Duration work);

  private:
    double NextJitter();
    Duration InSlowPhase(Duration now, Duration work);

    std::function<double()> m_random;
    std::uint64_t m_jitterBits = 1; //!< The unused bits of a random number, below a leading 1.
    double m_factor;
    Duration m_untilSlow; //!< Work until the next slow phase; the maximum if nothing varies.
    Duration m_slowLeft{0};
    Duration m_slowEnd{0}; //!< The time at which the phase ends at the latest.
};

} // namespace etcdlab
