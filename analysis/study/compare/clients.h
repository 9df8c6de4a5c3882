// SPDX-License-Identifier: GPL-2.0-only
// The ways in which API servers may spread their calls over etcd's members, side by side.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "analysis/study/compare/comparison.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A scenario whose API servers reach the members in a certain way.
struct ClientWay
{
    std::string name; //!< "leader proxy", or the balancer's: "round-robin"
    Scenario scenario;
};

/**
 * The ways to compare: gRPC's round robin, a proxy to the leader, balancers that know the leader or
 * the nearest member. When stacked, the first way is what such clusters do: each API server uses the
 * member beside it. If the scenario states its leader, then this, round robin and leader-aware also come
 * with the leader with which they are fastest by the closed form.
 */
std::vector<ClientWay> ClientWays(const Scenario& scenario);

/// Check that API servers' clients can be compared. @param label of the scenario, for messages
/// @throws InputError if there is a Kubernetes cluster or a fault
void CheckClientWays(const Scenario& scenario, const std::string& label);

/// A way's results. With one member there is no follower to pause or to move the leader to, and without a
/// proxy none crashes. The runs of such a fault are then empty.
struct ClientFigures
{
    std::string way;
    Side healthy = {};
    Runs followerPaused = {};
    Runs leaderPaused = {};
    Runs leaderMoved = {};
    std::string movedTo = {};
    Runs proxyDies = {};
};

/// How long a member is paused.
inline constexpr Duration TROUBLE_LASTS = std::chrono::minutes(1);

/// systemd's RestartSec, where a unit says nothing.
inline constexpr Duration PROXY_RESTART{100'000'000};

/**
 * Simulate a scenario in each of ClientWays as `compare` does: without a fault, while a follower or the leader is
 * paused for a minute, after a leadership transfer, and when a leader proxy crashes.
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
