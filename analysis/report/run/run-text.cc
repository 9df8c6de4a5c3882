// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-text.h"

#include "analysis/output/text.h"
#include "analysis/report/run/outage-words.h"
#include "analysis/report/run/run-headline.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/load-begin.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/text.h"
#include "analysis/study/compare/figures.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdlab::report
{

namespace
{

/// Lists of what happened again and again show so many.
constexpr std::size_t MOST_LISTED = 3;

std::string
Seconds(Duration time)
{
    return TrimmedNumber(ToSeconds(time), 3) + " s";
}

std::string
Times(std::uint64_t count)
{
    return count == 1 ? "once" : std::to_string(count) + " times";
}

/// Whether the cluster had the same leader from the first request to the last.
bool
IsSteady(const Outcomes& outcomes)
{
    return outcomes.leaderChanges == 0 && outcomes.leaderless == Duration{0};
}

std::string
DefaultsLine(const RunFacts& facts)
{
    return facts.defaults.empty() || facts.defaults == facts.version
               ? ""
               : "The scenario has the defaults of etcdlab " + facts.defaults + ".\n";
}

std::string
FreeOfChargeLine(const RunFacts& facts)
{
    return facts.freeOfCharge.empty()
               ? ""
               : Capitalized(SpokenList(facts.freeOfCharge)) + " cost the members no time here.\n";
}

std::string
UntilLine(const RunFacts& facts)
{
    if (!facts.until || !facts.until->met) // then a warning says so
    {
        return "";
    }
    const auto& [metric, within, met, requests] = *facts.until;
    return fmt::format("{} of each API server told the {} within {} %.\n",
                       SpokenCount(requests, "request"),
                       metric,
                       TrimmedNumber(100 * within, 4));
}

/// In a closed loop with a `count`, the API servers that are nearest to the leader finish first.
std::string
FullLoadLine(const Summary& run, const std::vector<RequestRecord>& requests)
{
    const auto clients = MeasuredByClient(requests);
    if (clients.size() < 2 || run.facts.offeredPerSecond || run.kubernetes ||
        !run.facts.faults.empty() || run.failed > 0)
    {
        return "";
    }
    const auto subject = study::MainSubject({run});
    auto allActive = Duration::max();
    for (const auto& own : clients)
    {
        allActive = std::min(allActive, own.back()->start);
    }
    const auto begin = ArrivalWindow(requests).start; // slower ones may still be warming up
    std::vector<Duration> latencies;
    for (const auto& request : requests)
    {
        if (request.start >= begin && request.start <= allActive && subject.Has(request.operation))
        {
            latencies.push_back(request.end - request.start);
        }
    }
    const auto together = MakeStatistics(std::move(latencies));
    constexpr double NOTICEABLE = 0.1;
    return together.count == 0 || std::abs(subject.Mean(run).value_or(0) - together.mean) <=
                                      NOTICEABLE * together.mean
               ? ""
               : fmt::format("Each API server made the same number of requests, so the faster ones "
                             "finished early. While all were active, the mean was {}; "
                             "workload.duration keeps them so.\n",
                             SpokenMs(together.mean));
}

/// "95 % intervals: put mean 54.2 to 55.8 ms, p99 88 to 93.1 ms; throughput 1490 to 1510/s"
std::string
IntervalsLine(const RunFacts& facts)
{
    constexpr std::size_t MOST_OPERATIONS = 3;
    if (!facts.intervals || facts.intervals->latency.empty() || facts.bottleneck ||
        std::ranges::any_of(facts.warnings,
                            [](const Warning& each) {
                                return each.code == "no-steady-state" ||
                                       each.code == "never-completed";
                            }) ||
        facts.intervals->latency.size() > MOST_OPERATIONS)
    {
        return "";
    }
    const auto span = [](const Bounds& bounds) {
        return output::SpanText(ThreeDigits(bounds.low), ThreeDigits(bounds.high));
    };
    const auto latencies = output::Join(facts.intervals->latency, "; ", [&](const auto& operation) {
        return fmt::format("{} mean {} ms, p99 {} ms",
                           operation.first,
                           span(operation.second.mean),
                           span(operation.second.p99));
    });
    return fmt::format(
        "95 % intervals: {}; throughput {}/s\n", latencies, span(facts.intervals->throughput));
}

std::string
OfferedText(const RunFacts& facts)
{
    const auto servers = facts.outcomes ? facts.outcomes->apiServers.size() : 0;
    return !facts.offeredPerSecond
               ? ""
               : fmt::format(", of {} offered{}",
                             ThreeDigits(*facts.offeredPerSecond),
                             servers > 1 ? fmt::format(" by {} API servers together", servers)
                                         : "");
}

std::vector<std::string>
SpeedRow(const std::string& operation, const std::string& through, const LatencyStatistics& latency)
{
    return {operation,
            through,
            std::to_string(latency.count),
            FixedNumber(latency.mean, 2),
            FixedNumber(latency.p50, 2),
            FixedNumber(latency.p99, 2),
            FixedNumber(latency.max, 2)};
}

/// "; longest time without one: api 0.6 s (to a write 1.7 s)"
std::string
SilencesText(const Outcomes& outcomes)
{
    std::string text;
    for (const auto& [client, silence] : outcomes.silences)
    {
        text += (text.empty() ? "; longest time without one: " : ", ") + client + " " +
                Seconds(silence.all);
        text += silence.writes > silence.all ? " (to a write " + Seconds(silence.writes) + ")" : "";
    }
    return text;
}

std::string
StaleLines(const Outcomes& outcomes)
{
    std::string lines;
    for (const auto& [member, reads] : outcomes.serializable)
    {
        if (reads.stale > 0 && member != ALL_MEMBERS)
        {
            lines += "serializable reads through " + member + ": " + std::to_string(reads.stale) +
                     " of " + std::to_string(reads.reads) + " lacked writes, and were up to " +
                     Seconds(reads.oldest) + " or " + std::to_string(reads.revisions) +
                     " revisions old\n";
        }
    }
    return lines;
}

/// "add-member e4: etcdserver: unhealthy cluster"
std::string
MemberChangeLines(const Outcomes& outcomes)
{
    std::string lines;
    for (const auto& change : outcomes.memberChanges)
    {
        lines += change.change + " " + change.member + ": " +
                 (change.result.empty() ? "not done at the end" : change.result) +
                 (change.end ? ", after " + Seconds(*change.end - change.start) : "") + "\n";
    }
    return lines;
}

/// "e1 (fra)"; only "e1" without sites.
std::string
WithSite(const std::string& member, const Summary& run)
{
    const auto& members = run.facts.members;
    const auto found = std::find_if(
        members.begin(), members.end(), [&](const auto& each) { return each.name == member; });
    return found == members.end() || found->site.empty() ? member
                                                         : member + " (" + found->site + ")";
}

/// "Between sites: 139 kB per request, $2.78 per million requests". Empty without sites and prices.
std::string
TrafficLine(const Traffic& traffic)
{
    constexpr double KB = 1e3;
    const auto kilobytes = static_cast<double>(traffic.bytesBetweenSitesPerRequest) / KB;
    std::string line = traffic.sites.empty()
                           ? ""
                           : "Between sites: " + TrimmedNumber(kilobytes, kilobytes < 10 ? 1 : 0) +
                                 " kB per request";
    if (traffic.price)
    {
        line += (line.empty() ? "Traffic: $" : ", $") +
                FixedNumber(traffic.pricePerMillionRequests, 2) + " per million requests";
    }
    return line.empty() ? "" : line + "\n";
}

Part
Speed(const Summary& run)
{
    Rows rows = {{"latency in ms", "through", "requests", "mean", "p50", "p99", "max"}};
    for (const auto& operation : study::OperationsOf({run}))
    {
        auto name = operation;
        for (const auto& member : study::MembersOf({run}, operation))
        {
            rows.push_back(SpeedRow(std::exchange(name, ""),
                                    WithSite(member, run),
                                    run.latency.at(operation).at(member)));
        }
        if (const auto* whole = study::TimeoutsOf(run, operation))
        {
            rows.push_back(SpeedRow(name, "all, with timeouts", *whole));
        }
    }
    const auto& outcomes = run.facts.outcomes;
    const bool steady = outcomes && IsSteady(*outcomes) && !outcomes->reigns.empty();
    const auto notes = FixedNumber(run.throughputPerSecond, 2) + " answers per second" +
                       OfferedText(run.facts) + (outcomes ? SilencesText(*outcomes) : "") + "\n" +
                       IntervalsLine(run.facts) + TrafficLine(run.traffic) +
                       (outcomes ? StaleLines(*outcomes) + MemberChangeLines(*outcomes) : "") +
                       (steady ? outcomes->reigns.back().leader + " led all the time\n" : "");
    return ColumnsPart(rows, 2, notes);
}

/// "writes interrupted: 2 times, 2 s in all: from 5 to 6.5 s, 8 to 8.5 s"
std::string
InterruptionsLine(const std::string& what, const Unavailability& unavailability)
{
    const auto& windows = unavailability.windows;
    if (windows.empty())
    {
        return "";
    }
    auto line = "  " + what + " interrupted: " + Times(windows.size()) + ", " +
                Seconds(unavailability.Total()) + (windows.size() > 1 ? " in all" : "");
    for (std::size_t i = 0; i < std::min(MOST_LISTED, windows.size()); ++i)
    {
        line += (i == 0 ? ": from " : ", ") + TrimmedNumber(ToSeconds(windows[i].start), 3) +
                " to " + Seconds(windows[i].end);
    }
    return line + (windows.size() > MOST_LISTED ? " and so on\n" : "\n");
}

std::string
LeadersLine(const Outcomes& outcomes)
{
    if (IsSteady(outcomes))
    {
        return "";
    }
    auto line = "  leaders: changed " + Times(outcomes.leaderChanges) + ", none for " +
                Seconds(outcomes.leaderless) + " in all";
    const auto& reigns = outcomes.reigns;
    const auto first =
        reigns.size() - std::min<std::size_t>(outcomes.leaderChanges + 1, reigns.size());
    for (std::size_t i = first; i < std::min(first + MOST_LISTED, reigns.size()); ++i)
    {
        line +=
            (i == first ? ": " : ", ") + reigns[i].leader + " until " + Seconds(reigns[i].time.end);
    }
    return line + (reigns.size() > first + MOST_LISTED ? " and so on\n" : "\n");
}

std::string
Trouble(const Summary& run, const std::string& clock)
{
    auto text = run.failed > 0 ? "  failed: " + FailuresText(run) + "\n" : "";
    if (run.facts.outcomes)
    {
        const auto& outcomes = *run.facts.outcomes;
        text += InterruptionsLine("writes", outcomes.writes);
        text +=
            outcomes.all == outcomes.writes ? "" : InterruptionsLine("all requests", outcomes.all);
        text += LeadersLine(outcomes);
        text += outcomes.undecided.empty()
                    ? ""
                    : "  not decided whether clients saw a consistent store: " +
                          std::to_string(outcomes.undecided.size()) + " keys\n";
    }
    return text.empty() ? ""
                        : "What went wrong, in s of simulated time" +
                              (clock.empty() ? "" : " (" + clock + ")") + ":\n" + text;
}

} // namespace

Document
RunDocument(const Summary& run, const std::vector<RequestRecord>& requests)
{
    return {.headline = RunHeadline(run, requests),
            .remarks = {DefaultsLine(run.facts),
                        FreeOfChargeLine(run.facts),
                        UntilLine(run.facts),
                        FullLoadLine(run, requests),
                        WarningLines(run.facts.warnings)},
            .parts = {
                Speed(run), ApiServerTable(run), TextPart(Trouble(run, LoadBeginText(requests)))}};
}

} // namespace etcdlab::report
