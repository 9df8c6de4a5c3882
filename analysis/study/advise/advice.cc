// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advice.h"

#include "model/base/precondition.h"
#include "model/workload/request-record.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

namespace etcdlab::study
{

namespace
{

std::optional<double>
MeanOfRuns(const Runs& runs, const MetricInfo& metric)
{
    const auto mean = MeanIn(runs, metric);
    return mean && mean->IsBounded() ? std::optional(mean->value) : std::nullopt;
}

/// A latency as tables show it.
double
InHundredths(double ms)
{
    return std::round(100 * ms);
}

bool
Faster(const LeaderFigures& a, const LeaderFigures& b)
{
    return InHundredths(a.mean) < InHundredths(b.mean);
}

} // namespace

double
LossFigures::LongestPause() const
{
    double longest = 0;
    for (const auto& reading : ReadingsIn(runs, MetricNamed("longest_outage_ms")))
    {
        longest = std::max(longest, reading.value / 1000);
    }
    return longest;
}

double
LossFigures::Pause() const
{
    return MeanIn(runs, MetricNamed("longest_outage_ms")).value_or(Reading()).value / 1000;
}

std::optional<double>
LossFigures::Mean(const std::string& operation) const
{
    RequestRecord request;
    request.operation = operation;
    return MeanOfRuns(
        runs, MetricNamed(IsWrite(request) ? "degraded_write_mean_ms" : "degraded_read_mean_ms"));
}

std::optional<double>
LossFigures::KubernetesOutage() const
{
    return MeanOfRuns(withKubernetes, MetricNamed("disrupted_s"));
}

double
Choice::Voters() const
{
    double all = 0;
    for (const auto& leader : leaders)
    {
        all += leader.weight;
    }
    return all;
}

double
Choice::Mean() const
{
    return failure.empty() ? MeanIn(runs, metric).value_or(Reading()).value : 0;
}

const LeaderFigures&
Choice::FastestLeader() const
{
    Precondition(!leaders.empty(), "a leader was tried");
    return *std::min_element(leaders.begin(), leaders.end(), Faster);
}

const LeaderFigures&
Choice::SlowestLeader() const
{
    Precondition(!leaders.empty(), "a leader was tried");
    return *std::max_element(leaders.begin(), leaders.end(), Faster);
}

std::size_t
Choice::Fatal() const
{
    return static_cast<std::size_t>(std::count_if(
        losses.begin(), losses.end(), [](const auto& loss) { return !loss.takes.empty(); }));
}

bool
Choice::HasPauses() const
{
    return std::none_of(losses.begin(), losses.end(), [](const auto& loss) {
        return loss.takes.empty() && loss.runs.empty();
    });
}

std::vector<std::size_t>
Shortlist(const std::vector<Estimate>& estimates, std::size_t keep)
{
    std::vector<std::size_t> order(estimates.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    const auto silent = std::stable_partition(
        order.begin(), order.end(), [&](std::size_t i) { return estimates[i].mean.has_value(); });
    std::stable_sort(order.begin(), silent, [&](std::size_t a, std::size_t b) {
        return std::tie(estimates[a].fatal, *estimates[a].mean) <
               std::tie(estimates[b].fatal, *estimates[b].mean);
    });
    std::stable_sort(silent, order.end(), [&](std::size_t a, std::size_t b) {
        return estimates[a].fatal < estimates[b].fatal;
    });
    const auto most = static_cast<std::ptrdiff_t>(keep);
    const auto others = std::min(most, order.end() - silent);
    order.erase(silent + others, order.end());
    order.erase(order.begin() + std::min(most, silent - order.begin()), silent);
    std::sort(order.begin(), order.end());
    return order;
}

void
Rank(std::vector<Choice>& choices)
{
    std::stable_sort(choices.begin(), choices.end(), [](const Choice& a, const Choice& b) {
        return std::make_tuple(!a.failure.empty(), a.Fatal(), InHundredths(a.Mean())) <
               std::make_tuple(!b.failure.empty(), b.Fatal(), InHundredths(b.Mean()));
    });
}

Contrast
ContrastWithBest(const Choice& choice, const Choice& best)
{
    return ContrastOf(best.runs, choice.runs, best.metric);
}

bool
IsAsGood(const Choice& choice, const Choice& best)
{
    return choice.failure.empty() && choice.Fatal() <= best.Fatal() &&
           ContrastWithBest(choice, best).tendency != Contrast::WORSE;
}

double
GainOfMoving(const Choice& choice)
{
    const double fastest = choice.FastestLeader().mean;
    const double gain = choice.SlowestLeader().mean - fastest;
    return gain < choice.metric.least.share * fastest ? 0 : gain;
}

} // namespace etcdlab::study
