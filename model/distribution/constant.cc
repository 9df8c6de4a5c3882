// SPDX-License-Identifier: GPL-2.0-only
// No scatter at all.
#include "model/distribution/distribution.h"

namespace etcdlab
{

namespace
{

class Constant : public Distribution
{
  public:
    double Quantile(double /*share*/) const override
    {
        return 1;
    }
};

const bool distributionConstantRegistered = DistributionRegistry::Add(
    "constant", "always equal to the mean", [] { return std::make_unique<Constant>(); });

} // namespace

} // namespace etcdlab
