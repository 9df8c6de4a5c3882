// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/variant-table.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <array>
#include <cmath>

namespace etcdlab::report
{

namespace
{

constexpr std::size_t MOST_METRIC_ROWS = 10;
constexpr std::size_t MOST_METRIC_COLUMNS = 4;
constexpr std::size_t TABLE_WIDTH = 100;

bool
DiffersAmong(const study::MetricInfo& metric, const std::vector<study::Contender>& all)
{
    return std::ranges::any_of(all, [&](const study::Contender& each) {
        return study::ContrastOf(all.front().runs, each.runs, metric).tendency !=
               study::Contrast::SAME;
    });
}

/// "+61 %", "16.4 x". Small counts speak for themselves.
std::string
ChangeText(const study::Contrast& contrast)
{
    const double ratio = contrast.ratio.estimate;
    if (contrast.ratio.count == 0 || contrast.metric->least.share == 0 ||
        std::abs(ratio - 1) < 0.0005)
    {
        return "";
    }
    return ratio >= 2
               ? ThreeDigits(ratio) + " x"
               : fmt::format("{:+.{}f} %", 100 * (ratio - 1), std::abs(ratio - 1) < 0.1 ? 1 : 0);
}

/// The keys that all names have, and each one's values: "leader", then "e1" and "e2". Other names stay whole.
std::vector<std::string>
VariantHeadings(const std::vector<study::Contender>& all)
{
    std::vector<std::string> headings = {all.front().keys};
    std::ranges::transform(all, std::back_inserter(headings), [](const auto& each) {
        return each.keys.empty() ? each.name : each.values;
    });
    return headings;
}

/// @return the outcome of a metric that takes part in the verdict; otherwise nothing
std::optional<study::Contrast::Outcome>
OutcomeIn(const study::Verdict& verdict, const study::MetricInfo& metric)
{
    const auto found = std::ranges::find(
        verdict.contrasts, metric.path, [](const auto& each) { return each.metric->path; });
    return found == verdict.contrasts.end() || verdict.kind == study::Verdict::DIFFERENT_LOADS
               ? std::nullopt
               : std::optional(found->outcome);
}

/// A row below the first mean latency: "46 to 127 ms".
void
AddRangesOverLeaders(const std::vector<study::Contender>& all,
                     const std::vector<study::MetricInfo>& metrics,
                     Rows& rows)
{
    const auto metric =
        std::ranges::find(metrics, study::MetricSource::LATENCY, &study::MetricInfo::source);
    if (metric == metrics.end())
    {
        return;
    }
    std::vector<std::string> row = {"  depending on the leader"};
    bool anyDepends = false;
    for (const auto& each : all)
    {
        std::vector<double> means;
        for (const auto& [leader, runs] : study::RunsByLeader(each.runs))
        {
            if (const auto mean = study::MeanIn(runs, *metric); mean && mean->IsBounded())
            {
                means.push_back(mean->value);
            }
        }
        const bool depends = means.size() > 1;
        anyDepends |= depends;
        row.push_back(
            depends ? AmountSpan(*metric, std::ranges::min(means), std::ranges::max(means)) : "");
        row.back() += all.size() > 2 && row.size() > 2 ? "  " : ""; // in place of an outcome's mark
    }
    row.resize(rows.back().size());
    if (anyDepends)
    {
        rows.insert(rows.begin() + 2 + (metric - metrics.begin()), row);
    }
}

Rows
MetricsAsRows(const std::vector<study::Contender>& all,
              const std::vector<study::MetricInfo>& metrics,
              const study::DecidingMetric& by)
{
    Rows rows = {VariantHeadings(all)};
    for (const auto& metric : metrics)
    {
        rows.push_back({AsShownWith(metric, all).label, MetricCell(metric, all.front().runs)});
    }
    for (std::size_t column = 1; column < all.size(); ++column)
    {
        const auto& runs = all[column].runs;
        const auto primary = study::VerdictOf(all.front().runs, runs);
        const auto chosen = study::VerdictOf(all.front().runs, runs, by);
        for (std::size_t i = 0; i < metrics.size(); ++i)
        {
            const auto outcome =
                OutcomeIn(by && by->path == metrics[i].path ? chosen : primary, metrics[i]);
            auto& row = rows[i + 1];
            row.push_back(MetricCell(metrics[i], runs));
            if (all.size() == 2)
            {
                row.push_back(ChangeText(study::ContrastOf(all.front().runs, runs, metrics[i])));
                row.push_back(outcome ? NameOf(*outcome) : "");
            }
            else
            {
                row.back() += std::array{" +", " -", "  ", " ?", " !"}.at(
                    outcome && !study::ReadingsIn(runs, metrics[i]).empty()
                        ? *outcome
                        : study::Contrast::SAME);
            }
        }
    }
    AddRangesOverLeaders(all, metrics, rows);
    if (all.size() == 2)
    {
        rows[0].insert(rows[0].end(), {"change", ""});
    }
    return rows;
}

Rows
VariantsAsRows(const std::vector<study::Contender>& all,
               const std::vector<study::MetricInfo>& metrics)
{
    Rows rows;
    std::ranges::transform(VariantHeadings(all), std::back_inserter(rows), [](const auto& name) {
        return std::vector{name};
    });
    for (const auto& metric : metrics)
    {
        rows[0].push_back(metric.name + (metric.group != metric_group::PHASE_LATENCY ||
                                                 AsShownWith(metric, all).label == metric.label
                                             ? ""
                                             : " (healthy)"));
        for (std::size_t i = 0; i < all.size(); ++i)
        {
            rows[i + 1].push_back(MetricCell(metric, all[i].runs));
        }
    }
    return rows;
}

/// If the table is too wide, number its headings and tighten its intervals. @return a line for each number
std::string
FitIntoWidth(Rows& rows, const std::vector<study::Contender>& all)
{
    constexpr std::size_t INDENT = 2;
    std::size_t width = 0;
    output::MapLines(AlignedColumns(rows, 1), [&width](const std::string& line) {
        width = std::max(width, INDENT + ScreenWidth(line));
        return line;
    });
    std::string legend;
    for (std::size_t i = 0; width > TABLE_WIDTH && i < all.size(); ++i)
    {
        for (auto& row : rows)
        {
            boost::replace_first(row[i + 1], " ± ", "±");
        }
        rows[0][0] = "";
        rows[0][i + 1] = fmt::format("[{}]", i + 1);
        legend += fmt::format("  [{}] {}\n", i + 1, all[i].name);
    }
    return legend;
}

} // namespace

std::vector<study::MetricInfo>
ShownMetrics(const std::vector<study::Contender>& all,
             const study::DecidingMetric& by,
             bool details)
{
    const auto variants = RunsOfAll(all);
    auto metrics = study::MetricTable();
    std::erase_if(metrics, [&](const study::MetricInfo& metric) {
        const bool showsZero = details || (metric.group == metric_group::KUBERNETES &&
                                           metric.use == study::MetricUse::CONTEXT);
        const bool occurs = std::ranges::any_of(variants, [&](const study::Runs* runs) {
            return std::ranges::any_of(study::ReadingsIn(*runs, metric), [&](const auto& each) {
                return !each.standsIn && (showsZero || each.value + each.severity != 0);
            });
        });
        return !occurs || (!details && (metric.use == study::MetricUse::DETAIL ||
                                        !study::IsInScope(metric, variants) ||
                                        (metric.source == study::MetricSource::EXACT &&
                                         metric.moreIsBetter && !DiffersAmong(metric, all))));
    });
    const auto most = all.size() > MOST_SIDE_BY_SIDE ? MOST_METRIC_COLUMNS : MOST_METRIC_ROWS;
    for (auto i = metrics.size(); !details && i-- > 0 && metrics.size() > most;)
    {
        if (!DiffersAmong(metrics[i], all) &&
            (metrics[i].use == study::MetricUse::PRIMARY || all.size() > MOST_SIDE_BY_SIDE))
        {
            metrics.erase(metrics.begin() + static_cast<std::ptrdiff_t>(i));
        }
    }
    if (!details && all.size() > MOST_SIDE_BY_SIDE)
    {
        metrics.resize(std::min(metrics.size(), most));
    }
    const auto add = [&metrics](const study::MetricInfo& metric) {
        if (std::ranges::count(metrics, metric.path, &study::MetricInfo::path) == 0)
        {
            metrics.push_back(metric);
        }
    };
    for (const auto* runs : variants)
    {
        std::ranges::for_each(runs->begin()->second.registered, add);
    }
    if (by)
    {
        add(*by);
    }
    return metrics;
}

Part
VariantTable(const std::vector<study::Contender>& all,
             const std::vector<study::MetricInfo>& metrics,
             const study::DecidingMetric& by)
{
    const auto seeds = all.front().runs.size();
    const bool hasLeaders = std::ranges::any_of(all, [](const study::Contender& each) {
        return !each.runs.begin()->second.facts.leaders.empty();
    });
    std::string means = hasLeaders ? "  Means over all leaders.\n" : "";
    if (seeds > 1)
    {
        means = fmt::format("  Means over {}{} seeds, with 95 % confidence intervals.\n",
                            hasLeaders ? "all leaders and " : "",
                            seeds);
    }
    if (all.size() > MOST_SIDE_BY_SIDE)
    {
        return Indented(ColumnsPart(VariantsAsRows(all, metrics), 1, means));
    }
    auto rows = MetricsAsRows(all, metrics, by);
    const auto legend = FitIntoWidth(rows, all);
    const auto* marks =
        all.size() > 2 ? "  Against the first: + better, - worse, ? unresolved, ! not comparable.\n"
                       : "";
    return Indented(ColumnsPart(rows, 1, legend + marks + means));
}

} // namespace etcdlab::report
