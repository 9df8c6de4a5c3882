// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/timeline-picture.h"

#include "analysis/output/text.h"
#include "analysis/results/text.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

/// With labels and totals, a row then fits into about 100 columns.
constexpr std::int64_t MOST_CELLS = 40;
constexpr std::int64_t CELLS_PER_TICK = 10;

/// "cut off for 45 s", or "cut off at the end". Empty if no period passes the filter.
std::string
RowTotal(const std::string& state, const Timeline& timeline, const PeriodFilter& passes)
{
    const auto periods = JoinedPeriods(timeline, passes);
    return periods.empty()        ? ""
           : IsDownAtEnd(periods) ? state + " at the end"
                                  : state + " for " + SpokenTime(TotalLength(WindowsOf(periods)));
}

TimelineRow
ClientRow(std::string label, const Timeline& timeline)
{
    const auto isDown = [](const Period& period) {
        return period.reason == OutageReason::NOT_RUNNING;
    };
    const std::vector totals = {RowTotal("down", timeline, isDown),
                                RowTotal("unavailable", OwnOutages(timeline), {}),
                                RowTotal(OwnOutages(timeline).empty() ? "partly cut off" : "partly",
                                         timeline,
                                         [](const Period& period) { return period.share > 0; })};
    return {std::move(label), timeline, output::Join(totals, ", ")};
}

/// The shortest round time with which the cells cover a span.
Duration
CellLength(Duration span)
{
    for (Duration tenth = std::chrono::microseconds(10);; tenth *= 10)
    {
        for (const auto tenths : {10, 15, 20, 30, 40, 50, 60, 80})
        {
            if (tenths * tenth * MOST_CELLS >= span)
            {
                return tenths * tenth;
            }
        }
    }
}

const char*
CellOf(const Timeline& timeline, Window time)
{
    double share = 1;
    for (const auto& period : timeline)
    {
        if (period.time.start < time.end && (period.time.end > time.start || period.downAtEnd))
        {
            share = std::min(share, period.share);
        }
    }
    return share == 0 ? "·" : share < 1 ? "▒" : "█";
}

} // namespace

std::vector<TimelineRow>
TimelineRows(const Timelines& timelines)
{
    std::vector<TimelineRow> rows = {
        {"Quorum", timelines.quorum, RowTotal("none", timelines.quorum, {})},
        {"Commit", timelines.commit, RowTotal("none", timelines.commit, {})}};
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        rows.push_back(ClientRow("API server " + name, timeline));
    }
    for (const auto& [site, timeline] : timelines.kubelets)
    {
        rows.push_back(
            ClientRow(site == UNPLACED_KUBELETS ? "Kubelets" : "Kubelets in " + site, timeline));
    }
    const auto isTrue = [](const TimelineRow& row) { return row.periods.empty(); };
    return std::ranges::all_of(rows, isTrue) ? std::vector<TimelineRow>() : rows;
}

Part
TimelinePicture(const Timelines& timelines, Duration zero)
{
    const auto rows = TimelineRows(timelines);
    if (rows.empty())
    {
        return {};
    }
    const auto span = timelines.end - zero;
    const auto cell = CellLength(span);
    const auto cells = std::max<std::int64_t>(1, (span + cell - Duration{1}) / cell);
    const auto width =
        std::ranges::max(rows, {}, [](const auto& row) { return row.label.size(); }).label.size();
    std::string text = fmt::format("  {:{}}  0 s", "", width);
    for (std::int64_t tick = CELLS_PER_TICK; tick <= cells; tick += CELLS_PER_TICK)
    {
        text.resize(width + 4 + static_cast<std::size_t>(tick), ' ');
        text += TrimmedNumber(ToSeconds(tick * cell), 3);
    }
    for (const auto& [label, periods, totals] : rows)
    {
        text += fmt::format("\n  {:{}}  ", label, width);
        for (std::int64_t i = 0; i < cells; ++i)
        {
            text += CellOf(periods, {zero + i * cell, zero + (i + 1) * cell});
        }
        text += totals.empty() ? "" : "  " + totals;
    }
    return output::PreformattedPart(text + "\n");
}

} // namespace etcdlab::report
