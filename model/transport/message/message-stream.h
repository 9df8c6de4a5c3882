// SPDX-License-Identifier: GPL-2.0-only
// One end of a connection of the transport without packets.
#pragma once

#include "model/base/ring.h"
#include "model/transport/acknowledgement-mode.h"
#include "model/transport/message/congestion-window.h"
#include "model/transport/message/message-burst.h"
#include "model/transport/tcp-timers.h"

#include <functional>
#include <map>
#include <memory>

namespace etcdlab
{

/// What all ends of a network share.
struct MessageContext
{
    MessageContext(const MessageWan& network, const TcpConfig& settings)
        : wan(network),
          config(settings)
    {
    }

    /// It is made at its first use, because the seed is set after the network.
    const TimerWheel& Wheel()
    {
        return wheel ? *wheel : wheel.emplace();
    }

    const MessageWan& wan;
    const TcpConfig config;
    std::optional<TimerWheel> wheel;
};

/**
 * Data leave when TcpNetwork's would: as the congestion window and Nagle's algorithm allow.
 * Segments that leave together are one burst. It arrives when its last segment does.
 *
 * An acknowledgement is not an event. Its arrival is computed when it leaves, and noted at the
 * sender. The sender reads its notes when it has something to send. It wakes up for one only while
 * it waits to send.
 *
 * Data carry acknowledgements along. Without data, one leaves for each second segment, and 40 ms
 * after a single one. That timer is no event either: SettleDelayed makes up for it later.
 *
 * The sender keeps a lost burst. It learns of the loss from acknowledgements of three later
 * segments, or by its timeout. Segments that follow a retransmission show its loss too, as with
 * Linux's RACK (RFC 8985). A timer runs only after a loss.
 */
class MessageStream final : public ByteStream, public std::enable_shared_from_this<MessageStream>
{
  public:
    MessageStream(std::shared_ptr<MessageContext> context,
                  const MessagePath& path,
                  const StreamOptions& options);
    ~MessageStream() override;

    MessageStream(const MessageStream&) = delete;
    MessageStream& operator=(const MessageStream&) = delete;

    /// Make two streams the ends of one connection.
    static void Join(MessageStream& a, MessageStream& b);
    /// Called when the first data arrive, before they are handed over: they complete the handshake.
    void OnFirstData(std::function<void()> handler);
    /// The handshake is complete. @param roundTrip as the handshake measured it
    void Established(Duration roundTrip);

    void Send(Chunk&& chunk) override;
    void Close() override;
    void Abort() override;
    std::uint64_t Queued() const override;

    /// How lines count what this end sends.
    void SetTraffic(TrafficClass traffic)
    {
        m_traffic = traffic;
    }

    /// A burst that this end sent has reached the next node. This may end the life of the stream.
    void Travel(MessageBurst& burst);

  private:
    struct Sent
    {
        std::uint64_t start;
        std::uint64_t end;
        Duration at;
        bool measured;        //!< a round-trip time was taken from it
        std::uint32_t unused; //!< bytes that its last segment lacks to be a full one
    };

    struct Acknowledgement
    {
        Duration arrival;
        std::uint64_t upTo;
    };

    StreamProgress GetProgress() const override;

    // Sending.
    void TrySend();
    std::uint64_t Flight() const;
    std::uint64_t Unused() const;
    std::uint64_t MaySend() const;
    std::uint64_t LongestBurst() const;
    Chunk TakeQueued(std::uint64_t bytes);
    void Emit(Chunk&& chunk, bool fin);
    void Forward(MessageBurst& burst);
    void ScheduleWake();
    void Wake();

    // Being acknowledged.
    /// Take note of the acknowledgements that have arrived.
    void Settle(Duration now)
    {
        if (m_acknowledged != m_next || !m_acknowledgements.empty())
        {
            ReadAcknowledgements(now);
        }
    }

    void ReadAcknowledgements(Duration now);
    void Acknowledged(std::uint64_t upTo, Duration at)
    {
        if (upTo > m_acknowledged)
        {
            TakeAcknowledgement(upTo, at);
        }
    }

    void TakeAcknowledgement(std::uint64_t upTo, Duration at);
    void ExpectAcknowledgement(Duration arrival, std::uint64_t upTo);

