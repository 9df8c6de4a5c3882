// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/message/message-stream.h"

#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// Sending a burst takes at most this part of the round trip. The next part of the window may leave
/// so much later than TCP's, which gets acknowledgements while it still sends.
constexpr std::uint64_t BURSTS_PER_ROUND_TRIP = 256;
constexpr std::uint64_t LEAST_BURST = 4; //!< segments

} // namespace

MessageStream::MessageStream(std::shared_ptr<MessageContext> context,
                             const MessagePath& path,
                             const StreamOptions& options)
    : m_context(std::move(context)),
      m_path(path),
      m_segment(path.hops.empty() ? m_context->config.loopbackSegmentSize
                                  : m_context->config.segmentSize),
      m_nagle(options.nagle),
      m_hasLine(std::ranges::any_of(
          path.hops,
          [](const auto& hop) { return hop.link->IsLine() && !hop.link->IsDefaultInterface(); })),
      m_userTimeout(options.userTimeout),
      m_keepaliveIdle(options.keepalive),
      m_window(m_context->config, m_segment),
      m_timeout(m_context->config)
{
}

MessageStream::~MessageStream()
{
    if (m_peer != nullptr)
    {
        m_peer->m_peer = nullptr;
    }
}

void
MessageStream::Join(MessageStream& a, MessageStream& b)
{
    a.m_peer = &b;
    b.m_peer = &a;
}

StreamProgress
MessageStream::GetProgress() const
{
    const auto isOpen = [](const MessageStream* end) {
        return end != nullptr && !end->m_dead && !end->m_closing;
    };
    return ProgressWith(isOpen(this) && isOpen(m_peer) ? m_peer : nullptr);
}

void
MessageStream::OnFirstData(std::function<void()> handler)
{
    m_firstData = std::move(handler);
}

void
MessageStream::Established(Duration roundTrip)
{
    m_timeout.Measured(roundTrip);
    m_window.Measured(roundTrip);
    m_firstData = nullptr;
    if (m_keepaliveIdle > Duration(0))
    {
        StartKeepalive();
    }
}

void
MessageStream::Send(Chunk&& chunk)
{
    if (m_dead || m_closing)
    {
        return;
    }
    const auto now = Now();
    Settle(now);
    if (m_next == m_acknowledged && m_queued == 0 && m_lastSent >= Duration(0))
    {
        m_window.Idle(now - m_lastSent, m_timeout.Get());
    }
    m_bytesSent += chunk.bytes;
    m_queued += chunk.bytes;
    if (m_queued == chunk.bytes && MaySend() == m_queued && m_lostBytes == 0)
    {
        m_queued = 0;
        Emit(std::move(chunk), false);
        return;
    }
    m_queue.push_back(std::move(chunk));
    TrySend();
}

void
MessageStream::Close()
{
    if (m_dead || m_closing)
    {
        return;
    }
    m_closing = true;
    m_keepalive.reset();
    OnReceive(nullptr);
    m_end = nullptr;
    TrySend();
}

void
MessageStream::Abort()
{
    if (m_dead)
    {
        return;
    }
    Die();
    const auto other = m_peer ? m_peer->weak_from_this() : std::weak_ptr<MessageStream>();
    SendPacket(m_context->wan, m_path, {1, TCP_HEADERS, m_traffic}, [other] {
        if (const auto to = other.lock())
        {
            to->WasReset();
        }
    });
}

std::uint64_t
MessageStream::Queued() const
{
    // The socket's buffer also holds what was not acknowledged.
    const auto all = m_queued + (m_next - m_acknowledged);
    return m_queued == 0 ? 0 : all - std::min(all, m_context->config.SendBufferAt(m_largestWindow));
}

void
MessageStream::TrySend()
{
    Settle(Now());
    const bool released = std::exchange(m_blocked, false);
    Resend(false);
    while (m_queued > 0)
    {
        const auto bytes = MaySend();
        if (bytes == 0)
        {
            m_blocked = true;
            break;
        }
        m_queued -= bytes;
        Emit(TakeQueued(bytes), m_closing && m_queued == 0);
    }
    if (released && !m_blocked && m_next > m_acknowledged)
    {
        // TCP sends at each acknowledgement, not after a batch. When it sent the last of these data,
        // half of what the batch released was still on the way.
        const auto flight = m_next - m_acknowledged + Unused();
        m_window.Sent((flight + std::max(flight, m_window.Bytes())) / 2, m_acknowledged, m_next);
    }
    if (m_closing && m_queued == 0 && !m_finSent)
    {
        Emit({}, true);
    }
    if (m_blocked)
    {
        ScheduleWake();
    }
}

