// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/ready-to-type.h"

#include "analysis/results/text.h"

namespace etcdlab
{

// kubeadm: cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go, LocalEtcd. k3s: its manual, "k3s server".
TypedTimers
TimersToType(Duration heartbeat, Duration election)
{
    const auto ticks = TrimmedNumber(Milliseconds(heartbeat), 0);
    const auto timeout = TrimmedNumber(Milliseconds(election), 0);
    return {"--heartbeat-interval=" + ticks + " --election-timeout=" + timeout,
            "etcd: {local: {extraArgs: [{name: heartbeat-interval, value: \"" + ticks +
                "\"}, {name: election-timeout, value: \"" + timeout + "\"}]}}",
            "etcd-arg: [heartbeat-interval=" + ticks + ", election-timeout=" + timeout + "]"};
}

// etcdctl 3.4.23 refuses --endpoints where ETCDCTL_ENDPOINTS is set, so the variable suits everyone.
std::string
ReadyToType(Duration heartbeat, Duration election, const std::string& leader)
{
    const auto timers = TimersToType(heartbeat, election);
    return "To set these timers on every member:\n  etcd       " + timers.etcd + "\n  kubeadm    " +
           timers.kubeadm + "\n  k3s, rke2  " + timers.k3s + "\n" +
           (leader.empty() ? "To move the leader before its member restarts"
                           : "To move the leader to " + leader) +
           ", with the leader's ENDPOINT and the other member's ID from the first command:\n"
           "  etcdctl endpoint status --cluster --write-out=table\n"
           "  ETCDCTL_ENDPOINTS=ENDPOINT etcdctl move-leader ID\n";
}

} // namespace etcdlab
