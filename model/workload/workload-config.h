// SPDX-License-Identifier: GPL-2.0-only
// The settings of the load that the API servers' nodes put on etcd.
#pragma once

#include "model/base/policy.h"
#include "model/base/units.h"

#include <cstdint>

namespace etcdlab
{

struct WorkloadConfig
{
    PolicyConfig type = "mix";     //!< the policy that makes the requests
    std::uint64_t count = 300;     //!< measured requests of each API server's node
    std::uint64_t warmup = 30;     //!< requests before those, not in the statistics
    std::uint64_t concurrency = 1; //!< requests in flight at most (closed loop)
    /// Time from an answer to the next call. A Go program takes some tens of microseconds to wake
    /// up. gRPC's own frames leave before that, which matters to a proxy with Nagle's algorithm.
    Duration thinkTime{50'000};
    double rate = 0;          //!< requests per second (open loop); 0: as fast as answers come
    std::uint64_t keys = 100; //!< distinct keys
    ByteSize keySize{40};
    ByteSize valueSize{1024};
    std::uint64_t watchers = 0; //!< watches of all keys that each API server's node keeps open
    std::uint64_t leases = 0; //!< leases that each keeps alive; its keys are put under them in turn
    Duration leaseTtl{60'000'000'000}; //!< whole seconds
    std::string arrivals = "even";     //!< or "poisson"
    std::uint64_t burst = 1;           //!< requests that arrive together
    double keySkew = 0;                //!< the exponent of Zipf's law
    std::string valueDistribution = "constant"; //!< around valueSize
    std::uint64_t connections = 1;              //!< to each endpoint
    Duration duration{0}; //!< Of the measured load, instead of `count`; 0: none.

    static constexpr double MOST_REQUESTS = 1e8;
    bool operator==(const WorkloadConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, WorkloadConfig& c)
{
    v.Policy("type", c.type, {.help = "what makes the requests", .kind = "workload"});
    v.Field("count",
            c.count,
            {.help = "measured requests of each API server; if it is not given, or `auto`, as many "
                     "as stable statistics need, from 300 on",
             .min = 1,
             .max = WorkloadConfig::MOST_REQUESTS,
             .allowsAuto = true});
    v.Field("duration",
            c.duration,
            {.help = "how long the measured load lasts, instead of count; 0s: count decides",
             .max = 86'400e9 * 30,
             .unwrittenIfUnset = true});
    v.Field("warmup",
            c.warmup,
            {.help = "requests before the measured ones; if it is not given, or `auto`, as many as "
                     "the start-up transient takes, from 30 on",
             .max = WorkloadConfig::MOST_REQUESTS,
             .allowsAuto = true});
    v.Field("concurrency",
            c.concurrency,
            {.help = "requests in flight at most, if no rate is given", .min = 1, .max = 1e5});
    v.Field("think_time",
            c.thinkTime,
            {.help = "time from an answer to the next call, if no rate is given",
             .source = "wake-up of a goroutine",
             .max = 3600e9});
    v.Field("rate",
            c.rate,
            {.help = "requests per second; 0/s: each as soon as one of the concurrent "
                     "ones is answered",
             .max = 1e6,
             .unit = "/s"});
    v.Field("arrivals",
            c.arrivals,
            {.help = "with a rate: even, at equal distances; poisson, each at a random time",
             .choices = {"even", "poisson"}});
    v.Field("burst",
            c.burst,
            {.help = "with a rate: so many requests arrive together; the mean rate stays",
             .min = 1,
             .max = 1e5});
    v.Field("connections",
            c.connections,
            {.help = "connections to each endpoint, which the concurrent requests share",
             .source = "etcd tools/benchmark: --conns",
             .min = 1,
             .max = 64});
    v.Field("keys", c.keys, {.help = "distinct keys", .min = 1, .max = 1e8});
    v.Field("key_skew",
            c.keySkew,
            {.help = "the n-th key is asked for n^-skew times as often as the first (Zipf's law); "
                     "YCSB has 0.99; 0: all alike",
             .max = 10});
    v.Field("key_size", c.keySize, {.help = "bytes of a key", .min = 1, .max = 65536});
    v.Field("value_size",
            c.valueSize,
            {.help = "bytes of a value; etcd takes no request above 1.5 MiB",
             .max = 1.5 * 1024 * 1024});
    v.Field("value_distribution",
            c.valueDistribution,
            {.help = "how the sizes of values scatter around value_size, up to etcd's limit",
             .kind = "distribution"});
    v.Field("watchers",
            c.watchers,
            {.help =
                 "watches of all keys that each API server's node keeps open, with previous values "
                 "and requiring a leader",
             .source = "Kubernetes storage/etcd3/watcher.go",
             .max = 1e5});
    v.Field(
        "leases",
        c.leases,
        {.help = "leases that each API server's node keeps alive and puts its keys under in turn",
         .max = 1e5});
    v.Field("lease_ttl",
            c.leaseTtl,
            {.help =
                 "time to live of these leases; rounded up to whole seconds, and by etcd to three "
                 "halves of the election timeout at least",
             .min = 1e9,
             .max = 9e18});
}

} // namespace etcdlab
