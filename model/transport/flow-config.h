// SPDX-License-Identifier: GPL-2.0-only
// The settings of a background flow: traffic of other programs that competes with etcd's.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <cstdint>
#include <optional>
#include <string>

namespace etcdlab
{

struct FlowConfig
{
    static constexpr const char* BULK = "bulk";
    static constexpr const char* UDP = "udp";

    std::string type = BULK;
    std::string from = {}; //!< A node or a site, like `to`.
    std::string to = {};
    std::optional<Duration> at = {};
    std::optional<Duration> lasts = {};
    std::optional<DataRate> rate = {};
    std::optional<ByteSize> size = {};
    std::optional<std::uint64_t> connections = {};
    std::optional<Duration> on = {};
    std::optional<Duration> off = {};
    bool operator==(const FlowConfig&) const = default;

    /// Whether it runs from the warm-up to the end of any run.
    bool IsEndless() const
    {
        return !at && !lasts && !size;
    }
};

template <class Visitor>
void
Describe(Visitor& v, FlowConfig& c)
{
    constexpr double DAY = 86400e9;
    v.Field("type",
            c.type,
            {.help = "bulk is a TCP transfer, such as a backup or an image pull. udp sends packets "
                     "of 1500 bytes at a fixed rate, and does not react to congestion",
             .choices = {FlowConfig::BULK, FlowConfig::UDP}});
    v.Field("from",
            c.from,
            {.help = "The sending node. A site's name stands for an additional host in that site"});
    v.Field("to", c.to, {.help = "The receiving node or site"});
    v.Field("at",
            c.at,
            {.help = "Start, counted from the first measured request. If unset, the flow starts "
                     "with the warm-up",
             .max = DAY});
    v.Field("for",
            c.lasts,
            {.help = "Duration. If unset, the flow lasts until the end of the run",
             .min = 1,
             .max = DAY});
    v.Field("rate",
            c.rate,
            {.help = "For udp, the rate of IP packets, which is required. For bulk, a limit on the "
                     "rate at which the program writes, like rsync --bwlimit",
             .min = 1e3,
             .max = 1e11});
    v.Field("size",
            c.size,
            {.help = "For bulk only. The flow ends when it has transferred this much", .min = 1});
    v.Field("connections",
            c.connections,
            {.help = "For bulk only. Number of parallel TCP connections, by default 1",
             .min = 1,
             .max = 64});
    v.Field(
        "on",
        c.on,
        {.help = "For udp only. Length of each burst of an on-off flow", .min = 1e6, .max = DAY});
    v.Field(
        "off", c.off, {.help = "For udp only. Pause between two bursts", .min = 1e6, .max = DAY});
}

} // namespace etcdlab
