// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/line-meter.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

TEST(LineMeter, SplitsATransmissionBetweenIntervals)
{
    LineMeter meter;
    meter.Send({TrafficClass::RAFT, 2, 3000, 7ms, 75ms, 175ms}, 68ms);
    const auto history = meter.HistoryUntil(250ms);
    ASSERT_EQ(history.counts.size(), 3U);
    EXPECT_EQ(history.counts[0][0].busy, 25ms);
    EXPECT_DOUBLE_EQ(history.counts[0][0].bytes, 750);
    EXPECT_EQ(history.counts[0][0].packets, 0U);
    EXPECT_EQ(history.counts[1][0].busy, 75ms);
    EXPECT_EQ(history.counts[1][0].packets, 2U);
    EXPECT_DOUBLE_EQ(history.counts[1][0].waitedMs, 14);
}

TEST(LineMeter, CountsOnlyWhatIsSentBetweenTheRestartAndTheEnd)
{
    LineMeter meter;
    meter.Send({TrafficClass::RAFT, 1, 1000, 0ms, 0ms, 100ms}, 0ms);
    meter.Drop(TrafficClass::RAFT, 5, 10ms);
    meter.Restart(40ms);
    const auto history = meter.HistoryUntil(70ms);
    ASSERT_EQ(history.counts.size(), 1U);
    EXPECT_EQ(history.counts[0][0].busy, 30ms);
    EXPECT_DOUBLE_EQ(history.counts[0][0].bytes, 300);
    EXPECT_EQ(history.counts[0][0].dropped, 0U);
}

TEST(LineMeter, LengthensTheIntervalsOfALongRun)
{
    LineMeter meter;
    meter.Drop(TrafficClass::RAFT, 1, 50ms);
    meter.Drop(TrafficClass::RAFT, 2, 350ms);
    const auto history = meter.HistoryUntil(200s);
    EXPECT_EQ(history.interval, 400ms);
    ASSERT_EQ(history.counts.size(), 500U);
    EXPECT_EQ(history.counts[0][0].dropped, 3U);
}

} // namespace

} // namespace etcdlab
