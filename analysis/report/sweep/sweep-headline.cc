// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-headline.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/sweep/sweep-verdict.h"
#include "analysis/report/variant-table.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/stored/run-figures.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/sweep-view.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

/// The parameter that more than half of the variance goes with, if there is just one.
std::optional<std::size_t>
DecidingParameter(const study::SweepView& view)
{
    // Of 8 samples, a squared rank correlation above a half is chance in 6 %; of fewer, more often.
    constexpr std::size_t FEWEST_SAMPLES = 9;
    const auto order = study::ParametersByShare(view);
    if (order.size() == 1)
    {
        return order[0];
    }
    const bool few = !view.sweep.sampled.empty() && view.sweep.points.size() < FEWEST_SAMPLES;
    if (order.empty() || few || view.shares.at(order[0]) <= 0.5 || view.shares.at(order[1]) >= 0.5)
    {
        return {};
    }
    return order[0];
}

/// "Mean write latency is 120 to 710 ms"
std::string
MetricRange(const study::SweepView& view)
{
    return MetricSentence(view.info,
                          AmountSpan(view.info, view.At(view.least).mean, view.At(view.most).mean));
}

Headline
OnePointHeadline(const study::SweepView& view)
{
    const auto mean = view.At(view.least);
    if (mean.count == 1)
    {
        return {MetricRange(view) + ".", "This is the result of a single run."};
    }
    return {MetricSentence(view.info, AmountText(view.info, mean.mean, mean.halfWidth)) + ".",
            "This is the mean over " + SpokenCount(mean.count, "seed") +
                ", with its 95 % confidence interval."};
}

/// "a and b", if more than half of the variance goes with these two, and far less with any other.
std::string
DecidingPair(const study::SweepView& view)
{
    constexpr std::size_t FEWEST_SAMPLES = 30; // chance gives each parameter a share of 1 / (n - 1)
    const auto order = study::ParametersByShare(view);
    const auto share = [&](std::size_t place) { return view.shares.at(order[place]); };
    const bool few = !view.sweep.sampled.empty() && view.sweep.points.size() < FEWEST_SAMPLES;
    if (few || order.size() < 3 || share(0) + share(1) <= 0.5 || share(1) < 2 * share(2))
    {
        return "";
    }
    return study::ParameterName(view.sweep, order[0]) + " and " +
           study::ParameterName(view.sweep, order[1]);
}

Headline
RangeHeadline(const study::SweepView& view)
{
    const auto deciding = DecidingParameter(view);
    Headline headline{MetricRange(view) + "."};
    if (deciding)
    {
        headline.sentence = MetricRange(view) +
                            (view.free.size() > 1 ? ", depending mostly on " : ", depending on ") +
                            study::ParameterName(view.sweep, *deciding) + ".";
    }
    else if (const auto pair = DecidingPair(view); !pair.empty())
    {
        headline.sentence = fmt::format("{}, depending mostly on {}.", MetricRange(view), pair);
    }
    else if (!view.free.empty())
    {
        headline.Add("No single parameter dominates the result.");
    }
    if (!view.sweep.sampled.empty())
    {
        headline.Add("This is the range of " +
                     SpokenCount(view.sweep.points.size(), "sampled point") +
                     "; other points may lie outside it.");
    }
    else if (const auto all = study::OtherParameters(view, {}); !all.empty())
    {
        // The latency of an overloaded run is unbounded, so the highest value need not be the worst.
        const bool hasMaximum = view.info.source != study::MetricSource::LATENCY ||
                                !view.sweep.warnings.contains("overloaded");
        headline.Add(fmt::format(
            "The minimum is at {}{}.",
            study::ChoiceText(view, *view.least, all),
            hasMaximum ? "; the maximum is at " + study::ChoiceText(view, *view.most, all) : ""));
    }
    return headline;
}

/// @param points how many have the metric
Headline
MetricHeadline(const study::SweepView& view, std::size_t points)
{
    if (points == 1)
    {
        return OnePointHeadline(view);
    }
    if (AmountText(view.info, view.At(view.least).mean) ==
        AmountText(view.info, view.At(view.most).mean))
    {
        return {fmt::format("{} at each of {}.", MetricRange(view), SpokenCount(points, "point"))};
    }
    const auto outcome = study::ContrastOfExtremes(view).outcome;
    auto headline =
        outcome == study::Contrast::SAME || outcome == study::Contrast::UNRESOLVED
            ? Headline{MetricRange(view) + ", without a clear difference between the points."}
            : RangeHeadline(view);
    if (view.At(view.least).count == 1 || view.At(view.most).count == 1)
    {
        headline.sentence.insert(headline.sentence.size() - 1, " (one seed)");
    }
    headline.Add(outcome == study::Contrast::UNRESOLVED ? "More replications may show one." : "");
    return headline;
}