/// Bytes on the way (RFC 6675: pipe), with the losses that the sender has not noticed. It learns at once
/// what has arrived early.
std::uint64_t
MessageStream::Flight() const
{
    const auto early = m_peer == nullptr ? 0 : m_peer->m_earlyBytes;
    const auto gone = m_lostBytes + early;
    const auto sent = m_next - m_acknowledged;
    return sent > gone ? sent - gone : 0;
}

/// The part of the congestion window that short segments occupy without filling it. Loss recovery
/// counts bytes, as ns-3's does.
std::uint64_t
MessageStream::Unused() const
{
    return m_acknowledged < m_recoveryEnd ? 0 : m_unused;
}

std::uint64_t
MessageStream::MaySend() const
{
    if (m_timeouts > 0) // The one segment of its window is a retransmission.
    {
        return 0;
    }
    const auto& config = m_context->config;
    const std::uint64_t window =
        std::min<std::uint64_t>(m_window.Bytes() - std::min(m_window.Bytes(), Unused()),
                                m_hasLine ? config.sendBuffer : config.receiveBuffer);
    const auto flight = Flight();
    auto bytes = m_queued;
    if (const auto room = window > flight ? window - flight : 0; bytes > room)
    {
        bytes = room / m_segment * m_segment; // whole segments (RFC 1122 4.2.3.4)
    }
    else if (const auto tail = bytes % m_segment;
             m_nagle && tail > 0 && (m_next > m_acknowledged || bytes > tail))
    {
        bytes -= tail;
    }
    return bytes <= LEAST_BURST * m_segment ? bytes : std::min(bytes, LongestBurst());
}

std::uint64_t
MessageStream::LongestBurst() const
{
    Duration roundTrip{0};
    std::uint64_t rate = 0;
    for (const auto& [link, direction] : m_path.hops)
    {
        roundTrip += link->Delay(0) + link->Delay(1);
        if (const auto own = link->Rate(direction); own > 0)
        {
            rate = rate == 0 ? own : std::min(rate, own);
        }
    }
    if (rate == 0)
    {
        return std::uint64_t{m_context->config.receiveBuffer} / m_segment * m_segment;
    }
    const auto bytes = static_cast<double>(roundTrip.count()) / BURSTS_PER_ROUND_TRIP *
                       static_cast<double>(rate) / 8e9;
    return std::max(LEAST_BURST, static_cast<std::uint64_t>(bytes) / m_segment) * m_segment;
}

Chunk
MessageStream::TakeQueued(std::uint64_t bytes)
{
    Chunk taken;
    while (taken.bytes < bytes)
    {
        Chunk& first = m_queue.front();
        const auto missing = static_cast<std::uint32_t>(bytes - taken.bytes);
        if (first.bytes > missing)
        {
            taken.Append(first.TakeFront(missing));
            continue;
        }
        taken.Append(std::move(first));
        m_queue.pop_front();
    }
    return taken;
}

void
MessageStream::Emit(Chunk&& chunk, bool fin)
{
    const auto now = Now();
    const auto bytes = chunk.bytes;
    const MessageBurstPtr pointer = new MessageBurst(shared_from_this(), std::move(chunk));
    MessageBurst& burst = *pointer;
    burst.start = m_next;
    burst.packets = std::max<std::uint32_t>(1, (bytes + m_segment - 1) / m_segment);
    m_next += bytes + (fin ? 1 : 0);
    burst.end = m_next;
    burst.fin = fin;
    m_finSent = fin;
    m_lastSent = now;
    if (m_sent.empty())
    {
        m_progress = now;
    }
    m_sent.push_back({burst.start, m_next, now, false, burst.packets * m_segment - bytes});
    m_unused += m_sent.back().unused;
    m_window.Sent(m_next - m_acknowledged + Unused(), m_acknowledged, m_next);
    Forward(burst);
}

/// Send over the next link. At the first one, an acknowledgement of what has arrived is added.
void
MessageStream::Forward(MessageBurst& burst)
{
    const auto now = Now();
    if (burst.hop == 0)
    {
        if (m_peer != nullptr)
        {
            SettleDelayed(now, *m_peer);
        }
        m_mode.Sent(now);
        burst.acknowledged = m_received;
        m_unacknowledged = 0;
        m_acknowledgeAt = Duration(-1);
    }
    if (m_path.hops.empty())
    {
        ++burst.hop;
        ScheduleAt(m_path.target, Duration(0), burst);
        return;
    }
    const auto& [link, direction] = m_path.hops[burst.hop++];
    const auto passage =
        link->Pass(direction,
                   {burst.packets, burst.chunk.bytes + burst.packets * TCP_HEADERS, m_traffic},
                   now,
                   m_context->wan.IsBlocked(m_path));
    if (!passage.lost.empty())
    {
        const auto keep = shared_from_this(); // the lost burst lets go of it
        Lose(MessageBurstPtr(&burst), passage);
        return;
    }
    if (link->IsDefaultInterface() && passage.arrival == now)
    {
        Travel(burst);
        return;
    }
    ScheduleAt(m_path.target, passage.arrival - now, burst);
}

