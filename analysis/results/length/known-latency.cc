// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/known-latency.h"

#include "analysis/results/numbers/mean-interval.h"
#include "analysis/results/numbers/statistics.h"

#include <boost/math/distributions/normal.hpp>

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdlab
{

namespace
{

constexpr std::size_t ROUNDS_ALIKE = 5;
constexpr std::size_t BATCHES = 20;

} // namespace

KnownLatency::KnownLatency(UntilConfig until, std::size_t round, bool chance)
    : m_until(std::move(until)),
      m_round(round),
      m_chance(chance),
      m_batch(round)
{
}

void
KnownLatency::Add(double milliseconds)
{
    if (m_known)
    {
        return;
    }
    m_latencies.push_back(milliseconds);
    const auto count = m_latencies.size();
    if (!m_chance && count == std::max<std::size_t>(ROUNDS_ALIKE * m_round, m_until.atLeast))
    {
        m_known = RoundsAreAlike();
    }
    if (!m_known && count == BATCHES * m_batch)
    {
        const auto share = QuantileShare(m_until.metric);
        m_known = count >= m_until.atLeast && (share ? QuantileIsKnown(*share) : MeanIsKnown());
        m_batch += m_round * (1 + m_batch / m_round / 4); // each look is a chance to err
    }
}

/// If they drift, they stay within the limit for twenty times as long.
bool
KnownLatency::RoundsAreAlike() const
{
    for (std::size_t i = m_round; i < m_latencies.size(); ++i)
    {
        const auto first = m_latencies[i % m_round];
        if (std::abs(m_latencies[i] - first) > m_until.within.value * first / BATCHES)
        {
            return false;
        }
    }
    return true;
}

bool
KnownLatency::MeanIsKnown() const
{
    std::vector<double> means(BATCHES);
    for (std::size_t i = 0; i < m_latencies.size(); ++i)
    {
        means[i / m_batch] += m_latencies[i] / static_cast<double>(m_batch);
    }
    const auto interval = IntervalOfMean(means, m_until.confidence);
    return interval.halfWidth <= m_until.within.value * interval.mean;
}

bool
KnownLatency::QuantileIsKnown(double share) const
{
    const auto count = static_cast<double>(m_latencies.size());
    const auto spread = boost::math::quantile(boost::math::normal(), 0.5 + m_until.confidence / 2) *
                        std::sqrt(count * share * (1 - share));
    const auto low = std::floor(count * share - spread); // ranks, from 1
    const auto high = std::ceil(count * share + spread) + 1;
    if (low < 1 || high > count)
    {
        return false;
    }
    auto sorted = m_latencies;
    std::sort(sorted.begin(), sorted.end());
    const auto quantile = QuantileOfNumbers(sorted, share);
    const auto isNear = [&](double rank) {
        return std::abs(sorted[static_cast<std::size_t>(rank) - 1] - quantile) <=
               m_until.within.value * quantile;
    };
    return isNear(low) && isNear(high);
}

} // namespace etcdlab
