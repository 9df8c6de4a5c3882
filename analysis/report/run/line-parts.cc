// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/line-parts.h"

#include "analysis/output/charts.h"
#include "analysis/output/text.h"
#include "analysis/study/compare/figures.h"

#include <algorithm>
#include <cmath>
#include <set>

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
    Rows rows = {{"link", "traffic", "busy %", "mean queue ms", "max queue ms", "dropped packets"}};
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
    const auto zero = run.Zero();
    for (const auto& sample : run.lines)
    {
        if (sample.line == line)
        {
            chart.Series(sample.traffic)
                .points.emplace_back(ToSeconds(sample.time - zero), value(sample));
        }
    }
    return ScreenOnly(ChartPart(chart));
}

std::string
CongestionSentence(const LineUse& line)
{
    // The mean over the run hides a line that was full for only a part of it.
    const bool partly =
        line.all.utilization < SATURATED && line.saturated >= std::chrono::seconds(1);
    const auto load = line.OfRequests();
    const auto drops = output::Grouped(std::to_string(load.dropped));
    return fmt::format(
        "{} was {} % busy over the run{}, so the cluster's packets waited in its queue "
        "for {} on average and up to {}, behind {}{}.",
        Capitalized(LineText(line.Name())),
        BusyPercent(line.all.utilization),
        partly ? ", and saturated for " + SpokenTime(line.saturated) : "",
        SpokenTime(load.meanWait),
        SpokenTime(load.longestWait),
        TrafficClassText(line.waitedBehind),
        load.dropped == 0   ? ""
        : load.dropped == 1 ? ", and one was dropped"
                            : ", and " + drops + " were dropped");
}

/// About a line whose packets waited longer than requests took.
std::vector<std::string>
BypassSentences(const Summary& run)
{
    const auto mean = study::Subject{study::Subject::REQUESTS}.Mean(run);
    const auto wait = [](const LineUse* line) { return line->OfRequests().meanWait; };
    const auto* slowest = std::ranges::max(LinesByUse(run.facts), {}, wait);
    const bool mayCarryOnlyKubelets = run.kubernetes && !slowest->traffic.contains("raft");
    return !mean || run.failed >= run.ok || mayCarryOnlyKubelets ||
                   Milliseconds(wait(slowest)) <= *mean
               ? std::vector<std::string>()
               : std::vector<std::string>{
                     CongestionSentence(*slowest),
                     "Most requests did not wait for these packets, but a quorum without the "
                     "members behind this queue can be slower."};
}

std::string
TraceSentence(const RunFacts& facts)
{
    std::set<std::string> links;
    TraceExtremes worst;
    for (const auto& [name, line] : facts.lines)
    {
        if (line.trace)
        {
            links.insert(std::min(line.from, line.to) + "-" + std::max(line.from, line.to));
            worst.Add(*line.trace);
        }
    }
    std::vector<std::string> values = {
        worst.rtt > Duration{0} ? "RTT reached " + SpokenTime(worst.rtt) : "",
        worst.loss > 0 ? "loss reached " + TrimmedNumber(100 * worst.loss, 2) + " %" : "",
        worst.bitsPerSecond > 0
            ? "the lowest rate above 0 was " + Format(DataRate{worst.bitsPerSecond})
            : ""};
    std::erase(values, "");
    return values.empty()
               ? ""
               : fmt::format("{}, in which {}.",
                             links.size() == 1
                                 ? "The link " + *links.begin() + " followed a trace"
                                 : std::to_string(links.size()) + " links followed traces",
                             SpokenList(values));
}

} // namespace

std::vector<std::string>
LineSentences(const Summary& run)
{
    const auto& facts = run.facts;
    if (facts.lines.empty())
    {
        return {};
    }
    const auto congested = facts.lines.find(facts.congestedLine);
    auto sentences = congested == facts.lines.end()
                         ? BypassSentences(run)
                         : std::vector{CongestionSentence(congested->second)};
    sentences.insert(sentences.begin(), TraceSentence(facts));
    return sentences;
}

std::string
BackgroundText(const RunFacts& facts)
{
    if (facts.lines.empty())
    {
        return "";
    }
    const auto& line = *std::ranges::max(
        LinesByUse(facts), {}, [](const LineUse* each) { return each->OfBackground().bytes; });
    if (!line.backgroundStart && !line.backgroundEnd)
    {
        return "";
    }
    return fmt::format(
        "{} MB on {}, from {} {}",
        ThreeDigits(static_cast<double>(line.OfBackground().bytes) / 1e6),
        line.Name(),
        line.backgroundStart ? output::SecondsText(*line.backgroundStart, 1) : "the start",
        line.backgroundEnd
            ? "to " + output::SecondsText(*line.backgroundEnd, 1) + " of the measured load"
            : "of the measured load to its end");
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
    rows[0][0] = lines.size() < run.facts.lines.size() ? "busiest links" : rows[0][0];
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
    Section section{"Shared links",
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
