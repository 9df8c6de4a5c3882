// SPDX-License-Identifier: GPL-2.0-only
// The timelines need to know where a balancer sends writes. That of a user shows it only by its picks.
#pragma once

#include "model/transport/balancer/balancer.h"

#include <memory>

namespace etcdlab
{

/// A base of the balancers whose Balancer::Choices is exact.
struct KnowsItsChoices
{
};

/// For any other balancer, the choices become the ready endpoints of its latest writes, one write for
/// each endpoint. Once it has skipped an endpoint and soon returned to it, as a random balancer does, many
/// more writes count. Reads count until the first write.
/// @param picked called after each pick that counts
std::unique_ptr<Balancer> WithObservedChoices(std::unique_ptr<Balancer> balancer,
                                              std::function<void()> picked);

} // namespace etcdlab
