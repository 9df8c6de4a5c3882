// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/timeline-picture.h"

#include "analysis/output/text.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/report/run/finding-words.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/report/run/run-clock.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/phases.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace etcdlab::report
{

namespace
{

/// With labels and totals, a row then fits into about 100 columns.
constexpr std::int64_t MOST_CELLS = 40;
constexpr std::int64_t CELLS_PER_TICK = 10;

struct TimelineRow
{
    enum Kind
    {
        QUORUM,
        COMMIT,
        API_SERVER,
        KUBELETS,
        ONE_CLUSTER,
        REQUESTS,
        CONTROLLERS
    };

    Kind kind;
    std::string label;              //!< For a terminal: "Commit".
    std::string title;              //!< Where there is room: "A leader can commit".
    Timeline periods;               //!< Only the kinds up to KUBELETS have reasons.
    std::string totals;             //!< "except for 45 s"
    Duration end = Duration::max(); //!< Requests end with their measurement.
    std::string node = {};          //!< Of an API server.
};

/// "cut off for 45 s", or "cut off for 2 s and from 30 s on". Empty if no period passes the filter.
std::string
RowTotal(const std::string& state,
         const Timeline& timeline,
         Duration zero,
         const PeriodFilter& passes = {})
{
    auto ended = JoinedPeriods(timeline, passes);
    std::string last;
    if (IsDownAtEnd(ended))
    {
        last = "from " + output::SecondsText(ended.back().time.start - zero, 1) + " on";
        ended.pop_back();
    }
    const auto times = output::Join(
        std::vector{ended.empty() ? "" : "for " + SpokenTime(TotalLength(WindowsOf(ended))), last},
        " and ");
    return times.empty() ? "" : state + " " + times;
}

TimelineRow
ClientRow(TimelineRow::Kind kind, const std::string& label, const Timeline& timeline, Duration zero)
{
    const auto isDown = [](const Period& period) {
        return period.reason == OutageReason::NOT_RUNNING && !period.isAbsence;
    };
    const auto isAbsent = [](const Period& period) { return period.isAbsence; };
    const std::vector totals = {RowTotal("absent", timeline, zero, isAbsent),
                                RowTotal("down", timeline, zero, isDown),
                                RowTotal("unavailable", OwnOutages(timeline), zero),
                                RowTotal(OwnOutages(timeline).empty() ? "partly cut off" : "partly",
                                         timeline,
                                         zero,
                                         [](const Period& period) { return period.share > 0; })};
    return {kind, label, label + " can reach it", timeline, output::Join(totals, ", ")};
}

std::vector<TimelineRow>
StateRows(const Timelines& timelines, Duration zero)
{
    std::vector<TimelineRow> rows = {{TimelineRow::QUORUM,
                                      "Quorum",
                                      "A quorum can communicate",
                                      timelines.quorum,
                                      RowTotal("except", timelines.quorum, zero)},
                                     {TimelineRow::COMMIT,
                                      "Commit",
                                      "A leader can commit",
                                      timelines.commit,
                                      RowTotal("except", timelines.commit, zero)}};
    if (timelines.isInferred)
    {
        rows.erase(rows.begin());
    }
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        rows.push_back(ClientRow(TimelineRow::API_SERVER, "API server " + name, timeline, zero));
        rows.back().node = name;
    }
    for (const auto& [site, timeline] : timelines.kubelets)
    {
        rows.push_back(ClientRow(TimelineRow::KUBELETS,
                                 site == UNPLACED_KUBELETS ? "Kubelets" : "Kubelets in " + site,
                                 timeline,
                                 zero));
    }
    Timeline split;
    for (const auto& time : timelines.twoClusters)
    {
        split.push_back({.time = time, .downAtEnd = time.end >= timelines.end});
    }
    if (!split.empty())
    {
        rows.push_back({TimelineRow::ONE_CLUSTER,
                        "One cluster",
                        "Only one cluster commits",
                        split,
                        RowTotal("except", split, zero)});
    }
    return rows;
}

TimelineRow
RequestsRow(const RunFacts& facts)
{
    const auto& clients = facts.clients.value();
    Timeline periods;
    auto end = clients.end;
    for (const auto& bad : clients.periods)
    {
        periods.push_back({.time = bad.time, .share = 1 - bad.share});
        end = std::max(end, bad.time.end);
    }
    return {TimelineRow::REQUESTS,
            "Bad requests",
            "Requests failed or took over " + SpokenTime(clients.deadline),
            periods,
            (periods.empty() ? "none" : BadSecondsText(facts)) +
                (clients.unsentTime > Duration{0}
                     ? ", " + SpokenTime(clients.unsentTime) + " of the load not sent"
                     : ""),
            end};
}

TimelineRow
ControllersRow(const Summary& run)
{
    const auto begin = KubernetesBegin(run);
    Timeline periods;
    for (const auto& lost : run.kubernetes->lostLocks)
    {
        if (lost.component == kube::KUBE_CONTROLLER_MANAGER && lost.end > Duration{0})
        {
            periods.push_back(
                {.time = {begin + std::max(lost.start, Duration{0}), begin + lost.end},
                 .downAtEnd = !lost.regained});
        }
    }
    return {TimelineRow::CONTROLLERS,
            "Controllers",
            "Kubernetes controllers run",
            periods,
            RowTotal("except", periods, ClockZero(run.facts, {}))};
}

/// Empty if the run has no timelines.
std::vector<TimelineRow>
TimelineRows(const Summary& run)
{
    auto rows = run.facts.timelines ? StateRows(*run.facts.timelines, ClockZero(run.facts, {}))
                                    : std::vector<TimelineRow>();
    if (run.facts.clients && run.facts.clients->end > Duration{0}) // Kubernetes may have no probe.
    {
        rows.push_back(RequestsRow(run.facts));
    }
    if (run.facts.clients && run.kubernetes)
    {
        rows.push_back(ControllersRow(run));
    }
    return rows;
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
CellOf(const TimelineRow& row, Window time)
{
    if (time.start >= row.end)
    {
        return " ";
    }
    double share = 1;
    for (const auto& period : row.periods)
    {
        if (period.time.start < time.end && (period.time.end > time.start || period.downAtEnd))
        {
            share = std::min(share, period.share);
        }
    }
    if (row.kind == TimelineRow::REQUESTS)
    {
        static constexpr std::array HEIGHTS = {"_", "▁", "▂", "▃", "▄", "▅", "▆", "▇"};
        return HEIGHTS.at(
            static_cast<std::size_t>(std::ceil(std::min(1 - share, 1.0) * (HEIGHTS.size() - 1))));
    }
    return share == 0 ? "·" : share < 1 ? "▒" : "█";
}

} // namespace

bool
WasDisturbed(const Summary& run)
{
    const auto clients = run.facts.clients.value_or(ClientView());
    return clients.bad > clients.badWhileHealthy ||
           std::ranges::any_of(TimelineRows(run), [](const auto& row) {
               return row.kind != TimelineRow::REQUESTS && !row.periods.empty();
           });
}

Part
TimelinePicture(const Summary& run)
{
    if (!WasDisturbed(run))
    {
        return {};
    }
    const auto rows = TimelineRows(run);
    const auto zero = ClockZero(run.facts, {});
    const auto span = ClockEnd(run.facts) - zero;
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
    for (const auto& row : rows)
    {
        text += fmt::format("\n  {:{}}  ", row.label, width);
        for (std::int64_t i = 0; i < cells; ++i)
        {
            text += CellOf(row, {zero + i * cell, zero + (i + 1) * cell});
        }
        text += row.totals.empty() ? "" : "  " + row.totals;
    }
    const bool isInferred = run.facts.timelines && run.facts.timelines->isInferred;
    return output::PreformattedPart(
        text + (isInferred ? "\n  The outages are inferred from gaps between successful requests.\n"
                           : "\n"));
}

nlohmann::ordered_json
TimelineJson(const Summary& run, const std::string& name)
{
    using Json = nlohmann::ordered_json;
    static constexpr std::array KINDS = {
        "quorum", "commit", "api-server", "kubelets", "one-cluster", "requests", "controllers"};
    const auto zero = ClockZero(run.facts, {});
    const auto end = ClockEnd(run.facts);
    const auto span = [&](Window time, Json fields) {
        fields["from"] = ChartMs(std::min(time.start, end) - zero);
        fields["to"] = ChartMs(std::min(time.end, end) - zero);
        return fields;
    };
    Json json = {{"name", name},
                 {"until", ChartMs(end - zero)},
                 {"disturbed", WasDisturbed(run)},
                 {"faults", Json::array()},
                 {"leaders", Json::array()},
                 {"rows", Json::array()}};
    for (const auto& fault : EffectiveFaults(run))
    {
        json["faults"].push_back(
            span(TimeInEffect(fault, run.facts), {{"says", FaultsClause(run, {fault})}}));
    }
    for (const auto& reign : run.facts.outcomes.value_or(Outcomes{}).reigns)
    {
        json["leaders"].push_back(span(reign.time, {{"says", reign.leader}}));
    }
    for (const auto& row : TimelineRows(run))
    {
        auto periods = Json::array();
        for (const auto& period : row.periods)
        {
            periods.push_back(span({period.time.start, period.downAtEnd ? end : period.time.end},
                                   {{"share", period.share}, {"down_at_end", period.downAtEnd}}));
            if (row.kind <= TimelineRow::KUBELETS)
            {
                periods.back()["reason"] = NameOf(period.reason);
            }
        }
        json["rows"].push_back({{"kind", KINDS.at(row.kind)},
                                {"label", row.label},
                                {"title", row.title},
                                {"until", ChartMs(std::min(row.end, end) - zero)},
                                {"totals", row.totals.empty() ? "always" : row.totals},
                                {"periods", periods}});
        if (!row.node.empty())
        {
            json["rows"].back()["node"] = row.node;
        }
    }
    return json;
}

} // namespace etcdlab::report
