// SPDX-License-Identifier: GPL-2.0-only
// Members whose RTT is above etcd's peer dial timeout, which is 2 s by default.
#include "test/system/runs.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace etcdlab
{

namespace
{

std::string
UnreachableWarningOf(const FinishedRun& run)
{
    const auto& warnings = run.result.facts.warnings;
    const auto found = std::ranges::find(warnings, "unreachable-member", &Warning::code);
    return found == warnings.end() ? "" : found->message;
}

TEST(UnreachableMember, DoesNotStopTheQuorum)
{
    for (const char* setting : {"transport=tcp", "transport=message", "workload.watchers=1"})
    {
        const auto run = RunShipped("baseline", {"links.e1-e2.rtt=3s", setting});
        EXPECT_EQ(run.result.facts.leader, "e2");
        EXPECT_FALSE(run.summary.latency.at("put").contains("e1"));
        EXPECT_NEAR(run.Mean("put", "e2"), 50 + 160, 0.5);
        EXPECT_NEAR(run.Mean("put", "e3"), 110 + 160 + 160, 0.5);
        EXPECT_TRUE(UnreachableWarningOf(run).starts_with("e1 served no clients")) << setting;
    }
}

TEST(UnreachableMember, CannotBeTheInitialLeaderWithoutAQuorum)
{
    const auto run = RunShipped("baseline", {"links.e1-e2.rtt=3s", "links.e2-e3.rtt=3s"});
    EXPECT_NE(run.result.facts.leader, "e2");
    EXPECT_TRUE(UnreachableWarningOf(run).ends_with("because it reaches no quorum"));
}

TEST(UnreachableMember, IsNotOneThatReachesTheLeader)
{
    const auto run = RunShipped("baseline", {"links.e1-e3.rtt=3s"});
    EXPECT_NEAR(run.Mean("put", "e1"), 250 + 300 + 160, 0.5);
    EXPECT_EQ(UnreachableWarningOf(run), "");
}

} // namespace

} // namespace etcdlab