    // Receiving (message-stream-receive.cc).
    void Receive(MessageBurst& burst);
    void ReceiveEarly(MessageBurst& burst, MessageStream& sender);
    void Deliver(MessageBurst& burst);
    void Take(Chunk&& chunk);
    void Acknowledge(const MessageBurst& burst, MessageStream& sender);
    /// Send the delayed acknowledgement if its time has come.
    void SettleDelayed(Duration now, MessageStream& sender)
    {
        if (m_acknowledgeAt >= Duration(0) && m_acknowledgeAt <= now)
        {
            SendDelayed(sender);
        }
    }

    void SendDelayed(MessageStream& sender);
    void DelayAcknowledgement(Duration now, MessageStream& sender);
    void SendAcknowledgements(std::uint32_t count,
                              std::uint64_t upTo,
                              Duration at,
                              MessageStream& sender);
    std::optional<Duration> PassAcknowledgements(std::uint32_t count, Duration at) const;

    using LostBursts = std::map<std::uint64_t, MessageBurstPtr>; //!< by their start

    // Losses (message-stream-recovery.cc).
    void Lose(const MessageBurstPtr& burst, const MessageLink::Passage& passage);
    void KeepLost(const MessageBurstPtr& burst);
    void Resend(bool force);
    void JoinNext(LostBursts::iterator first);
    void HolesReported(std::uint64_t upTo);
    bool NoticeLosses(std::uint64_t upTo);
    void ArmTimer();
    Duration Deadline() const;
    void TimerExpired();
    void TimedOut();
    void CheckUserTimeout(std::uint64_t unacknowledged);
    void Repeat();
    void StartKeepalive();
    void Probe();

    // The end.
    void WasReset();
    void Die();
    void End(StreamEnd how);

    std::shared_ptr<MessageContext> m_context;
    const MessagePath& m_path;
    MessageStream* m_peer = nullptr; //!< the other end, until it is destroyed
    std::function<void()> m_firstData;
    std::uint32_t m_segment;
    bool m_nagle;
    /// Whether its path has a line. Others then wait for what it queues, so HyStart and the size of the
    /// send buffer matter.
    bool m_hasLine;
    TrafficClass m_traffic = TrafficClass::CLIENTS;
    bool m_closing = false; //!< by this end
    bool m_finSent = false;
    bool m_dead = false; //!< reset by either end, or given up
    Duration m_userTimeout;
    Duration m_keepaliveIdle;
    std::unique_ptr<TcpKeepalive> m_keepalive;
    Duration m_lastHeard{0}; //!< when data, or the response to a probe, last arrived

    Ring<Chunk> m_queue; //!< not sent yet
    std::uint64_t m_queued = 0;
    std::uint64_t m_next = 0;         //!< place in the stream of what is sent next
    std::uint64_t m_acknowledged = 0; //!< the sender knows that all before this has arrived
    Ring<Sent> m_sent;
    /// The sum over m_sent. Linux counts its window in segments, so a short one uses as much as a full one.
    std::uint64_t m_unused = 0;
    Ring<Acknowledgement> m_acknowledgements; //!< not looked at yet
    CongestionWindow m_window;
    std::uint64_t m_largestWindow = 0; //!< bytes
    RetransmissionTimeout m_timeout;
    Duration m_lastSent{-1};
    Duration m_progress{0}; //!< the retransmission timeout counts from here
    bool m_blocked = false; //!< waits for an acknowledgement to send more
    // Whether events are pending. Those own the stream, so it must not own them. They do nothing
    // once it is dead.
    bool m_waking = false;

    /// Lost, which the sender has yet to learn, by the place from which on arriving data show it.
    std::multimap<std::uint64_t, MessageBurstPtr> m_unnoticed;
    LostBursts m_lost;               //!< Known to be lost, and not yet sent again.
    std::uint64_t m_lostBytes = 0;   //!< Of m_lost.
    std::uint64_t m_recoveryEnd = 0; //!< m_next when the window was last reduced
    bool m_fastRecovery = false;     //!< the window does not grow until m_recoveryEnd
    std::uint32_t m_timeouts = 0;    //!< in a row
    Duration m_timer{-1};            //!< when the retransmission timer's event comes; -1: none
    bool m_userTiming = false;

    std::uint64_t m_received = 0;                     //!< in order
    std::map<std::uint64_t, MessageBurstPtr> m_early; //!< arrived before something that was lost
    std::uint64_t m_earlyBytes = 0;
    std::uint32_t m_duplicates = 0;     //!< early segments since the last one in order
    std::uint32_t m_unacknowledged = 0; //!< segments received and not acknowledged
    Duration m_acknowledgeAt{-1};       //!< time of the delayed acknowledgement; -1: none
    AcknowledgementMode m_mode;
};

} // namespace etcdlab
