// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/topology/choose-sites.h"

#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <array>
#include <compare>
#include <limits>
#include <numeric>
#include <set>

namespace etcdlab::study
{

namespace
{

/// A choice and what it costs: better ones are smaller.
struct RatedSites
{
    std::size_t fatal = 0; //!< how many sites' losses stop writes
    std::int64_t time = 0; //!< of a write; ns, times members² and API servers
    ChosenSites sites = {};
    auto operator<=>(const RatedSites&) const = default;
};

/// Stands for an unknown round trip: more than all others of a cluster together.
constexpr std::int64_t FAR = 1'000'000'000'000;

/// Looks for the best choices with at most so many members at a site.
class SiteSearch
{
  public:
    SiteSearch(const RttMatrix& matrix,
               const PlacementQuestion& question,
               std::size_t mostAtOneSite)
        : m_question(question),
          m_mostAtOneSite(mostAtOneSite),
          m_members(static_cast<std::int64_t>(question.members)),
          m_servers(
              std::max<std::int64_t>(1, static_cast<std::int64_t>(question.apiServers.size())))
    {
        for (std::size_t i = 0; i < matrix.sites.size(); ++i)
        {
            auto& rtts = m_rtt.emplace_back();
            for (const auto rtt : matrix.rtt[i])
            {
                rtts.push_back(rtt == UNKNOWN_RTT ? FAR : rtt.count());
            }
            m_sites.push_back(FiguresOf(i));
        }
        m_toChosen.assign(m_sites.size(), 0);
    }

    std::vector<ChosenSites> Find()
    {
        Extend(0);
        std::vector<ChosenSites> found;
        for (const auto& judged : m_best)
        {
            found.push_back(judged.sites);
        }
        std::sort(found.begin(), found.end());
        return found;
    }

  private:
    /// What a member at a site costs at least, whoever the others are.
    struct SiteFigures
    {
        std::int64_t apiServers = 0;       //!< the sum of round trips to all of them
        std::int64_t quorum = 0;           //!< as leader
        std::vector<std::int64_t> nearest; //!< the sum of round trips to so many others
    };

    SiteFigures FiguresOf(std::size_t site) const
    {
        SiteFigures figures;
        for (const auto server : m_question.apiServers)
        {
            figures.apiServers += m_rtt[site][server];
        }
        std::vector<std::int64_t> others;
        for (std::size_t other = 0; other < m_rtt[site].size(); ++other)
        {
            others.insert(
                others.end(), m_mostAtOneSite - (other == site ? 1 : 0), m_rtt[site][other]);
        }
        others.resize(std::max(others.size(), m_question.members), FAR);
        std::sort(others.begin(), others.end());
        const auto awaited = m_question.quorum.Others(m_question.members);
        figures.quorum = awaited > 0 ? others[awaited - 1] : 0;
        figures.nearest.assign(m_question.members, 0);
        std::partial_sum(others.begin(),
                         others.begin() + static_cast<std::ptrdiff_t>(m_question.members) - 1,
                         figures.nearest.begin() + 1);
        return figures;
    }

    /// A member's part of a choice's time.
    std::int64_t Part(std::size_t site, std::int64_t quorum, std::int64_t others) const
    {
        return m_servers * (m_members * quorum + others) + m_members * m_sites[site].apiServers;
    }

    /// What one more member adds at least, if `missing` are missing with it.
    std::int64_t LeastFor(std::size_t site, std::size_t missing) const
    {
        const auto& figures = m_sites[site];
        return Part(site, figures.quorum, 2 * m_toChosen[site] + figures.nearest[missing - 1]);
    }

    /// The time of what is chosen. @param exactly whether all members are; else it takes at least this
    std::int64_t Time(bool exactly) const
    {
        std::int64_t time = 0;
        for (const auto site : m_chosen)
        {
            const auto quorum = exactly ? QuorumOf(site) : m_sites[site].quorum;
            time += Part(site, quorum, m_toChosen[site] - m_rtt[site][site]);
        }
        return time;
    }

    /// The round trip from a leader to the last follower that it needs.
    std::int64_t QuorumOf(std::size_t leader) const
    {
        std::array<std::int64_t, MOST_MEMBERS> rtts; // to itself, too
        const auto end =
            std::transform(m_chosen.begin(), m_chosen.end(), rtts.begin(), [&](auto site) {
                return m_rtt[leader][site];
            });
        *std::find(rtts.begin(), end, m_rtt[leader][leader]) = 0;
        const auto last = rtts.begin() + m_question.quorum.Others(m_chosen.size());
        std::nth_element(rtts.begin(), last, end);
        return *last;
    }

