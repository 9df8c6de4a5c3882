// SPDX-License-Identifier: GPL-2.0-only
// What a TCP connection can carry over a lossy link (Mathis et al. 1997, "The macroscopic behavior of
// the TCP congestion avoidance algorithm").
#pragma once

#include "model/transport/link-config.h"
#include "model/transport/tcp-config.h"

#include <cmath>

namespace etcdlab
{

/// Timeouts can lower the limit to this share, so a load above it may be limited by loss.
inline constexpr double NEAR_LOSS_LIMIT = 0.5;

/// In segments per second. The link must have loss.
inline double
LossLimitInSegments(const LinkConfig& link)
{
    constexpr double MATHIS_CONSTANT = 1.22;
    return MATHIS_CONSTANT / ToSeconds(2 * link.MeanDelay() + link.jitter) /
           std::sqrt(link.loss.value / link.lossBurst);
}

inline double
LossLimitInBytes(const LinkConfig& link)
{
    return LossLimitInSegments(link) * TcpConfig().segmentSize;
}

} // namespace etcdlab
