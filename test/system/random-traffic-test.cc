// SPDX-License-Identifier: GPL-2.0-only
// Random traffic in whole runs, over both transports.
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "model/transport/packet-loss.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <random>

namespace etcdlab
{
namespace
{

TEST(PacketLoss, LosesItsShareInRowsOfItsLength)
{
    std::mt19937 engine(1);
    PacketLoss losses(4);
    double lost = 0;
    double rows = 0;
    bool before = false;
    for (int i = 0; i < 1'000'000; ++i)
    {
        const bool now = losses.LosesNext(0.02, static_cast<double>(engine()) / 4294967296.0);
        lost += now ? 1 : 0;
        rows += now && !before ? 1 : 0;
        before = now;
    }
    EXPECT_NEAR(lost, 20'000, 1000);
    EXPECT_NEAR(lost / rows, 4, 0.15);
}

class RandomTraffic : public testing::TestWithParam<std::string>
{
  protected:
    /// Sorted, in ms, of one member that is 10 ms away and costs nothing.
    static std::vector<double> Latencies(std::vector<std::string> settings)
    {
        settings.push_back("transport=" + GetParam());
        const auto scenario = ReadScenarioText(
            R"({"topology": {"members": 1}, "default_link": {"rtt": "10ms"},
                "member": {"disk": "ideal", "cpu": "ideal"}, "workload": {"count": 2000, "value_size": "100B"}})",
            "one.json",
            settings);
        std::vector<double> latencies;
        for (const auto& request : RunScenario(scenario).requests)
        {
            EXPECT_EQ(request.outcome, "ok");
            if (!request.warmup)
            {
                latencies.push_back(Milliseconds(request.end - request.start));
            }
        }
        std::sort(latencies.begin(), latencies.end());
        return latencies;
    }
};

TEST_P(RandomTraffic, JitterHasTheTailOfItsDistribution)
{
    // Two ways, each with at most 2 ms more. Two exponential delays of 1 ms are above 4 ms in 9 %.
    EXPECT_LT(Latencies({"default_link.jitter=2ms"}).back(), 14.1);
    EXPECT_GT(Latencies({"default_link.jitter=2ms", "default_link.jitter_distribution=exponential"})
                  .at(1900),
              14.1);
}

TEST_P(RandomTraffic, LossesInRowsHitFewerRequestsHarder)
{
    const auto alone = Latencies({"default_link.loss=2%"});
    const auto inRows = Latencies({"default_link.loss=2%", "default_link.loss_burst=2"});
    const auto hit = [](const std::vector<double>& all) {
        return std::count_if(all.begin(), all.end(), [](double ms) { return ms > 11; });
    };
    EXPECT_LT(hit(inRows), hit(alone));
    EXPECT_GT(inRows.back(), alone.back());
}

TEST_P(RandomTraffic, PoissonArrivalsQueueAsTheoryHasIt)
{
    // M/D/1 at a load of a half: a request waits half a service time on average. Even ones never wait.
    const std::vector<std::string> busy = {"member.cpu.cores=1",
                                           "member.cpu.request=2ms",
                                           "member.cpu.batched_request=2ms",
                                           "workload.arrivals=even",
                                           "workload.rate=250/s"};
    auto poisson = busy;
    poisson.emplace_back("workload.arrivals=poisson");
    const auto mean = [](const std::vector<double>& all) {
        return std::accumulate(all.begin(), all.end(), 0.0) / 2000;
    };
    EXPECT_NEAR(mean(Latencies(poisson)) - mean(Latencies(busy)), 1, 0.25);
}

TEST_P(RandomTraffic, EachConnectionHasItsOwnFirstWindow)
{
    // Ten segments fit into it. Eight puts of 10 kB need three round trips on one connection.
    std::vector<std::string> eight = {"workload.concurrency=8",
                                      "workload.count=8",
                                      "workload.warmup=0",
                                      "workload.value_size=10kB"};
    EXPECT_GT(Latencies(eight).back(), 29);
    eight.emplace_back("workload.connections=8");
    EXPECT_LT(Latencies(eight).back(), 12);
}

TEST_P(RandomTraffic, WhatNeedsARateIsRefusedWithoutOne)
{
    EXPECT_NE(WhatIsThrown<InputError>([] { Latencies({"workload.burst=5"}); }, "")
                  .find("/workload/burst: has no effect without a rate"),
              std::string::npos);
}

INSTANTIATE_TEST_SUITE_P(Over, RandomTraffic, testing::Values("tcp", "message"));

} // namespace
} // namespace etcdlab
