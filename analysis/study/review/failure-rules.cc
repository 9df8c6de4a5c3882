// SPDX-License-Identifier: GPL-2.0-only
// The part of LayoutFailures that decides, without simulating, what failures leave of etcd and of the API.
#include "analysis/study/review/failures.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab::study
{

/// The network during some failures, once its routes have converged.
class LayoutFailures::Paths
{
  public:
    Paths(const LayoutFailures& layout, const FailureSet& failures)
        : m_all(layout.m_all),
          m_failures(failures),
          m_down(LinksDown()),
          m_routes(layout.m_routes.Avoiding(m_down))
    {
    }

    /// Whether two nodes have paths in both directions. A node has one to itself while it has power.
    bool Connect(const std::string& a, const std::string& b) const
    {
        const auto separates = [&](auto i) {
            const auto& failure = m_all[i];
            const bool hasA = Contains(failure.nodes, a);
            const bool hasB = Contains(failure.nodes, b);
            if (failure.kind == FailureKind::SITE_CUT)
            {
                return hasA != hasB;
            }
            return failure.kind != FailureKind::LINK_CUT && !IsOfProcess(failure) && (hasA || hasB);
        };
        return std::ranges::none_of(m_failures, separates) && HasPath(a, b) && HasPath(b, a);
    }

    /// Whether a member's process works, if its node does.
    bool Runs(const std::string& member) const
    {
        return std::ranges::none_of(m_failures, [&](auto i) {
            return IsOfProcess(m_all[i]) && Contains(m_all[i].nodes, member);
        });
    }

  private:
    static bool IsOfProcess(const Failure& failure)
    {
        return failure.kind == FailureKind::MEMBER_CRASH ||
               failure.kind == FailureKind::MEMBER_HANG;
    }

    std::set<NodePair> LinksDown() const
    {
        std::set<NodePair> down;
        for (const auto i : m_failures)
        {
            down.insert(m_all[i].links.begin(), m_all[i].links.end());
        }
        return down;
    }

    bool HasPath(const std::string& from, const std::string& to) const
    {
        const auto path = m_routes.Path(from, to);
        const auto isDown = [this](const auto& a, const auto& b) {
            return m_down.contains(MakeNodePair(a, b));
        };
        return !path.empty() && std::ranges::adjacent_find(path, isDown) == path.end();
    }

    const std::vector<Failure>& m_all;
    const FailureSet& m_failures;
    std::set<NodePair> m_down;
    Routes m_routes;
};

std::vector<LayoutFailures::Access>
LayoutFailures::AccessesOf(const Scenario& scenario)
{
    const auto& members = scenario.topology.members;
    const auto endpoints = scenario.Endpoints();
    const auto proxies = scenario.ProxyNodes();
    std::vector<Access> accesses;
    for (const auto& node : scenario.ClientNodes())
    {
        if (endpoints != "proxy")
        {
            accesses.push_back({node, node, endpoints == "local" ? std::vector{node} : members});
            continue;
        }
        const auto& targets = scenario.proxy.value().targets;
        for (const auto& proxy : Contains(proxies, node) ? std::vector{node} : proxies)
        {
            accesses.push_back({node, proxy, targets.empty() ? members : targets});
        }
    }
    return accesses;
}

LayoutFailures::Reached
LayoutFailures::ReachedDuring(const FailureSet& failures) const
{
    const Paths paths(*this, failures);
    Reached reached;
    for (std::size_t a = 0; a < m_members.size(); ++a)
    {
        for (std::size_t b = 0; b <= a; ++b)
        {
            reached.at(a)[b] = reached.at(b)[a] = paths.Runs(m_members[a]) &&
                                                  paths.Runs(m_members[b]) &&
                                                  paths.Connect(m_members[a], m_members[b]);
        }
    }
    return reached;
}

LayoutFailures::Served
LayoutFailures::ServedDuring(const FailureSet& failures) const
{
    const Paths paths(*this, failures);
    Served served;
    for (const auto& [apiServer, via, endpoints] : m_accesses)
    {
        auto& reached = served.emplace_back();
        for (std::size_t i = 0; i < m_members.size(); ++i)
        {
            reached[i] = Contains(endpoints, m_members[i]) && paths.Connect(apiServer, via) &&
                         paths.Connect(via, m_members[i]);
        }
    }
    return served;
}

/// Without rerouting, each failure takes away its own paths, whatever else has failed.
LayoutFailures::Reached
LayoutFailures::ReachedByRule(const FailureSet& failures) const
{
    auto reached =
        m_isMesh && !failures.empty() ? m_reached[failures.front()] : ReachedDuring(failures);
    for (std::size_t member = 0; member < m_members.size(); ++member)
    {
        for (const auto i : failures)
        {
            reached.at(member) &= m_reached[i].at(member);
        }
    }
    return reached;
}

bool
LayoutFailures::KeepsQuorum(const FailureSet& failures) const
{
    return PossibleLeaders(ReachedByRule(failures)).any();
}

std::bitset<MAX_CLUSTER_SIZE>
LayoutFailures::PossibleLeaders(const Reached& reached) const
{
    std::bitset<MAX_CLUSTER_SIZE> electable;
    std::bitset<MAX_CLUSTER_SIZE> committing;
    for (std::size_t member = 0; member < m_members.size(); ++member)
    {
        electable[member] = m_quorum.IsMet(reached.at(member).count(), m_members.size());
        committing[member] = m_quorum.CanCommit(reached.at(member).count(), m_members.size());
    }
    return committing.count() == m_members.size() ? committing : electable;
}

bool
LayoutFailures::KeepsApi(const FailureSet& failures) const
{
    const auto reached = ReachedByRule(failures);
    const auto leaders = PossibleLeaders(reached);
    std::bitset<MAX_CLUSTER_SIZE> writable; // The members that reach a leader.
    for (std::size_t member = 0; member < m_members.size(); ++member)
    {
        writable[member] = (reached.at(member) & leaders).any();
    }
    auto served =
        m_isFullMesh && !failures.empty() ? m_served[failures.front()] : ServedDuring(failures);
    for (std::size_t access = 0; access < served.size(); ++access)
    {
        for (const auto i : failures)
        {
            served[access] &= m_served[i][access];
        }
    }
    return std::ranges::any_of(
        served, [&writable](const auto& members) { return (members & writable).any(); });
}

} // namespace etcdlab::study
