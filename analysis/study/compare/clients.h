// SPDX-License-Identifier: GPL-2.0-only
// The ways in which API servers may spread their calls over etcd's members, side by side.
#pragma once

#include "analysis/results/summary.h"
#include "analysis/study/batch/simulator.h"
#include "helper/scenario/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// Latencies that differ by a smaller share count as the same.
inline constexpr double SAME_LATENCY = 0.01;

/// A scenario whose API servers reach the members in a certain way.
struct ClientWay
{
    std::string name; //!< "leader proxy", or the balancer's: "round-robin"
    Scenario scenario;
};

/**
 * The ways to compare: gRPC's round robin, a proxy to the leader, balancers that know the leader or
 * the nearest member. When stacked, the first way is what such clusters do: each API server uses the
 * member beside it. This, round robin and leader-aware also with the member as leader with which they
 * are fastest by the closed form, unless it leads already.
 *
 * The first member leads if the scenario has no leader.
 */
std::vector<ClientWay> ClientWays(const Scenario& scenario);

/// Check that API servers' clients can be compared. @param label of the scenario, for messages
/// @throws InputError if there is a Kubernetes cluster or a fault
void CheckClientWays(const Scenario& scenario, const std::string& label);

/// What a trouble does to puts.
struct TroubledPuts
{
    double late = 0;            //!< the share that misses the deadline or fails while it lasts
    double noAnswerSeconds = 0; //!< the longest outage of any API server
};

/// How fast puts are after another member was asked to lead.
struct MovedLeader
{
    std::string to;
    double mean = 0; //!< ms
};

/// What a way costs, and what trouble does to it. With one member there is no follower to pause or to
/// move the leader to, and without a proxy none dies.
struct ClientFigures
{
    std::string way;
    Summary run = {}; //!< without trouble
    std::optional<TroubledPuts> followerPaused = {};
    std::optional<TroubledPuts> leaderPaused = {};
    std::optional<MovedLeader> leaderMoved = {};
    std::optional<TroubledPuts> proxyDies = {};
};

/// How long a member is paused.
inline constexpr Duration TROUBLE_LASTS = std::chrono::minutes(1);

/// The puts per second of each API server during a fault.
inline constexpr double TROUBLED_RATE = 5;

/// systemd's RestartSec, where a unit says nothing.
inline constexpr Duration PROXY_RESTART{100'000'000};

/**
 * Simulate a scenario in each of ClientWays with the fastest transport: once at work, once while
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
