// SPDX-License-Identifier: GPL-2.0-only
// Tells when a client's latencies are known well enough: a scenario's `until`.
#pragma once

#include "helper/scenario/until-config.h"

#include <cstddef>
#include <vector>

namespace etcdlab
{

/**
 * The latencies of one operation of one client, in rounds: a request through each of its endpoints.
 * They are known in one of two ways:
 *
 * - Nothing is left to chance, and the first five rounds are alike.
 * - The confidence interval is short enough. That of a mean is Student's, over the means of twenty
 *   batches of whole rounds, because a request's latency depends on the one before (Schmeiser, "Batch
 *   size effects in the analysis of simulation output", 1982). That of a quantile lies between two
 *   ranks (Le Boudec, "Performance evaluation of computer and communication systems", theorem 2.1).
 */
class KnownLatency
{
  public:
    /// @param round how many requests make one
    /// @param chance see Scenario::LeavesLatencyToChance
    KnownLatency(UntilConfig until, std::size_t round, bool chance);

    void Add(double milliseconds);

    /// Once it is true, it stays so.
    bool IsKnown() const
    {
        return m_known;
    }

  private:
    bool RoundsAreAlike() const;
    bool MeanIsKnown() const;
    bool QuantileIsKnown(double share) const;

    UntilConfig m_until;
    std::size_t m_round;
    bool m_chance;
    std::size_t m_batch; //!< the requests of a batch at the next look
    std::vector<double> m_latencies;
    bool m_known = false;
};

} // namespace etcdlab
