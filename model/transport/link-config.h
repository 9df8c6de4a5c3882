// SPDX-License-Identifier: GPL-2.0-only
// The settings of one link between two nodes.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// New properties for one direction of a link. Unset ones stay as they are.
struct LinkChange
{
    std::optional<Duration> delay;
    std::optional<Duration> jitter;
    std::optional<Share> loss;
    std::optional<DataRate> rate;
    auto operator<=>(const LinkChange&) const = default;

    /// Take over the properties that a later change sets.
    void Add(const LinkChange& later)
    {
        delay = later.delay ? later.delay : delay;
        jitter = later.jitter ? later.jitter : jitter;
        loss = later.loss ? later.loss : loss;
        rate = later.rate ? later.rate : rate;
    }
};

/// From this time on, both directions of a link have these properties.
struct TraceStep
{
    Duration at{0}; //!< since the first measured request
    LinkChange change = {};
    auto operator<=>(const TraceStep&) const = default;
};

/// In the order of their times.
using LinkTrace = std::vector<TraceStep>;

// Queue disciplines.
inline constexpr const char* DROP_TAIL = "drop-tail";
inline constexpr const char* FQ_CODEL = "fq-codel";
inline constexpr const char* PEER_PRIORITY = "priority";

inline constexpr DataRate DEFAULT_LINK_RATE{1'000'000'000};

/// The packets that a queue holds unless its length is given. They take about 120 ms at this rate.
inline std::uint64_t
DefaultQueue(DataRate rate)
{
    /// At DEFAULT_LINK_RATE. It is the limit of tc-fq_codel(8), Debian's default queue discipline.
    constexpr double PACKETS = 10240;
    constexpr double MIN_PACKETS = 20; // Two initial windows of TCP (RFC 6928).
    const double speed = static_cast<double>(rate.bitsPerSecond) /
                         static_cast<double>(DEFAULT_LINK_RATE.bitsPerSecond);
    return static_cast<std::uint64_t>(speed == 0 ? PACKETS
                                                 : std::max(MIN_PACKETS, speed * PACKETS));
}

/// A full-duplex point-to-point link. Only the delay may differ between its directions.
struct LinkConfig
{
    Duration delay{0};                 //!< one way; scenarios may give `rtt`, twice this, instead
    DataRate rate = DEFAULT_LINK_RATE; //!< transmission rate of each direction
    std::optional<std::uint64_t> queue = {}; //!< See QueueLength.
    Share loss{};                            //!< chance of each packet to be lost
    Duration jitter{0}; //!< extra delay, uniform in [0, jitter]; packets keep their order
    /// Delay from the end named second to the one named first; the same as `delay` if not given. In
    /// a Scenario, the ends are in the order of NodePair, whatever order its text has.
    std::optional<Duration> returnDelay = std::nullopt;
    double pricePerGb = 0;  //!< US dollars for 10^9 bytes, in either direction; results sum it up
    double delayFactor = 1; //!< multiplies the delays, not the jitter
    double lossBurst = 1;   //!< packets that are lost in a row, on average; 1: each by itself
    std::string jitterDistribution = "uniform"; //!< its mean is half of `jitter`
    std::string queueDiscipline = DROP_TAIL;
    /// Whether the nodes of a site share one line. Set only for a link that leaves a site.
    std::optional<bool> shared = std::nullopt;
    LinkTrace trace = {};
    auto operator<=>(const LinkConfig&) const = default;

    /// The packets that a device holds before it drops further ones.
    std::uint64_t QueueLength() const
    {
        return queue.value_or(DefaultQueue(rate));
    }

    /// One-way delay from the end named first, or from the second.
    Duration DelayFrom(bool first) const
    {
        return first ? delay : returnDelay.value_or(delay);
    }

    /// The mean of both directions, by which routes are chosen.
    Duration MeanDelay() const
    {
        return (DelayFrom(true) + DelayFrom(false)) / 2;
    }
};

/// A node's network interface. All its connections share it, except those to the node itself.
struct InterfaceConfig
{
    DataRate rate = DEFAULT_LINK_RATE;
    std::optional<std::uint64_t> queue = {};
    std::string queueDiscipline = DROP_TAIL;
    bool operator==(const InterfaceConfig&) const = default;
};

/// The settings that links and interfaces have in common.
template <class Visitor, class Config>
void
DescribeTransmitter(Visitor& v, Config& c)
{
    v.Field("rate",
            c.rate,
            {.help = "Bandwidth in each direction",
             .source = "Gigabit Ethernet",
             .min = 1e3,
             .max = 1e13});
    v.Field("queue",
            c.queue,
            {.help = "Length of the queue in each direction, in packets. Further packets are "
                     "dropped. If null, it drains in about 120 ms, and holds at least 20 packets",
             .min = 1,
             .max = 1e6,
             .unit = "p"});
    v.Field("queue_discipline",
            c.queueDiscipline,
            {.help =
                 "Order in which queued packets are sent. drop-tail is first in, first out. "
                 "fq-codel gives each connection a fair share and keeps its delay low. priority "
                 "sends peer traffic (port 2380) first, from a queue of its own",
             .choices = {DROP_TAIL, FQ_CODEL, PEER_PRIORITY},
             .unwrittenIfUnset = true});
}

template <class Visitor>
void
Describe(Visitor& v, InterfaceConfig& c)
{
    DescribeTransmitter(v, c);
}

template <class Visitor>
void
Describe(Visitor& v, LinkConfig& c)
{
    v.Field("delay",
            c.delay,
            {.help = "One-way propagation delay. Specify either delay or rtt", .max = 60e9});
    v.Field("return_delay",
            c.returnDelay,
            {.help = "One-way delay from the second node in the link's name to the first, if it "
                     "differs from delay. It is not allowed in default_link",
             .max = 60e9});
    DescribeTransmitter(v, c);
    v.Field("shared",
            c.shared,
            {.help = "For a link that leaves a site: whether it is one line, whose rate and queue "
                     "all nodes of the site share. Otherwise each pair of nodes has its own. The "
                     "default is true if the link or default_link specifies a rate",
             .unwrittenIfUnset = true});
    v.Field("loss", c.loss, {.help = "Packet loss probability", .max = 0.5});
    v.Field("loss_burst",
            c.lossBurst,
            {.help = "Mean number of consecutive packets that are lost (Gilbert model). The "
                     "overall loss rate does not change. With 1, losses are independent",
             .min = 1,
             .max = 1000});
    v.Field("jitter",
            c.jitter,
            {.help = "Extra delay per packet, by default uniformly distributed between zero and "
                     "this value. Packets are not reordered",
             .max = 10e9});
    v.Field("jitter_distribution",
            c.jitterDistribution,
            {.help = "Distribution of the extra delay. Its mean is always half of jitter",
             .kind = "distribution"});
    v.Field("price_per_gb",
            c.pricePerGb,
            {.help = "Price of traffic in either direction, in US dollars per GB (10^9 bytes). If "
                     "a cloud provider charges 0.01 at each end, specify 0.02",
             .max = 1000});
    v.Field("delay_factor",
            c.delayFactor,
            {.help = "Factor that multiplies this link's delays, in addition to the scenario's "
                     "delay_factor",
             .min = 0.001,
             .max = 1000});
    v.Field("trace",
            c.trace,
            {.help = "A CSV file with the link's RTT, loss or rate over time, or the text of such "
                     "a file. Other links do not inherit it from default_link",
             .unwrittenIfUnset = true});
}

} // namespace etcdlab
