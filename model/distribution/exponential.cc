// SPDX-License-Identifier: GPL-2.0-only
// The distribution without a memory.
#include "model/distribution/distribution.h"

#include <cmath>

namespace etcdlab
{

namespace
{

class Exponential : public Distribution
{
  public:
    double Quantile(double share) const override
    {
        return -std::log1p(-share);
    }
};

const bool distributionExponentialRegistered =
    DistributionRegistry::Add("exponential", "mostly small values; p99 is 4.6 times the mean", [] {
        return std::make_unique<Exponential>();
    });

} // namespace

} // namespace etcdlab
