// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/overload.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

/// 1,000 puts at 100/s, which take 5 ms each. etcd refuses some of them from the fourth second on.
bool
IsOverloadedWith(int refused, double cpuShare)
{
    Scenario scenario;
    scenario.workload.rate = 100;
    RunResult result;
    for (int i = 0; i < 1000; ++i)
    {
        auto& put = result.requests.emplace_back();
        put.client = "api";
        put.operation = "put";
        put.start = i * 10ms;
        put.end = put.start + 5ms;
        put.outcome = i >= 400 && i < 400 + refused ? "etcdserver: too many requests" : "ok";
    }
    result.facts.simulatedTime = 10s;
    result.utilization = {{Utilization::CPU, "e1", cpuShare}};
    return FindOverload(scenario, result).has_value();
}

TEST(Overload, IncludesRefusedRequestsAlthoughLatencyDoesNotGrow)
{
    EXPECT_FALSE(IsOverloadedWith(0, 0.95));
    EXPECT_TRUE(IsOverloadedWith(30, 0.95)) << "none of them is near the end of the run";
    EXPECT_TRUE(IsOverloadedWith(1, 0.95));
    EXPECT_FALSE(IsOverloadedWith(1, 0.2)) << "a brief stall of a cluster that keeps up";
}

TEST(Overload, IncludesOverdueWritesAmongFastReads)
{
    // One request in 50 is a put, and etcd's request timeout is 7 s.
    const auto isOverloaded = [](Duration putLatency) {
        Scenario scenario;
        scenario.workload.rate = 10;
        RunResult result;
        result.requests.resize(2000);
        for (int i = 0; auto& request : result.requests)
        {
            const bool isPut = i % 50 == 0;
            request.operation = isPut ? "put" : "serializable_range";
            request.start = i++ * 100ms;
            request.end = request.start + (isPut ? putLatency : 1ms);
        }
        result.facts.simulatedTime = 205s;
        result.utilization = {{Utilization::CPU, "e1", 0.9}};
        return FindOverload(scenario, result).has_value();
    };
    EXPECT_TRUE(isOverloaded(8s));
    EXPECT_FALSE(isOverloaded(6s));
}

TEST(Overload, OfAReviewIncludesASteadyBacklogBeyondTheRequestTimeout)
{
    const auto areNotServed = [](Duration latency) {
        std::vector<RequestRecord> puts(2000);
        std::vector<const RequestRecord*> list;
        for (auto& put : puts)
        {
            put.start = std::ssize(list) * 1s;
            put.end = put.start + (list.empty() ? 1ms : latency);
            list.push_back(&put);
        }
        return AreNotServed(Scenario(), list);
    };
    EXPECT_TRUE(areNotServed(8s));
    EXPECT_FALSE(areNotServed(6s));
}

TEST(Overload, NeedsABacklogThatDoesNotDrain)
{
    // Each of 400 puts at 100/s takes 0.5 ms longer than the one before it.
    const auto isOverloaded = [](Duration pauseBeforeTheLastQuarter) {
        Scenario scenario;
        scenario.workload.rate = 100;
        RunResult result;
        for (int i = 0; i < 400; ++i)
        {
            auto& put = result.requests.emplace_back();
            put.start = i * 10ms + (i >= 300 ? pauseBeforeTheLastQuarter : 0ms);
            put.end = put.start + 10ms + i * 500us;
        }
        result.facts.simulatedTime = result.requests.back().end;
        result.utilization = {{Utilization::CPU, "e1", 0.9}};
        return FindOverload(scenario, result).has_value();
    };
    EXPECT_TRUE(isOverloaded(0ms));
    EXPECT_FALSE(isOverloaded(200ms)) << "the put before the pause takes 160 ms";
}

} // namespace
} // namespace etcdlab
