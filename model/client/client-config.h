// SPDX-License-Identifier: GPL-2.0-only
// The settings of an etcd client: whom it calls, how it spreads the calls, how long it waits.
#pragma once

#include "model/base/policy.h"
#include "model/base/units.h"

#include <algorithm>
#include <optional>
#include <string>

namespace etcdlab
{

struct ClientConfig
{
    PolicyConfig balancer = "round-robin";
    /// "all": every member. "local": the member on the client's own node. "proxy": the proxy.
    /// "auto": the proxy if there is one, else local when stacked, else all.
    std::string endpoints = "auto";
    Duration keepaliveTime{30'000'000'000};
    Duration keepaliveTimeout{10'000'000'000};
    std::string retry = "none"; //!< or "clientv3"
    std::optional<bool> tls;    //!< The scenario reader turns it on if it is unset.
    Duration timeout{0};        //!< of a call, its retries included; 0: none
    bool operator==(const ClientConfig&) const = default;

    /// After how long a connection that leads nowhere is closed. Without a keepalive, only TCP does
    /// that (Linux: tcp_retries2 = 15).
    Duration DeadConnectionTimeout() const
    {
        return keepaliveTime == Duration(0) ? std::chrono::seconds(925)
                                            : KeepaliveTime() + keepaliveTimeout;
    }

    /// What gRPC makes of keepaliveTime (grpc-go dialoptions.go: KeepaliveMinPingTime).
    Duration KeepaliveTime() const
    {
        return keepaliveTime == Duration(0)
                   ? keepaliveTime
                   : std::max<Duration>(keepaliveTime, std::chrono::seconds(10));
    }
};

template <class Visitor>
void
Describe(Visitor& v, ClientConfig& c)
{
    v.Policy("balancer",
             c.balancer,
             {.help = "The load-balancing policy, which chooses the endpoint for each request",
              .source = "etcd clientv3/balancer",
              .kind = "balancer"});
    v.Field(
        "endpoints",
        c.endpoints,
        {.help =
             "The endpoints that each client connects to (kube-apiserver's --etcd-servers). all is "
             "every member, local is the member on the client's node, and proxy is the proxy. auto "
             "uses the proxy if there is one, local in a stacked topology, and all otherwise",
         .choices = {"auto", "all", "local", "proxy"}});
    v.Field("keepalive_time",
            c.keepaliveTime,
            {.help =
                 "Time without incoming data after which gRPC pings a connection that has requests "
                 "in flight. gRPC raises values below 10s to 10s. 0s disables keepalive",
             .source = "kube-apiserver 1.20 storage/storagebackend/factory/etcd3.go",
             .max = 86400e9});
    v.Field("keepalive_timeout",
            c.keepaliveTimeout,
            {.help = "Time after which gRPC closes a connection whose keepalive ping gets no "
                     "response, or whose TCP data remains unacknowledged",
             .source = "kube-apiserver 1.20 storage/storagebackend/factory/etcd3.go",
             .min = 1,
             .max = 86400e9});
    v.Field(
        "tls",
        c.tls,
        {.help =
             "Whether clients connect to the members with TLS 1.3. This adds one RTT to connection "
             "setup and gives requests an initial flow-control window of 1 MiB. If null, "
             "the clients of a scenario use TLS, as in every Kubernetes distribution",
         .source = "etcd embed/serve.go:grpcHandlerFunc, golang.org/x/net/http2/config.go"});
    v.Field("retry",
            c.retry,
            {.help =
                 "The retry policy. none matches the writes of kube-apiserver, whose interceptor "
                 "replaces that of clientv3; since 1.34 it retries reads, which only a kubernetes "
                 "block simulates. clientv3 retries failed requests when that is safe",
             .source = "etcd 3.4.23 clientv3/retry_interceptor.go",
             .choices = {"none", "clientv3"}});
    v.Field("timeout",
            c.timeout,
            {.help = "Deadline of a request, including its retries. 0s means no deadline",
             .max = 86400e9});
}

} // namespace etcdlab
