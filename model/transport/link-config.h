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
            {.help = "One-way propagation delay. Specify either delay or rtt", .max = 60e9});
    v.Field("return_delay",
            c.returnDelay,
            {.help = "One-way delay from the second node in the link's name to the first, if it "
                     "differs from delay. It is not allowed in default_link",
             .max = 60e9});
    v.Field("rate",
            c.rate,
            {.help = "Bandwidth in each direction",
             .source = "Gigabit Ethernet",
             .min = 1e3,
             .max = 1e13});
    v.Field(
        "queue",
        c.queue,
        {.help = "Length of each device's transmit queue, in packets. Further packets are dropped",
         .source = "tc-fq_codel(8), Debian's default queueing discipline: limit 10240",
         .min = 1,
         .max = 1e6,
         .unit = "p"});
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
}

} // namespace etcdlab
