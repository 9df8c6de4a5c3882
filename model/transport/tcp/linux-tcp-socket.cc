// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/linux-tcp-socket.h"

#include "model/simulator/clock.h"
#include "model/transport/tcp/delivery-rate.h"
#include "model/transport/tcp/linux-rtt-estimator.h"

#include <ns3/boolean.h>
#include <ns3/double.h>
#include <ns3/inet-socket-address.h>
#include <ns3/inet6-socket-address.h>
#include <ns3/ipv4-end-point.h>
#include <ns3/node.h>
#include <ns3/object-factory.h>
#include <ns3/simulator.h>
#include <ns3/tcp-bbr.h>
#include <ns3/tcp-header.h>
#include <ns3/tcp-l4-protocol.h>
#include <ns3/tcp-option-ts.h>
#include <ns3/tcp-prr-recovery.h>
#include <ns3/tcp-rx-buffer.h>
#include <ns3/tcp-tx-buffer.h>

#include <algorithm>
#include <stdexcept>
#include <typeinfo>
#include <utility>

namespace etcdlab
{

using namespace ns3;

NS_OBJECT_ENSURE_REGISTERED(LinuxTcpSocket);

namespace
{

/// Of BBR's random numbers, which only say where in its cycle a connection begins.
constexpr std::uint32_t BBR_STREAM = 1'000'000'000;
/// The segments in flight while BBR probes the RTT. Linux then ignores its rate samples
/// (net/ipv4/tcp_bbr.c: bbr_update_min_rtt), and ns-3 does so only since 3.45.
constexpr std::uint32_t BBR_PROBE_WINDOW = 4;

/// The value of an attribute such as SocketType.
TypeId
ChosenType(const TcpL4Protocol& tcp, const std::string& attribute)
{
    TypeIdValue type;
    tcp.GetAttribute(attribute, type);
    return type.Get();
}

bool
IsLoopback(const Address& address)
{
    return InetSocketAddress::IsMatchingType(address)
               ? InetSocketAddress::ConvertFrom(address).GetIpv4().IsLocalhost()
               : Inet6SocketAddress::ConvertFrom(address).GetIpv6().IsLocalhost();
}

} // namespace

TypeId
LinuxTcpSocket::GetTypeId()
{
    static TypeId tid = TypeId("etcdlab::LinuxTcpSocket")
                            .SetParent<TcpSocketBase>()
                            .SetGroupName("etcdlab")
                            .AddConstructor<LinuxTcpSocket>();
    return tid;
}

LinuxTcpSocket::~LinuxTcpSocket()
{
    m_userTimer.Cancel();
}

Ptr<LinuxTcpSocket>
LinuxTcpSocket::Make(const TcpConfig& config, bool loopback, bool nagle)
{
    auto rtt = CreateObject<LinuxRttEstimator>();
    rtt->SetMinRto(NanoSeconds(config.minRto.count()));
    auto socket = CreateObject<LinuxTcpSocket>();
    socket->SetRtt(rtt);
    socket->m_bbr = config.bbr;
    socket->m_wheel.emplace();
    auto cubic = CreateObject<LinuxCubic>();
    // Unknown before ns-3 3.41. RenoFriendlyWindow replaces it in all versions.
    cubic->SetAttributeFailSafe("TcpFriendliness", BooleanValue(false));
    socket->SetCongestionControlAlgorithm(cubic);
    socket->SetRecoveryAlgorithm(CreateObject<TcpPrrRecovery>());
    socket->Tune(config, loopback, nagle);
    return socket;
}

Ptr<LinuxTcpSocket>
LinuxTcpSocket::CopyTo(const Ptr<Node>& node) const
{
    const auto tcp = node->GetObject<TcpL4Protocol>();
    if (!tcp)
    {
        throw std::invalid_argument("node " + std::to_string(node->GetId()) +
                                    " has no TCP: install an internet stack on it first");
    }
    // As TcpL4Protocol::CreateSocket does for its own type of socket.
    auto socket = CopyObject<LinuxTcpSocket>(this);
    socket->SetNode(node);
    socket->SetTcp(tcp);
    const auto variant = ChosenType(*tcp, "SocketType");
    socket->m_bbr = m_bbr || variant == TcpBbr::GetTypeId();
    if (socket->m_bbr)
    {
        auto bbr = CreateObject<TcpBbr>(); // copies would share their random numbers
        bbr->SetStream(BBR_STREAM);
        socket->UseBbr(bbr);
    }
    else if (variant != TcpCubic::GetTypeId() && variant != LinuxCubic::GetTypeId())
    {
        socket->SetCongestionControlAlgorithm(
            ObjectFactory(variant.GetName()).Create<TcpCongestionOps>());
    }
    if (const auto recovery = ChosenType(*tcp, "RecoveryType");
        recovery != TcpPrrRecovery::GetTypeId())
    {
        socket->SetRecoveryAlgorithm(ObjectFactory(recovery.GetName()).Create<TcpRecoveryOps>());
    }
    tcp->AddSocket(socket);
    return socket;
}

/// The order matters: since ns-3 3.45, BBR keeps the estimator that the socket has when it gets BBR.
void
LinuxTcpSocket::UseBbr(const Ptr<TcpCongestionOps>& bbr)
{
    m_rateOps = CreateObject<DeliveryRate>();
    SetCongestionControlAlgorithm(bbr);
}

void
LinuxTcpSocket::Tune(const TcpConfig& config, bool loopback, bool nagle)
{
    m_config = config;
    SetSegSize(loopback ? config.loopbackSegmentSize : config.segmentSize);
    SetRcvBufSize(config.receiveBuffer);
    SetSndBufSize(config.sendBuffer);
    SetInitialCwnd(config.initialWindow);
    SetConnTimeout(NanoSeconds(config.initialRto.count()));
    SetSynRetries(config.synRetries + 1); // ns-3 counts the first SYN too
    m_linearSyns = config.synLinearTimeouts;
    SetDataRetries(config.dataRetries);
    SetDelAckTimeout(NanoSeconds(config.delayedAck.count()));
    SetTcpNoDelay(!nagle);
    SetMinRto(NanoSeconds(config.minRto.count()));
    SetAttribute("MaxSegLifetime", DoubleValue(30)); // Linux: TIME_WAIT lasts 60 s
    // ns-3's defaults, which a program may have changed for other sockets.
    SetAttribute("WindowScaling", BooleanValue(true));
    SetAttribute("Timestamp", BooleanValue(true));
    SetAttribute("Sack", BooleanValue(true));
}

void
LinuxTcpSocket::SendEmptyPacket(std::uint8_t flags)
{
    // ns-3 doubles the timeout for each SYN that it has counted down.
    if (flags == TcpHeader::SYN && m_synCount < m_synRetries && m_linearSyns > 0)
    {
        --m_linearSyns;
        ++m_synCount;
    }
    TcpSocketBase::SendEmptyPacket(flags);
}

int
LinuxTcpSocket::Send(Ptr<Packet> packet, std::uint32_t flags)
{
    if (TcpSocketBase::UnAckDataCount() == 0 && m_txBuffer->Size() == 0)
    {
        RestartWindow();
    }
    if (m_bbr)
    {
        // Linux checks whether the application limits the rate before it queues new data (tcp_sendmsg).
        // ns-3 checks afterwards, so its BBR takes the rate of the application for that of the path.
        m_rateOps->CalculateAppLimited(m_tcb->m_cWnd,
                                       m_tcb->m_bytesInFlight,
                                       m_tcb->m_segmentSize,
                                       m_txBuffer->TailSequence(),
                                       m_tcb->m_nextTxSequence,
                                       m_txBuffer->GetLost(),
                                       m_txBuffer->GetRetransmitsCount());
    }
    return TcpSocketBase::Send(packet, flags);
}

/// Halves the window for each retransmission timeout that the connection was idle, down to the
/// initial window (Linux net/ipv4/tcp_output.c: tcp_cwnd_restart, tcp_slow_start_after_idle).
void
LinuxTcpSocket::RestartWindow()
{
    const Time rto = m_rto.Get();
    Time idle = Simulator::Now() - m_lastData;
    if (m_lastData.IsZero() || idle <= rto || m_bbr)
    {
        return;
    }
    const auto initial = GetInitialCwnd() * m_tcb->m_segmentSize;
    auto window = m_tcb->m_cWnd.Get();
    m_tcb->m_ssThresh = std::max(m_tcb->m_ssThresh.Get(), window / 4 * 3);
    const auto least = std::min(initial, window);
    for (idle -= rto; idle.IsStrictlyPositive() && window > least; idle -= rto)
    {
        window /= 2;
    }
    m_tcb->m_cWnd = std::max(window, least);
    m_tcb->m_cWndInfl = m_tcb->m_cWnd;
}

std::uint32_t
LinuxTcpSocket::SendDataPacket(SequenceNumber32 sequence, std::uint32_t maxSize, bool withAck)
{
    m_lastData = Simulator::Now();
    m_acknowledgements.Sent(Now());
    if (m_bbr && m_tcb->m_cWnd <= BBR_PROBE_WINDOW * m_tcb->m_segmentSize)
    {
        static_cast<DeliveryRate&>(*m_rateOps).MarkLimited(m_tcb->m_bytesInFlight);
    }
    const bool isNew = sequence >= m_tcb->m_highTxMark.Get();
    const std::uint32_t sent = TcpSocketBase::SendDataPacket(sequence, maxSize, withAck);
    if (auto* cubic = Cubic())
    {
        if (isNew && sent < m_tcb->m_segmentSize)
        {
            m_short.Sent(sequence + sent, m_tcb->m_segmentSize - sent);
        }
        const SequenceNumber32 acked = m_txBuffer->HeadSequence();
        const SequenceNumber32 next = std::max(m_tcb->m_highTxMark.Get(), sequence + sent);
        cubic->Sent(static_cast<std::uint32_t>(next - acked) + Unused(), acked, next, *m_tcb);
    }
    return sent;
}

/// Null with any other congestion control.
LinuxCubic*
LinuxTcpSocket::Cubic() const
{
    TcpCongestionOps& control = *PeekPointer(m_congestionControl);
    return typeid(control) == typeid(LinuxCubic) ? &static_cast<LinuxCubic&>(control) : nullptr;
}

/// ns-3's loss recovery sets the window from the bytes in flight, so it must go on counting bytes.
std::uint32_t
LinuxTcpSocket::Unused() const
{
    return m_tcb->m_congState <= TcpSocketState::CA_DISORDER ? m_short.Unused() : 0;
}

std::uint32_t
LinuxTcpSocket::Window() const
{
    // After a timeout, a retransmission fills the window of one segment, however short it is.
    if (m_dataRetrCount < m_dataRetries && m_txBuffer->BytesInFlight() > 0)
    {
        return m_txBuffer->BytesInFlight();
    }
    const std::uint32_t window = m_tcb->m_cWnd.Get();
    return std::min(m_rWnd.Get(), window - std::min(window, Unused()));
}

void
LinuxTcpSocket::ReceivedAck(Ptr<Packet> packet, const TcpHeader& header)
{
    if (auto* cubic = Cubic())
    {
        const auto more = m_short.Acknowledged(header.GetAckNumber(), m_tcb->m_segmentSize);
        cubic->AlsoAcknowledged(m_tcb->m_congState <= TcpSocketState::CA_DISORDER ? more : 0);
    }
    m_largestWindow = std::max(m_largestWindow, m_tcb->m_cWnd.Get());
    const bool isProbe = packet->GetSize() == 0 && m_state == ESTABLISHED &&
                         header.GetSequenceNumber() + 1 == m_tcb->m_rxBuffer->NextRxSequence();
    if (isProbe)
    {
        SendEmptyPacket(TcpHeader::ACK);
        return;
    }
    TcpSocketBase::ReceivedAck(packet, header);
}

void
LinuxTcpSocket::ReceivedData(Ptr<Packet> packet, const TcpHeader& header)
{
    m_acknowledgements.Received(Now(), Duration(m_rto.Get().GetNanoSeconds()));
    const bool full = packet->GetSize() >= m_tcb->m_segmentSize;
    SetDelAckMaxCount(m_acknowledgements.AtOnce(full) ? 1 : m_config.ackEvery);
    TcpSocketBase::ReceivedData(packet, header);
    if (m_delAckCount == 0)
    {
        m_acknowledgements.Acknowledged();
    }
}

void
LinuxTcpSocket::DelAckTimeout()
{
    m_acknowledgements.Expired(Duration(m_rto.Get().GetNanoSeconds()));
    TcpSocketBase::DelAckTimeout();
}

std::uint32_t
LinuxTcpSocket::UnAckDataCount() const
{
    // ns-3 asks this only for Nagle's algorithm. It would hold back a lost small segment, which is
    // not acknowledged.
    return m_txBuffer->GetLost() > 0 ? 0 : TcpSocketBase::UnAckDataCount();
}

void
LinuxTcpSocket::SetUserTimeout(Time timeout)
{
    m_userTimeout = timeout;
}

void
LinuxTcpSocket::ReTxTimeout()
{
    if (m_userTimeout.IsStrictlyPositive() && m_userTimer.IsExpired() && m_connected)
    {
        // Linux counts from when the data were sent (net/ipv4/tcp_timer.c: retransmits_timed_out):
        // one timeout ago.
        m_userTimer = Simulator::Schedule(std::max(m_userTimeout - m_rto.Get(), Time()),
                                          &LinuxTcpSocket::CheckUserTimeout,
                                          this,
                                          m_txBuffer->HeadSequence());
    }
    const Ptr<LinuxTcpSocket> keep(this); // its owners may drop it when it gives up
    if (m_dataRetrCount == m_dataRetries)
    {
        m_rtoBeforeBackoff = ToDuration(m_rto.Get());
    }
    TcpSocketBase::ReTxTimeout();
    if (m_state == ESTABLISHED && !m_retxEvent.IsExpired())
    {
        m_retxEvent.Cancel();
        const auto expiry =
            m_wheel->BackoffExpiry(Now(), m_rtoBeforeBackoff, m_dataRetries - m_dataRetrCount);
        m_retxEvent =
            Simulator::Schedule(ToTime(expiry - Now()), &LinuxTcpSocket::ReTxTimeout, this);
    }
}

std::unique_ptr<TcpKeepalive>
LinuxTcpSocket::KeepAlive(Duration idle, std::function<void()> giveUp)
{
    return std::make_unique<TcpKeepalive>(
        idle,
        m_wheel.value(),
        TcpKeepalive::Socket{.lastHeard = [this] { return m_lastHeard; },
                             .probe = [this] { SendProbe(); },
                             .giveUp = std::move(giveUp)});
}

/// An empty segment with a sequence number that was already acknowledged (RFC 1122 4.2.3.6).
void
LinuxTcpSocket::SendProbe()
{
    const SequenceNumber32 next = m_tcb->m_nextTxSequence;
    m_tcb->m_nextTxSequence = m_txBuffer->HeadSequence() - 1;
    SendEmptyPacket(TcpHeader::ACK);
    m_tcb->m_nextTxSequence = next;
}

/// ns-3 takes no RTT sample after a timeout, and yet resets its backoff. If the RTT has risen above
/// the timeout, it would time out for ever. Linux then samples the timestamps (RFC 7323 section 4.1).
void
LinuxTcpSocket::EstimateRtt(const TcpHeader& header)
{
    TcpSocketBase::EstimateRtt(header);
    const bool isLoss = m_tcb->m_congState == TcpSocketState::CA_LOSS;
    if ((!isLoss && !m_lateEcho) || header.GetAckNumber() <= m_txBuffer->HeadSequence())
    {
        return;
    }
    const auto echo = m_tcb->m_rcvTimestampEchoReply;
    const Time rtt = TcpOptionTS::ElapsedTimeFromTsValue(echo);
    const bool isLate = isLoss && rtt > m_rtt->GetEstimate() + 4 * m_rtt->GetVariation();
    // One late echo proves nothing, because ns-3 also echoes an old timestamp after a lost ACK.
    if (isLate && m_lateEcho && *m_lateEcho != echo)
    {
        m_rtt->Measurement(rtt);
    }
    m_lateEcho = isLate ? std::optional(echo) : std::nullopt;
}

void
LinuxTcpSocket::CheckUserTimeout(SequenceNumber32 unacknowledged)
{
    const Ptr<LinuxTcpSocket> keep(this); // its owners may drop it when it ends
    if (!HasEndPoint() || m_state == CLOSED || m_txBuffer->HeadSequence() != unacknowledged ||
        m_txBuffer->Size() == 0)
    {
        return;
    }
    m_state = CLOSED;
    CancelAllTimers();
    NotifyErrorClose();
    DeallocateEndPoint();
}

void
LinuxTcpSocket::Reset()
{
    if (HasEndPoint())
    {
        // A node without devices is being disposed of. Nobody would hear the reset, and packet
        // traces would crash.
        if (m_node->GetNDevices() > 0)
        {
            SendRST();
        }
        m_state = CLOSED;
    }
}

bool
LinuxTcpSocket::HasEndPoint() const
{
    return m_endPoint != nullptr || m_endPoint6 != nullptr;
}

std::uint64_t
LinuxTcpSocket::BeyondSendBuffer() const
{
    const std::uint64_t buffered = m_txBuffer->Size();
    return buffered - std::min(buffered, m_config.SendBufferAt(m_largestWindow));
}

bool
LinuxTcpSocket::PeerFinished() const
{
    return m_tcb->m_rxBuffer->Finished();
}

Ptr<TcpSocketBase>
LinuxTcpSocket::Fork()
{
    auto socket = CopyObject<LinuxTcpSocket>(this);
    if (m_bbr)
    {
        socket->UseBbr(socket->m_congestionControl);
    }
    return socket;
}

void
LinuxTcpSocket::CompleteFork(Ptr<Packet> packet,
                             const TcpHeader& header,
                             const Address& from,
                             const Address& to)
{
    if (IsLoopback(to))
    {
        // Not SetSegSize, which refuses to act on a socket that listens.
        m_tcb->m_segmentSize = m_config.loopbackSegmentSize;
        m_txBuffer->SetSegmentSize(m_config.loopbackSegmentSize);
        // It was computed with the listener's segment size.
        m_tcb->m_cWnd = GetInitialCwnd() * m_config.loopbackSegmentSize;
        m_tcb->m_cWndInfl = m_tcb->m_cWnd;
    }
    TcpSocketBase::CompleteFork(packet, header, from, to);
}

/// A listener resets a connection that it does not know (RFC 793 page 65), which ns-3 ignores.
void
LinuxTcpSocket::ResetIfStale(const Packet& packet, const Address& from, const Address& to) const
{
    TcpHeader stale;
    packet.PeekHeader(stale);
    if ((stale.GetFlags() & (TcpHeader::ACK | TcpHeader::RST)) != TcpHeader::ACK)
    {
        return;
    }
    TcpHeader reset;
    reset.SetFlags(TcpHeader::RST);
    reset.SetSequenceNumber(stale.GetAckNumber());
    reset.SetSourcePort(stale.GetDestinationPort());
    reset.SetDestinationPort(stale.GetSourcePort());
    m_tcp->SendPacket(Create<Packet>(), reset, to, from);
}

bool
LinuxTcpSocket::Arrive(const Ptr<Packet>& packet,
                       SequenceNumber32 sequence,
                       std::uint32_t headerBytes)
{
    if (m_endPoint == nullptr)
    {
        return false;
    }
    if (IsValidTcpSegment(sequence, headerBytes, packet->GetSize() - headerBytes))
    {
        DoForwardUp(packet, m_from, m_to);
    }
    return true;
}

void
LinuxTcpSocket::DoForwardUp(Ptr<Packet> packet, const Address& from, const Address& to)
{
    // ns-3 drops its own references when the connection ends, during this call.
    const Ptr<LinuxTcpSocket> keep(this);
    m_lastHeard = Now();
    if (m_state == ESTABLISHED && !m_entry.IsMade() && m_endPoint != nullptr)
    {
        m_from = from;
        m_to = to;
        const auto peer = InetSocketAddress::ConvertFrom(from);
        m_entry.Make(*m_node, *this, m_endPoint->GetLocalPort(), peer.GetIpv4(), peer.GetPort());
    }
    if (m_state == LISTEN)
    {
        ResetIfStale(*packet, from, to);
    }
    if (m_state == SYN_SENT)
    {
        // A closed port answers RST+ACK (RFC 793 page 36), which ns-3.37 ignores in this state.
        TcpHeader header;
        packet->PeekHeader(header);
        if (header.GetFlags() & TcpHeader::RST)
        {
            m_state = CLOSED;
            NotifyConnectionFailed();
            DeallocateEndPoint();
            return;
        }
    }
    if (m_connected && m_delAckCount == 0)
    {
        // Nothing is left to acknowledge. ns-3.37 notes that only when it sends a pure
        // acknowledgement. If all of them ride on data, it echoes an old timestamp for ever (RFC
        // 7323 section 4.3, Last.ACK.sent), and the other side takes the connection's age for its
        // round-trip time.
        m_highTxAck = std::max(m_highTxAck, m_tcb->m_rxBuffer->NextRxSequence());
    }
    TcpSocketBase::DoForwardUp(packet, from, to);
}

} // namespace etcdlab
