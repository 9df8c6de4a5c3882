// SPDX-License-Identifier: GPL-2.0-only
// Reliable byte streams between nodes. TCP on ns-3 sockets (tcp-network.h) is one implementation.
//
// A stream only counts bytes; they have no values. What they say is in an object, the message,
// handed over when its last byte arrives. Relays forward bytes and messages without a look at them.
#pragma once

#include "model/base/units.h"

#include <ns3/node.h>
#include <ns3/ptr.h>

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <typeinfo>
#include <utility>
#include <vector>

namespace etcdlab
{

/// What the bytes of a stream say. The receiver gets it when its last byte has arrived. Immutable.
class Message
{
  public:
    virtual ~Message() = default;

    /// Channels and relays tell a message the server that they send it to. Only records use that.
    virtual void NoteServer(const std::string& /*name*/) const {}
};

using MessagePtr = std::shared_ptr<const Message>;

/// The message if its type is T, not a derived one; else nullptr. Faster than dynamic_cast.
template <class T>
const T*
As(const MessagePtr& message)
{
    const Message* plain = message.get();
    return plain != nullptr && typeid(*plain) == typeid(T) ? static_cast<const T*>(plain) : nullptr;
}

/// A run of bytes of a stream, and the messages that end in it.
struct Chunk
{
    struct Mark
    {
        std::uint32_t end = 0; //!< bytes from the chunk's start to the message's end
        MessagePtr message;
    };

    /// A list that needs no memory for a single mark, as boost::container::small_vector. Moving it takes
    /// fewer instructions, which counts: every message is moved on its way.
    class Marks
    {
      public:
        Marks() = default;

        explicit Marks(Mark single)
            : m_single(std::move(single))
        {
        }

        Mark* begin()
        {
            return m_several.empty() ? &m_single : m_several.data();
        }

        const Mark* begin() const
        {
            return m_several.empty() ? &m_single : m_several.data();
        }

        Mark* end()
        {
            return begin() + size();
        }

        const Mark* end() const
        {
            return begin() + size();
        }

        std::size_t size() const
        {
            return m_several.empty() ? m_single.end != 0 : m_several.size();
        }

        bool empty() const
        {
            return size() == 0;
        }

        void push_back(Mark mark)
        {
            if (empty())
            {
                m_single = std::move(mark);
                return;
            }
            if (m_several.empty())
            {
                m_several.push_back(std::exchange(m_single, {}));
            }
            m_several.push_back(std::move(mark));
        }

        /// Remove the first `count`.
        void RemoveFront(std::size_t count)
        {
            if (m_several.empty() && count > 0)
            {
                m_single = {};
                return;
            }
            m_several.erase(m_several.begin(),
                            m_several.begin() + static_cast<std::ptrdiff_t>(count));
        }

      private:
        Mark m_single; //!< its `end` is 0 if there is none
        std::vector<Mark> m_several;
    };

    std::uint32_t bytes = 0;
    /// By ascending `end`, each in (0, bytes]. Mostly there is one.
    Marks marks;

    Chunk() = default;

    /// A whole message of `size` bytes.
    Chunk(std::uint32_t size, MessagePtr message)
        : bytes(size),
          marks(Mark{size, std::move(message)})
    {
    }

    /// Append what follows this chunk on the stream.
    void Append(Chunk next);

    /// Cut off the first bytes, with the messages that end in them. @param count at most `bytes`
    Chunk TakeFront(std::uint32_t count);
};

/// Why a stream ended.
enum class StreamEnd
{
    CLOSED, //!< the other side closed it in order (FIN); everything it sent has been delivered
    RESET,  //!< it was torn down: reset by the other side, or given up after retransmissions
};

/// How far the two directions of a connection have come, for an observer that sees both ends.
struct StreamProgress
{
    bool isOpen = true;    //!< False once either end has closed it, whether the other knows or not.
    std::uint64_t end = 0; //!< Identifies this end. It is 0 if the transport reports no progress.
    std::uint64_t otherEnd = 0;
    std::array<std::uint64_t, 2> sent = {}; //!< Bytes from this end, and bytes to it.
    std::array<std::uint64_t, 2> delivered = {};
};

/// One end of an established (or connecting) stream.
class ByteStream
{
  public:
    using ReceiveHandler = std::function<void(Chunk&&)>;
    using EndHandler = std::function<void(StreamEnd)>;

