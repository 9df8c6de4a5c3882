// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/run-length.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

// Three API servers with 1,000 watchers each turn a put into 3,000 events.
TEST(StageOfRun, EndsAfterTenMillionWatchEvents)
{
    auto scenario = ReadScenarioText(
        R"({"topology": {"type": "stacked"}, "default_link": {"rtt": "1ms"}})", "stacked");
    EXPECT_EQ(MostRequestsOfStage(scenario), 200'000);
    scenario.workload.watchers = 1000;
    EXPECT_NEAR(MostRequestsOfStage(scenario), 3333, 1);
}

} // namespace
} // namespace etcdlab
