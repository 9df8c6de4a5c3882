// SPDX-License-Identifier: GPL-2.0-only
// What components of Kubernetes 1.36 ask for, where it differs from 1.20. The API server here answers as 1.20's, so that a
// deletion reads twice.
#include "test/kubernetes/cluster/cluster-fixture.h"

namespace etcdlab::kube
{
namespace
{

class ClusterTodayTest : public ClusterTest
{
  protected:
    ClusterTodayTest()
    {
        m_config.version = "1.36";
    }
};

TEST_F(ClusterTodayTest, AKubeletAsksForATokenForEachPodAndOnceForTheRootCertificate)
{
    m_config.nodes = 1;
    StartCluster();
    m_api.Create(Workload("deployments", "web", 2, OneContainer()));
    RunFor(20s);
    EXPECT_EQ(m_api.Reads("kubelet/*", "serviceaccounts"), 2);
    EXPECT_EQ(m_api.Reads("kubelet/*", "configmaps"), 1);
    // ContainerCreating and Running, a read and a write each, as before
    EXPECT_EQ(m_api.Reads("kubelet/*", "pods"), 4);
    EXPECT_EQ(m_api.Writes("kubelet/*", "pods"), 4);
    m_api.Delete("deployments", {"default", "web"});
    RunFor(40s);
    EXPECT_TRUE(m_api.All("pods").empty());
    m_api.Create(Workload("deployments", "web", 1, OneContainer()));
    RunFor(20s);
    EXPECT_EQ(m_api.Reads("kubelet/*", "configmaps"), 2) << "nobody has used it for a while";
}

TEST_F(ClusterTodayTest, JobIsWrittenFourTimesAndItsPodIsLetGo)
{
    StartCluster();
    auto spec = OneContainer();
    spec.restartPolicy = RestartPolicy::NEVER;
    spec.containers[0].runs = 2s;
    m_api.Create(Workload("jobs", "once", 1, spec));
    RunFor(15s);
    const auto job = m_api.Find("jobs", {"default", "once"});
    const auto& status = std::get<WorkloadBody>(job->body).status;
    EXPECT_TRUE(status.complete);
    EXPECT_EQ(status.succeeded, 1);
    EXPECT_EQ(status.uncounted, 0);
    // Active, ready, one pod to count, complete; none of them reads the job first.
    EXPECT_EQ(m_api.Writes("job-controller", "jobs"), 4);
    EXPECT_EQ(m_api.Reads("job-controller"), 0);
    EXPECT_EQ(m_api.Writes("job-controller", "pods"), 1 + 1) << "made, and let go";
    EXPECT_TRUE(m_api.All("pods").at(0)->finalizers.empty());
    m_api.Delete("jobs", {"default", "once"});
    RunFor(5s);
    EXPECT_TRUE(m_api.All("pods").empty());
}

TEST_F(ClusterTodayTest, APodWhoseJobIsGoneIsLetGo)
{
    StartCluster();
    auto spec = OneContainer();
    spec.restartPolicy = RestartPolicy::NEVER;
    m_api.Create(Workload("jobs", "endless", 1, spec));
    RunFor(10s);
    ASSERT_EQ(m_api.All("pods").size(), 1U);
    m_api.Delete("jobs", {"default", "endless"});
    RunFor(45s);
    EXPECT_TRUE(m_api.All("pods").empty());
}

TEST_F(ClusterTodayTest, AServiceAccountHasNoSecret)
{
    StartCluster();
    m_api.Create(m_api.Make("serviceaccounts", {"default", "robot"}));
    RunFor(5s);
    EXPECT_TRUE(m_api.All("secrets").empty());
}

TEST_F(ClusterTodayTest, InformersWantWhatIsThereNow)
{
    StartCluster();
    // Scheduler and controller manager each ask for the pods; as a list, which this API server takes from etcd.
    EXPECT_EQ(m_api.Reads("", "pods"), 2);
}

TEST_F(ClusterTodayTest, ALeaderRenewsItsLockWithoutReadingIt)
{
    m_config.leaderElection = LockType::LEASES;
    StartCluster();
    const int reads = m_api.Reads("kube-scheduler", "leases");
    const int writes = m_api.Writes("kube-scheduler", "leases");
    RunFor(105s); // 50 periods of 2 s and a latency of 100 ms
    EXPECT_EQ(m_api.Reads("kube-scheduler", "leases"), reads);
    EXPECT_EQ(m_api.Writes("kube-scheduler", "leases") - writes, 50);
}

TEST_F(ClusterTodayTest, ARestartedComponentWaitsForTheLockOfItsLastProcess)
{
    // Renewals begin at 2.2, 4.3 and 6.4 s; the third fails for 10 s. The next process starts 10 s later, and sees the lock
    // at 26.5 s. It looks every 2.1 s, and takes it at the first look that is 15 s later: 43.3 s, a write and the lists.
    m_config.leaderElection = LockType::LEASES;
    StartCluster();
    const auto node = m_config.controlPlane.front().name;
    m_api.SetDown(true);
    RunFor(20s);
    EXPECT_EQ(m_cluster->LostLocks().at(0),
              (LostLock{"kube-scheduler", 6'400ms, 25s, false, node}));
    m_api.SetDown(false);
    RunFor(30s);
    EXPECT_EQ(
        m_cluster->LostLocks(),
        (std::vector<LostLock>{{"kube-scheduler", 6'400ms, 43'500ms, true, node, node},
                               {"kube-controller-manager", 6'400ms, 43'500ms, true, node, node}}));
}

TEST_F(ClusterTodayTest, AJobIsLookedAtASecondAfterItsPodHasEnded)
{
    StartCluster();
    auto spec = OneContainer();
    spec.restartPolicy = RestartPolicy::NEVER;
    spec.containers[0].runs = 5s;
    m_api.Create(Workload("jobs", "once", 1, spec));
    RunFor(20s);
    Duration ended{0};
    Duration noted{0};
    for (const auto& entry : m_api.Log())
    {
        ended = entry.write && entry.resource == "pods" && entry.component.starts_with("kubelet/")
                    ? entry.time
                    : ended;
        noted = entry.write && entry.resource == "jobs" && noted < ended ? entry.time : noted;
    }
    EXPECT_NEAR(Milliseconds(noted - ended),
                1100,
                60); // the write, half a latency at most for its event, and the second
}

TEST_F(ClusterTodayTest, APodThatFitsNowhereIsTriedAgainAfterFiveMinutes)
{
    m_config.nodes = 0;
    StartCluster();
    m_api.Create(Workload("deployments", "web", 1, OneContainer()));
    RunFor(290s);
    EXPECT_EQ(m_api.Writes("kube-scheduler", "events"), 1);
    RunFor(45s);
    EXPECT_EQ(m_api.Writes("kube-scheduler", "events"), 2);
}

TEST_F(ClusterTodayTest, TheGarbageCollectorMakesFortyRequestsASecond)
{
    m_config.nodes = 0;
    m_config.scheduler = false;
    StartCluster();
    m_api.Create(Workload("replicasets", "web", 300, OneContainer()));
    RunFor(60s);
    m_api.Delete("replicasets", {"default", "web"});
    RunFor(4s); // its burst is used up
    const auto before = m_api.All("pods").size();
    RunFor(8s);
    EXPECT_NEAR(static_cast<double>(before - m_api.All("pods").size()),
                8 * 40 / 2,
                20); // a GET and a DELETE each
}

} // namespace
} // namespace etcdlab::kube