    std::size_t Fatal() const
    {
        if (m_question.survives == Survives::MEMBER)
        {
            return 0; // the same for all
        }
        const auto minority = m_question.quorum.Tolerated(m_question.members);
        std::size_t fatal = 0;
        for (std::size_t i = 0; i < m_chosen.size(); ++i)
        {
            const bool isFirst = i == 0 || m_chosen[i] != m_chosen[i - 1];
            fatal += isFirst && CountAt(m_chosen[i]) > minority ? 1 : 0;
        }
        // That of all API servers, if they are at one site.
        const auto& servers = m_question.apiServers;
        const bool isOneSite =
            !servers.empty() && std::count(servers.begin(), servers.end(), servers[0]) ==
                                    static_cast<std::ptrdiff_t>(servers.size());
        return fatal + (isOneSite && CountAt(servers[0]) <= minority ? 1 : 0);
    }

    std::size_t CountAt(std::size_t site) const
    {
        return static_cast<std::size_t>(std::count(m_chosen.begin(), m_chosen.end(), site));
    }

    bool IsGoodEnough(std::size_t fatal, std::int64_t time) const
    {
        return m_best.size() < m_question.most ||
               std::pair(fatal, time) < std::pair(m_best.rbegin()->fatal, m_best.rbegin()->time);
    }

    /// Whether the site that must have a member can still get one, if the next one stands here.
    bool LeavesRoom(std::size_t site, std::size_t missing) const
    {
        const auto& with = m_question.with;
        return !with || site == *with || (site < *with ? missing > 1 : CountAt(*with) > 0);
    }

    /// Try all sites for the next member, from one on.
    void Extend(std::size_t from)
    {
        if (m_chosen.size() == m_question.members)
        {
            Judge();
            return;
        }
        const auto missing = m_question.members - m_chosen.size();
        auto least = std::numeric_limits<std::int64_t>::max();
        for (auto site = from; site < m_sites.size(); ++site)
        {
            least = std::min(least, LeastFor(site, missing));
        }
        const auto fatal = Fatal();
        const auto before = Time(false) + static_cast<std::int64_t>(missing - 1) * least;
        for (auto site = from; site < m_sites.size(); ++site)
        {
            if (m_toChosen[site] + m_sites[site].apiServers < FAR &&
                CountAt(site) < m_mostAtOneSite && LeavesRoom(site, missing) &&
                IsGoodEnough(fatal, before + LeastFor(site, missing)))
            {
                m_chosen.push_back(site);
                AddToChosen(site, 1);
                Extend(site);
                AddToChosen(site, -1);
                m_chosen.pop_back();
            }
        }
    }

    void AddToChosen(std::size_t site, std::int64_t sign)
    {
        for (std::size_t i = 0; i < m_toChosen.size(); ++i)
        {
            m_toChosen[i] += sign * m_rtt[site][i];
        }
    }

    void Judge()
    {
        RatedSites judged{Fatal(), Time(true)};
        if (IsGoodEnough(judged.fatal, judged.time))
        {
            judged.sites = m_chosen;
            m_best.insert(std::move(judged));
            if (m_best.size() > m_question.most)
            {
                m_best.erase(std::prev(m_best.end()));
            }
        }
    }

    const PlacementQuestion& m_question;
    const std::size_t m_mostAtOneSite;
    const std::int64_t m_members;
    const std::int64_t m_servers;
    std::vector<std::vector<std::int64_t>> m_rtt; //!< ns
    std::vector<SiteFigures> m_sites;
    ChosenSites m_chosen;                 //!< in ascending order
    std::vector<std::int64_t> m_toChosen; //!< by site: the sum of round trips to the chosen members
    std::set<RatedSites> m_best;
};

} // namespace

std::size_t
MostAtOneSite(std::size_t sites, const PlacementQuestion& question)
{
    if (question.survives == Survives::MEMBER)
    {
        return question.members;
    }
    const auto minority = question.quorum.Tolerated(question.members);
    return std::max(minority, (question.members + sites - 1) / sites);
}

std::vector<ChosenSites>
ChooseSites(const RttMatrix& matrix, const PlacementQuestion& question)
{
    std::vector<ChosenSites> found;
    for (auto most = MostAtOneSite(matrix.sites.size(), question);
         found.empty() && most <= question.members;
         ++most)
    {
        found = SiteSearch(matrix, question, most).Find();
    }
    return found;
}

std::uint64_t
CountChoices(std::size_t sites, const PlacementQuestion& question)
{
    const auto most = MostAtOneSite(sites, question);
    std::vector<std::uint64_t> ways(question.members + 1); // by number of members
    ways[0] = 1;
    for (std::size_t site = 0; site < sites; ++site)
    {
        for (auto members = question.members; members > 0; --members)
        {
            for (std::size_t here = 1; here <= std::min(most, members); ++here)
            {
                ways[members] += ways[members - here];
            }
        }
        ways[0] = question.with ? 0 : 1; // the first site stands for the one that needs a member
    }
    return ways[question.members];
}

} // namespace etcdlab::study
