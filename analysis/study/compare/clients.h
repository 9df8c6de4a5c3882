// SPDX-License-Identifier: GPL-2.0-only
// The ways in which API servers may spread their calls over etcd's members, side by side.
#pragma once

#include "analysis/results/summary.h"
#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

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
    double late = 0;            //!< the share that takes over a second or fails while it lasts
    double noAnswerSeconds = 0; //!< the longest time in which an API server had none answered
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

/// What is fastest, a table of costs, and one of troubles if there were any. @param figures of at least one way
std::string ClientWaysText(const std::string& scenario, const std::vector<ClientFigures>& figures);

/// The same as data: [{"clients": "round-robin", "leader": "e2", "latency_ms": {"put": 450.03}, …}]
nlohmann::ordered_json ClientWaysJson(const std::vector<ClientFigures>& figures);

} // namespace etcdlab::study
