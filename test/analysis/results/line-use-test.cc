// SPDX-License-Identifier: GPL-2.0-only
// Which line is named as the cause of the latency.
#include "analysis/results/line-use.h"
#include "analysis/results/run-result.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// Of 100 requests that take 50 ms, over a line of 1 Gbit/s.
std::string
CongestedWith(const LineLoad& raft)
{
    RunResult result;
    result.requests.resize(100);
    for (auto& request : result.requests)
    {
        request.end = 50ms;
    }
    result.facts.lines["a->b"] = {.from = "a",
                                  .to = "b",
                                  .bitsPerSecond = 1'000'000'000,
                                  .all = raft,
                                  .traffic = {{"raft", raft}}};
    return CongestedLine(result);
}

TEST(CongestedLine, ExplainsAFifthOfTheMeanLatency)
{
    EXPECT_EQ(CongestedWith({.packets = 1000, .meanWait = 9ms}), "");
    EXPECT_EQ(CongestedWith({.packets = 1000, .meanWait = 11ms}), "a->b");
    EXPECT_EQ(CongestedWith({.packets = 1000, .meanWait = 51ms}), ""); // no request waited so long
}

TEST(CongestedLine, DropsOverOnePercentOrIsSaturated)
{
    EXPECT_EQ(CongestedWith({.utilization = 0.8, .packets = 1000, .dropped = 10}), "");
    EXPECT_EQ(CongestedWith({.packets = 1000, .dropped = 11}), "a->b");
    EXPECT_EQ(CongestedWith({.utilization = 0.9, .packets = 1000}), "a->b");
}

TEST(TraceExtremes, KeepTheWorstOfEachColumn)
{
    TraceExtremes worst;
    worst.Add({30ms, 0.01, 5000});
    worst.Add({20ms, 0.5, 2000});
    worst.Add({});
    EXPECT_EQ(worst, (TraceExtremes{30ms, 0.5, 2000}));
}

} // namespace

} // namespace etcdlab
