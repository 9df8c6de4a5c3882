// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/imported-links.h"

#include "analysis/output/text.h"
#include "analysis/real/import/imported-kubernetes.h"
#include "analysis/real/import/tool-output.h"
#include "helper/scenario/document.h"
#include "model/base/option-hint.h"

#include <algorithm>

namespace etcdlab::real
{

namespace
{

class LinkImporter
{
  public:
    LinkImporter(const ClusterEvidence& evidence, ImportedCluster& imported)
        : m_evidence(evidence),
          m_imported(imported),
          m_names(imported.scenario["topology"]["members"].get<std::vector<std::string>>()),
          m_pinged(evidence.links)
    {
    }

    void Import(const ClusterMembers& members)
    {
        m_imported.scenario["default_link"] = {{"rtt", "0.2ms"}};
        const auto ofServer = std::ranges::count_if(m_pinged, [](const auto& link) {
            return link.first.starts_with("api-") || link.first.ends_with("-api");
        });
        if (ofServer < std::ssize(m_names) &&
            (!IsStacked(m_evidence) || !m_evidence.members.empty()))
        {
            Assume(fmt::format("RTT 0.2 ms between the API server and {} (measure it with `ping`)",
                               ofServer == 0 ? "each member" : "the other members"));
        }
        const auto probed = MeasuredPeerLinks(m_evidence.members, members);
        for (const auto& [link, seconds] : probed.seconds)
        {
            m_imported.scenario["links"][link] = {{"rtt", RoundedTime(seconds)}};
        }
        if (!probed.seconds.empty())
        {
            m_imported.taken.emplace_back("RTTs between members, from etcd's peer probes");
        }
        std::ranges::copy(probed.assumed, std::back_inserter(m_imported.assumed));
        for (const auto& ping : m_evidence.pings)
        {
            Place(ping);
        }
        for (const auto& [link, ping] : m_pinged)
        {
            AddPinged(link, ping);
        }
        AddUnmeasured();
    }

  private:
    void Assume(std::string text)
    {
        m_imported.assumed.push_back(std::move(text));
    }

    /// The member with this name or address; empty if there is none.
    std::string MemberAt(const std::string& host) const
    {
        for (const auto& member : m_evidence.listed)
        {
            if (!host.empty() && member.host == host)
            {
                return member.name;
            }
        }
        const auto named = std::ranges::find_if(m_names, [&host](const auto& name) {
            return name == host || host.starts_with(name + ".");
        });
        return named == m_names.end() ? "" : *named;
    }

    /// The first link without a ping that fits the ends that the output shows.
    void Place(const PingResult& ping)
    {
        const auto source = MemberAt(ping.source);
        const auto target = MemberAt(ping.target);
        const auto what = ping.target.empty() ? "a ping" : "the ping to " + Quoted(ping.target);
        for (const auto& a : source.empty() ? m_names : std::vector{source})
        {
            for (const auto& b : target.empty() ? m_names : std::vector{target})
            {
                if (a == b || m_pinged.contains(b + "-" + a) ||
                    !m_pinged.emplace(a + "-" + b, ping).second)
                {
                    continue;
                }
                m_longest = std::max(m_longest, ping.rtt);
                if (source.empty() || target.empty())
                {
                    Assume(fmt::format("{} is of the link {}-{}{}",
                                       what,
                                       a,
                                       b,
                                       OptionHint(" (name its link with --ping LINK=FILE)")));
                }
                return;
            }
        }
        Assume(what + " is left out, because no link between members is left for it");
    }

    void AddPinged(const std::string& link, const PingResult& ping)
    {
        auto& links = m_imported.scenario["links"];
        for (const auto& name : m_names) // The probes may have it in the other order.
        {
            if (link.starts_with(name + "-") && links.is_object())
            {
                links.erase(link.substr(name.size() + 1) + "-" + name);
            }
        }
        links[link] = LinkOfPing(ping);
        m_imported.taken.push_back(
            "link " + link + ", from ping or mtr" +
            (links[link].size() > 1
                 ? " (the scenario has jitter and loss per direction, and rtt without jitter)"
                 : ""));
        if (!ping.loss)
        {
            Assume("no packet loss on link " + link +
                   ", because ping's line about packet loss is missing");
        }
        if (ping.isBelowOneMs)
        {
            Assume("RTT 0.5 ms on link " + link +
                   ", because ping only shows that it is below 1 ms");
        }
    }

    /// Someone who pings one peer without naming a link takes it as typical.
    void AddUnmeasured()
    {
        auto& scenario = m_imported.scenario;
        const auto has = [&scenario](const std::string& link) {
            return scenario.contains("links") && scenario["links"].contains(link);
        };
        std::size_t lacking = 0;
        for (auto a = m_names.begin(); a != m_names.end(); ++a)
        {
            for (auto b = std::next(a); b != m_names.end(); ++b)
            {
                const bool lacks = !has(*a + "-" + *b) && !has(*b + "-" + *a);
                lacking += lacks ? 1 : 0;
                if (lacks && m_longest > Duration{0})
                {
                    scenario["links"][*a + "-" + *b] = {{"rtt", RoundedTime(ToSeconds(m_longest))}};
                }
            }
        }
        if (lacking > 0)
        {
            Assume(fmt::format("RTT {} between {}members (measure it with `ping`)",
                               m_longest > Duration{0} ? SpokenTime(m_longest) : "0.2 ms",
                               2 * lacking < m_names.size() * (m_names.size() - 1) ? "the other "
                                                                                   : ""));
        }
    }

    const ClusterEvidence& m_evidence;
    ImportedCluster& m_imported;
    std::vector<std::string> m_names;
    std::map<std::string, PingResult> m_pinged;
    Duration m_longest{0}; //!< Of the pings that --ping did not assign.
};

} // namespace

void
AddLinks(const ClusterEvidence& evidence, const ClusterMembers& members, ImportedCluster& imported)
{
    LinkImporter(evidence, imported).Import(members);
}

} // namespace etcdlab::real
