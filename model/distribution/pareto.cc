// SPDX-License-Identifier: GPL-2.0-only
// A power law of shape 2: it has a mean, and no variance.
#include "model/distribution/distribution.h"

#include <cmath>

namespace etcdlab
{

namespace
{

class Pareto : public Distribution
{
  public:
    double Quantile(double share) const override
    {
        return 0.5 / std::sqrt(1 - share);
    }
};

const bool distributionParetoRegistered =
    DistributionRegistry::Add("pareto",
                              "shape 2; at least half the mean, and p99.99 is 50 times the mean",
                              [] { return std::make_unique<Pareto>(); });

} // namespace

} // namespace etcdlab
