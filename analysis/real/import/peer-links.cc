// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/peer-links.h"

#include "analysis/real/import/peer-round-trips.h"
#include "analysis/real/import/three-digits.h"

#include <cstdio>

namespace etcdlab
{

namespace
{

std::string
LinkName(const std::string& a, const std::string& b)
{
    return std::min(a, b) + "-" + std::max(a, b);
}

/// Go speaks TLS 1.3 since 1.13; etcd 3.5 did not before 3.5.8 (client/pkg/transport/listener.go).
bool
HasTls13(const ScrapedPage& page)
{
    const auto release = page.Label("etcd_server_version", "server_version");
    const auto go = page.Label("etcd_server_go_version", "server_go_version") +
                    page.Label("go_info", "version"); // either may be missing
    int minor = 0;
    int patch = 0;
    constexpr int GO_WITH_IT = 13;
    constexpr int ETCD_WITH_IT = 8;
    return !(std::sscanf(go.c_str(), "go1.%d", &minor) == 1 && minor < GO_WITH_IT) &&
           !(std::sscanf(release.c_str(), "3.5.%d", &patch) == 1 && patch < ETCD_WITH_IT);
}

/// Of members without pages one only knows how far they are from the others.
void
AddUnseenLinks(const ClusterMembers& members, const std::string& seenFrom, PeerLinks& links)
{
    for (const auto& a : members.missing)
    {
        for (const auto& b : members.missing)
        {
            const auto toA = links.seconds.find(LinkName(seenFrom, a));
            const auto toB = links.seconds.find(LinkName(seenFrom, b));
            if (a < b && toA != links.seconds.end() && toB != links.seconds.end())
            {
                links.seconds[LinkName(a, b)] = std::max(toA->second, toB->second);
                links.assumed.push_back(a + " and " + b + " are as far from each other as from " +
                                        seenFrom);
            }
        }
    }
}

} // namespace

PeerLinks
MeasuredPeerLinks(const std::vector<ClusterEvidence::Member>& pages, const ClusterMembers& members)
{
    const std::string metric = "etcd_network_peer_round_trip_time_seconds";
    std::vector<ScrapedHistogram> histograms;
    std::vector<std::string> names;
    for (const auto& page : pages)
    {
        for (const auto& id : page.now.Labelled(metric + "_count", "To"))
        {
            const auto peer = members.names.find(id);
            // The counters since the start: a prober is noted every 30 s only.
            auto histogram = page.now.Histogram(metric, {{"To", id}});
            if (peer != members.names.end() && histogram.sum > 0)
            {
                histograms.push_back(std::move(histogram));
                names.push_back(LinkName(page.name, peer->second));
            }
        }
    }
    PeerLinks links;
    if (histograms.empty())
    {
        return links;
    }
    const bool tls13 = HasTls13(pages.front().now);
    const auto trips = EstimateRoundTrips(histograms, tls13 ? 3 : 4);
    for (std::size_t i = 0; i < names.size(); ++i)
    {
        const auto ends = static_cast<double>(std::count(names.begin(), names.end(), names[i]));
        links.seconds[names[i]] += trips.seconds[i] / ends;
    }
    links.assumed.push_back(
        trips.tls ? "members speak TLS " + std::string(tls13 ? "1.3" : "1.2") +
                        " with each other, whose handshakes take " + RoundedTime(trips.opening) +
                        " of work: this explains their probers' times best. `ping` tells for sure"
                  : "members do not speak TLS with each other: this explains their probers' times "
                    "best. `ping` tells for sure");
    AddUnseenLinks(members, pages.front().name, links);
    return links;
}

} // namespace etcdlab
