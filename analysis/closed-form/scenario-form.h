// SPDX-License-Identifier: GPL-2.0-only
// Computes the closed forms of a whole scenario, and the mean latency that its balancer gives.
#pragma once

#include "analysis/closed-form/closed-form.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// How a cluster is at a moment of a run.
struct ClusterCondition
{
    std::vector<std::string> voters;
    std::vector<std::string> away = {};        //!< of no use to the leader: dead, paused, cut off
    std::map<std::string, Duration> slow = {}; //!< how much longer each sync of a member takes

    /// The voters that are not away.
    std::vector<std::string> Present() const;
    /// Whether this member is present, and a majority with it.
    bool CanLead(const std::string& member) const;
    /// The same with a commit quorum of this rule.
    bool CanLeadUnder(const QuorumRule& quorum, const std::string& member) const;
};

struct ScenarioFormOptions
{
    std::optional<Accounting> accounting = {}; //!< empty: the scenario's
    std::string leader = {}; //!< empty: the scenario's. Needed if the members elect one
    /// Compute only what this operation's means need. Empty: all operations, through all members.
    std::string operation = {};
    /// Add the time that each link needs to send the message at its rate. A link sends a message
    /// only when it has all of it. So this is exact for messages of one TCP segment, and too much
    /// for longer ones over several links. Sizes are exact to about ten bytes.
    bool transmission = false;
    /// Empty: the scenario's members, all well. Otherwise there are forms through all present voters,
    /// and only these take calls. A client whose member is away, and that takes no other, has no
    /// weights. Of several proxies, a client's own one or the first stands for all.
    std::optional<ClusterCondition> condition = {};
};

struct ScenarioForm
{
    /// Members, with the relative shares of a client's calls that they take.
    using Weights = std::map<std::string, double>;

    std::string scenario;
    Accounting accounting = Accounting::ETCD;
    std::string leader;
    std::vector<std::string> clients;
    std::vector<std::string> members;
    std::map<std::string, Weights> weights;      //!< by client
    std::map<std::string, Weights> writeWeights; //!< the same for writes, where it differs
    /// By client, operation and member, in the scenario's order. Includes members without calls.
    std::vector<ClosedForm> forms;

    /// @throws std::invalid_argument if there is no such form
    const ClosedForm& Form(const std::string& client,
                           const std::string& member,
                           const std::string& operation) const;
    const Weights& WeightsOf(const std::string& client, const std::string& operation) const;
    double Share(const std::string& client,
                 const std::string& member,
                 const std::string& operation) const;
    /// The mean latency of a client's calls in milliseconds, weighted by the members' shares.
    double MeanMilliseconds(const std::string& client, const std::string& operation) const;
    /// The same over all clients. Each makes the same number of calls.
    double MeanMilliseconds(const std::string& operation) const;
};

/**
 * Compute the closed forms of a scenario.
 *
 * Nodes without a direct link are reached over other links (see model/base/routes.h). A link's
 * jitter adds its mean, half of its bound, in each direction.
 *
 * Calls are distributed as in the simulation. Balancer "round-robin" spreads them evenly over the
 * endpoints; "pick-first" and "pinned" send all to one, "nearest" to the one that answers a status
 * request first. The leader-aware ones know the leader, send it the writes, and spread the reads
 * evenly. Endpoints are as in ClientConfig. A client has one connection to its proxy, and the target
 * policy decides where it leads: "leader" (the first target if the leader is none), "pinned", or
 * "round-robin". This gives the first connection of each proxy to the first target, and so on in the
 * clients' order.
 *
 * @throws std::invalid_argument without a leader or a majority, for an unknown name or an unreachable node
 */
ScenarioForm MakeScenarioForm(const Scenario& scenario, const ScenarioFormOptions& options = {});

/// How many times longer a call takes before than after, by the means. 0 if `after` takes no time.
double Gain(const ScenarioForm& before, const ScenarioForm& after, const std::string& operation);

} // namespace etcdlab
