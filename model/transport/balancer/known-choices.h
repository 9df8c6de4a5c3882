// SPDX-License-Identifier: GPL-2.0-only
// The timelines need to know where a balancer sends writes. That of a user shows it only by its picks.
#pragma once

namespace etcdlab
{

/// A base of the balancers whose Balancer::Choices is exact. For others, see GrpcChannel::LatestPick.
struct KnowsItsChoices
{
};

} // namespace etcdlab
