// SPDX-License-Identifier: GPL-2.0-only
// The receiving side of MessageStream: order, acknowledgements, and the stream's end.
#include "model/simulator/clock.h"
#include "model/transport/message/message-stream.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// So many duplicate acknowledgements show a loss (RFC 5681 section 3.2).
constexpr std::uint32_t DUPLICATES = 3;

} // namespace

void
MessageStream::Receive(MessageBurst& burst)
{
    MessageStream& sender = *burst.from;
    const auto now = Now();
    m_lastHeard = now;
    if (m_firstData)
    {
        std::exchange(m_firstData, nullptr)();
    }
    SettleDelayed(now, sender);
    m_mode.Received(now, m_timeout.Get());
    Settle(now); // earlier acknowledgements first: each has its own round-trip time
    Acknowledged(burst.acknowledged, now);
    if (m_blocked && !m_dead)
    {
        TrySend();
    }
    if (burst.repetition || burst.end <= m_received)
    {
        SendAcknowledgements(1, m_received, now, sender);
    }
    else if (burst.start > m_received)
    {
        ReceiveEarly(burst, sender);
    }
    else
    {
        Deliver(burst);
    }
}

void
MessageStream::ReceiveEarly(MessageBurst& burst, MessageStream& sender)
{
    if (!m_early.emplace(burst.start, MessageBurstPtr(&burst)).second)
    {
        return;
    }
    m_earlyBytes += burst.end - burst.start;
    m_duplicates += burst.packets;
    const auto now = Now();
    const auto arrival = PassAcknowledgements(burst.packets, now);
    if (arrival)
    {
        // These leave at once, and take the delayed acknowledgement along. Each makes room in the
        // sender's window (RFC 3042).
        m_acknowledgeAt = Duration(-1);
        m_unacknowledged = 0;
        sender.ExpectAcknowledgement(*arrival, m_received);
    }
    if (arrival && m_duplicates >= DUPLICATES)
    {
        RunAfter(*arrival - now,
                 [from = burst.from, upTo = burst.end] { from->HolesReported(upTo); });
    }
    sender.ArmTimer();
    burst.from = nullptr; // each end may hold early bursts of the other
}

/// Hand over the next burst in order, and the early ones that follow it.
void
MessageStream::Deliver(MessageBurst& burst)
{
    MessageStream& sender = *burst.from;
    const bool filled = !m_early.empty();
    m_received = burst.end;
    if (!filled && !burst.fin)
    {
        Acknowledge(burst, sender);
    }
    Take(std::move(burst.chunk));
    bool fin = burst.fin;
    while (!m_early.empty() && m_early.begin()->first <= m_received && !m_dead)
    {
        const auto next = m_early.begin()->second;
        m_early.erase(m_early.begin());
        m_earlyBytes -= next->end - next->start;
        m_received = std::max(m_received, next->end);
        fin = fin || next->fin;
        Take(std::move(next->chunk));
    }
    if (m_dead)
    {
        return;
    }
    if (filled || fin)
    {
        m_mode.Acknowledged(burst.packets);
        m_duplicates = 0;
        m_acknowledgeAt = Duration(-1);
        m_unacknowledged = 0;
        SendAcknowledgements(burst.packets, m_received, Now(), sender);
    }
    if (fin)
    {
        End(StreamEnd::CLOSED);
    }
}

void
MessageStream::Take(Chunk&& chunk)
{
    m_bytesReceived += chunk.bytes;
    if (chunk.bytes > 0)
    {
        HandOver(std::move(chunk));
    }
}

/// Send pure acknowledgements for a burst in order (ns-3 TcpSocketBase::ReceivedData). They leave
/// before the program answers. Its answer takes a delayed one along.
void
MessageStream::Acknowledge(const MessageBurst& burst, MessageStream& sender)
{
    const auto every = m_context->config.ackEvery;
    const auto last = (burst.end - burst.start - 1) % m_segment + 1;
    std::uint32_t count = 0;
    for (std::uint32_t packet = 1; packet <= burst.packets; ++packet)
    {
        const bool full = packet < burst.packets || last == m_segment;
        if (++m_unacknowledged >= (m_mode.AtOnce(full) ? 1 : every))
        {
            m_unacknowledged = 0;
            ++count;
            m_mode.Acknowledged();
        }
    }
    if (count > 0)
    {
        m_acknowledgeAt = Duration(-1);
        SendAcknowledgements(
            count, m_unacknowledged > 0 ? burst.end - last : burst.end, Now(), sender);
    }
    if (m_unacknowledged > 0 && m_acknowledgeAt < Duration(0))
    {
        DelayAcknowledgement(Now(), sender);
    }
}

void
MessageStream::DelayAcknowledgement(Duration now, MessageStream& sender)
{
    m_acknowledgeAt = now + m_context->config.delayedAck;
    if (sender.m_blocked)
    {
        sender.ScheduleWake();
    }
    bool unsure = m_context->wan.IsBlocked(m_path);
    for (const auto& [link, direction] : m_path.hops)
    {
        unsure = unsure || link->MayLose(direction);
    }
    if (unsure)
    {
        // The acknowledgement may be lost. Then the sender's timer must run.
        RunAfter(m_context->config.delayedAck,
                 [self = shared_from_this(), from = sender.shared_from_this()] {
                     self->SettleDelayed(Now(), *from);
                 });
    }
}

/// Send the delayed acknowledgement as if it had left when its time came.
void
MessageStream::SendDelayed(MessageStream& sender)
{
    m_mode.Expired(m_timeout.Get());
    const auto at = std::exchange(m_acknowledgeAt, Duration(-1));
    m_unacknowledged = 0;
    SendAcknowledgements(1, m_received, at, sender);
}

void
MessageStream::SendAcknowledgements(std::uint32_t count,
                                    std::uint64_t upTo,
                                    Duration at,
                                    MessageStream& sender)
{
    if (const auto arrival = PassAcknowledgements(count, at))
    {
        sender.ExpectAcknowledgement(*arrival, upTo);
    }
    else
    {
        sender.ArmTimer();
    }
}

/// @return when the last arrives, unless it is lost
std::optional<Duration>
MessageStream::PassAcknowledgements(std::uint32_t count, Duration at) const
{
    const auto now = Now();
    const bool blocked = m_context->wan.IsBlocked(m_path);
    for (const auto& [link, direction] : m_path.hops)
    {
        if (link->IsLine())
        {
            at = link->QueueAcknowledgements(direction, count, at, now, m_traffic);
            continue;
        }
        const auto arrival = link->PassAcknowledgements(direction, count, at, now, blocked);
        if (!arrival)
        {
            return {};
        }
        at = *arrival;
    }
    return at;
}

void
MessageStream::WasReset()
{
    if (!m_dead)
    {
        End(StreamEnd::RESET);
    }
}

/// Nothing is sent or handed over any more.
void
MessageStream::Die()
{
    m_dead = true;
    m_keepalive.reset();
    OnReceive(nullptr);
    m_end = nullptr;
    m_firstData = nullptr;
    m_queue.clear();
    m_queued = 0;
    m_unnoticed.clear();
    m_lost.clear();
    m_lostBytes = 0;
    m_early.clear();
    m_earlyBytes = 0;
}

void
MessageStream::End(StreamEnd how)
{
    const auto keep = shared_from_this();
    const auto handler = std::exchange(m_end, nullptr);
    if (how == StreamEnd::RESET)
    {
        Die();
    }
    if (handler)
    {
        handler(how);
    }
    Close();
}

} // namespace etcdlab
