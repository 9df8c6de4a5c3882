// SPDX-License-Identifier: GPL-2.0-only
// The settings of one link between two nodes.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <optional>

namespace etcdlab
{

/// A full-duplex point-to-point link. Only the delay may differ between its directions.
struct LinkConfig
{
    Duration delay{0};            //!< one way; scenarios may give `rtt`, twice this, instead
    DataRate rate{1'000'000'000}; //!< transmission rate of each direction
    std::uint64_t queue = 10240;  //!< packets a device holds before it drops
    Share loss{};                 //!< chance of each packet to be lost
    Duration jitter{0};           //!< extra delay, uniform in [0, jitter]; packets keep their order
    /// Delay from the end named second to the one named first; the same as `delay` if not given. In
    /// a Scenario, the ends are in the order of NodePair, whatever order its text has.
    std::optional<Duration> returnDelay = std::nullopt;
    double pricePerGb = 0;  //!< US dollars for 10^9 bytes, in either direction; results sum it up
    double delayFactor = 1; //!< multiplies the delays, not the jitter
    double lossBurst = 1;   //!< packets that are lost in a row, on average; 1: each by itself
    std::string jitterDistribution = "uniform"; //!< its mean is half of `jitter`
    auto operator<=>(const LinkConfig&) const = default;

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

template <class Visitor>
void
Describe(Visitor& v, LinkConfig& c)
{
    v.Field("delay",
            c.delay,
            {.help = "one-way propagation delay (or give rtt, twice as much)", .max = 60e9});
    v.Field("return_delay",
            c.returnDelay,
            {.help = "one-way delay from the node named second to the one named first, if it is "
                     "another than delay; not in default_link",
             .max = 60e9});
    v.Field("rate",
            c.rate,
            {.help = "transmission rate of each direction",
             .source = "Gigabit Ethernet",
             .min = 1e3,
             .max = 1e13});
    v.Field("queue",
            c.queue,
            {.help = "packets each device queues before it drops",
             .source = "tc-fq_codel(8), Debian's default queueing discipline: limit 10240",
             .min = 1,
             .max = 1e6,
             .unit = "p"});
    v.Field("loss", c.loss, {.help = "chance of each packet to be lost", .max = 0.5});
    v.Field("loss_burst",
            c.lossBurst,
            {.help = "packets that are lost in a row, on average, in Gilbert's model; the share "
                     "that is lost stays; 1: each by itself",
             .min = 1,
             .max = 1000});
    v.Field("jitter",
            c.jitter,
            {.help = "extra delay of each packet, uniform from zero to this; order is kept",
             .max = 10e9});
    v.Field("jitter_distribution",
            c.jitterDistribution,
            {.help = "another distribution of the extra delay, with the same mean: half of jitter",
             .kind = "distribution"});
    v.Field("price_per_gb",
            c.pricePerGb,
            {.help = "US dollars for each GB (10^9 bytes) that passes, in either direction: clouds "
                     "that take 0.01 at both ends take 0.02",
             .max = 1000});
    v.Field("delay_factor",
            c.delayFactor,
            {.help = "this link's delays are so many times as long, on top of the scenario's "
                     "delay_factor",
             .min = 0.001,
             .max = 1000});
}

} // namespace etcdlab
