// SPDX-License-Identifier: GPL-2.0-only
// HTTP/2 flow control as grpc-go does it: the receiver's windows, and the sender that keeps them.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdlab
{

/// The receiver's window of a connection (grpc-go 1.26 internal/transport/flowcontrol.go:
/// trInFlow). It gives bytes back whether or not the program has read them.
class ConnectionReceiveWindow
{
  public:
    explicit ConnectionReceiveWindow(std::uint32_t limit);

    /// DATA came. @return bytes to give back now: all, once they are a quarter of the window
    std::uint32_t OnData(std::uint32_t bytes);
    /// @return all bytes not yet given back
    std::uint32_t Reset();
    /// @param limit not less than before @return bytes by which the window has grown
    std::uint32_t Grow(std::uint32_t limit);

  private:
    std::uint32_t m_limit;
    std::uint32_t m_unacknowledged = 0;
};

/**
 * The receiver's window of a stream (flowcontrol.go: inFlow). The model assumes that the program
 * reads data at once, as etcd and its clients do. It first reads a message's prefix of five bytes,
 * which tells the length of the rest, then that rest. A message that does not fit widens the window
 * by its whole length (maybeAdjust). Streams therefore seldom block; the connection's window does.
 */
class StreamReceiveWindow
{
  public:
    explicit StreamReceiveWindow(std::uint32_t limit);

    /// Bytes to give back, in one or two updates.
    struct Updates
    {
        std::uint32_t widen = 0; //!< for the whole message
        std::uint32_t read = 0;  //!< for what was read: all, once that is a quarter of the window
    };

    /// A DATA frame came. @param message length, with the prefix of five bytes, of the message that
    /// it begins; 0 if it continues one
    Updates OnFrame(std::uint32_t bytes, std::uint32_t message);

    void SetLimit(std::uint32_t limit);

  private:
    std::uint32_t Widen(std::uint32_t rest);
    std::uint32_t Read(std::uint32_t bytes);

    std::uint32_t m_limit;
    std::uint32_t m_pending = 0; //!< arrived, not yet read
    std::uint32_t m_update = 0;  //!< read, not yet given back
    std::uint32_t m_delta = 0;   //!< given in advance for a message
};

/**
 * The sender (internal/transport/controlbuf.go: loopyWriter). Streams with something to send take
 * turns, one DATA frame each. A stream whose window is used up leaves the round until it gets an
 * update. All streams stop while the connection's window is used up. Headers do not count, but
 * those that end a stream follow its data.
 *
 * There are two kinds of streams. For open ones, the scheduler remembers how much of the window is
 * used. Streams of one message are forgotten with its last byte.
 */
class SendScheduler
{
  public:
    static constexpr std::uint32_t MAX_FRAME = 16'384;
    /// Bytes a stream may have waiting before the program's next Send would wait (writeQuota).
    static constexpr std::uint64_t WRITE_QUOTA = 64U << 10;

    /// What the caller queued. The scheduler only hands it back.
    using Payload = std::shared_ptr<void>;

    struct Frame
    {
        std::uint32_t stream = 0;
        std::uint32_t bytes = 0;   //!< DATA: without the frame's header. Otherwise the whole frame
        std::uint32_t message = 0; //!< DATA that begins a message: its bytes; otherwise 0
        bool data = false;
        Payload payload; //!< with the last frame of what was queued; null before that
    };

    explicit SendScheduler(std::uint32_t window);

    /// Count a stream's only message off the window if it can be written now and whole: nothing
    /// waits, and it fits.
    /// @param bytes with prefix @return whether it can
    bool TakeWhole(std::uint32_t bytes);

    /// Begin a stream that carries any number of messages.
    void Open(std::uint32_t stream);
    /// Forget a stream when all that it has queued was sent.
    void Finish(std::uint32_t stream);
    /// Forget a stream and all that it has queued.
    void Close(std::uint32_t stream);

    /// Queue a message. @param bytes with prefix, at least 1
    void Data(std::uint32_t stream, std::uint32_t bytes, Payload payload);
    /// Queue a frame that does not count, behind the stream's data.
    void Uncounted(std::uint32_t stream, std::uint32_t bytes, Payload payload);

    /// The next frame that may be written.
    std::optional<Frame> Next();

    // Updates from the receiver.
    void AddToConnection(std::uint32_t bytes);
    void AddToStream(std::uint32_t stream, std::uint32_t bytes);
    void SetStreamWindow(std::uint32_t window);

    /// Data bytes that wait on a stream.
    std::uint64_t Queued(std::uint32_t stream) const;
    /// Nothing waits on any stream.
    bool Empty() const;
    /// Streams that have fallen below WRITE_QUOTA since the last call, in that order.
    std::vector<std::uint32_t> TakeWritable();

  private:
    struct Item
    {
        std::uint32_t head;    //!< bytes left of the first frame, prefix included
        std::uint32_t rest;    //!< bytes left after the first frame
        std::uint32_t message; //!< its length; 0 once it has begun
        bool data;
        Payload payload;
    };

    struct Stream
    {
        std::deque<Item> items;
        std::int64_t outstanding = 0; //!< bytes sent and not given back
        std::uint64_t queued = 0;
        bool open = false;   //!< kept when it has no items
        bool active = false; //!< in the round
        bool full = false;   //!< over the quota
    };

    void Activate(std::uint32_t id, Stream& stream);
    bool MaySend(const Stream& stream) const;
    Frame TakeFrame(std::uint32_t id, Stream& stream);

    std::int64_t m_streamWindow;
    std::uint64_t m_quota; //!< left of the connection's window
    std::map<std::uint32_t, Stream> m_streams;
    std::deque<std::uint32_t> m_round;
    std::vector<std::uint32_t> m_writable;
};

} // namespace etcdlab
