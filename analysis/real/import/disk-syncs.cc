// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/disk-syncs.h"

#include "analysis/real/import/three-digits.h"
#include "model/storage/sync-times.h"

#include <cmath>

namespace etcdlab
{

std::string
SyncTimesOf(const ScrapedHistogram& histogram)
{
    constexpr double NS = 1e9;
    double total = 0;
    for (const auto& bucket : histogram.buckets)
    {
        total += bucket.second;
    }
    if (total <= 0 || !(histogram.buckets.front().first > 0) ||
        std::isinf(histogram.buckets.front().first))
    {
        return ""; // no syncs, or a page without the buckets' bounds
    }
    std::vector<std::pair<double, Duration>> quantiles;
    const auto at = [](double seconds) { return Duration(std::llround(seconds * NS)); };
    double below = 0;
    for (const auto& [bound, count] : histogram.buckets)
    {
        below += count / total;
        const double last = quantiles.empty() ? 0 : quantiles.back().first;
        // The rarest syncs are the longest, and decide about elections.
        constexpr double LEAST = 0.001;
        constexpr double RAREST = 1e-6;
        const bool isFurther = below > last + LEAST || 1 - below < (1 - last) / 2;
        if (isFurther && 1 - below > RAREST)
        {
            quantiles.emplace_back(below, at(bound));
        }
    }
    const double quick = histogram.buckets.front().first;
    const double share = histogram.buckets.front().second / total;
    constexpr double MANY = 0.1;
    if (share < MANY)
    {
        return quantiles.empty() ? "" : SyncTimesText(quantiles);
    }
    double low = quick / 100;
    double high = quick;
    quantiles.insert(quantiles.begin(), {share / 2, at(quick)});
    for (int step = 0; step < 20; ++step)
    {
        const double median = std::sqrt(low * high);
        quantiles.front().second = at(median);
        const SyncTimes times(SyncTimesText(quantiles));
        double sum = 0;
        constexpr int SAMPLES = 1000;
        for (int i = 0; i < SAMPLES; ++i)
        {
            sum += static_cast<double>(times.At((i + 0.5) / SAMPLES).count()) / NS;
        }
        (sum / SAMPLES > histogram.sum / histogram.count ? high : low) = median;
    }
    quantiles.front().second = ParseDuration(RoundedTime(high));
    return SyncTimesText(quantiles);
}

} // namespace etcdlab
