// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advice.h"

#include "analysis/results/numbers/mean-interval.h"
#include "model/base/precondition.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

namespace etcdlab::study
{

namespace
{

double
MeanOf(const std::vector<double>& values)
{
    return IntervalOfMean(values, ADVICE_CONFIDENCE).mean;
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
    return InHundredths(a.Mean()) < InHundredths(b.Mean());
}

} // namespace

double
LeaderFigures::Mean() const
{
    return MeanOf(means);
}

double
LossFigures::Pause() const
{
    return MeanOf(pauses);
}

double
LossFigures::LongestPause() const
{
    Precondition(!pauses.empty(), "the loss was simulated");
    return *std::max_element(pauses.begin(), pauses.end());
}

double
LossFigures::Mean() const
{
    return MeanOf(means);
}

std::vector<double>
Choice::Means() const
{
    Precondition(!leaders.empty(), "a leader was tried");
    std::vector<double> means(leaders.front().means.size());
    const auto all = Voters();
    for (const auto& leader : leaders)
    {
        for (std::size_t i = 0; i < means.size(); ++i)
        {
            means[i] += leader.means[i] * leader.weight / all;
        }
    }
    return means;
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
    return leaders.empty() || !failure.empty() ? 0 : MeanOf(Means());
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
        return loss.takes.empty() && loss.pauses.empty();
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

bool
IsAsGood(const Choice& choice, const Choice& best)
{
    return choice.failure.empty() && choice.Fatal() <= best.Fatal() &&
           choice.Mean() <= (1 + AS_GOOD_WITHIN) * best.Mean();
}

double
GainOfMoving(const Choice& choice)
{
    const double fastest = choice.FastestLeader().Mean();
    const double gain = choice.SlowestLeader().Mean() - fastest;
    return gain < 0.01 * fastest ? 0 : gain;
}

} // namespace etcdlab::study
