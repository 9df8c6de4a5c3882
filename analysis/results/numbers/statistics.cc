// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/numbers/statistics.h"

#include "model/base/from-chars.h"

#include <boost/sort/spreadsort/float_sort.hpp>
#include <boost/sort/spreadsort/integer_sort.hpp>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <stdexcept>

namespace etcdlab
{

void
SortSamples(std::vector<Duration>& samples)
{
    boost::sort::spreadsort::integer_sort(
        samples.begin(), samples.end(), [](Duration sample, unsigned bits) {
            return sample.count() >> bits;
        });
}

void
SortSamples(std::vector<double>& samples)
{
    boost::sort::spreadsort::float_sort(samples.begin(), samples.end());
}

LatencyStatistics
MakeStatistics(std::vector<Duration> samples, const std::vector<std::string>& quantiles)
{
    return samples.empty() ? LatencyStatistics()
                           : MakeStatisticsWithFailures(std::move(samples), 0, quantiles);
}

LatencyStatistics
MakeStatisticsWithFailures(std::vector<Duration> samples,
                           std::uint64_t failed,
                           const std::vector<std::string>& quantiles)
{
    SortSamples(samples);
    const auto ok = static_cast<double>(samples.size());
    const auto quantile = [&](double share) {
        const double rank = share * (ok + static_cast<double>(failed) - 1);
        return failed == 0     ? Quantile(samples, share)
               : rank > ok - 1 ? FAILED_LATENCY
                               : Quantile(samples, rank / std::max(1.0, ok - 1));
    };
    std::map<std::string, double> further;
    for (const auto& name : quantiles)
    {
        further[name] = quantile(QuantileShare(name).value());
    }
    const Duration sum = std::accumulate(samples.begin(), samples.end(), Duration{0});
    return {.count = samples.size(),
            .mean = samples.empty() ? FAILED_LATENCY : Milliseconds(sum) / ok,
            .p50 = quantile(0.50),
            .p90 = quantile(0.90),
            .p99 = quantile(0.99),
            .min = samples.empty() ? FAILED_LATENCY : Milliseconds(samples.front()),
            .max = samples.empty() ? FAILED_LATENCY : Milliseconds(samples.back()),
            .quantiles = std::move(further)};
}

std::optional<double>
QuantileShare(std::string_view name)
{
    if (!name.starts_with('p') || name.size() < 2 || name[1] < '0' || name[1] > '9' ||
        name.find_first_of("eE") != name.npos)
    {
        return {};
    }
    const auto percent = NumberFromText<double>(name.substr(1));
    return percent && *percent <= 100 ? std::optional(*percent / 100) : std::nullopt;
}

namespace
{

double
Number(Duration duration)
{
    return Milliseconds(duration);
}

double
Number(double number)
{
    return number;
}

template <class Sample>
double
QuantileOf(const std::vector<Sample>& ascending, double p)
{
    if (ascending.empty())
    {
        throw std::invalid_argument("cannot compute a quantile without samples");
    }
    if (!(p >= 0 && p <= 1))
    {
        throw std::invalid_argument("a quantile's p must be between 0 and 1, not " +
                                    std::to_string(p));
    }
    const double h = static_cast<double>(ascending.size() - 1) * p;
    const auto below = static_cast<std::size_t>(std::floor(h));
    const auto above = std::min(below + 1, ascending.size() - 1);
    const double low = Number(ascending[below]);
    return low + (h - static_cast<double>(below)) * (Number(ascending[above]) - low);
}

} // namespace

double
Quantile(const std::vector<Duration>& ascending, double p)
{
    return QuantileOf(ascending, p);
}

double
QuantileOfNumbers(const std::vector<double>& ascending, double p)
{
    return QuantileOf(ascending, p);
}

double
SixDecimals(double value)
{
    return std::round(value * 1e6) / 1e6;
}

} // namespace etcdlab
