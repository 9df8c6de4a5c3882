// SPDX-License-Identifier: GPL-2.0-only
// `etcdlab compare --json`. The names and definitions in `figures` and `factors` were released before the
// table of metrics, and stay as they are.
#include "analysis/migrate/older-results.h"
#include "analysis/report/compare/comparison-report.h"
#include "analysis/report/verdict-words.h"
#include "analysis/results/numbers/mean-interval.h"
#include "analysis/study/compare/figures.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace etcdlab::report
{
namespace
{

using OrderedJson = nlohmann::ordered_json;
using RunFigure = std::function<std::optional<double>(const Summary&)>;

constexpr double MEGABYTE = 1e6;

/// A figure of the outcomes, if the run has them.
RunFigure
OfOutcomes(double (*figure)(const Outcomes&))
{
    return [figure](const Summary& run) {
        return run.facts.outcomes ? std::optional(figure(*run.facts.outcomes)) : std::nullopt;
    };
}

/// A figure of the traffic or the leader changes, if the run has them.
RunFigure
IfRecorded(const RunFigure& figure)
{
    return [figure](const Summary& run) {
        return HasTrafficAndLeaderChanges(run.facts) ? figure(run) : std::nullopt;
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

const std::vector<std::pair<std::string, RunFigure>>&
EventFigures()
{
    static const std::vector<std::pair<std::string, RunFigure>> figures = {
        {"failed requests", [](const Summary& run) { return static_cast<double>(run.failed); }},
        {"writes interrupted, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.writes.Total()); })},
        {"longest interruption of writes, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.writes.Longest()); })},
        {"all requests interrupted, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.all.Total()); })},
        {"changes of the leader", IfRecorded(OfOutcomes([](const Outcomes& o) {
             return static_cast<double>(o.leaderChanges);
         }))},
        {"without a leader, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.leaderless); })},
        {"age of serializable reads, up to s", OfOutcomes(StaleSeconds)},
        {"traffic between members, MB", PeerMegabytes},
        {"traffic with clients, MB", ClientMegabytes},
        {"bytes between sites per request", IfRecorded([](const Summary& run) {
             return static_cast<double>(run.traffic.bytesBetweenSitesPerRequest);
         })},
        {"price per million requests, $",
         IfRecorded([](const Summary& run) { return run.traffic.pricePerMillionRequests; })}};
    return figures;
}

/// The mean over the seeds of `combine(first, side)`. It is null if a run lacks the value.
OrderedJson
OverSeeds(const study::Side& first,
          const study::Side& side,
          const RunFigure& figure,
          const std::function<double(double, double)>& combine)
{
    std::vector<double> values;
    for (std::size_t i = 0; i < side.seeds.size(); ++i)
    {
        values.push_back(
            combine(figure(first.seeds[i]).value_or(NAN), figure(side.seeds[i]).value_or(NAN)));
    }
    const auto [count, mean, halfWidth] = IntervalOfMean(values, study::CONFIDENCE_LEVEL);
    return std::isfinite(mean)
               ? OrderedJson{{"mean", mean},
                             {"half_width", count > 1 ? OrderedJson(halfWidth) : OrderedJson()}}
               : OrderedJson();
}

/// @param runs of all sides
OrderedJson
FiguresJson(const std::vector<study::Side>& sides, const std::vector<Summary>& runs)
{
    OrderedJson figures;
    const auto add = [&](const std::string& about,
                         const std::string& name,
                         const RunFigure& figure) {
        auto& row = figures.emplace_back(OrderedJson{{"about", about}, {"figure", name}});
        for (const auto& side : sides)
        {
            row["values"].push_back(
                OverSeeds(side, side, figure, [](double, double own) { return own; }));
            if (&side != sides.data())
            {
                row["first_minus_this"].push_back(OverSeeds(sides[0], side, figure, std::minus()));
            }
        }
    };
    for (const auto& operation : study::OperationsOf(runs))
    {
        const auto latency =
            [&](const char* name, double LatencyStatistics::*value, bool withTimeouts = false) {
                add(operation, name, [&](const Summary& run) {
                    const auto* found = withTimeouts ? study::TimeoutsOf(run, operation) : nullptr;
                    found = found != nullptr ? found
                                             : study::AnsweredLatency(run, operation, ALL_MEMBERS);
                    return found != nullptr ? std::optional(found->*value) : std::nullopt;
                });
            };
        latency("mean", &LatencyStatistics::mean);
        if (std::ranges::any_of(runs, [&](const Summary& run) {
                return study::TimeoutsOf(run, operation) != nullptr;
            }))
        {
            latency("mean, with timeouts", &LatencyStatistics::mean, true);
        }
        latency("p50", &LatencyStatistics::p50);
        latency("p90", &LatencyStatistics::p90);
        latency("p99", &LatencyStatistics::p99);
    }
    for (const auto& event : EventFigures())
    {
        if (std::ranges::any_of(
                runs, [&event](const Summary& run) { return event.second(run).value_or(0) != 0; }))
        {
            add("each run", event.first, event.second);
        }
    }
    add("each run", "throughput, 1/s", &Summary::throughputPerSecond);
    return figures;
}

OrderedJson
FactorsJson(const std::vector<study::Side>& sides, const std::vector<Summary>& runs)
{
    const bool installs = std::ranges::all_of(runs, [](const Summary& run) {
        return run.kubernetes && !run.kubernetes->releases.empty();
    });
    const auto subject = study::MainSubject(runs);
    const auto speed = [&](const Summary& run) -> std::optional<double> {
        if (installs)
        {
            return run.kubernetes->wall ? std::optional(Milliseconds(*run.kubernetes->wall))
                                        : std::nullopt;
        }
        return run.ok > 0 ? subject.WholeMean(run) : std::nullopt;
    };
    auto factors = OrderedJson::array();
    for (std::size_t i = 1; i < sides.size(); ++i)
    {
        auto ratio = OverSeeds(sides[0], sides[i], speed, std::divides());
        factors.push_back({{"scenario", sides[i].seeds.front().facts.scenario},
                           {"of", installs ? "releases" : subject.Noun() + "s"}});
        factors.back()["factor"] = ratio["mean"];
        factors.back()["half_width"] = ratio["half_width"];
    }
    return factors;
}

OrderedJson
VerdictJson(const study::Verdict& verdict)
{
    OrderedJson json = {{"verdict", NameOf(verdict.kind)}};
    for (const auto& contrast : verdict.contrasts)
    {
        const auto& difference = contrast.difference;
        const auto& ratio = contrast.ratio;
        auto& row =
            json["metrics"][contrast.metric->name] = {{"outcome", NameOf(contrast.outcome)}};
        if (difference.count > 0)
        {
            row.update({{"difference", difference.estimate},
                        {"low", difference.low},
                        {"high", difference.high}});
        }
        if (ratio.count > 0)
        {
            row["ratio"] = ratio.estimate;
        }
    }
    return json;
}

} // namespace

OrderedJson
ComparisonJson(const study::Comparison& comparison, const study::DecidingMetric& by)
{
    auto sides = comparison.sides;
    std::vector<Summary> runs;
    OrderedJson json;
    for (auto& side : sides)
    {
        json["runs"].push_back(SummaryJson(side.seeds[0]));
        json["scenarios"].push_back(side.seeds[0].facts.scenario);
        std::ranges::transform(side.seeds, side.seeds.begin(), study::AveragedOverLeaders);
        runs.insert(runs.end(), side.seeds.begin(), side.seeds.end());
    }
    if (sides[0].seeds.size() > 1)
    {
        for (const auto& run : sides[0].seeds)
        {
            json["seeds"].push_back(run.facts.seed);
        }
        json["missing"] = OrderedJson::array();
        json["figures"] = FiguresJson(sides, runs);
    }
    for (const auto& [seed, why] : comparison.missing)
    {
        json["missing"].push_back({{"seed", seed}, {"why", why}});
    }
    const auto all = study::ContendersOf(comparison.sides);
    const auto answer = AnswerComparison(all, by);
    json["answer"] = answer.headline.sentence;
    json["factors"] = FactorsJson(sides, runs);
    json["unbeaten"] = answer.unbeaten;
    json["verdicts"] = OrderedJson::array();
    for (std::size_t i = 1; i < all.size(); ++i)
    {
        json["verdicts"].push_back(VerdictJson(study::VerdictOf(all[0].runs, all[i].runs, by)));
    }
    return json;
}

} // namespace etcdlab::report
