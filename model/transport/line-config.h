// SPDX-License-Identifier: GPL-2.0-only
// Lines, which carry the traffic of one or more links through one queue, and the classes of that traffic.
#pragma once

#include "model/base/routes.h"
#include "model/etcd/store/limits.h"
#include "model/transport/link-config.h"

#include <array>
#include <cstdint>
#include <limits>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * A rate and a queue in each direction, through which the packets of links pass. It is a line that
 * sites share, a single link whose queue is of interest, or a node's network interface.
 */
struct LineConfig
{
    /// Two sites, nodes or routers. An interface has its node first, and an empty name second.
    NodePair ends;
    LinkConfig link; //!< Its rate, queue, queue discipline and trace count.
    /// The links that it carries, each with the node at ends.first first. An interface has none.
    std::vector<std::pair<std::string, std::string>> carries = {};
    /// Whether it is an interface that a node has by default. That is as fast as the node's fastest link,
    /// and sends a packet while the link does, so it adds only the wait for other packets.
    bool isDefaultInterface = false;

    /// The packets that wait in a direction before further ones are dropped. A default interface with
    /// a slow link or a stated queue stands for a bottleneck on the way. Any other is the node's own
    /// card, and loses nothing that the node sends: Linux holds TCP's segments back in their sockets
    /// instead (net/ipv4/tcp_output.c: tcp_small_queue_check).
    std::uint64_t QueueLength(std::size_t direction) const
    {
        const bool isOwnCard = isDefaultInterface && !link.queue && link.rate >= DEFAULT_LINK_RATE;
        return isOwnCard && direction == 0 ? std::numeric_limits<std::uint32_t>::max()
                                           : link.QueueLength();
    }
};

enum class TrafficClass : std::uint8_t
{
    RAFT,       //!< Between members.
    SNAPSHOTS,  //!< From a leader to a follower.
    CLIENTS,    //!< Of API servers, proxies and Prometheus.
    BACKGROUND, //!< Of other programs.
};

/// In results, in the order of TrafficClass.
inline constexpr std::array TRAFFIC_CLASS_NAMES = {"raft", "snapshots", "clients", "background"};

/// Each background flow has a port of its own. The first is iperf3's.
inline constexpr std::uint16_t FIRST_BACKGROUND_PORT = 5201;
inline constexpr std::uint16_t MOST_BACKGROUND_FLOWS = 100;

/// @param port the server's
constexpr TrafficClass
TrafficClassOf(std::uint16_t port)
{
    const bool isBackground =
        port >= FIRST_BACKGROUND_PORT && port < FIRST_BACKGROUND_PORT + MOST_BACKGROUND_FLOWS;
    return port == ETCD_PEER_PORT ? TrafficClass::RAFT
           : isBackground         ? TrafficClass::BACKGROUND
                                  : TrafficClass::CLIENTS;
}

} // namespace etcdlab
