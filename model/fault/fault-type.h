// SPDX-License-Identifier: GPL-2.0-only
// The base classes of faults, and functions that several faults use.
//
// To add a fault, write one file with its class and a call of AddFault, like slow-disk.cc.
#pragma once

#include "model/base/registry.h"
#include "model/base/routes.h"
#include "model/fault/fault-config.h"
#include "model/fault/fault-site.h"
#include "model/fault/fault-traits.h"
#include "model/raft/quorum-rule.h"
#include "model/transport/link-config.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace etcdlab
{

/// The processes, nodes and links that faults can strike.
struct FaultScope
{
    std::vector<std::string> nodes;
    std::vector<std::string> members; //!< voters; a member has the name of its node
    std::vector<std::string> proxies; //!< nodes that have a proxy; the process is "proxy@NODE"
    std::map<NodePair, LinkConfig> links;
    std::vector<std::string> joining = {};  //!< members that are not added yet
    std::vector<std::string> learners = {}; //!< members that were added and are not promoted yet
    std::vector<std::string> removed = {};
    /// Random faults remove a member only if there are more voters than this. 0: they remove none.
    std::size_t fewest = 0;
    std::map<std::string, std::vector<std::string>> sites = {}; //!< the nodes in each
    std::vector<std::string> routers = {};
    std::set<NodePair> lines = {}; //!< the ends of the lines that sites share
    QuorumRule quorum = {};
};

/// Why a fault cannot apply.
struct FaultProblem
{
    std::string key; //!< the invalid setting; "groups/1/0" for a name in a list; empty: all
    std::string message;
};

/// A fault that has struck.
struct Struck
{
    std::string target; //!< for people, "leader" resolved; empty: there was nothing to strike
    Undo heal;          //!< empty: there is nothing to heal
    /// For a fault that ends by itself: calls its argument then. A change of members sends its request
    /// here, and passes the answer.
    std::function<void(FaultSite::Answer)> ask = {};
    std::vector<std::string> targets = {}; //!< See FaultRecord::targets.
};

/// Random numbers, uniform in [0, 1).
using UniformSource = std::function<double()>;

class FaultType
{
  public:
    static constexpr const char* KIND = "fault";

    virtual ~FaultType() = default;

    /// Check that the fault can strike here. Its single settings have been checked already.
    virtual std::optional<FaultProblem> Check(const FaultConfig& config,
                                              const FaultScope& scope) const = 0;

    /// Strike. The settings have been checked.
    virtual Struck Strike(const FaultConfig& config,
                          const FaultScope& scope,
                          FaultSite& site) const = 0;

    /// Choose settings at random, except time and duration. Nothing if it cannot strike here.
    virtual std::optional<FaultConfig> Draw(const FaultScope& scope,
                                            const UniformSource& random) const = 0;

    /// Whether Draw can choose settings here, or after other faults.
    virtual bool CanDraw(const FaultScope& scope) const;

    /// Whether it adds, promotes or removes members. Only such types define the next two functions.
    virtual bool ChangesMembers() const
    {
        return false;
    }

    /// Like Check, but with the scope as earlier faults have changed it.
    virtual std::optional<FaultProblem> CheckThen(const FaultConfig&, const FaultScope&) const
    {
        return std::nullopt;
    }

    /// Change the scope as this fault does.
    virtual void Follow(const FaultConfig&, FaultScope&) const {}

    /// The members that the fault may keep from taking part in the cluster.
    virtual std::vector<std::string> Touches(const FaultConfig& config,
                                             const FaultScope& scope) const;
};

/// A type that is added to it directly has no traits: it lasts, and is called by its name.
using FaultRegistry = Registry<FaultType>;

/// Register a type with its traits. @return whether it is the first of its name
bool AddFault(const std::string& name,
              std::string summary,
              FaultTraits traits,
              std::vector<Setting> settings,
              FaultRegistry::Factory make);

/// Settings that many types have.
Setting ForSetting();
Setting TargetSetting();
Setting LinkSetting();

/// Targets other than members' names.
inline constexpr const char* LEADER_TARGET = "leader";
inline constexpr const char* PROXY_TARGET = "proxy";
inline constexpr const char* PROXY_PREFIX = "proxy@";

/// Whether a target is a proxy, and not a member.
bool IsProxyTarget(const std::string& target);

/// All members, including those that join later or were removed.
std::vector<std::string> AllMembers(const FaultScope& scope);

/// Check that the target is one of AllMembers or "leader". @param proxies allow proxies too
std::optional<FaultProblem> CheckTarget(const FaultConfig& config,
                                        const FaultScope& scope,
                                        bool proxies);

/// The processes that a target means now. None if there is no leader, or if the member has not
/// joined yet.
std::vector<std::string> Resolve(const std::string& target,
                                 const FaultScope& scope,
                                 const FaultSite& site);

/// Names in one text: "e1, e2".
std::string Joined(const std::vector<std::string>& names);

/// One of several names.
const std::string& PickOne(const std::vector<std::string>& names, const UniformSource& random);

/// The directions that `link` names, between nodes, routers or sites. None if the scope lacks it.
std::vector<std::pair<std::string, std::string>> NamedDirections(const std::string& link,
                                                                 const FaultScope& scope);
/// The links from a node, a router or a site's nodes to another, each with its sender first.
std::vector<std::pair<std::string, std::string>> LinksFromTo(const std::string& from,
                                                             const std::string& to,
                                                             const FaultScope& scope);
/// The directions of all links that `link` names.
std::vector<std::pair<std::string, std::string>> Directions(const std::string& link,
                                                            const FaultScope& scope);
/// Check that the fault's link exists.
std::optional<FaultProblem> CheckLink(const FaultConfig& config, const FaultScope& scope);

/// The name of one of the links, or of one of its directions; empty if there are no links.
std::string PickLink(const FaultScope& scope, const UniformSource& random);

/// A random value, uniform between the two.
double Between(double low, double high, const UniformSource& random);
Duration Between(Duration low, Duration high, const UniformSource& random);

/**
 * A fault that strikes one target: a member, the leader, or proxies. Derived classes define
 * StrikeOne, which calls a function of the site.
 */
class TargetFault : public FaultType
{
  public:
    /// @param proxies whether proxies can be targets too
    explicit TargetFault(bool proxies)
        : m_proxies(proxies)
    {
    }

    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override;
    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override;
    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override;
    std::vector<std::string> Touches(const FaultConfig& config,
                                     const FaultScope& scope) const override;

  protected:
    virtual Undo StrikeOne(const FaultConfig& config,
                           const std::string& process,
                           FaultSite& site) const = 0;

  private:
    bool m_proxies;
};

/// Register a fault that strikes a process by one function of the site, and has no settings but `for` and `target`.
/// @param proxies whether proxies are targets, too
bool AddProcessFault(const std::string& name,
                     const std::string& summary,
                     FaultTraits traits,
                     Undo (FaultSite::*strike)(const std::string& process),
                     bool proxies = false);

} // namespace etcdlab
