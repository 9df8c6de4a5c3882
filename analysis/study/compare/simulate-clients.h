// SPDX-License-Identifier: GPL-2.0-only
// The simulations behind the comparison of clients.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "analysis/study/compare/clients.h"

#include <cstddef>
#include <optional>
#include <vector>

namespace etcdlab::study
{

/// systemd's RestartSec, where a unit says nothing.
inline constexpr Duration PROXY_RESTART{100'000'000};

/**
 * Simulate a scenario in each of ClientWays with the transport "message": once at work, once while
 * a follower is paused for a minute, once while the leader is, once in which the leader hands over and
 * lives, and once in which a leader proxy dies.
 *
 * Without a rate of its own, each API server makes 10 requests a second; in troubles 5 puts a second.
 *
 * @param proxyRestart how long a proxy that died stays away; none: no troubles at all
 * @param jobs the number of simulations at a time
 * @throws RunError if one comes to no result
 */
std::vector<ClientFigures> SimulateClients(const Scenario& scenario,
                                           std::optional<Duration> proxyRestart,
                                           std::size_t jobs,
                                           const Simulator& simulator);

} // namespace etcdlab::study
