// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/link-traffic.h"

#include <algorithm>
#include <tuple>

namespace etcdlab
{

std::vector<LinkTraffic>
CollectLinks(const Wan& wan)
{
    std::vector<LinkTraffic> all;
    for (const auto& [ends, link] : wan.Links())
    {
        const auto& there = link->GetCount(0);
        const auto& back = link->GetCount(1);
        all.push_back({ends.first, ends.second, there.packets, there.bytes});
        all.push_back({ends.second, ends.first, back.packets, back.bytes});
    }
    std::sort(all.begin(), all.end(), [](const LinkTraffic& a, const LinkTraffic& b) {
        return std::tie(a.from, a.to) < std::tie(b.from, b.to);
    });
    return all;
}

std::vector<LinkLoad>
CollectLoad(const Scenario& scenario, const Wan& wan)
{
    std::vector<LinkLoad> all;
    const auto& topology = scenario.topology;
    for (const auto& [ends, link] : wan.Links())
    {
        all.push_back({.ends = ends,
                       .sites = {topology.SiteOf(ends.first), topology.SiteOf(ends.second)},
                       .bytes = {link->GetCount(0).bytes, link->GetCount(1).bytes},
                       .pricePerGb = link->config.pricePerGb});
    }
    return all;
}

std::vector<LinkLoad>
CollectLoad(const Scenario& scenario, const Wan& wan, const std::vector<LinkLoad>& before)
{
    auto all = CollectLoad(scenario, wan);
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        for (const std::size_t direction : {0, 1})
        {
            auto& bytes = all[i].bytes[direction];
            bytes -= before.empty() ? bytes : before[i].bytes[direction];
        }
    }
    return all;
}

void
CollectLines(const Wan& wan, Duration end, RunResult& result)
{
    for (const auto& [ends, line] : wan.Lines())
    {
        for (const std::size_t direction : {0, 1})
        {
            AddLineUse(line->config, direction, line->meters[direction].HistoryUntil(end), result);
        }
    }
}

} // namespace etcdlab
