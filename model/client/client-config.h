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
    std::optional<bool> tls;    //!< unset: API servers do, plain clients do not
    Duration timeout{0};        //!< of a call, its retries included; 0: none
    bool operator==(const ClientConfig&) const = default;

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
             {.help = "which endpoint a call goes to",
              .source = "etcd clientv3/balancer",
              .kind = "balancer"});
    v.Field("endpoints",
            c.endpoints,
            {.help =
                 "all: every member; local: the member on the client's own node; proxy: the proxy; "
                 "auto: proxy if there is one, else local when stacked, else all",
             .choices = {"auto", "all", "local", "proxy"}});
    v.Field("keepalive_time",
            c.keepaliveTime,
            {.help = "a connection with calls under way that is silent for so long is pinged; gRPC "
                     "takes less than 10s for 10s; 0: never",
             .source = "kube-apiserver 1.20 storage/storagebackend/factory/etcd3.go",
             .max = 86400e9});
    v.Field("keepalive_timeout",
            c.keepaliveTimeout,
            {.help = "and given up if it stays silent, or TCP's data unacknowledged, for so long",
             .source = "kube-apiserver 1.20 storage/storagebackend/factory/etcd3.go",
             .min = 1,
             .max = 86400e9});
    v.Field("tls",
            c.tls,
            {.help =
                 "clients speak TLS 1.3 with the members: one round trip more to connect, and a "
                 "window of 1 MiB for requests from the start; null: API servers do, as kubeadm "
                 "sets them up, plain clients do not",
             .source = "etcd embed/serve.go:grpcHandlerFunc, golang.org/x/net/http2/config.go"});
    v.Field("retry",
            c.retry,
            {.help =
                 "none: as kube-apiserver, whose own interceptor replaces clientv3's; clientv3: "
                 "failed calls are tried again where that is safe",
             .source = "etcd 3.4.23 clientv3/retry_interceptor.go",
             .choices = {"none", "clientv3"}});
    v.Field(
        "timeout",
        c.timeout,
        {.help =
             "how long a call may take, its retries included: the context's deadline; 0: for ever",
         .max = 86400e9});
}

} // namespace etcdlab
