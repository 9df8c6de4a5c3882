// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/metric-words.h"

#include "analysis/results/headline.h"

#include <sstream>

namespace etcdlab
{

namespace
{

/// @param statistic as in summary.json: "mean", "p99"
void
SayLatency(const std::string& noun, const std::string& statistic, MetricWords& words)
{
    const auto nouns = noun + "s";
    if (statistic == "mean")
    {
        words.subject = "A " + noun + " takes";
        words.requests = nouns;
    }
    else if (statistic == "min" || statistic == "max")
    {
        const std::string which = statistic == "min" ? "the fastest " : "the slowest ";
        words.subject = Capitalized(which) + noun + " takes";
        words.requests = which + nouns;
    }
    else
    {
        words.subject = statistic.substr(1) + " % of " + nouns + " are done within";
        words.requests = nouns + " (" + statistic + ")";
    }
    words.unit = "ms";
}

} // namespace

MetricWords::MetricWords(const SweepView& view)
    : subject(view.sweep.metrics[view.metric] + " is")
{
    static const std::map<std::string, std::string> NOUNS = {
        {"put", "write"},
        {"linearizable_range", "read"},
        {"serializable_range", "serializable read"}};
    static const std::map<std::string, std::pair<std::string, std::string>> FIGURES = {
        {"/throughput_per_s", {"The cluster answers", "requests a second"}},
        {"/unavailable/writes/longest_ms", {"Writes stop for", "ms"}},
        {"/unavailable/all/longest_ms", {"Answers stop for", "ms"}}};
    const auto path = view.sweep.paths.empty() ? "" : view.sweep.paths[view.metric];
    std::vector<std::string> keys;
    std::istringstream text(path);
    for (std::string key; std::getline(text, key, '/');)
    {
        keys.push_back(key);
    }
    if (const auto figure = FIGURES.find(path); figure != FIGURES.end())
    {
        std::tie(subject, unit) = figure->second;
    }
    else if (path.starts_with("/latency_ms/") && keys.size() == 5 && keys[3] == "all" &&
             keys[4] != "count" && !keys[4].empty())
    {
        SayLatency(
            NOUNS.contains(keys[2]) ? NOUNS.at(keys[2]) : keys[2] + " request", keys[4], *this);
    }
}

std::string
MetricWords::Amount(double value) const
{
    return ThreeDigits(value) + (unit.empty() ? "" : " " + unit);
}

std::string
MetricWords::Span(double least, double most) const
{
    return (Amount(least) == Amount(most) ? "" : ThreeDigits(least) + " to ") + Amount(most);
}

} // namespace etcdlab
