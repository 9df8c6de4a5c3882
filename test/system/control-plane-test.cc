// SPDX-License-Identifier: GPL-2.0-only
// Whole Kubernetes clusters of today's versions, and what their results say.
#include "test/system/program-fixture.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using ControlPlane = ProgramFixture;

TEST_F(ControlPlane, ResultsNameALostLockAfterTheLostQuorum)
{
    Write("outage.json",
          R"({"extends": "idle-cluster", "transport": "message", "member": {"version": "3.6"},
        "kubernetes": {"version": "1.34", "duration": "70s"},
        "faults": [{"type": "crash", "target": "e1", "at": "5s", "for": "20s"}, {"type": "crash", "target": "e2", "at": "5s", "for": "20s"}]})");
    const auto run = Run("run outage.json --out out");
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_TRUE(run.out.starts_with("e1 and e2 crashed, and the cluster had no quorum for 20 "
                                    "s.\nThe Kubernetes control plane was disrupted for "))
        << run.out;
    const auto locks =
        ReadSummary(m_directory / "out").kubernetes.value_or(KubernetesSummary{}).lostLocks;
    ASSERT_EQ(locks.size(), 2U);
    for (const auto& lost : locks)
    {
        // A renewal begins within 2 s of the outage, and is given up after 10 s. The restart takes 10 s, the old lock 15 s,
        // and a look comes every 4.4 s at least.
        EXPECT_NEAR(ToSeconds(lost.start), 6, 1.1);
        EXPECT_NEAR(ToSeconds(lost.end - lost.start), 37.2, 2.3);
        EXPECT_TRUE(lost.regained);
    }
}

TEST_F(ControlPlane, KubeletsHaveTheLimitsOfTheirVersion)
{
    const auto took = [](const std::string& version, int rate) {
        std::vector<std::string> settings = {"kubernetes.version=" + version,
                                             "member.version=3.6",
                                             "kubernetes.nodes=3",
                                             "kubernetes.parameters.pods=90"};
        for (const std::string kind : {"api", "event"})
        {
            if (rate > 0)
            {
                settings.push_back("kubernetes.kubelet." + kind + "_rate=" + std::to_string(rate) +
                                   "/s");
                settings.push_back("kubernetes.kubelet." + kind +
                                   "_burst=" + std::to_string(2 * rate));
            }
        }
        const auto cluster =
            RunShipped("many-pods", settings).result.kubernetes.value_or(KubernetesResult{});
        return cluster.pods.back().time - cluster.begin; // the last pod runs
    };
    EXPECT_EQ(took("1.20", 0), took("1.20", 5));
    EXPECT_EQ(took("1.36", 0), took("1.36", 50));
    EXPECT_GT(took("1.36", 5), 2 * took("1.36", 0));
}

} // namespace
} // namespace etcdlab
