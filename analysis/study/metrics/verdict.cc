// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/metrics/verdict.h"

#include "analysis/output/text.h"
#include "analysis/results/phases.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <numeric>
#include <set>

namespace etcdlab::study
{

namespace
{

// Our own conventions.

/// Latency describes only the requests that succeeded, so it is not compared if more than this share failed.
constexpr double MOST_FAILED = 0.01;
/// What matters in lasting harm: in its share, and in its start in seconds.
constexpr MetricThreshold LEAST_SEVERITY{0.01, 0.2};
constexpr MetricThreshold LEAST_START{2, 0.2};

/// The parts of a reading, in the order in which they are compared.
using ReadingPart = double (*)(const Reading&);

double
LastingShareOf(const Reading& reading)
{
    return reading.severity;
}

double
PassingPartOf(const Reading& reading)
{
    return reading.value - reading.lasting;
}

double
StartOfHarm(const Reading& reading)
{
    return reading.since;
}

/// The readings of both sides, in each replication that both have.
struct ReadingPairs
{
    std::vector<std::pair<const Reading*, const Reading*>> all; //!< The variant's comes first.
    /// Whether a replication has the metric on one side only. The others are then a biased sample.
    bool isOneSided = false;

    ReadingPairs(const Runs& baseline, const Runs& variant, const std::string& path)
    {
        for (const auto& [replication, run] : variant)
        {
            const auto other = baseline.find(replication);
            if (other == baseline.end())
            {
                continue;
            }
            if (run.byPath.contains(path) != other->second.byPath.contains(path))
            {
                isOneSided = true;
            }
            else if (run.byPath.contains(path))
            {
                all.emplace_back(&run.byPath.at(path), &other->second.byPath.at(path));
            }
        }
        std::erase_if(
            all, [](const auto& pair) { return pair.first->standsIn && pair.second->standsIn; });
    }

    ResultPairs Of(const auto& field) const
    {
        ResultPairs pairs;
        for (const auto& [variant, baseline] : all)
        {
            pairs.emplace_back(std::invoke(field, *variant), std::invoke(field, *baseline));
        }
        return pairs;
    }

    double LargerMean(const auto& field) const
    {
        std::pair<double, double> sums;
        for (const auto& [variant, baseline] : Of(field))
        {
            sums = {sums.first + std::abs(variant), sums.second + std::abs(baseline)};
        }
        return std::max(sums.first, sums.second) / static_cast<double>(all.size());
    }

    bool AreAll(Unbounded kind) const
    {
        return std::ranges::all_of(all, [kind](const auto& pair) {
            return pair.first->unbounded == kind && pair.second->unbounded == kind;
        });
    }