void
MessageStream::Travel(MessageBurst& burst)
{
    if (burst.hop < m_path.hops.size())
    {
        Forward(burst);
        return;
    }
    if (m_peer != nullptr && !m_peer->m_dead)
    {
        const auto to = m_peer->shared_from_this(); // its program may let go of it meanwhile
        to->Receive(burst);
    }
    else if (!m_dead && burst.chunk.bytes > 0)
    {
        // The other end is gone. Its node answers with a reset.
        SendPacket(m_context->wan,
                   *m_path.back,
                   {1, REFUSAL_PACKET, m_traffic},
                   [self = shared_from_this()] { self->WasReset(); });
    }
    else if (burst.fin)
    {
        // acknowledges the FIN
        SendPacket(m_context->wan, *m_path.back, {1, TCP_HEADERS, m_traffic}, [] {});
    }
}

/// Sending is blocked: schedule an event for the next acknowledgement. If the data are still under
/// way, their arrival calls ExpectAcknowledgement.
void
MessageStream::ScheduleWake()
{
    if (!m_acknowledgements.empty())
    {
        if (!std::exchange(m_waking, true))
        {
            // A delayed acknowledgement that is made up for late may already have arrived.
            const auto wait = std::max(m_acknowledgements.front().arrival - Now(), Duration{0});
            RunAfter(wait, [self = shared_from_this()] {
                self->m_waking = false;
                self->Wake();
            });
        }
        return;
    }
    if (m_peer != nullptr && m_peer->m_acknowledgeAt >= Duration(0))
    {
        RunAfter(m_peer->m_acknowledgeAt - Now(),
                 [self = shared_from_this(), peer = m_peer->shared_from_this()] {
                     peer->SettleDelayed(Now(), *self);
                 });
    }
}

void
MessageStream::Wake()
{
    if (m_blocked && !m_dead)
    {
        TrySend();
    }
}

void
MessageStream::ReadAcknowledgements(Duration now)
{
    if (m_acknowledged == m_next)
    {
        m_acknowledgements.clear();
        return;
    }
    if (m_peer != nullptr)
    {
        m_peer->SettleDelayed(now, *this);
    }
    while (!m_acknowledgements.empty() && m_acknowledgements.front().arrival <= now)
    {
        const auto next = m_acknowledgements.front();
        m_acknowledgements.pop_front();
        Acknowledged(next.upTo, next.arrival);
    }
}

void
MessageStream::TakeAcknowledgement(std::uint64_t upTo, Duration at)
{
    const bool recovering = m_acknowledged < m_recoveryEnd;
    // The acknowledgement that ends a recovery covers what arrived long before. That does not count.
    auto bytes = upTo - (recovering && upTo >= m_recoveryEnd ? m_recoveryEnd : m_acknowledged);
    m_acknowledged = upTo;
    m_largestWindow = std::max(m_largestWindow, m_window.Bytes());
    m_progress = at;
    m_timeouts = 0;
    if (!m_sent.empty() && !m_sent.front().measured && !recovering)
    {
        m_timeout.Measured(at - m_sent.front().at);
        if (m_hasLine && m_window.Bytes() < 2 * (m_next - upTo)) // or the ACK may have been delayed
        {
            m_window.Measured(at - m_sent.front().at);
        }
    }
    while (!m_sent.empty() && m_sent.front().end <= upTo)
    {
        m_unused -= m_sent.front().unused;
        bytes += recovering ? 0 : m_sent.front().unused;
        m_sent.pop_front();
    }
    if (!m_sent.empty() && m_sent.front().start < upTo)
    {
        m_sent.front().measured = true;
    }
    if (!recovering || !m_fastRecovery)
    {
        m_window.Acknowledged(bytes, at);
    }
}

void
MessageStream::ExpectAcknowledgement(Duration arrival, std::uint64_t upTo)
{
    if (!m_acknowledgements.empty())
    {
        arrival = std::max(arrival, m_acknowledgements.back().arrival);
    }
    m_acknowledgements.push_back({arrival, upTo});
    if (m_blocked)
    {
        ScheduleWake();
    }
}

} // namespace etcdlab
