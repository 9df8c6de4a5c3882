// SPDX-License-Identifier: GPL-2.0-only
// Draws the sizes of the values that a workload writes.
#pragma once

#include "model/distribution/distribution.h"
#include "model/etcd/store/limits.h"
#include "model/workload/workload.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

class ValueSizes
{
  public:
    explicit ValueSizes(const WorkloadContext& context)
        : m_mean(static_cast<double>(context.config.valueSize.bytes)),
          m_most(
              static_cast<double>(MAX_REQUEST_BYTES - 3 * context.config.keySize.bytes - AROUND)),
          m_distribution(context.config.valueDistribution == "constant"
                             ? nullptr
                             : DistributionRegistry::Make(context.config.valueDistribution)),
          m_random(context.random)
    {
    }

    /// What is drawn is cut to a size that etcd takes.
    std::uint32_t Next() const
    {
        return static_cast<std::uint32_t>(
            m_distribution
                ? std::min(std::round(m_mean * m_distribution->Quantile(m_random())), m_most)
                : m_mean);
    }

  private:
    /// More than a transaction has besides its value and its three keys.
    static constexpr std::uint64_t AROUND = 1024;

    double m_mean;
    double m_most;
    std::unique_ptr<Distribution> m_distribution; //!< none: no random number is used up
    std::function<double()> m_random;
};

} // namespace etcdlab
