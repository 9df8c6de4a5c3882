// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/backlog.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

#include <cmath>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

/// Of the second half of a minute with 100 writes a second.
/// @param change makes a request of 5 ms what it is, from its number and its start in seconds
Trend
TrendOfMinute(const std::function<void(SentRequest&, int, double)>& change)
{
    Scenario scenario;
    scenario.workload.rate = 100;
    scenario.client.timeout = 5s;
    std::vector<SentRequest> requests;
    for (int i = 0; i < 6000; ++i)
    {
        requests.push_back(
            {.time = {i * 10ms, i * 10ms + 5ms}, .isWrite = true, .succeeded = true});
        change(requests.back(), i, i / 100.0);
    }
    return TrendOfBacklog(scenario, requests, {30s, 60s});
}

/// @param secondsAt what a request that is sent at a time waits in addition
Trend
TrendOfWaiting(const std::function<double(double)>& secondsAt)
{
    return TrendOfMinute([&](SentRequest& request, int, double start) {
        request.time.end += std::chrono::round<Duration>(1s * secondsAt(start));
    });
}

TEST(Backlog, IsOverloadedIfItRisesSteeplyOrNearsTheRequestTimeout)
{
    EXPECT_EQ(TrendOfWaiting([](double) { return 0; }), Trend::STEADY);
    EXPECT_EQ(TrendOfWaiting([](double t) { return 0.003 * t; }), Trend::CHANGING);
    EXPECT_EQ(TrendOfWaiting([](double t) { return 0.03 * t; }), Trend::RISING);
    EXPECT_EQ(TrendOfWaiting([](double t) { return 0.08 * t; }), Trend::OVERLOADED) << "4 of 7 s";
    EXPECT_EQ(TrendOfWaiting([](double t) { return 0.12 * std::max(0.0, t - 30); }),
              Trend::OVERLOADED);
}

TEST(Backlog, IsNoOverloadIfItLevelsOffOrDrains)
{
    EXPECT_EQ(TrendOfWaiting([](double t) { return 1 - std::exp(-t / 3); }), Trend::STEADY);
    EXPECT_EQ(TrendOfWaiting([](double t) { return 1 - t / 60; }), Trend::CHANGING);
}

TEST(Backlog, MustOutlastAStallToBeAnOverload)
{
    std::vector<SentRequest> requests; // Each waits half as long as the load has lasted.
    for (int i = 0; i < 6000; ++i)
    {
        requests.push_back({.time = {i * 10ms, i * 15ms}, .isWrite = true, .succeeded = true});
    }
    const auto trendUntil = [&requests](const std::string& settings, Duration end) {
        return TrendOfBacklog(ReadScenarioText(settings, "stalls"), requests, {5s, end});
    };
    EXPECT_EQ(trendUntil(R"({"default_link": {"rtt": "1ms"}})", 10s), Trend::OVERLOADED);
    for (
        const auto* stalls :
        {R"({"default_link": {"rtt": "1ms", "loss": "1%"}})",
         R"({"default_link": {"rtt": "1ms"}, "member": {"disk": {"sync_times": "p50 4ms, p99.9 2s"}}})"})
    {
        EXPECT_EQ(trendUntil(stalls, 25s), Trend::RISING) << "less than three timeouts of 7 s";
        EXPECT_EQ(trendUntil(stalls, 26s), Trend::OVERLOADED);
    }
}

TEST(Backlog, OfOneQueueIsNotHiddenByTheOthers)
{
    EXPECT_EQ(TrendOfMinute([](SentRequest& request, int i, double start) {
                  request.queue = i % 10;
                  request.time.end +=
                      std::chrono::round<Duration>(1s * (i % 10 == 0 ? 0.08 * start : 0));
              }),
              Trend::OVERLOADED);
}

TEST(Backlog, IncludesWritesThatAreShedUnlessTheFirstOnesWere)
{
    const auto shedFrom = [](double from, bool metOutage) {
        return TrendOfMinute([=](SentRequest& request, int i, double start) {
            request.isWrite = i % 50 == 0; // The reads must not dilute them.
            request.isShed = request.isWrite && start >= from;
            request.succeeded = !request.isShed;
            request.metOutage = metOutage;
        });
    };
    EXPECT_EQ(shedFrom(20, false), Trend::OVERLOADED);
    EXPECT_EQ(shedFrom(55, false), Trend::RISING);
    EXPECT_EQ(shedFrom(0, false), Trend::STEADY);
    EXPECT_EQ(shedFrom(20, true), Trend::STEADY);
}

} // namespace
} // namespace etcdlab
