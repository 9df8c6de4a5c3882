// SPDX-License-Identifier: GPL-2.0-only
// A line for packets: in each direction, one of ns-3's queue discs in front of a transmitter.
#pragma once

#include "model/transport/wan.h"

#include <ns3/packet.h>
#include <ns3/queue-disc.h>

#include <array>
#include <cstdint>
#include <map>

namespace etcdlab
{

/// The socket priority that marks the packets of a snapshot (TC_PRIO_BULK in Linux).
inline constexpr std::uint8_t SNAPSHOT_PRIORITY = 2;

/// A packet on its way through lines.
class LinePacket : public ns3::QueueDiscItem
{
  public:
    /// @param packet with its PPP, IP and TCP or UDP headers
    explicit LinePacket(const ns3::Ptr<ns3::Packet>& packet);

    /// A line has begun to send it. @param end when its last bit will leave
    virtual void Sent(Duration end) = 0;

    void AddHeader() override {}

    /// There is no ECN, so a queue disc drops the packet instead.
    bool Mark() override
    {
        return false;
    }

    std::uint32_t Hash(std::uint32_t) const override
    {
        return flow;
    }

    std::array<std::uint8_t, 12> ends{}; //!< Both addresses and both ports.
    TrafficClass traffic = TrafficClass::CLIENTS;
    std::uint32_t flow = 0; //!< Its connection's number in the queue disc that has it.
};

/// One direction of a WanLine.
class Transmitter
{
  public:
    Transmitter(const LineConfig& config, std::size_t direction, LineMeter& meter);
    ~Transmitter();
    Transmitter(const Transmitter&) = delete;
    Transmitter& operator=(const Transmitter&) = delete;

    void Send(const ns3::Ptr<LinePacket>& packet);

    DataRate rate; //!< From the next packet on.

  private:
    void Transmit(LinePacket& packet, Duration queued);
    void SendNextWhenFree();

    const LineConfig& m_config;
    std::uint64_t m_queueLength; //!< Packets.
    LineMeter& m_meter;
    ns3::Ptr<ns3::QueueDisc> m_queue; //!< nullptr until a packet has to wait.
    Duration m_free{0};               //!< When the current transmission ends.
    bool m_draining = false;          //!< Whether an event will take a packet from the queue.
    /// FQ-CoDel gets numbers instead of hashes, so that no result rests on a hash collision.
    std::map<std::array<std::uint8_t, 12>, std::uint32_t> m_flows;
};

class WanLine : public Line
{
  public:
    explicit WanLine(const LineConfig& settings);

    void SetRate(std::size_t direction, DataRate rate) override;

    std::array<Transmitter, 2> transmitters; //!< By direction.
};

} // namespace etcdlab
