// SPDX-License-Identifier: GPL-2.0-only
// The swarm's worlds without faults, but on worse links: the runs end, and no promise is broken.
#include "analysis/study/swarm/random-world.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// Lossy, slow links with short queues, requests side by side, and in half of the worlds a proxy with Nagle's algorithm that
/// relays little at once.
Scenario
RoughWorld(std::uint64_t seed)
{
    auto scenario = study::RandomScenario(seed);
    scenario.faults.clear();
    auto& link = *scenario.defaultLink;
    link.queue = seed % 3 == 0 ? 2 + seed % 10 : link.QueueLength();
    link.rate = DataRate{2'000'000 + 100'000 * (seed % 100)};
    link.loss = Share{seed % 3 == 0 ? 0 : 0.001 * static_cast<double>(seed % 50)};
    scenario.proxy.reset();
    if (seed % 2 == 0)
    {
        scenario.proxy.emplace();
        scenario.proxy->targetPolicy = seed % 4 == 0 ? "leader" : "round-robin";
        scenario.proxy->nagle = seed % 3 == 0;
        scenario.proxy->chunk = ByteSize{200 + 37 * (seed % 80)};
        scenario.proxy->cpuPerChunk = seed % 300 * 1us;
    }
    scenario.client.balancer = "round-robin";
    scenario.workload.rate = 0;
    scenario.workload.concurrency = 1 + seed % 8;
    scenario.workload.count = 100;
    return scenario;
}

class RoughWorlds : public testing::TestWithParam<std::uint64_t>
{
};

TEST_P(RoughWorlds, Finish)
{
    for (auto seed = GetParam(); seed < GetParam() + 20; ++seed)
    {
        SCOPED_TRACE("seed " + std::to_string(seed));
        const auto scenario = RoughWorld(seed);
        const auto run = RunChecked(scenario);
        EXPECT_EQ(run.summary.ok + run.summary.failed, 100 * scenario.ClientNodes().size());
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RoughWorlds, testing::Values(1, 21, 41, 61));

} // namespace

} // namespace etcdlab
