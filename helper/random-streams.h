// SPDX-License-Identifier: GPL-2.0-only
// Which random streams of ns-3 each part of a scenario uses.
//
// Each kind of thing has its own block of streams. So a new link does not change members' numbers,
// and scenarios that differ in one part draw the same numbers elsewhere (common random numbers).
#pragma once

#include <cstdint>

namespace etcdlab
{

inline constexpr std::int64_t LINK_STREAMS = 1'000'000;
inline constexpr std::int64_t MEMBER_STREAMS = 2'000'000;
inline constexpr std::int64_t PROXY_STREAMS = 3'000'000;
inline constexpr std::int64_t CLIENT_STREAMS = 4'000'000;
inline constexpr std::int64_t KUBERNETES_STREAMS = 5'000'000;
/// The distance between two API servers' streams. Each has one stream for every etcd client.
inline constexpr std::int64_t KUBERNETES_STRIDE = 10'000;
/// For kubelets, controllers and programs.
inline constexpr std::int64_t CLUSTER_STREAM = 6'000'000;
inline constexpr std::int64_t CONTROLLER_STREAMS = 8'000'000;
inline constexpr std::int64_t FAULT_STREAMS = 9'000'000;

/// The distance between the streams of two things of one kind.
inline constexpr std::int64_t STREAM_STRIDE = 100;

} // namespace etcdlab
