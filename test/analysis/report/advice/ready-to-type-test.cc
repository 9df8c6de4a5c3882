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
To transfer leadership to fra, take the leader's ENDPOINT and the other member's ID from the first command:
    etcdctl endpoint status --cluster --write-out=table
    ETCDCTL_ENDPOINTS=ENDPOINT etcdctl move-leader ID
)");
}

} // namespace

} // namespace etcdlab::study
