// SPDX-License-Identifier: GPL-2.0-only
// Requests that members send each other at fixed intervals: the traffic of idle links.
#pragma once

#include "model/base/histogram.h"
#include "model/etcd/peers/peer-http.h"
#include "model/etcd/peers/peer-streams.h"

#include <array>
#include <functional>
#include <memory>
#include <vector>

namespace etcdlab
{

/// What a prober knows of the way to a peer (xiang90/probing status.go).
struct ProbeStatus
{
    std::uint64_t probes = 0;   //!< answered
    std::uint64_t failures = 0; //!< refused, reset or timed out
    bool healthy = false;       //!< the last one was answered
    /// 7/8 of the old value and 1/8 of the newest. Starts at zero, so it is too low at first.
    Duration smoothedRtt{0};
};

/**
 * One member's regular requests to its peers (etcd 3.4.23):
 *
 *   - GET /raft/probing every 4 s, from two probers for each peer (rafthttp/probing_status.go). One
 *     keeps its connection, as the pipeline's transport does. The other opens a new one each time,
 *     as the streams' transport does, so it measures two round trips.
 *   - GET /version while it leads: one member after the other, then 4 s of pause
 *     (etcdserver/server.go: monitorVersions).
 *
 * A prober that waits for an answer skips its turns. All this takes no processor time here.
 */
class PeerProbers
{
  public:
    /// The two probers of a peer.
    enum class Transport : std::size_t
    {
        PIPELINE,
        STREAM
    };

    /// @param dialTimeout after which opening a connection has failed
    /// @param leads whether this member leads now
    PeerProbers(Network& network,
                const Peer& self,
                const std::vector<Peer>& peers,
                Duration dialTimeout,
                std::function<bool()> leads);
    /// Resets all connections.
    ~PeerProbers();

    PeerProbers(const PeerProbers&) = delete;
    PeerProbers& operator=(const PeerProbers&) = delete;

    /// @param phase until the first interval begins; differs between members
    void Start(Duration phase);

    /// From the next turn on, probe these peers and no others.
    void SetPeers(const std::vector<Peer>& peers);

    /// Samples of smoothedRtt from both probers of a peer
    /// (etcd_network_peer_round_trip_time_seconds): the first after 5 s, then one every 30 s, or
    /// every 5 s while probes fail. Empty for a member it does not probe.
    const Histogram& GetRoundTrips(raft::NodeId peer) const;

    /// All zero for a member it does not probe.
    const ProbeStatus& GetStatus(raft::NodeId peer, Transport transport) const;

  private:
    struct Target;

    void Add(const Peer& peer);
    void Remove(raft::NodeId peer);
    void Probe();
    void Watch(Target& target, Transport transport, Duration after);
    void WatchVersions();
    void AskVersion(raft::NodeId after);

    Network& m_network;
    Peer m_self;
    Duration m_dialTimeout;
    std::function<bool()> m_leads;
    std::vector<std::unique_ptr<Target>> m_targets; //!< by ascending id
    ns3::EventId m_probe;
    ns3::EventId m_versions;
};

} // namespace etcdlab
