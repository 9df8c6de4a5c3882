// SPDX-License-Identifier: GPL-2.0-only
// Chooses the warm-up and the length of a run, where the scenario leaves them open.
#pragma once

#include "analysis/results/steady-state.h"
#include "analysis/results/summary.h"

#include <optional>

namespace etcdlab
{

/**
 * A run is simulated again from its beginning, with a longer warm-up or more requests, until its
 * statistics are stable. So the result is exactly that of a scenario which gives these lengths.
 *
 * All API servers together make at most 200,000 requests or 200 MB of values, for at most one
 * simulated hour.
 */
class RunLength
{
  public:
    explicit RunLength(const Scenario& scenario);

    /// What to simulate next.
    const Scenario& Attempt() const
    {
        return m_attempt;
    }

    /// Take the result of the attempt. @return whether there is another one
    bool Extend(const SteadyState& state, const RunResult& result);

  private:
    std::uint64_t WholeRounds(double requests) const;
    double MostRequests(const SteadyState& state) const;

    Scenario m_attempt;
    AutomaticConfig m_automatic;
    unsigned m_attempts = 0;
    bool m_wasOverloaded = false;
};

/// The scenario with the lengths that a run of it chose, which then needs only one attempt.
Scenario WithLengthsOf(Scenario scenario, const Summary& run);

} // namespace etcdlab
