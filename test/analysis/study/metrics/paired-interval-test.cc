// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/metrics/paired-interval.h"

#include <boost/random/mersenne_twister.hpp>
#include <boost/random/normal_distribution.hpp>
#include <gtest/gtest.h>

#include <cmath>

namespace etcdlab::study
{

namespace
{

TEST(PairedInterval, ADifferenceIsThatOfThePairs)
{
    // 1, 2 and 3 have a standard error of 1 / sqrt(3), and t is 4.3027 for two degrees of freedom.
    const auto difference = PairedDifference({{11, 10}, {52, 50}, {93, 90}});
    EXPECT_DOUBLE_EQ(difference.estimate, 2);
    EXPECT_NEAR(difference.high, 2 + 4.3027 / std::sqrt(3), 1e-4);
}

TEST(PairedInterval, ARatioToAConstantIsAScaledMean)
{
    const auto ratio = PairedRatio({{19, 10}, {20, 10}, {21, 10}});
    EXPECT_DOUBLE_EQ(ratio.estimate, 2);
    EXPECT_NEAR(ratio.low, 2 - 0.43027 / std::sqrt(3), 1e-5);
    // The inverse ratio has the inverse limits.
    EXPECT_NEAR(PairedRatio({{10, 19}, {10, 20}, {10, 21}}).high, 1 / ratio.low, 1e-9);
}

TEST(PairedInterval, ARatioIsUnboundedIfItsBaselineMayBeZero)
{
    EXPECT_EQ(PairedRatio({{5, 1}, {5, 3}}).high, HUGE_VAL);
    EXPECT_EQ(PairedRatio({{5, 0}, {5, 0}}).count, 0U);
    EXPECT_EQ(PairedRatio({}).count, 0U);
}

TEST(PairedInterval, ARatioCoversTheTruthIn95PercentWithAndWithoutCommonNoise)
{
    boost::random::mt19937 random(1);
    boost::random::normal_distribution<double> normal;
    for (const double common : {0.0, 2.0})
    {
        int covered = 0;
        for (int sweep = 0; sweep < 4000; ++sweep)
        {
            ResultPairs pairs(5);
            for (auto& [variant, baseline] : pairs)
            {
                const double noise = common * normal(random);
                variant = 30 + noise + 3 * normal(random);
                baseline = 20 + noise + 2 * normal(random);
            }
            const auto ratio = PairedRatio(pairs);
            covered += ratio.low <= 1.5 && 1.5 <= ratio.high ? 1 : 0;
        }
        EXPECT_NEAR(covered, 3800, 42) << "three standard deviations of the count";
    }
}

} // namespace

} // namespace etcdlab::study
