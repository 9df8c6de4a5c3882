// SPDX-License-Identifier: GPL-2.0-only
// ns-3's TCP socket, made to behave like Linux's where attributes do not suffice.
#pragma once

#include "model/transport/acknowledgement-mode.h"
#include "model/transport/tcp-timers.h"
#include "model/transport/tcp/direct-ip.h"
#include "model/transport/tcp/linux-cubic.h"
#include "model/transport/tcp/short-segments.h"
#include "model/transport/tcp/tcp-network.h"

#include <ns3/tcp-socket-base.h>

#include <memory>
#include <optional>

namespace etcdlab
{

/**
 * A socket tuned by TcpConfig, with behaviours that ns-3.37 lacks. A reset ends a connection
 * attempt. Round trips are measured correctly when acknowledgements ride on data. Loopback
 * connections have their own segment size. The congestion window shrinks while a connection is
 * idle, grows only when it is used, and counts segments. Nagle's algorithm does not hold back
 * retransmissions. The program can send a reset. The first SYNs are repeated at even intervals.
 * Retransmissions back off up to 120 s instead of 60 s. It sends and acknowledges keepalive probes.
 * A listener resets unknown connections.
 */
class LinuxTcpSocket : public ns3::TcpSocketBase
{
  public:
    static ns3::TypeId GetTypeId();

    LinuxTcpSocket() = default;
    ~LinuxTcpSocket() override;
    LinuxTcpSocket(const LinuxTcpSocket&) = default;

    /// Create a tuned socket that is on no node yet.
    static ns3::Ptr<LinuxTcpSocket> Make(const TcpConfig& config, bool loopback, bool nagle);

    /// A new socket on a node, with the settings of this one. This takes a third of Make's time.
    /// It uses the SocketType and RecoveryType of the node's TcpL4Protocol, unless TcpConfig asks for BBR.
    /// @throws std::invalid_argument if the node has no TCP
    ns3::Ptr<LinuxTcpSocket> CopyTo(const ns3::Ptr<ns3::Node>& node) const;

    int Send(ns3::Ptr<ns3::Packet> packet, std::uint32_t flags) override;

    /// TCP_USER_TIMEOUT: give the connection up when data stay unacknowledged for this long.
    void SetUserTimeout(ns3::Time timeout);

    /// SO_KEEPALIVE, for as long as the result exists. It must not outlive the socket.
    std::unique_ptr<TcpKeepalive> KeepAlive(Duration idle, std::function<void()> giveUp);

    /// Tear the connection down and tell the other side (RST).
    void Reset();

    /// A packet for this connection has come, without a search for the socket (DirectIp).
    /// @param headerBytes of TCP, with the options
    /// @return false if the socket has let go of its port: then ns-3 must answer
    bool Arrive(const ns3::Ptr<ns3::Packet>& packet,
                ns3::SequenceNumber32 sequence,
                std::uint32_t headerBytes);

    /// The bytes in its buffer that Linux's would not have taken yet (TcpConfig::SendBufferAt).
    std::uint64_t BeyondSendBuffer() const;

    /// The other side's FIN and everything before it has arrived.
    bool PeerFinished() const;

  protected:
    ns3::Ptr<ns3::TcpSocketBase> Fork() override;
    void CompleteFork(ns3::Ptr<ns3::Packet> packet,
                      const ns3::TcpHeader& header,
                      const ns3::Address& from,
                      const ns3::Address& to) override;
    void DoForwardUp(ns3::Ptr<ns3::Packet> packet,
                     const ns3::Address& from,
                     const ns3::Address& to) override;

    std::uint32_t SendDataPacket(ns3::SequenceNumber32 sequence,
                                 std::uint32_t maxSize,
                                 bool withAck) override;
    void SendEmptyPacket(std::uint8_t flags) override;
    void ReceivedData(ns3::Ptr<ns3::Packet> packet, const ns3::TcpHeader& header) override;
    void ReceivedAck(ns3::Ptr<ns3::Packet> packet, const ns3::TcpHeader& header) override;
    std::uint32_t Window() const override;
    void DelAckTimeout() override;
    std::uint32_t UnAckDataCount() const override;
    void ReTxTimeout() override;
    void EstimateRtt(const ns3::TcpHeader& header) override;

  private:
    bool HasEndPoint() const;
    LinuxCubic* Cubic() const;
    std::uint32_t Unused() const;
    void RestartWindow();
    void SendProbe();
    void ResetIfStale(const ns3::Packet& packet,
                      const ns3::Address& from,
                      const ns3::Address& to) const;
    void UseBbr(const ns3::Ptr<ns3::TcpCongestionOps>& bbr);
    void Tune(const TcpConfig& config, bool loopback, bool nagle);

    TcpConfig m_config;
    std::uint32_t m_largestWindow = 0; //!< bytes
    bool m_bbr = false;

    std::uint32_t m_linearSyns = 0; //!< that may yet be repeated before the timeout doubles
    AcknowledgementMode m_acknowledgements;
    ShortSegments m_short; //!< only with LinuxCubic

    void CheckUserTimeout(ns3::SequenceNumber32 unacknowledged);

    ns3::Time m_userTimeout; //!< 0: none
    ns3::EventId m_userTimer;
    std::optional<TimerWheel> m_wheel; //!< Make sets it
    Duration m_lastHeard{0};           //!< when a segment arrived
    Duration m_rtoBeforeBackoff{0};
    ns3::Time m_lastData; //!< when a segment with data left
    /// The timestamp that the last acknowledgement echoed, if it came later than a timeout.
    std::optional<std::uint32_t> m_lateEcho;
    DirectIp::Entry m_entry;
    // The addresses that m_entry stands for.
    ns3::Address m_from;
    ns3::Address m_to;
};

} // namespace etcdlab
