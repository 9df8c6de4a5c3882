// SPDX-License-Identifier: GPL-2.0-only
// All values up to a bound are equally likely.
#include "model/distribution/distribution.h"

namespace etcdlab
{

namespace
{

class Uniform : public Distribution
{
  public:
    double Quantile(double share) const override
    {
        return 2 * share;
    }
};

const bool distributionUniformRegistered = DistributionRegistry::Add(
    "uniform", "uniform between 0 and twice the mean", [] { return std::make_unique<Uniform>(); });

} // namespace

} // namespace etcdlab
