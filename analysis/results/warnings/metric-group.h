// SPDX-License-Identifier: GPL-2.0-only
// Groups of metrics. Each metric belongs to one, and each warning declares those that it can make wrong.
#pragma once

namespace etcdlab
{

/// A set of the bits below.
using MetricGroups = unsigned;

namespace metric_group
{

inline constexpr MetricGroups NONE = 0;
inline constexpr MetricGroups SAFETY = 1U << 0U;
inline constexpr MetricGroups TIMELINES = 1U << 1U; //!< The quorum and the leader.
inline constexpr MetricGroups CLIENTS = 1U << 2U;   //!< Bad seconds and failed requests.
inline constexpr MetricGroups OUTAGES = 1U << 3U;   //!< Those of API servers.
inline constexpr MetricGroups KUBERNETES = 1U << 4U;
inline constexpr MetricGroups INSTALL = 1U << 5U;
inline constexpr MetricGroups PHASE_LATENCY = 1U << 6U;
inline constexpr MetricGroups OVERALL_LATENCY =
    1U << 7U; //!< Over the whole run, including its faults.
inline constexpr MetricGroups THROUGHPUT = 1U << 8U;
inline constexpr MetricGroups OTHER = 1U << 9U;

inline constexpr MetricGroups LATENCY = PHASE_LATENCY | OVERALL_LATENCY;
inline constexpr MetricGroups SPEED = INSTALL | LATENCY | THROUGHPUT;
inline constexpr MetricGroups AVAILABILITY = TIMELINES | CLIENTS | OUTAGES | KUBERNETES;
inline constexpr MetricGroups ALL = ~NONE;

} // namespace metric_group

} // namespace etcdlab
