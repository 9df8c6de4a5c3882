// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/leader-words.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/variant-table.h"

#include <boost/range/adaptor/reversed.hpp>

#include <algorithm>

namespace etcdlab::report
{

std::string
LeadersSentence(const std::string& clause, const LeaderLatencies& latencies)
{
    double sum = 0;
    std::vector<std::pair<std::string, std::string>>
        groups; // Latencies as shown, and their leaders.
    for (const auto& [ms, leader] : latencies)
    {
        sum += ms;
        if (!groups.empty() && groups.back().first == SpokenMs(ms))
        {
            groups.back().second += " or " + leader;
        }
        else
        {
            groups.emplace_back(SpokenMs(ms), leader);
        }
    }
    const auto mean =
        Capitalized(clause) + " " + SpokenMs(sum / static_cast<double>(latencies.size()));
    if (groups.size() == 1)
    {
        return mean + " with any leader.";
    }
    const auto first = fmt::format("{} if {} leads", groups.front().first, groups.front().second);
    const auto further = [&groups](std::size_t i) {
        return fmt::format("{} if {} does", groups[i].first, groups[i].second);
    };
    switch (groups.size())
    {
    case 2:
        return fmt::format("{}: {}, and {}.", mean, first, further(1));
    case 3:
        return fmt::format("{}: {}, {}, and {}.", mean, first, further(1), further(2));
    default:
        return fmt::format("{}: from {} to {}.", mean, first, further(groups.size() - 1));
    }
}

std::string
LeadersSentence(const Summary& run)
{
    for (const char* name : {"write_mean_ms", "read_mean_ms"})
    {
        LeaderLatencies latencies;
        for (const auto& [leader, equivalent, metrics] : run.facts.leaders)
        {
            if (!metrics.contains(name))
            {
                continue;
            }
            latencies.emplace_back(metrics.at(name).value, leader);
            for (const auto& other : equivalent)
            {
                latencies.emplace_back(metrics.at(name).value, other);
            }
        }
        if (!latencies.empty())
        {
            std::ranges::sort(latencies);
            return LeadersSentence(study::MetricNamed(name).clause, latencies);
        }
    }
    return "";
}

Part
LeadersTable(const Summary& run)
{
    if (run.facts.leaders.empty())
    {
        return {};
    }
    std::vector<study::Contender> all = {{"mean", "", {{0, study::ReadingsOf(run)}}}};
    const auto byLeader = study::RunsByLeader(all.front().runs);
    for (const auto& each : boost::adaptors::reverse(run.facts.leaders))
    {
        auto names = each.equivalent;
        names.insert(names.begin(), each.leader);
        all.push_back({output::Join(names, ", "), "", byLeader.at(each.leader)});
    }
    Rows rows = {{"Leader"}};
    std::ranges::transform(all, std::back_inserter(rows[0]), &study::Contender::name);
    for (const auto& metric : ShownMetrics({all.front()}, {}, false))
    {
        auto& row = rows.emplace_back(1, AsShownWith(metric, all).label);
        for (const auto& each : all)
        {
            row.push_back(MetricCell(metric, each.runs));
        }
    }
    return Indented(ColumnsPart(rows));
}

} // namespace etcdlab::report
