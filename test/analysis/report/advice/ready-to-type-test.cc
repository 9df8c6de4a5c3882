// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/shell-commands.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

TEST(ReadyToType, IsWhatEtcdKubeadmAndK3sTake)
{
    EXPECT_EQ(report::ShellCommandsText(180ms, 1800ms, "fra"),
              R"(To set these values on every member:
    etcd       --heartbeat-interval=180 --election-timeout=1800
    kubeadm    etcd: {local: {extraArgs: [{name: heartbeat-interval, value: "180"}, {name: election-timeout, value: "1800"}]}}
    k3s, rke2  etcd-arg: [heartbeat-interval=180, election-timeout=1800]
On a running kubeadm cluster, change both etcd.yaml on each node and the ConfigMap kubeadm-config, from which kubeadm upgrade rewrites that file. k3s defaults to 500 and 5000 ms, so its line shortens the election timeout: failover is faster, but a slow disk causes spurious elections sooner.
To transfer leadership to fra, take the leader's ENDPOINT and the other member's ID from the first command:
    etcdctl endpoint status --cluster --write-out=table
    ETCDCTL_ENDPOINTS=ENDPOINT etcdctl move-leader ID
)");
}

TEST(ReadyToType, WarnsUsersOfK3sOnlyBelowItsDefaultElectionTimeout)
{
    EXPECT_NE(report::ShellCommandsText(490ms, 4900ms).find("shortens"), std::string::npos);
    EXPECT_EQ(report::ShellCommandsText(500ms, 5000ms).find("shortens"), std::string::npos);
}

} // namespace

} // namespace etcdlab::study
