// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-headline.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/sweep/sweep-verdict.h"
#include "analysis/report/variant-table.h"
#include "analysis/report/verdict-words.h"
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

/// Each meets each in a verdict, and a sentence may name them all.
constexpr std::size_t MAX_VERDICT_VARIANTS = 25;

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

Headline
RangeHeadline(const study::SweepView& view)
{
    const auto free = study::IndependentParameters(view.sweep);
    if (free.size() != 1)
    {
        return {MetricRange(view) + "."};
    }
    // The latency of an overloaded run is unbounded, so the highest value need not be the worst.
    const bool hasMaximum = view.info.source != study::MetricSource::LATENCY ||
                            !view.sweep.warnings.contains("overloaded");
    const auto at = [&](const auto* point) { return study::ChoiceText(view.sweep, *point, free); };
    return {fmt::format("{}, depending on {}.",
                        MetricRange(view),
                        study::ParameterName(view.sweep, free.front())),
            fmt::format("The minimum is at {}{}.",
                        at(view.least),
                        hasMaximum ? "; the maximum is at " + at(view.most) : "")};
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

/// On the values of a sweep's only parameter. There is none if they have different loads, or if the file
/// lacks the summaries of their runs. A point at which a run failed takes no part.
std::optional<Headline>
VerdictOnValues(const study::ReportedSweep& stored,
                std::size_t parameter,
                const study::DecidingMetric& by)
{
    if (stored.points.size() > MAX_VERDICT_VARIANTS || !stored.sampled.empty() ||
        !stored.generated.empty())
    {
        return std::nullopt;
    }
    const auto sweep = study::InWrittenOrder(stored);
    std::vector<const study::ReportedPoint*> points;
    for (const auto& point : sweep.points)
    {
        points.insert(points.end(), point.failed > 0 ? 0 : 1, &point);
    }
    const auto all = study::ContendersAt(sweep, points, {parameter});
    const auto isComparable = [&all](const study::Contender& each) {
        return !each.runs.begin()->second.facts.version.empty() &&
               study::HaveSameLoad(all.front().runs, each.runs);
    };
    if (all.size() < 2 || (!by && !std::ranges::all_of(all, isComparable)))
    {
        return std::nullopt;
    }
    return AnswerComparison(all, by).headline;
}

/// Empty unless some parameter can be compared, and none is.
std::string
CompareHint(const study::ReportedSweep& sweep, std::vector<std::size_t> free)
{
    const bool hasSeveral = free.size() > 1;
    std::erase_if(free, [&sweep](std::size_t each) {
        return sweep.sampled.contains(each) || sweep.generated.contains(each);
    });
    if (!hasSeveral || free.empty() || !sweep.compare.empty())
    {
        return "";
    }
    return "To compare the values of one parameter at each combination of the others, add " +
           output::Join(free,
                        " or ",
                        [&sweep](std::size_t each) {
                            return "--compare " + ShellWord(study::ParameterName(sweep, each));
                        }) +
           ".";
}

/// With one parameter, a verdict on a few values comes first. The range leads if the parameter is a scale, or
/// if the plan measures something that no verdict covers.
std::vector<std::string>
ResultSentences(const study::SweepView& view, const study::DecidingMetric& by)
{
    const auto& sweep = view.sweep;
    const auto free = study::IndependentParameters(sweep);
    const auto verdict = free.size() == 1 ? VerdictOnValues(sweep, free[0], by) : std::nullopt;
    const bool isScale = verdict && study::IsNumericParameter(sweep, free[0]) &&
                         sweep.points.size() > MOST_SIDE_BY_SIDE;
    if (verdict && !isScale && (by || view.info.group != metric_group::OTHER))
    {
        return {verdict->sentence, verdict->why};
    }
    auto sentences = RangeSentences(view);
    if (verdict)
    {
        sentences.insert(sentences.end(), {verdict->sentence, verdict->why});
    }
    sentences.push_back(CompareHint(sweep, free));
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
SweepHeadline(const study::ReportedSweep& sweep,
              std::optional<std::size_t> by,
              const std::optional<study::SweepComparison>& comparison)
{
    auto sentences = SweepCaveats(sweep);
    if (comparison)
    {
        const auto verdict = SweepVerdict(*comparison);
        sentences.insert(sentences.end(), {verdict.sentence, verdict.why});
    }
    else if (const auto view = by ? study::ViewOfMetric(sweep, *by) : study::LeadingView(sweep);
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
