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
    Duration leaseTtl{60'000'000'000};          //!< whole seconds
    std::string arrivals = "poisson";           //!< or "even"
    std::uint64_t burst = 1;                    //!< requests that arrive together
    double keySkew = 0;                         //!< the exponent of Zipf's law
    std::string valueDistribution = "constant"; //!< around valueSize
    std::uint64_t connections = 1;              //!< to each endpoint
    Duration duration{0};     //!< Of the measured load, instead of `count`; 0: none.
    bool staggered = true;    //!< Whether API servers with a rate send at different instants.
    bool startsEmpty = false; //!< Whether reads find only keys that the run has written.
    bool tied = false;        //!< Whether the load stays with an API server that does not work.

    static constexpr double MOST_REQUESTS = 1e8;
    /// Requests per second of all API servers together, if a scenario chooses no load. It is about that of a
    /// Kubernetes cluster with 100 nodes, and resolves a thirtieth of a bad second.
    static constexpr double DEFAULT_TOTAL_RATE = 30;
    bool operator==(const WorkloadConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, WorkloadConfig& c)
{
    v.Policy("type", c.type, {.help = "The workload generator", .kind = "workload"});
    v.Field("count",
            c.count,
            {.help = "Number of measured requests per API server. If it is omitted or `auto`, the "
                     "run uses as many as stable statistics need, starting from 300, and measures "
                     "until its faults have settled",
             .min = 1,
             .max = WorkloadConfig::MOST_REQUESTS,
             .allowsAuto = true});
    v.Field(
        "duration",
        c.duration,
        {.help =
             "Duration of the measured load, as an alternative to count. With 0s, count applies",
         .max = 86'400e9 * 30,
         .unwrittenIfUnset = true});
    v.Field(
        "warmup",
        c.warmup,
        {.help =
             "Number of warm-up requests, which are excluded from the statistics. If it is omitted "
             "or `auto`, the run uses enough to cover the start-up transient, starting from 30",
         .max = WorkloadConfig::MOST_REQUESTS,
         .allowsAuto = true});
    v.Field("concurrency",
            c.concurrency,
            {.help = "Maximum number of requests in flight per API server. It applies only without "
                     "a rate (closed loop)",
             .min = 1,
             .max = 1e5});
    v.Field("think_time",
            c.thinkTime,
            {.help = "Pause between a response and the next request. It applies only without a "
                     "rate (closed loop)",
             .source = "the wake-up latency of a goroutine",
             .max = 3600e9});
    v.Field("rate",
            c.rate,
            {.help = "Request rate per API server (open loop). With 0/s, a new request is sent "
                     "whenever one completes (closed loop). If none of rate, concurrency, "
                     "think_time and count is set, all API servers together send 30/s",
             .max = 1e6,
             .unit = "/s"});
    v.Field(
        "arrivals",
        c.arrivals,
        {.help = "The arrival process if a rate is set: random (poisson) or evenly spaced (even)",
         .choices = {"poisson", "even"}});
    v.Field("burst",
            c.burst,
            {.help = "Number of requests that arrive together if a rate is set. The mean rate does "
                     "not change",
             .min = 1,
             .max = 1e5});
    v.Field("staggered",
            c.staggered,
            {.help = "Whether the API servers start their requests at different instants if a rate "
                     "is set. Otherwise, evenly spaced requests coincide"});
    v.Field(
        "tied",
        c.tied,
        {.help = "Whether clients are tied to their API server. Otherwise, the load of an open "
                 "loop moves to the other API servers when one has been unable to write for 6s",
         .source = "three failed health checks of 2s, as in kubeadm's docs/ha-considerations.md",
         .unwrittenIfUnset = true});
    v.Field("connections",
            c.connections,
            {.help = "Number of connections to each endpoint, which the requests use in turn. "
                     "Through a proxy that spreads connections over its targets, the default is "
                     "that of a real API server: about 70",
             .source = "etcd tools/benchmark: --conns",
             .min = 1,
             .max = 1000});
    v.Field("keys", c.keys, {.help = "Number of distinct keys", .min = 1, .max = 1e8});
    v.Field("starts_empty",
            c.startsEmpty,
            {.help = "Whether reads of the workload mix find only the keys that the run has "
                     "written. Otherwise, the other keys have a value of value_size",
             .unwrittenIfUnset = true});
    v.Field("key_skew",
            c.keySkew,
            {.help = "Zipf exponent of key popularity: the n-th key is requested n^-skew times as "
                     "often as the first. 0 is uniform, and YCSB uses 0.99",
             .max = 10});
    v.Field("key_size", c.keySize, {.help = "Size of a key", .min = 1, .max = 65536});
    v.Field(
        "value_size",
        c.valueSize,
        {.help = "Size of a value. etcd rejects requests above 1.5 MiB", .max = 1.5 * 1024 * 1024});
    v.Field("value_distribution",
            c.valueDistribution,
            {.help = "Distribution of value sizes, with value_size as the mean. Sizes are capped "
                     "at etcd's request limit",
             .kind = "distribution"});
    v.Field("watchers",
            c.watchers,
            {.help = "Number of watches on all keys that each API server keeps open. They request "
                     "previous values and require a leader",
             .source = "Kubernetes storage/etcd3/watcher.go",
             .max = 1e5});
    v.Field("leases",
            c.leases,
            {.help = "Number of leases that each API server keeps alive. Its keys are attached to "
                     "them in round-robin order",
             .max = 1e5});
    v.Field("lease_ttl",
            c.leaseTtl,
            {.help = "TTL of the workload's leases. It is rounded up to whole seconds, and etcd "
                     "raises it to at least 1.5 times the election timeout",
             .min = 1e9,
             .max = 9e18});
}

} // namespace etcdlab
