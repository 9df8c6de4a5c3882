// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/reach.h"

#include <gtest/gtest.h>

#include <cmath>

namespace etcdlab
{
namespace
{

/// @param writes one per second: + to an endpoint that works, - to another, and . while all work
/// @return the share after each, in tenths, or + for 1
std::string
AveragedWrites(const std::string& writes)
{
    ReachHistory history;
    for (const char write : writes)
    {
        const Duration time = std::chrono::seconds(history.size());
        history[time] = {.share = write == '-' ? 0.0 : 1.0,
                         .sampledAt = write == '.' ? std::nullopt : std::optional(time)};
    }
    std::string shares;
    for (const auto& [time, reach] : WithSamplesAveraged(history))
    {
        shares += reach.share == 1 ? "+" : std::to_string(std::lround(10 * reach.share));
    }
    return shares;
}

TEST(SampledReach, KeepsTheOutageOfABalancerThatFailsOverOnce)
{
    EXPECT_EQ(AveragedWrites(".---+++"), "+000+++");
    EXPECT_EQ(AveragedWrites(".++++++"), "+++++++");
}

TEST(SampledReach, IsTheMeanUpToTheLatestWriteWhereverThatWent)
{
    EXPECT_EQ(AveragedWrites(".+-+++-+++++"), "+88888888888");
    EXPECT_EQ(AveragedWrites(".+-+++-++++-"), "+88888888888");
}

TEST(SampledReach, AveragesEachFaultSeparately)
{
    EXPECT_EQ(AveragedWrites("-+-++.--+--+."), "55555+222222+");
}

TEST(SampledReach, IsTrueWhileTheBalancerAvoidsTheEndpoint)
{
    const std::string avoided(16, '+');
    EXPECT_EQ(AveragedWrites(avoided + "-+-+-" + avoided), avoided + "44444" + avoided);
}

} // namespace
} // namespace etcdlab
