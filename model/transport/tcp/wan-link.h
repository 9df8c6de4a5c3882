// SPDX-License-Identifier: GPL-2.0-only
// Wide-area links: ns-3 point-to-point devices on a channel with jitter and faults, and the builder
// that joins nodes by them, installs TCP/IP and fills in the routes.
#pragma once

#include "model/distribution/distribution.h"
#include "model/simulator/random-stream.h"
#include "model/transport/wan.h"

#include <ns3/ipv4-address.h>
#include <ns3/log.h>
#include <ns3/node.h>
#include <ns3/pcap-file-wrapper.h>
#include <ns3/point-to-point-channel.h>
#include <ns3/point-to-point-net-device.h>

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

class Transmitter;

/// Calls of Block in force, by source and destination address. Packets between these are lost.
using BlockedPairs = std::map<std::pair<ns3::Ipv4Address, ns3::Ipv4Address>, int>;

/**
 * A point-to-point channel. Each direction has its own delay and jitter, and can be switched off.
 *
 * A direction is named by the index of the device that sends (0 or 1, in the order of attachment).
 * Packets of one direction never overtake each other. One that would arrive before its predecessor
 * (because of jitter, or because the delay was reduced) arrives at the same instant, after it.
 *
 * It has no TypeId of its own, because NetAnim draws only links of its parent's type.
 */
class WanChannel : public ns3::PointToPointChannel
{
  public:
    WanChannel();

    /// One-way delay of a direction, from the next packet on.
    void SetDelay(std::size_t direction, ns3::Time delay);

    /// Extra delay of each packet, uniform in [0, jitter].
    void SetJitter(std::size_t direction, ns3::Time jitter);

    /// Another distribution of that delay, with the same mean.
    void SetJitterDistribution(const std::string& name);

    /// A direction that is down loses every packet sent from now on; those under way still arrive.
    void SetDown(std::size_t direction, bool down);
    bool IsDown(std::size_t direction) const;

    const LinkCount& GetTraffic(std::size_t direction) const;

    /// Also lose packets between these pairs of addresses. All channels of a network share them.
    void SetBlocked(std::shared_ptr<const BlockedPairs> blocked);

    /// Let the packets of a direction pass lines. They must be WanLines.
    void SetLines(std::size_t direction, const LinesOfLink& lines);

    /// Packets lost because their direction was down, or their ends blocked.
    std::uint64_t Lost() const;

    /// @return the number of streams used (1)
    std::int64_t AssignStreams(std::int64_t stream);

    bool TransmitStart(ns3::Ptr<const ns3::Packet> packet,
                       ns3::Ptr<ns3::PointToPointNetDevice> source,
                       ns3::Time txTime) override;

  private:
    struct Direction
    {
        ns3::Time delay;
        ns3::Time jitter;
        ns3::Time lastArrival; //!< of the last packet sent
        bool down = false;
        LinkCount traffic;
        /// The lines in their order, with nullptr for the channel itself. Empty without lines.
        std::vector<Transmitter*> stages;
    };

    class Transit;

    /// Whether a packet that is sent now is lost. It is then counted.
    bool Loses(const Direction& direction, const ns3::Packet& packet);
    /// When a packet arrives whose last bit leaves at this time.
    ns3::Time Arrival(Direction& direction, const ns3::Time& sent);

    std::array<Direction, 2> m_directions;
    ns3::Time m_base; //!< what the parent class adds: the lesser of the two delays
    std::shared_ptr<const BlockedPairs> m_blocked;
    ns3::Ptr<RandomStream> m_random;
    std::unique_ptr<Distribution> m_jitters = DistributionRegistry::Make("uniform");
    std::uint64_t m_lost = 0;
};

/// A WanChannel and its two devices.
class WanLink : public Link
{
  public:
    /// Creates the channel and the devices.
    WanLink(NodePair names,
            const LinkConfig& settings,
            const std::array<ns3::Ptr<ns3::Node>, 2>& nodes,
            std::shared_ptr<const BlockedPairs> blocked);

    void SetDelay(std::size_t direction, Duration delay) override;
    void SetJitter(std::size_t direction, Duration jitter) override;
    void SetLoss(std::size_t direction, double share) override;
    /// The same in both directions.
    void SetLoss(double share);
    void SetRate(std::size_t direction, DataRate rate) override;
    void SetDown(std::size_t direction, bool down) override;
    LinkCount GetCount(std::size_t direction) const override;
    std::uint64_t Lost() const override;
    void AssignStreams(std::int64_t stream) override;

    ns3::Ptr<WanChannel> channel;
    std::array<ns3::Ptr<ns3::PointToPointNetDevice>, 2> devices; //!< of ends.first, of ends.second

  private:
    static ns3::LogComponent g_log; //!< NS_LOG=WanLink
};

/**
 * Builds a network of ns-3's devices and TCP/IP.
 *
 * Every node has one IPv4 address, 10.0.x.y, on all its interfaces (the links are unnumbered). It
 * has a host route to every node that can be reached, except routers; Routes chooses the way. Packets
 * queue in the devices, `queue` packets each, and in the queue discs of lines. A node also has its
 * loopback interface, which takes no time.
 */
class WanBuilder : public Wan
{
  public:
    /// Install TCP/IP on all nodes, give addresses, compute the routes. After that, a program can
    /// install queue discs on the links' devices.
    void Install() override;

    ns3::Ipv4Address GetAddress(const std::string& name) const;

    WanLink& GetLink(const std::string& a, const std::string& b) const;

    void Block(const std::string& from, const std::string& to) override;
    void Unblock(const std::string& from, const std::string& to) override;
    void Capture(const std::filesystem::path& directory) override;
    void EndCapture() override;
    std::function<void()> UdpSender(const std::string& from,
                                    const std::string& to,
                                    std::uint16_t port,
                                    std::uint32_t bytes) override;

  protected:
    std::unique_ptr<Link> MakeLink(const NodePair& ends, const LinkConfig& config) override;
    std::unique_ptr<Line> MakeLine(const LineConfig& config) override;
    void FollowRoutes() override;
    /// Install without the flow control that queue discs on devices need.
    void InstallStacks();
    void GiveAddresses();
    /// Lead the links through their lines.
    void ConnectLines();
    /// The device on which a node sends to another now; nullptr if there is no route.
    ns3::Ptr<ns3::NetDevice> DeviceTowards(const std::string& from, const std::string& to) const;

  private:
    /// Whether a program has given the node devices of its own, on which the links cannot block it.
    bool NeedsFirewall(const std::string& name) const;

    std::map<std::string, ns3::Ipv4Address> m_addresses;
    std::map<std::filesystem::path, ns3::Ptr<ns3::PcapFileWrapper>> m_captures;
    std::shared_ptr<BlockedPairs> m_blocked = std::make_shared<BlockedPairs>();
};

} // namespace etcdlab
