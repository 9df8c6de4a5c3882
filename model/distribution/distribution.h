// SPDX-License-Identifier: GPL-2.0-only
// The base class of distributions, by which sizes and delays scatter around their mean.
//
// To add one, write one file with a class and its registration, like exponential.cc.
#pragma once

#include "model/base/registry.h"

namespace etcdlab
{

/// A distribution of numbers from 0 on, whose mean is 1.
class Distribution
{
  public:
    static constexpr const char* KIND = "distribution";

    virtual ~Distribution() = default;

    /// The value below which this share of all lie. @param share from 0 to below 1
    virtual double Quantile(double share) const = 0;
};

using DistributionRegistry = Registry<Distribution>;

} // namespace etcdlab
