// SPDX-License-Identifier: GPL-2.0-only
// The logarithm is normal, with a standard deviation of 1.
#include "model/distribution/distribution.h"

#include <boost/math/special_functions/erf.hpp>

#include <cmath>
#include <numbers>

namespace etcdlab
{

namespace
{

class Lognormal : public Distribution
{
  public:
    double Quantile(double share) const override
    {
        const double normal =
            std::numbers::sqrt2 * boost::math::erf_inv(2 * std::max(share, 1e-15) - 1);
        return std::exp(normal - 0.5);
    }
};

const bool distributionLognormalRegistered =
    DistributionRegistry::Add("lognormal", "sigma 1; p99 is 6.2 times the mean", [] {
        return std::make_unique<Lognormal>();
    });

} // namespace

} // namespace etcdlab