    bool Differ(const auto& field) const
    {
        return std::ranges::any_of(Of(field),
                                   [](const auto& pair) { return pair.first != pair.second; });
    }
};

/// Gives the difference of one pair its interval.
void
AddOwnIntervals(const Reading& variant, const Reading& baseline, PairedInterval& difference)
{
    const bool isRandom = variant.isRandom || baseline.isRandom;
    difference.low -= isRandom ? HUGE_VAL : variant.below + baseline.above;
    difference.high += isRandom ? HUGE_VAL : variant.above + baseline.below;
}

Contrast
ContrastIn(const ReadingPairs& pairs,
           ReadingPart field,
           MetricThreshold threshold,
           bool moreIsBetter,
           double confidence)
{
    auto difference = PairedDifference(pairs.Of(field), confidence);
    if (difference.count == 1 && field == PassingPartOf && pairs.Differ(field))
    {
        AddOwnIntervals(*pairs.all.front().first, *pairs.all.front().second, difference);
    }
    const double least = std::max(threshold.amount, threshold.share * pairs.LargerMean(field));
    Contrast contrast{.outcome = Contrast::UNRESOLVED, .difference = difference};
    if (std::abs(difference.estimate) > least)
    {
        contrast.tendency =
            (difference.estimate > 0) == moreIsBetter ? Contrast::BETTER : Contrast::WORSE;
        contrast.outcome =
            difference.low > 0 || difference.high < 0 ? contrast.tendency : contrast.outcome;
    }
    else if (-least <= difference.low && difference.high <= least)
    {
        contrast.outcome = Contrast::SAME;
    }
    return contrast;
}

Contrast
ContrastOfPairs(const ReadingPairs& pairs, const MetricInfo& metric, double confidence)
{
    if (pairs.all.empty() || pairs.isOneSided || pairs.Differ(&Reading::basis) ||
        pairs.AreAll(Unbounded::OVERLOADED) || pairs.AreAll(Unbounded::FAILED))
    {
        return {&metric};
    }
    if (const auto share = ContrastIn(pairs, LastingShareOf, LEAST_SEVERITY, false, confidence);
        share.tendency != Contrast::SAME)
    {
        return {&metric, share.outcome, share.tendency};
    }
    if (pairs.LargerMean(&Reading::failedShare) > MOST_FAILED)
    {
        return {&metric};
    }
    // Another number of workers changes the mix of requests, and so their mean, even if none is faster.
    auto least = metric.least;
    if (pairs.Differ(&Reading::workers))
    {
        const auto [one, other] = pairs.Of(&Reading::workers).front();
        least.share = std::max(least.share, std::abs(one - other) / std::max(one, other));
    }
    auto contrast = ContrastIn(pairs, PassingPartOf, least, metric.moreIsBetter, confidence);
    if (contrast.outcome == Contrast::SAME && least.share > metric.least.share)
    {
        return {&metric};
    }
    if (pairs.AreAll(Unbounded::LASTING))
    {
        const auto start = ContrastIn(pairs, StartOfHarm, LEAST_START, true, confidence);
        const auto& deciding = contrast.tendency == Contrast::SAME ? start : contrast;
        return {&metric, deciding.outcome, deciding.tendency};
    }
    contrast.metric = &metric;
    contrast.ratio = PairedRatio(pairs.Of(&Reading::value));
    contrast.dependsOnSuccessor =
        metric.source == MetricSource::LATENCY && pairs.LargerMean(&Reading::isRandom) > 0;
    return contrast;
}

} // namespace

Contrast
ContrastOf(const Runs& baseline, const Runs& variant, const MetricInfo& metric, double confidence)
{
    return ContrastOfPairs({baseline, variant, metric.path}, metric, confidence);
}

const Contrast*
Verdict::First(Contrast::Outcome outcome) const
{
    const auto found = std::ranges::find(contrasts, outcome, &Contrast::outcome);
    return found == contrasts.end() ? nullptr : &*found;
}

bool
Verdict::IsOpen() const
{
    std::set<Contrast::Outcome> indicated;
    std::set<Contrast::Outcome> established;
    for (const auto& contrast : contrasts)
    {
        if (contrast.tendency != Contrast::SAME)
        {
            indicated.insert(contrast.tendency);
        }
        if (contrast.IsClear() && !contrast.dependsOnSuccessor)
        {
            established.insert(contrast.outcome);
        }
    }
    return kind != DIFFERENT_LOADS && indicated != established;
}

Verdict
VerdictIn(const Runs& baseline, const Runs& variant, const std::vector<const MetricInfo*>& metrics)
{
    // A metric that is equal in every pair cannot be called different by mistake.
    const auto tests = std::ranges::count_if(metrics, [&](const MetricInfo* metric) {
        return ReadingPairs(baseline, variant, metric->path).Differ(&Reading::value);
    });
    const double confidence =
        1 - (1 - CONFIDENCE_LEVEL) / std::max(1.0, static_cast<double>(tests));
    Verdict verdict{.confidence = confidence};
    for (const auto* metric : metrics)
    {
        verdict.contrasts.push_back(ContrastOf(baseline, variant, *metric, confidence));
    }
    const bool gains = verdict.First(Contrast::BETTER) != nullptr;
    if (verdict.First(Contrast::WORSE) != nullptr)
    {
        verdict.kind = gains ? Verdict::TRADE_OFF : Verdict::WORSE;
    }
    else if (gains)
    {
        verdict.kind = Verdict::BETTER;
    }
    return verdict;
}

Verdict
VerdictOf(const Runs& baseline, const Runs& variant, const DecidingMetric& by)
{
    std::vector<const MetricInfo*> metrics;
    for (const auto& metric : MetricTable())
    {
        if (metric.use == MetricUse::PRIMARY && IsInScope(metric, {&baseline, &variant}))
        {
            metrics.push_back(&metric);
        }
    }
    auto verdict = VerdictIn(baseline, variant, by ? std::vector{&*by} : metrics);
    if (!by && !HaveSameLoad(baseline, variant))
    {
        verdict.kind = Verdict::DIFFERENT_LOADS;
    }
    return verdict;
}

bool
HaveSameLoad(const Runs& one, const Runs& other)
{
    const auto& a = one.begin()->second.facts;
    const auto& b = other.begin()->second.facts;
    return a.conditions && b.conditions &&
                   !(a.offeredPerSecond && a.offeredPerSecond == b.offeredPerSecond)
               ? a.conditions->load == b.conditions->load
               : a.offeredPerSecond == b.offeredPerSecond;
}

Contender
ContenderWith(const std::vector<std::pair<std::string, std::string>>& settings)
{
    using Setting = std::pair<std::string, std::string>;
    const auto name = output::Join(
        settings, " ", [](const Setting& each) { return each.first + "=" + each.second; });
    return {name,
            "with " + name,
            {},
            output::Join(settings, ", ", &Setting::first),
            output::Join(settings, ", ", &Setting::second)};
}

void
ShareHealthyLatency(std::vector<Contender>& all)
{
    const auto healthy = fmt::format("/latency_by_phase_ms/{}/", HEALTHY_PHASE);
    const auto mean = MetricNamed("request_mean_ms");
    const auto width = [&mean](const Contender& each) {
        const auto readings = ReadingsIn(each.runs, mean);
        return readings.empty() ? HUGE_VAL : readings.front().below + readings.front().above;
    };
    for (const auto& [replication, best] : Runs(std::ranges::min_element(all, {}, width)->runs))
    {
        for (auto& each : all)
        {
            for (const auto& [path, reading] : best.byPath)
            {
                if (path.starts_with(healthy) && each.runs.contains(replication))
                {
                    each.runs[replication].byPath[path] = reading;
                }
            }
        }
    }
}

std::vector<std::size_t>
Unbeaten(const std::vector<Contender>& all, const DecidingMetric& by)
{
    std::vector<std::size_t> everyone(all.size());
    std::iota(everyone.begin(), everyone.end(), 0);
    auto unbeaten = everyone;
    std::erase_if(unbeaten, [&](std::size_t i) {
        return std::ranges::any_of(all, [&](const Contender& other) {
            return VerdictOf(all[i].runs, other.runs, by).kind == Verdict::BETTER;
        });
    });
    return unbeaten.empty() ? everyone : unbeaten;
}

std::string
NameOf(Contrast::Outcome outcome)
{
    return std::array{"better", "worse", "same", "unresolved", "not comparable"}.at(outcome);
}

std::string
NameOf(Verdict::Kind kind)
{
    return std::array{"better", "worse", "trade-off", "no difference", "different loads"}.at(kind);
}

} // namespace etcdlab::study
