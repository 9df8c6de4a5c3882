// SPDX-License-Identifier: GPL-2.0-only
// A distribution in which nine out of ten values are small.
#include "model/distribution/distribution.h"

namespace etcdlab
{
namespace
{

class TwoSizes : public Distribution
{
  public:
    double Quantile(double share) const override
    {
        return share < 0.9 ? 0.1 : 9.1; // the mean is 1
    }
};

const bool distributionTwoSizesRegistered = DistributionRegistry::Add(
    "two-sizes", "nine small values and a large one", [] { return std::make_unique<TwoSizes>(); });

} // namespace
} // namespace etcdlab
