// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/event-table.h"

#include "analysis/report/compare/comparison-report.h"
#include "analysis/results/text.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

constexpr double MEGABYTE = 1e6;

/// A figure of the outcomes, which 0.1.0 wrote only for runs with faults.
RunFigure
OfOutcomes(double (*figure)(const Outcomes&))
{
    return [figure](const Summary& run) {
        return run.facts.outcomes ? std::optional(figure(*run.facts.outcomes)) : std::nullopt;
    };
}

/// A figure that 0.1.0 never wrote.
RunFigure
AfterFirstRelease(const RunFigure& figure)
{
    return [figure](const Summary& run) {
        return run.facts.version == "0.1.0" ? std::nullopt : figure(run);
    };
}

double
StaleSeconds(const Outcomes& outcomes)
{
    const auto& reads = outcomes.serializable;
    const auto all = reads.find(ALL_MEMBERS);
    return all == reads.end() ? 0 : ToSeconds(all->second.oldest);
}

double
PeerMegabytes(const Summary& run)
{
    double bytes = 0;
    for (const auto& peer : run.facts.peers)
    {
        bytes += static_cast<double>(peer.wireBytes);
    }
    return bytes / MEGABYTE;
}

double
ClientMegabytes(const Summary& run)
{
    double bytes = 0;
    for (const auto& member : run.facts.members)
    {
        bytes += static_cast<double>(member.clientReceivedWireBytes + member.clientSentWireBytes);
    }
    return bytes / MEGABYTE;
}

const std::vector<EventFigure>&
EventFigures()
{
    static const std::vector<EventFigure> figures = {
        {"failed requests", [](const Summary& run) { return static_cast<double>(run.failed); }},
        {"writes interrupted, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.writes.Total()); }),
         true},
        {"longest interruption of writes, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.writes.Longest()); })},
        {"all requests interrupted, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.all.Total()); })},
        {"changes of the leader",
         AfterFirstRelease(
             OfOutcomes([](const Outcomes& o) { return static_cast<double>(o.leaderChanges); })),
         true},
        {"without a leader, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.leaderless); }),
         true},
        {"age of serializable reads, up to s", OfOutcomes(StaleSeconds), true},
        {"traffic between members, MB", PeerMegabytes},
        {"traffic with clients, MB", ClientMegabytes},
        {"bytes between sites per request", AfterFirstRelease([](const Summary& run) {
             return static_cast<double>(run.traffic.bytesBetweenSitesPerRequest);
         })},
        {"price per million requests, $", AfterFirstRelease([](const Summary& run) {
             return run.traffic.pricePerMillionRequests;
         })}};
    return figures;
}

} // namespace

std::vector<EventFigure>
EventFiguresOf(const std::vector<Summary>& runs)
{
    std::vector<EventFigure> occurring;
    for (const auto& figure : EventFigures())
    {
        if (std::any_of(runs.begin(), runs.end(), [&figure](const Summary& run) {
                return figure.of(run).value_or(0) != 0;
            }))
        {
            occurring.push_back(figure);
        }
    }
    return occurring;
}

std::vector<std::vector<std::string>>
EventTable(const std::vector<Summary>& runs)
{
    std::vector<std::vector<std::string>> rows = {{"what happened"}};
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        rows[0].push_back(RunLabel(i));
    }
    for (const auto& figure : EventFiguresOf(runs))
    {
        auto& row = rows.emplace_back(std::vector{figure.name});
        for (const auto& run : runs)
        {
            const auto value = figure.of(run);
            row.push_back(value ? TrimmedNumber(*value, 3) : "-");
        }
    }
    return rows.size() > 1 ? rows : std::vector<std::vector<std::string>>{};
}

} // namespace etcdlab::study