    virtual ~ByteStream() = default;

    /// Queue bytes, without a limit. They leave as the transport's window allows.
    virtual void Send(Chunk&& chunk) = 0;

    /// Send what is queued, then end the stream in order.
    virtual void Close() = 0;

    /// End the stream at once. What is queued is lost, and the other side sees a reset.
    virtual void Abort() = 0;

    /// Bytes accepted by Send that the transport's socket buffer has not taken yet (see
    /// TcpConfig::SendBufferAt). A real program would be blocked in its write.
    virtual std::uint64_t Queued() const = 0;

    /// A handler may replace itself.
    void OnReceive(ReceiveHandler handler);
    /// Called at most once, and never after Close or Abort at this end.
    void OnEnd(EndHandler handler);

    /// Handed to Send.
    std::uint64_t BytesSent() const
    {
        return m_bytesSent;
    }

    /// Handed to OnReceive's handler.
    std::uint64_t BytesReceived() const
    {
        return m_bytesReceived;
    }

    /// A stream on top of another one returns that one's.
    virtual StreamProgress GetProgress() const;

  protected:
    /// For a transport's GetProgress. @param other nullptr if either end is closed
    StreamProgress ProgressWith(const ByteStream* other) const;

    /// Give what has arrived to the handler, if there is one. The caller keeps this object alive.
    void HandOver(Chunk&& chunk)
    {
        if (!m_receive)
        {
            return;
        }
        m_receiving = true;
        m_receive(std::move(chunk));
        m_receiving = false;
        if (m_replaced)
        {
            TakeNextHandler();
        }
    }

    EndHandler m_end;
    std::uint64_t m_bytesSent = 0;
    std::uint64_t m_bytesReceived = 0;

  private:
    void TakeNextHandler();

    static inline std::uint64_t s_ends = 0;
    std::uint64_t m_identity = ++s_ends;
    ReceiveHandler m_receive;
    ReceiveHandler m_nextReceive; //!< while m_receive runs: what replaces it
    bool m_receiving = false;     //!< m_receive runs
    bool m_replaced = false;
};

using ByteStreamPtr = std::shared_ptr<ByteStream>;

/// Options of a stream's end.
struct StreamOptions
{
    /// Hold back a small segment while data are unacknowledged (RFC 896). Go switches this off.
    bool nagle = false;
    /// Give the stream up when data stay unacknowledged for this long (RFC 5482). 0: as long as the
    /// transport tries.
    Duration userTimeout{0};
    /// Whether lines count what this end sends as a snapshot. Otherwise the server's port decides.
    bool isSnapshot = false;
    /// For Connect: probe the other end after so much silence (see TcpKeepalive). 0: never.
    Duration keepalive{0};
};

/// Opens and accepts streams between the nodes of a simulation.
class Network
{
  public:
    using AcceptHandler = std::function<void(ByteStreamPtr)>;
    /// The stream, or nullptr if the connection was refused or timed out.
    using ConnectHandler = std::function<void(ByteStreamPtr)>;

    virtual ~Network() = default;

    /// Accept streams at a node's port until StopListening.
    virtual void Listen(ns3::Ptr<ns3::Node> node,
                        std::uint16_t port,
                        StreamOptions options,
                        AcceptHandler accept) = 0;
    virtual void StopListening(ns3::Ptr<ns3::Node> node, std::uint16_t port) = 0;

    /// Open a stream; `from` and `to` may be the same node. The handler is called once, later. An
    /// attempt cannot be cancelled: if you no longer want the stream, close it when it comes.
    virtual void Connect(ns3::Ptr<ns3::Node> from,
                         ns3::Ptr<ns3::Node> to,
                         std::uint16_t port,
                         StreamOptions options,
                         ConnectHandler connected) = 0;
};

} // namespace etcdlab