/// A percentile needs one request above it.
void
WarnOfFewRequests(const study::ReportedSweep& sweep,
                  std::size_t metric,
                  std::vector<Warning>& warnings)
{
    auto fewest = UINT64_MAX;
    for (const auto& point : sweep.points)
    {
        if (metric < point.requests.size() && point.requests[metric] > 0)
        {
            fewest = std::min(fewest, point.requests[metric]);
        }
    }
    const double share =
        fewest == UINT64_MAX
            ? 1
            : QuantileShare(FigurePath(sweep.paths[metric]).Quantile()).value_or(1);
    const double needed = share < 1 ? std::ceil(1 / (1 - share) - 1e-6) : 0;
    if (static_cast<double>(fewest) < needed)
    {
        warnings.push_back({"few-requests",
                            fmt::format("{}: a run has only {}, and with fewer than {} this "
                                        "percentile is close to the maximum",
                                        sweep.metrics[metric],
                                        SpokenCount(fewest, "request"),
                                        TrimmedNumber(needed, 0))});
    }
}

/// Where only some runs of a point have a metric, they may be the lucky ones.
std::string
SurvivorsSentence(const study::SweepView& view)
{
    std::size_t runs = 0;
    std::size_t lacking = 0;
    for (const auto& point : view.sweep.points)
    {
        const auto having = point.metrics[view.metric].size();
        runs += having > 0 ? point.ok : 0;
        lacking += having > 0 ? point.ok - having : 0;
    }
    return lacking == 0 ? ""
                        : fmt::format("{} of {} {} no {}, so the means cover only the "
                                      "other runs and may be too low.",
                                      lacking,
                                      SpokenCount(runs, "run"),
                                      lacking == 1 ? "has" : "have",
                                      view.sweep.metrics[view.metric]);
}

/// The range of a metric over all points, after what limits its meaning.
std::vector<std::string>
RangeSentences(const study::SweepView& view)
{
    const auto& sweep = view.sweep;
    const auto overloaded = sweep.warnings.find("overloaded");
    const auto has = [&](const auto& point) { return !point.metrics[view.metric].empty(); };
    const auto points = static_cast<std::size_t>(std::ranges::count_if(sweep.points, has));
    const auto found = MetricHeadline(view, points);
    return {
        overloaded == sweep.warnings.end()
            ? ""
            : fmt::format(
                  "The cluster was overloaded in {} of {}, whose latencies depend on their length.",
                  overloaded->second,
                  SpokenCount(TallyOfSweep(sweep).runs, "run")),
        SurvivorsSentence(view),
        found.sentence,
        found.why,
        points < sweep.points.size()
            ? "The metric is missing at " + SpokenCount(sweep.points.size() - points, "point") + "."
            : ""};
}

/// A verdict on a few variants comes first. The range leads if the parameter is a scale, or if the plan
/// measures something that no verdict covers.
std::vector<std::string>
ResultSentences(const study::SweepView& view, const study::DecidingMetric& by)
{
    const auto& sweep = view.sweep;
    const auto parameter = study::VariantParameter(sweep);
    const bool isScale = parameter && study::IsNumericParameter(sweep, *parameter) &&
                         study::DistinctValues(sweep, *parameter).size() > MOST_SIDE_BY_SIDE;
    const auto verdict = parameter && (!isScale || study::IndependentParameters(sweep).size() == 1)
                             ? SweepVerdict(sweep, *parameter, by)
                             : std::nullopt;
    if (verdict && !isScale && (by || view.info.group != metric_group::OTHER))
    {
        const auto extremes = study::ContrastOfExtremes(view);
        const bool addsRange = study::IndependentParameters(sweep).size() > 1 &&
                               extremes.IsClear() && extremes.difference.count > 0;
        return {verdict->sentence,
                verdict->why + (addsRange ? "\n" + RangeHeadline(view).sentence : "")};
    }
    auto sentences = RangeSentences(view);
    if (verdict)
    {
        sentences.insert(sentences.end(), {verdict->sentence, verdict->why});
    }
    return sentences;
}

} // namespace

SweepTally
TallyOfSweep(const study::ReportedSweep& sweep)
{
    SweepTally tally;
    for (const auto& point : sweep.points)
    {
        tally.runs += point.ok + point.failed;
        tally.failed += point.failed;
    }
    for (const auto& failure : sweep.failures)
    {
        tally.violated += failure.status == study::RunStatus::VIOLATED ? failure.runs : 0;
    }
    return tally;
}

