// SPDX-License-Identifier: GPL-2.0-only
// Arrivals, keys and sizes have the statistics that their settings name.
#include "model/workload/arrivals.h"
#include "model/workload/value-sizes.h"
#include "model/workload/zipf.h"

#include <gtest/gtest.h>

#include <numeric>
#include <random>

namespace etcdlab
{
namespace
{

constexpr int DRAWS = 100'000;

std::function<double()>
Seeded()
{
    return [engine = std::make_shared<std::mt19937>(1)] {
        return static_cast<double>((*engine)()) / 4294967296.0;
    };
}

TEST(Traffic, BurstsKeepTheRate)
{
    Arrivals arrivals({.rate = 100, .arrivals = "even", .burst = 3}, {});
    for (const double ms : {0, 0, 30, 30, 30, 60})
    {
        EXPECT_NEAR(Milliseconds(arrivals.Next()), ms, 1e-5);
    }
}

TEST(Traffic, PoissonArrivalsOfASecondHaveTheirMeanAsVariance)
{
    Arrivals arrivals({.rate = 10, .arrivals = "poisson"}, Seeded());
    std::vector<double> counts(DRAWS / 10);
    for (auto second = 0UL; second < counts.size();
         second = static_cast<std::size_t>(ToSeconds(arrivals.Next())))
    {
        ++counts[second];
    }
    const auto seconds = static_cast<double>(counts.size());
    const double mean = std::accumulate(counts.begin(), counts.end(), 0.0) / seconds;
    EXPECT_NEAR(mean, 10, 0.1);
    EXPECT_NEAR(std::inner_product(counts.begin(), counts.end(), counts.begin(), 0.0) / seconds -
                    mean * mean,
                10,
                0.5);
}

TEST(Traffic, KeysFollowZipfsLaw)
{
    const auto random = Seeded();
    for (const double skew : {0.5, 1.0, 2.0})
    {
        std::vector<double> drawn(4);
        for (int i = 0; i < DRAWS; ++i)
        {
            ++drawn.at(DrawZipf(4, skew, random));
        }
        const double all = 1 + std::pow(2, -skew) + std::pow(3, -skew) + std::pow(4, -skew);
        for (std::size_t key = 0; key < 4; ++key)
        {
            EXPECT_NEAR(drawn[key] / DRAWS, std::pow(key + 1, -skew) / all, 0.005) << skew;
        }
    }
    EXPECT_EQ(DrawZipf(1, 0.99, random), 0U);
}

TEST(Traffic, EveryDistributionHasTheMeanOne)
{
    for (const auto& name : DistributionRegistry::Names())
    {
        const auto distribution = DistributionRegistry::Make(name);
        double sum = 0;
        for (int i = 0; i < DRAWS; ++i)
        {
            sum += distribution->Quantile((i + 0.5) / DRAWS);
        }
        EXPECT_NEAR(sum / DRAWS, 1, 0.002) << name;
        EXPECT_GE(distribution->Quantile(0), 0) << name;
    }
    EXPECT_NEAR(
        DistributionRegistry::Make("lognormal")->Quantile(0.99), std::exp(2.3263 - 0.5), 0.001);
}

TEST(Traffic, SizesScatterAndStayBelowEtcdsLimit)
{
    const ValueSizes sizes(
        {{.valueSize = ByteSize{500'000}, .valueDistribution = "exponential"}, 0, Seeded()});
    double small = 0;
    std::uint32_t largest = 0;
    for (int i = 0; i < DRAWS; ++i)
    {
        const auto size = sizes.Next();
        small += size < 500'000 ? 1 : 0;
        largest = std::max(largest, size);
    }
    EXPECT_NEAR(small / DRAWS, 1 - std::exp(-1), 0.005);
    EXPECT_GT(largest, 1'500'000U);
    EXPECT_NO_THROW(CheckRequestSize({.valueSize = ByteSize{largest}}, true, true));
}

} // namespace
} // namespace etcdlab
