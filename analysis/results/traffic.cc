// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/traffic.h"

#include "analysis/results/summary-visitor.h"

#include <cmath>

namespace etcdlab
{

namespace
{

constexpr double BYTES_PER_GB = 1e9;

/// A packet costs some billionths of a dollar.
constexpr double PRICE_DECIMALS = 1e9;
constexpr double MILLION = 1e6;

void
Add(const LinkLoad& link, bool reversed, PairTraffic& to)
{
    to.bytesThere += link.bytes[reversed ? 1 : 0];
    to.bytesBack += link.bytes[reversed ? 0 : 1];
    if (link.pricePerGb > 0)
    {
        const auto gigabytes = static_cast<double>(link.bytes[0] + link.bytes[1]) / BYTES_PER_GB;
        const auto price = to.price.value_or(0) + gigabytes * link.pricePerGb;
        to.price = std::round(price * PRICE_DECIMALS) / PRICE_DECIMALS;
    }
}

void
DescribePairs(SummaryVisitor& v, std::string_view kind, std::map<NodePair, PairTraffic>& traffic)
{
    std::vector<NodePair> pairs;
    for (const auto& entry : traffic)
    {
        pairs.push_back(entry.first);
    }
    v.Pairs(kind, pairs, [&](const NodePair& ends, std::size_t) {
        auto& p = traffic[ends];
        v.Group(
            {ends.second, "", "each pair appears once, in alphabetical order"},
            InFile::ALWAYS,
            [&] {
                v.Field({"bytes_there", "bytes", "bytes from the first to the second"},
                        p.bytesThere);
                v.Field({"bytes_back", "bytes", "bytes from the second to the first"}, p.bytesBack);
                v.Field({"price", "US dollars", "price of both directions, if there is one"},
                        p.price);
            });
    });
}

} // namespace

Traffic
MakeTraffic(const std::vector<LinkLoad>& links, std::uint64_t requests)
{
    Traffic traffic;
    PairTraffic all;
    for (const auto& link : links)
    {
        Add(link, false, all);
        if (link.bytes[0] + link.bytes[1] > 0)
        {
            Add(link, false, traffic.links[link.ends]);
        }
        const auto& [from, to] = link.sites;
        if (!from.empty() && !to.empty() && from != to)
        {
            Add(link, to < from, traffic.sites[MakeNodePair(from, to)]);
        }
    }
    traffic.bytes = all.bytesThere + all.bytesBack;
    traffic.price = all.price;
    for (const auto& [ends, pair] : traffic.sites)
    {
        traffic.bytesBetweenSites += pair.bytesThere + pair.bytesBack;
    }
    if (requests > 0)
    {
        traffic.bytesBetweenSitesPerRequest = (traffic.bytesBetweenSites + requests / 2) / requests;
        const auto price = all.price.value_or(0) * MILLION / static_cast<double>(requests);
        traffic.pricePerMillionRequests = std::round(price * MILLION) / MILLION; // six decimals
    }
    return traffic;
}

void
Describe(SummaryVisitor& v, Traffic& t)
{
    const auto withSites = OnlyIf(!t.sites.empty());
    v.Field({"bytes", "bytes", "total over all links, counted like `ip_bytes`"}, t.bytes);
    v.Field({"bytes_between_sites",
             "bytes",
             "traffic between sites; present only with [sites](scenarios.md)"},
            t.bytesBetweenSites,
            withSites);
    v.Field(
        {"bytes_between_sites_per_request", "bytes", "traffic between sites per measured request"},
        t.bytesBetweenSitesPerRequest,
        withSites);
    v.Field({"price",
             "US dollars",
             "price of the traffic; present only if a link has a `price_per_gb`"},
            t.price);
    v.Field(
        {"price_per_million_requests", "US dollars", "price of the traffic per million requests"},
        t.pricePerMillionRequests,
        OnlyIf(t.price.has_value()));
    v.Group({"links"}, InFile::ALWAYS, [&] { DescribePairs(v, "<node>", t.links); });
    v.Group({"sites"}, withSites, [&] { DescribePairs(v, "<site>", t.sites); });
}

} // namespace etcdlab
