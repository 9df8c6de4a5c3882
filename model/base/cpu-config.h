// SPDX-License-Identifier: GPL-2.0-only
// The settings of a member's processors.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <cstdint>
#include <optional>
#include <string>

namespace etcdlab
{

/// The CPU time that a member needs at low load. model/etcd/cpu derives all costs from it.
/// A scenario names a profile and may change single values of it.
struct CpuConfig
{
    std::string profile = "server";
    std::uint64_t cores = 4;
    Duration request{160'000};  //!< work per client request, taken before it is acted on
    Duration message{100'000};  //!< work per Raft message, of its sender and receiver together
    Duration apply{11'000};     //!< work per entry applied
    Duration requestWakeup{0};  //!< idle time per client request
    Duration messageWakeup{0};  //!< idle time per Raft message received
    Duration sync{0};           //!< work per sync of the log, while the disk is busy with it
    Duration scrape{4'000'000}; //!< work per answer at /metrics
    std::optional<Duration> batchedRequest = {}; //!< Of `request`, what batches do not share.
    std::optional<double> timeFactor = {};       //!< Multiplies all work.
    auto operator<=>(const CpuConfig&) const = default;

    /// Whether requests, messages and entries need no work, whatever their size.
    bool IsIdeal() const
    {
        return request + message + apply == Duration{0};
    }
};

template <class Visitor>
void
Describe(Visitor& v, CpuConfig& c)
{
    v.Field("profile",
            c.profile,
            {.help = "The CPU profile, which provides every value that is not specified here",
             .kind = "cpu"});
    v.Field("cores", c.cores, {.help = "Number of CPU cores", .min = 1, .max = 1024});
    v.Field(
        "time_factor",
        c.timeFactor,
        {.help =
             "Factor that multiplies all CPU times, by default 1. With 2, a core is half as fast",
         .min = 0.01,
         .max = 1000,
         .unwrittenIfUnset = true});
    v.Field("request",
            c.request,
            {.help = "CPU time per client request at low load, without TLS", .max = 10e9});
    v.Field("batched_request",
            c.batchedRequest,
            {.help = "CPU time per client request on a busy connection, at most request. If null, "
                     "it is a measured share of request",
             .max = 10e9,
             .unwrittenIfUnset = true});
    v.Field(
        "message",
        c.message,
        {.help = "CPU time per Raft message at low load, to send and to receive it", .max = 10e9});
    v.Field("apply", c.apply, {.help = "CPU time per entry applied", .max = 10e9});
    v.Field("request_wakeup",
            c.requestWakeup,
            {.help = "Scheduling latency per client request. It uses no CPU time, so it does not "
                     "limit throughput",
             .max = 10e9});
    v.Field(
        "message_wakeup",
        c.messageWakeup,
        {.help = "Scheduling latency per Raft message received. It uses no CPU time", .max = 10e9});
    v.Field(
        "sync",
        c.sync,
        {.help = "CPU time per WAL fsync, spent in parallel with the disk operation", .max = 10e9});
    v.Field(
        "scrape",
        c.scrape,
        {.help = "CPU time per scrape of the member's metrics, on one core",
         .source = "measured scrape duration of etcd 3.4.23, with Prometheus on the same machine",
         .max = 10e9});
}

} // namespace etcdlab
