// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/series.h"

#include "analysis/results/numbers/mean-interval.h"
#include "analysis/results/numbers/statistics.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <span>

namespace etcdlab
{
namespace
{

constexpr std::size_t MOST_BATCHES = 20;
constexpr double CONFIDENCE = 0.95;
constexpr double NORMAL_QUANTILE = 1.96; //!< For that confidence.

double
Average(std::span<const double> values)
{
    return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

/// The means of consecutive batches. A rest that fills none is left out.
std::vector<double>
MeansOfBatches(std::span<const double> values, std::size_t size)
{
    std::vector<double> means;
    for (; values.size() >= size; values = values.subspan(size))
    {
        means.push_back(Average(values.first(size)));
    }
    return means;
}

double
SquaredDeviations(std::span<const double> values)
{
    const double mean = Average(values);
    return std::accumulate(values.begin(), values.end(), 0.0, [mean](double sum, double value) {
        return sum + (value - mean) * (value - mean);
    });
}

/// @param shifts whether to take the variance from successive differences (von Neumann, 1941)
double
HalfWidthOfBatches(const std::vector<double>& means, bool shifts)
{
    const double half = IntervalOfMean(means, CONFIDENCE).halfWidth;
    if (!shifts || means.size() < 3 || half == 0)
    {
        return half;
    }
    double squares = 0;
    for (std::size_t i = 1; i < means.size(); ++i)
    {
        squares += (means[i] - means[i - 1]) * (means[i] - means[i - 1]) / 2;
    }
    return half * std::sqrt(squares / SquaredDeviations(means));
}

double
QuantileOfSpan(std::span<const double> values, double share)
{
    std::vector<double> sorted(values.begin(), values.end());
    SortSamples(sorted);
    return QuantileOfNumbers(sorted, share);
}

/// How many batches to leave out, at most half, so that the mean of the rest has the least standard error.
std::size_t
MserTruncation(const std::vector<double>& means)
{
    std::size_t best = 0;
    double least = HUGE_VAL;
    double sum = 0;
    double squares = 0;
    for (std::size_t first = means.size(); first-- > 0;)
    {
        const double value = means[first] - means.back(); // keeps the sums small
        sum += value;
        squares += value * value;
        const auto count = static_cast<double>(means.size() - first);
        const double error = (squares - sum * sum / count) / (count * count);
        if (first <= means.size() / 2 && error <= least)
        {
            least = error;
            best = first;
        }
    }
    return best;
}

std::size_t
TransientOfClient(std::span<const double> values, std::size_t round, double matters)
{
    const auto size = 5 * round;
    const auto means = MeansOfBatches(values, size);
    const auto batches = means.size() < 4 ? 0 : MserTruncation(means);
    if (batches == 0)
    {
        return 0;
    }
    // MSER also cuts after one slow fsync. A transient is unusual from its beginning.
    const std::span all(means);
    const double typical = QuantileOfSpan(all.first(batches), 0.5);
    const bool unusual = typical > QuantileOfSpan(all.subspan(batches), 0.9) ||
                         typical < QuantileOfSpan(all.subspan(batches), 0.1);
    const auto rest = values.subspan(batches * size);
    const auto changes = [](double whole, double part) { return std::abs(whole / part - 1); };
    const bool changed =
        changes(Average(all), Average(all.subspan(batches))) > matters ||
        changes(QuantileOfSpan(values, 0.99), QuantileOfSpan(rest, 0.99)) > 3 * matters;
    return unusual && changed ? batches * size : 0;
}

} // namespace

std::size_t
Series::Size() const
{
    std::size_t size = 0;
    for (const auto& values : clients)
    {
        size += values.size();
    }
    return size;
}

double
Series::Mean() const
{
    double sum = 0;
    for (const auto& values : clients)
    {
        sum = std::accumulate(values.begin(), values.end(), sum);
    }
    return sum / static_cast<double>(Size());
}

std::vector<double>
Series::Sorted() const
{
    std::vector<double> all;
    for (const auto& values : clients)
    {
        all.insert(all.end(), values.begin(), values.end());
    }
    SortSamples(all);
    return all;
}

std::vector<double>
Series::BatchMeans(const std::vector<double>& weights) const
{
    std::size_t count = MOST_BATCHES;
    for (const auto& values : clients)
    {
        count = values.empty() ? count : std::min(count, values.size() / round);
    }
    std::vector<double> means(count);
    for (std::size_t client = 0; client < clients.size() && count > 0; ++client)
    {
        const std::span values(clients[client]);
        const auto rounds = values.size() / round;
        const double weight = weights.empty()
                                  ? static_cast<double>(values.size()) / static_cast<double>(Size())
                                  : weights[client];
        for (std::size_t i = 0; i < count && rounds > 0; ++i)
        {
            const auto first = i * rounds / count * round;
            means[i] +=
                weight * Average(values.subspan(first, (i + 1) * rounds / count * round - first));
        }
    }
    return means;
}

double
Series::HalfWidth(const std::vector<double>& weights) const
{
    const auto means = BatchMeans(weights);
    const double half = HalfWidthOfBatches(means, shifts);
    // If neighbouring batches are still correlated, longer ones show it.
    return means.size() < MOST_BATCHES
               ? half
               : std::max(half, HalfWidthOfBatches(MeansOfBatches(means, 2), shifts));
}

Bounds
Series::QuantileBounds(double share, const std::vector<double>& sorted) const
{
    const auto count = static_cast<double>(sorted.size());
    const double quantile = QuantileOfNumbers(sorted, share);
    auto exceeds = *this;
    for (auto& values : exceeds.clients)
    {
        std::ranges::transform(values, values.begin(), [quantile](double value) {
            return value > quantile ? 1.0 : 0.0;
        });
    }
    const double above = 1 - share;
    const double half =
        std::clamp(exceeds.HalfWidth(),
                   std::min(share, NORMAL_QUANTILE * std::sqrt(share * above / count)),
                   share);
    const double least = above * above / (above + half); // a rare event's count is skewed
    Bounds bounds{QuantileOfNumbers(sorted, share - half), QuantileOfNumbers(sorted, 1 - least)};
    if (least * count < 2) // beyond the samples: continue their tail as an exponential one
    {
        const double tenfold = quantile - QuantileOfNumbers(sorted, std::max(0.0, 1 - 10 * above));
        bounds.high = std::max(sorted.back(), quantile + tenfold * std::log10(above / least));
    }
    return bounds;
}

double
Series::Trend() const
{
    constexpr double SIGNIFICANT = 5; // standard errors; batches may be correlated
    const auto means = BatchMeans();
    if (means.size() < MOST_BATCHES / 2)
    {
        return 0;
    }
    const auto count = static_cast<double>(means.size());
    const double spread = count * (count * count - 1) / 12;
    double slope = 0;
    for (std::size_t i = 0; i < means.size(); ++i)
    {
        slope += (static_cast<double>(i) - (count - 1) / 2) * means[i] / spread;
    }
    const double explained = slope * slope * spread;
    const double residual = (SquaredDeviations(means) - explained) / (count - 2);
    return explained > SIGNIFICANT * SIGNIFICANT * residual ? slope * count : 0;
}

std::size_t
Series::Transient(double matters) const
{
    std::size_t longest = 0;
    for (const auto& values : clients)
    {
        longest = std::max(longest, TransientOfClient(values, round, matters));
    }
    return longest;
}

} // namespace etcdlab
