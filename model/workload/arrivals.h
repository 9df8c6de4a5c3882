// SPDX-License-Identifier: GPL-2.0-only
// When the requests of an open loop are due: evenly or as a Poisson process, alone or in bursts.
#pragma once

#include "model/workload/workload-config.h"

#include <cmath>
#include <functional>

namespace etcdlab
{

class Arrivals
{
  public:
    /// @param config its rate is above 0 @param random uniform in [0, 1)
    Arrivals(const WorkloadConfig& config, std::function<double()> random)
        : m_rate(config.rate),
          m_burst(config.burst),
          m_isPoisson(config.arrivals == "poisson"),
          m_random(std::move(random))
    {
    }

    /// When the next request is due, counted from the first one. The first call is for the second.
    Duration Next()
    {
        if (++m_made % m_burst == 0)
        {
            m_gaps += static_cast<double>(m_burst) * (m_isPoisson ? -std::log1p(-m_random()) : 1);
        }
        return Duration(std::llround(m_gaps / m_rate * 1e9));
    }

  private:
    double m_rate;
    std::uint64_t m_burst;
    bool m_isPoisson;
    std::function<double()> m_random;
    std::uint64_t m_made = 0;
    double m_gaps = 0; //!< the time so far, in mean times between two requests
};

} // namespace etcdlab
