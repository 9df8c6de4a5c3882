// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/line-parts.h"

#include "analysis/output/charts.h"
#include "analysis/output/text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

std::string
BusyPercent(double share)
{
    return TrimmedNumber(100 * share, share < 0.1 ? 1 : 0);
}

/// The congested line comes first.
std::vector<const LineUse*>
LinesByUse(const RunFacts& facts)
{
    std::vector<const LineUse*> lines;
    lines.reserve(facts.lines.size());
    for (const auto& [name, line] : facts.lines)
    {
        lines.push_back(&line);
    }
    std::ranges::stable_sort(lines, std::greater(), [&facts](const LineUse* line) {
        return std::pair(line->Name() == facts.congestedLine, line->all.utilization);
    });
    return lines;
}

Rows
LineRows(const std::vector<const LineUse*>& lines)
{
    Rows rows = {{"line", "traffic", "busy %", "mean queue ms", "max queue ms", "dropped packets"}};
    for (const auto* line : lines)
    {
        auto name = line->Name();
        for (const char* traffic : TRAFFIC_CLASS_NAMES)
        {
            if (const auto found = line->traffic.find(traffic); found != line->traffic.end())
            {
                const auto& load = found->second;
                rows.push_back({std::exchange(name, ""),
                                traffic,
                                FixedNumber(100 * load.utilization, 1),
                                FixedNumber(Milliseconds(load.meanWait), 1),
                                FixedNumber(Milliseconds(load.longestWait), 1),
                                std::to_string(load.dropped)});
            }
        }
    }
    return rows;
}

template <class Value>
Part
LineChart(const ReportedRun& run, const std::string& line, Chart chart, Value value)
{
    chart.title += " of " + LineText(line);
    chart.x = "time, s";
    for (const auto& sample : run.lines)
    {
        if (sample.line == line)
        {
            chart.Series(sample.traffic).points.emplace_back(ToSeconds(sample.time), value(sample));
        }
    }
    return ScreenOnly(ChartPart(chart));
}

} // namespace

std::string
CongestionSentence(const Summary& run)
{
    const auto found = run.facts.lines.find(run.facts.congestedLine);
    if (found == run.facts.lines.end())
    {
        return "";
    }
    const auto& [name, line] = *found;
    const auto load = line.OfRequests();
    const auto drops = output::Grouped(std::to_string(load.dropped));
    return fmt::format(
        "{} was {} % busy over the run. The cluster's packets waited in its queue for "
        "{} on average and up to {}, behind {}{}.",
        Capitalized(LineText(name)),
        BusyPercent(line.all.utilization),
        SpokenTime(load.meanWait),
        SpokenTime(load.longestWait),
        TrafficClassText(line.waitedBehind),
        load.dropped == 0   ? ""
        : load.dropped == 1 ? ", and one was dropped"
                            : ", and " + drops + " were dropped");
}

Part
BusiestLines(const Summary& run)
{
    constexpr std::size_t MOST_LINES = 4;
    constexpr double IDLE = 0.01;
    auto lines = LinesByUse(run.facts);
    std::erase_if(lines, [&run](const LineUse* line) {
        return line->all.utilization < IDLE && line->Name() != run.facts.congestedLine;
    });
    lines.resize(std::min(lines.size(), MOST_LINES));
    auto rows = LineRows(lines);
    rows[0][0] = lines.size() < run.facts.lines.size() ? "busiest lines" : rows[0][0];
    return lines.empty() ? Part() : ColumnsPart(rows, 2);
}

Section
LinesDetail(const ReportedRun& run)
{
    const auto lines = LinesByUse(run.summary.facts);
    if (lines.empty())
    {
        return {};
    }
    const auto* busiest =
        std::ranges::max(lines, {}, [](const LineUse* line) { return line->all.utilization; });
    Section section{"Lines",
                    fmt::format("{} was {} % busy",
                                LineText(busiest->Name()),
                                BusyPercent(busiest->all.utilization)),
                    {}};
    constexpr std::size_t MOST_CHARTED = 2;
    for (std::size_t i = 0; i < std::min(lines.size(), MOST_CHARTED); ++i)
    {
        const auto add = [&](const char* title, Chart::Kind kind, const char* unit, auto value) {
            section.parts.push_back(
                LineChart(run, lines[i]->Name(), {title, kind, "", unit, {}, ""}, value));
        };
        add("Utilization", Chart::Kind::AREAS, "%", [](const LineSample& sample) {
            return 100 * sample.Utilization();
        });
        add("Longest queueing delay", Chart::Kind::LINES, "ms", [](const LineSample& sample) {
            return sample.packets == 0 ? NAN : Milliseconds(sample.longestWait);
        });
        if (lines[i]->all.dropped > 0)
        {
            add("Drops", Chart::Kind::AREAS, "packets per second", [](const LineSample& sample) {
                return static_cast<double>(sample.dropped) / ToSeconds(sample.interval);
            });
        }
    }
    section.parts.push_back(ColumnsPart(LineRows(lines), 2));
    return section;
}

} // namespace etcdlab::report