std::vector<std::string>
FailureCaveats(const study::ReportedSweep& sweep)
{
    const auto tally = TallyOfSweep(sweep);
    const auto ofAll = " of " + SpokenCount(tally.runs, "run");
    std::vector<std::string> caveats;
    if (tally.violated > 0)
    {
        caveats.push_back(fmt::format("{}{} violated an invariant.", tally.violated, ofAll));
    }
    if (tally.failed > tally.violated)
    {
        caveats.push_back(
            fmt::format("{}{} ended without a result.", tally.failed - tally.violated, ofAll));
    }
    return caveats;
}

std::string
UnfinishedCaveat(const study::ReportedSweep& sweep)
{
    const auto unfinished = study::UnfinishedText(sweep);
    return unfinished.empty() ? "" : "The sweep is unfinished: this file has " + unfinished + ".";
}

std::vector<std::string>
SweepCaveats(const study::ReportedSweep& sweep)
{
    auto caveats = FailureCaveats(sweep);
    caveats.push_back(UnfinishedCaveat(sweep));
    std::erase(caveats, "");
    return caveats;
}

std::string
IntervalsLegend(const study::ReportedSweep& sweep)
{
    return std::ranges::any_of(sweep.points, [](const auto& point) { return point.ok > 1; })
               ? " +- is the half-width of the 95 % confidence interval."
               : "";
}

Headline
SweepHeadline(const study::ReportedSweep& sweep, std::optional<std::size_t> by)
{
    auto sentences = SweepCaveats(sweep);
    if (const auto view = by ? study::ViewOfMetric(sweep, *by) : study::LeadingView(sweep);
        view && view->least != nullptr)
    {
        std::ranges::move(ResultSentences(*view, by ? view->info : study::DecidingMetric()),
                          std::back_inserter(sentences));
        std::erase(sentences, "");
    }
    else if (by)
    {
        sentences.push_back("No run has the metric " + sweep.metrics[*by] + ".");
    }
    else if (sentences.empty())
    {
        sentences.emplace_back(sweep.points.empty()
                                   ? "No run has finished yet."
                                   : "All runs succeeded, but none has a numeric metric.");
    }
    Headline headline{sentences.front()};
    std::for_each(
        sentences.begin() + 1, sentences.end(), [&](const auto& more) { headline.Add(more); });
    return headline;
}

std::vector<Warning>
WarningsOfRuns(const study::ReportedSweep& sweep, const std::vector<std::string>& metrics)
{
    const auto shown = study::GroupsOfColumns(sweep, metrics);
    const auto ofAll = " of " + SpokenCount(TallyOfSweep(sweep).runs, "run");
    std::vector<Warning> warnings;
    for (const auto& [code, runs] : sweep.warnings)
    {
        if (IsShown(code, shown))
        {
            warnings.push_back(
                {code, fmt::format("{}{}: {}", runs, ofAll, KindOfWarning(code).meaning)});
        }
    }
    for (std::size_t metric = 0; metric < sweep.paths.size(); ++metric)
    {
        if (metrics.empty() || Contains(metrics, sweep.metrics[metric]))
        {
            WarnOfFewRequests(sweep, metric, warnings);
        }
    }
    std::size_t imprecise = 0;
    std::size_t extra = 0;
    for (const auto& point : sweep.points)
    {
        imprecise += point.missesRule ? 1 : 0;
        extra += point.extraRuns;
    }
    if (imprecise > 0)
    {
        warnings.push_back(
            {"stopping-rule-not-met",
             SpokenCount(imprecise, "point") +
                 R"(: the stopping rule "until" is not met, and needs more "replications")"});
    }
    if (extra > 0)
    {
        warnings.push_back({"extra-runs",
                            fmt::format("{}{}: the plan no longer asks for these replications, but "
                                        "the results include them",
                                        extra,
                                        ofAll)});
    }
    return warnings;
}

std::vector<std::string>
SweepWarnings(const study::ReportedSweep& sweep)
{
    std::vector<std::string> lines;
    for (const auto& [code, message] : WarningsOfRuns(sweep))
    {
        lines.push_back(fmt::format("Warning for {} [{}].", message, code));
    }
    return lines;
}

nlohmann::ordered_json
SweepWarningsJson(const std::vector<std::string>& caveats, const std::vector<Warning>& others)
{
    auto json = nlohmann::ordered_json::array();
    for (const auto& caveat : caveats)
    {
        json.push_back({{"code", "incomplete"}, {"message", caveat}});
    }
    for (const auto& [code, message] : others)
    {
        json.push_back({{"code", code}, {"message", message}});
    }
    return json;
}

} // namespace etcdlab::report
