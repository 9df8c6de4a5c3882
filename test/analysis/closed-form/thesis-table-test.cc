// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/closed-form/thesis-table.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"
#include "test/analysis/seed-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using test::Ms;
using test::SeedScenario;

TEST(Quickstart, TheFirstColumnIsComputed)
{
    Scenario optimised = SeedScenario();
    optimised.proxy.emplace();
    optimised.proxy->cpuPerChunk = Ms(20);  // the proxy's own latency is left out,
    optimised.member.disk.syncMax = Ms(10); // and so is processing
    Scenario baseline = SeedScenario();
    baseline.memberOverrides["e1"].cpu.requestWakeup = Ms(5);
    const QuickstartColumn column = ThesisArithmetic(baseline, optimised);
    EXPECT_NEAR(column.roundRobin, 1030.0 / 3, 1e-9);
    EXPECT_EQ(column.leaderProxy, 210);
}

TEST(Quickstart, TheLastColumnIsReadFromTheReference)
{
    const QuickstartColumn column =
        MeasuredColumn(ETCDLAB_SOURCE_DIR "/scenarios/reference/etcd-3.4.23-seed-links.json");
    EXPECT_EQ(column.roundRobin, 455.7);
    EXPECT_EQ(column.leaderProxy, 215.6);
    EXPECT_THROW(MeasuredColumn("no-such-file.json"), FileError);
    EXPECT_THROW(MeasuredColumn(ETCDLAB_SOURCE_DIR "/CMakeLists.txt"), InputError);
}

TEST(Quickstart, TheTable)
{
    Scenario optimised = SeedScenario();
    optimised.proxy.emplace();
    EXPECT_EQ(QuickstartTable(ThesisArithmetic(SeedScenario(), optimised),
                              {"simulated, thesis' model", 343.41, 210.04},
                              {"simulated, etcd's protocol", 450.08, 210.04},
                              {"real etcd 3.4.23", 458.2, 215.6}),
              "|                                | thesis' arithmetic | simulated, thesis' model | "
              "simulated, etcd's protocol | real etcd 3.4.23 |\n"
              "|--------------------------------|--------------------|--------------------------|--"
              "--------------------------|------------------|\n"
              "| round robin over three members | 343.3 ms           | 343.4 ms                 | "
              "450.1 ms                   | 458.2 ms         |\n"
              "| leader proxy                   | 210 ms + proxy     | 210.0 ms                 | "
              "210.0 ms                   | 215.6 ms         |\n"
              "| gain                           | 1.63               | 1.63                     | "
              "2.14                       | 2.1              |\n");
}

} // namespace
} // namespace etcdlab
