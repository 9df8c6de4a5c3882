// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/lost-endpoints.h"

#include "helper/scenario/control-plane.h"
#include "model/base/contains.h"
#include "model/fault/fault-checks.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace etcdlab
{

namespace
{

std::string
MomentOf(const FaultConfig& fault)
{
    if (fault.since == SINCE_PREVIOUS)
    {
        return "the step " + fault.type.name;
    }
    return Format(fault.at) + (fault.since == "warmup" ? " of the warm-up" : "");
}

/// What API servers know and who lives, while faults strike one after another.
class EndpointHistory
{
  public:
    explicit EndpointHistory(const Scenario& scenario)
        : m_scenario(scenario),
          m_scope(scenario.Faultable())
    {
        const auto endpoints = scenario.Endpoints();
        const bool proxied = endpoints == "proxy" && scenario.proxy;
        for (const auto& node : scenario.ClientNodes())
        {
            m_known[node] = endpoints == "local" ? std::vector{node}
                            : proxied && !scenario.proxy->targets.empty()
                                ? scenario.proxy->targets
                                : scenario.topology.members;
        }
    }

    void Strike(const FaultConfig& fault)
    {
        const auto& type = fault.type.name;
        const auto made = FaultRegistry::Make(type);
        if (HasEffect(type, {FaultEffect::STOPS_MEMBER}) && !fault.Lasts())
        {
            const auto down = made->Touches(fault, m_scope);
            m_down.insert(m_down.end(), down.begin(), down.end());
        }
        if (HasEffect(type, {FaultEffect::CUTS_POWER}) && !fault.Lasts())
        {
            const auto site = m_scope.sites.find(fault.Target());
            for (const auto& node :
                 site == m_scope.sites.end() ? std::vector{fault.Target()} : site->second)
            {
                m_known.erase(node); // nobody asks there any more
            }
        }
        if (HasEffect(type, {FaultEffect::REMOVES_MEMBER}) && m_known.size() > 1 &&
            LeavesWithItsMember(m_scenario, fault.Target()))
        {
            m_known.erase(fault.Target());
        }
        if (HasEffect(type, {FaultEffect::RESTARTS_MEMBER}))
        {
            std::erase(m_down, fault.Target());
        }
        if (const auto given = fault.Find<std::vector<std::string>>("endpoints"))
        {
            for (auto& [node, endpoints] : m_known)
            {
                endpoints = fault.Target().empty() || fault.Target() == node ? *given : endpoints;
            }
        }
        if (HasEffect(type, {FaultEffect::RESTORES_SNAPSHOT}))
        {
            NoteOldCluster(fault);
        }
        m_isNewCluster = m_isNewCluster || HasEffect(type, {FaultEffect::BEGINS_CLUSTER});
        const bool voted = Contains(m_scope.members, fault.Target());
        made->Follow(fault, m_scope);
        if (!voted && Contains(m_scope.members, fault.Target()) &&
            Contains(m_scenario.AllApiServers(), fault.Target()))
        {
            m_known.try_emplace(fault.Target(), std::vector{fault.Target()});
        }
        ++m_struck;
        Note(MomentOf(fault));
    }

    /// "API server api knows no living member from 20s on: it was given a1", and what helps.
    std::vector<std::string> Warnings() const
    {
        std::map<Loss, std::vector<std::string>> nodes; // those that lose the same at once
        for (const auto& [node, losses] : m_losses)
        {
            for (const auto& loss : losses)
            {
                nodes[loss].push_back(node);
            }
        }
        auto warnings = m_twoClusters;
        for (const auto& [loss, who] : nodes)
        {
            const auto& [number, from, until, given] = loss;
            const std::string help =
                until.empty()
                    ? ". Use a fault of type restart-api-server to change the endpoints"
                    : ". Change the endpoints earlier, with a fault of type restart-api-server";
            warnings.push_back(
                (who.size() == 1 ? "API server " + who[0] + " has"
                                 : "API servers " + Joined(who) + " have") +
                " no running member" + (m_isNewCluster ? " of the current cluster" : "") +
                " as an endpoint from " + from + (until.empty() ? " on" : " to " + until) +
                ". Configured endpoints: " + given + help);
        }
        return warnings;
    }

  private:
    /// The number of the fault, from when, until when (empty: to the end), and the endpoints.
    using Loss = std::tuple<std::size_t, std::string, std::string, std::string>;

    bool Lives(const std::string& member) const
    {
        return Contains(m_scope.members, member) && !Contains(m_down, member);
    }

    /// Members that a restored cluster leaves out may still run: then there are two clusters.
    void NoteOldCluster(const FaultConfig& fault)
    {
        const auto restored = *fault.Find<std::vector<std::string>>("members");
        auto old = m_scope.members;
        std::erase_if(
            old, [&](const auto& member) { return Contains(restored, member) || !Lives(member); });
        if (!old.empty())
        {
            m_twoClusters.push_back(
                "from " + MomentOf(fault) + " on there are two clusters, and " +
                "API servers may write to both. Still running in the old cluster: " + Joined(old) +
                ". Stop all old members before restoring a snapshot elsewhere");
        }
    }

    void Note(const std::string& moment)
    {
        for (const auto& [node, endpoints] : m_known)
        {
            auto& losses = m_losses[node];
            const bool lost = !losses.empty() && std::get<2>(losses.back()).empty();
            const bool knows = std::any_of(endpoints.begin(),
                                           endpoints.end(),
                                           [this](const auto& member) { return Lives(member); });
            if (!knows && !lost)
            {
                losses.emplace_back(m_struck, moment, "", Joined(endpoints));
            }
            if (knows && lost)
            {
                std::get<2>(losses.back()) = moment;
            }
        }
    }

    const Scenario& m_scenario;
    FaultScope m_scope;
    std::size_t m_struck = 0;
    bool m_isNewCluster = false;     //!< If so, members of the old one may still run.
    std::vector<std::string> m_down; //!< for good
    std::map<std::string, std::vector<std::string>> m_known; //!< members, by API server
    std::map<std::string, std::vector<Loss>> m_losses;       //!< by API server
    std::vector<std::string> m_twoClusters;                  //!< warnings
};

} // namespace

std::vector<std::string>
LostEndpoints(const Scenario& scenario)
{
    EndpointHistory history(scenario);
    for (const auto i : InOrder(scenario.faults))
    {
        history.Strike(scenario.faults[i]);
    }
    return history.Warnings();
}

} // namespace etcdlab
