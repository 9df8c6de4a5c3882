// SPDX-License-Identifier: GPL-2.0-only
// A short way between ns-3's TCP and the links.
#pragma once

#include <ns3/ipv4-header.h>
#include <ns3/ipv4-l3-protocol.h>
#include <ns3/net-device.h>
#include <ns3/packet.h>
#include <ns3/sequence-number.h>

#include <cstdint>
#include <map>
#include <memory>
#include <unordered_map>

namespace etcdlab
{

class LinuxTcpSocket;

/**
 * The IP layer of one node, for packets between sockets whose connection is established.
 *
 * ns-3 looks at each packet for fragments, broadcasts, raw sockets, ARP and queues, parses its TCP
 * header three times, and searches all sockets of the node. On links between two nodes, none of
 * that has an effect, and it takes two fifths of a run's instructions. Here a packet goes from the link to
 * its socket, and from TCP to the link. The packets are the same, bit by bit.
 *
 * Everything else goes ns-3's way: connections that begin or end, loopback, what a host forwards.
 */
class DirectIp : public ns3::Object
{
  public:
    using Sockets = std::unordered_map<std::uint64_t, LinuxTcpSocket*>; //!< see Key

    static ns3::TypeId GetTypeId();

    /// Begin to handle a node's packets. Its links and its address must be installed.
    static void Install(const ns3::Ptr<ns3::Node>& node, ns3::Ipv4Address address);

    /// For a router: hand packets straight to the next link, without decrementing their TTL.
    void ForwardDirectly();

    /// A socket's entry in the node's table. It is removed with the socket. A copied socket has none.
    class Entry
    {
      public:
        Entry() = default;
        Entry(const Entry&) noexcept {}
        Entry& operator=(const Entry&) = delete;
        ~Entry();

        bool IsMade() const
        {
            return m_sockets != nullptr;
        }

        /// Nothing happens if the node has no DirectIp.
        void Make(const ns3::Node& node,
                  LinuxTcpSocket& socket,
                  std::uint16_t port,
                  ns3::Ipv4Address peer,
                  std::uint16_t peerPort);

      private:
        std::shared_ptr<Sockets> m_sockets;
        std::uint64_t m_key = 0;
        LinuxTcpSocket* m_socket = nullptr;
    };

  protected:
    void DoDispose() override;

  private:
    /// What tells a node's connections apart.
    static std::uint64_t Key(std::uint16_t port, ns3::Ipv4Address peer, std::uint16_t peerPort);

    bool Receive(ns3::Ptr<ns3::NetDevice> device,
                 ns3::Ptr<const ns3::Packet> packet,
                 std::uint16_t protocol,
                 const ns3::Address& from);
    bool Forward(ns3::Ptr<ns3::NetDevice> device,
                 ns3::Ptr<const ns3::Packet> packet,
                 std::uint16_t protocol,
                 const ns3::Address& from);
    bool Deliver(const ns3::Ptr<ns3::Packet>& packet, const ns3::Ipv4Header& ip) const;
    void Send(ns3::Ptr<ns3::Packet> packet,
              ns3::Ipv4Address source,
              ns3::Ipv4Address destination,
              std::uint8_t protocol,
              ns3::Ptr<ns3::Ipv4Route> route);

    ns3::Ptr<ns3::Ipv4L3Protocol> m_ipv4;
    ns3::Ipv4Address m_address;
    std::shared_ptr<Sockets> m_sockets = std::make_shared<Sockets>();
    std::map<ns3::Ipv4Address, std::uint16_t>
        m_identification; //!< the next packet's, by destination
};

} // namespace etcdlab
