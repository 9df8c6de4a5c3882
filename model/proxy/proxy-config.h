// SPDX-License-Identifier: GPL-2.0-only
// The settings of the TCP proxy. The thesis calls targets, target_port, listen_address and
// listen_port -ti, -tp, -li and -lp.
#pragma once

#include "model/base/policy.h"
#include "model/base/units.h"

#include <string>
#include <vector>

namespace etcdlab
{

struct ProxyConfig
{
    /// Where a member has the default port. It is that of `etcd grpc-proxy`.
    static constexpr std::uint64_t PORT_BESIDE_MEMBER = 23790;

    std::vector<std::string> targets; //!< member names; empty: every member
    std::uint64_t targetPort = 2379;
    /// The nodes with a proxy, of its own if nothing else runs there; "localhost": API servers' nodes.
    std::vector<std::string> listenAddress = {"localhost"};
    std::uint64_t listenPort = 2379;
    PolicyConfig targetPolicy = "leader";
    std::string discovery = "status";          //!< or "health-check": see TcpProxy
    Duration discoveryInterval{1'000'000'000}; //!< between two questions who leads
    std::string onLeaderChange = "close";      //!< or "keep" connections to the former leader
    Duration connectTimeout{5'000'000'000};    //!< to reach a target; 0: as long as TCP tries
    std::uint64_t retries = 1;                 //!< further attempts to open a connection
    Duration targetTimeout{0};                 //!< for data to be acknowledged; 0: TCP's own
    bool nagle = false;                        //!< Nagle's algorithm on the proxy's sockets
    Duration cpuPerChunk{0};                   //!< work per chunk relayed, one core
    ByteSize chunk{65536};                     //!< largest number of bytes relayed at once
    Duration discoveryTimeout{5'000'000'000};  //!< until a question is given up; 0: never
    std::uint64_t cores = 1;                   //!< that work can occupy at the same time
    Duration cpuPerByte{0};                    //!< work per byte relayed, besides cpuPerChunk
    Duration delay{0};                         //!< holds back what it relays, each way

    /// Whether every API server's node has a proxy.
    bool OnApiServers() const
    {
        return listenAddress == std::vector<std::string>{"localhost"};
    }

    bool operator==(const ProxyConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, ProxyConfig& c)
{
    v.Field("targets",
            c.targets,
            {.help = "The members that the proxy forwards to. If empty, it uses all members",
             .source = "the thesis' option -ti",
             .kind = "member"});
    v.Field("target_port",
            c.targetPort,
            {.help = "The members' client port, to which the proxy connects",
             .source = "the thesis' option -tp",
             .min = 1,
             .max = 65535});
    v.Field("listen_address",
            c.listenAddress,
            {.help = "The nodes that run a proxy. A new name creates a dedicated node, such as a "
                     "load balancer. localhost runs a proxy on every API server's node",
             .source = "the thesis' option -li",
             .kind = "node"});
    v.Field("listen_port",
            c.listenPort,
            {.help = "The port on which the proxy listens. On the node of a member that has this "
                     "port, the default is 23790",
             .source = "the thesis' option -lp",
             .min = 1,
             .max = 65535});
    v.Policy("target_policy",
             c.targetPolicy,
             {.help = "The policy that chooses the target for each new connection",
              .kind = "target policy"});
    v.Field("discovery",
            c.discovery,
            {.help = "How the proxy discovers the leader. status polls all members over persistent "
                     "connections. health-check uses health checks that only the leader passes, as "
                     "HAProxy does",
             .source = "the HAProxy configuration that `etcdlab export haproxy` writes",
             .choices = {"status", "health-check"}});
    v.Field("discovery_interval",
            c.discoveryInterval,
            {.help = "Interval between leader discovery polls or health checks",
             .min = 1e6,
             .max = 3600e9});
    v.Field("discovery_timeout",
            c.discoveryTimeout,
            {.help = "Time after which a poll or health check fails, and the member is no longer "
                     "considered the leader. 0s means no timeout",
             .source = "etcdctl's --command-timeout (etcd 3.4.23 etcdctl/ctlv3/ctl.go)",
             .max = 3600e9});
    v.Field("on_leader_change",
            c.onLeaderChange,
            {.help = "Whether open connections to the former leader are closed or kept after a "
                     "leader change",
             .choices = {"close", "keep"}});
    v.Field(
        "connect_timeout",
        c.connectTimeout,
        {.help = "Timeout for connecting to a target. With 0s, TCP's own timeout of 127 s applies",
         .source = "HAProxy's timeout connect in kubeadm's docs/ha-considerations.md",
         .max = 3600e9});
    v.Field(
        "retries",
        c.retries,
        {.help = "Number of retries after a connection attempt is refused or times out. They go to "
                 "other targets that the policy allows",
         .source = "HAProxy's retries and option redispatch in kubeadm's docs/ha-considerations.md",
         .max = 100});
    v.Field("target_timeout",
            c.targetTimeout,
            {.help = "Time after which a connection to a target is closed if sent data remains "
                     "unacknowledged (TCP_USER_TIMEOUT). With 0s, TCP's own timeout applies",
             .max = 3600e9});
    v.Field("nagle",
            c.nagle,
            {.help = "Whether Nagle's algorithm is enabled on the proxy's sockets, as it is by "
                     "default in Python"});
    v.Field("cpu_per_chunk",
            c.cpuPerChunk,
            {.help = "CPU time per forwarded chunk, on one core", .max = 10e9});
    v.Field("cpu_per_byte",
            c.cpuPerByte,
            {.help = "CPU time per forwarded byte, in addition to cpu_per_chunk", .max = 1e6});
    v.Field("delay",
            c.delay,
            {.help = "Delay that the proxy adds in each direction. It models a user-space delay "
                     "proxy: unlike a link's delay, it does not affect TCP's RTT",
             .max = 60e9});
    v.Field(
        "cores",
        c.cores,
        {.help =
             "Number of CPU cores of the proxy. Each direction of a connection uses at most one",
         .min = 1,
         .max = 1024});
    v.Field("chunk",
            c.chunk,
            {.help = "Maximum number of bytes that are forwarded at a time",
             .min = 1,
             .max = 16.0 * 1024 * 1024});
}

} // namespace etcdlab
