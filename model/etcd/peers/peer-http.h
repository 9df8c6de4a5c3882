// SPDX-License-Identifier: GPL-2.0-only
// HTTP/1.1 requests between members, beside Raft's streams: probes, GET /version, snapshots,
// promotions of learners, renewals of leases (etcd 3.4.23). The server's side is in peer-port.h.
#pragma once

#include "model/base/units.h"
#include "model/simulator/timer.h"
#include "model/transport/byte-stream.h"

#include <ns3/node.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace etcdlab
{

/// Bytes of a POST's head and of its answer. Not measured: the same as for a stream's request.
inline constexpr std::uint32_t POST_REQUEST_HEAD_BYTES = 322;
inline constexpr std::uint32_t POST_ANSWER_BYTES = 147;

/// A request as it arrives at a member's peer port.
struct PeerHttpRequest : Message
{
    PeerHttpRequest(MessagePtr requestBody, bool keep)
        : body(std::move(requestBody)),
          keepAlive(keep)
    {
    }

    MessagePtr body; //!< what is asked for
    bool keepAlive;  //!< the connection stays open for the next one
};

/// The body of a GET that the port answers by itself.
struct PeerHttpGet : Message
{
    explicit PeerHttpGet(std::uint32_t reply)
        : replyBytes(reply)
    {
    }

    std::uint32_t replyBytes;
};

struct PeerHttpAnswer : Message
{
    explicit PeerHttpAnswer(MessagePtr answerBody)
        : body(std::move(answerBody))
    {
    }

    MessagePtr body; //!< nullptr: success, and nothing more to say
};

/// Answers a request, at any later time and at most once. `bytes` counts head and body. Nothing
/// happens if the connection is gone by then.
using PeerHttpResponder = std::function<void(std::uint32_t bytes, MessagePtr body)>;

/**
 * The client's side: requests from one node to any others (Go net/http.Transport). A connection is
 * used for one exchange at a time. With keep-alive it then waits for the next exchange with that
 * node; without, both sides close it. A lost connection fails only the exchange that runs on it.
 *
 * This object alone owns exchanges and idle connections. Handlers and timers know them by number.
 */
class PeerHttpClient
{
  public:
    struct Options
    {
        bool keepAlive = true;
        Duration dialTimeout{2'000'000'000};
        /// How long the answer may take after the request; zero: until TCP gives up.
        Duration replyTimeout{0};
    };

    /// Called with the answer; nullptr: the exchange failed.
    using Done = std::function<void(const PeerHttpAnswer*)>;

    PeerHttpClient(Network& network, ns3::Ptr<ns3::Node> self, Options options);
    ~PeerHttpClient();
    PeerHttpClient(const PeerHttpClient&) = delete;
    PeerHttpClient& operator=(const PeerHttpClient&) = delete;

    /// Ask a member. `done` is called once, later, unless Stop comes before.
    /// @param bytes of the request's head and body, as TCP gets them
    void Ask(ns3::Ptr<ns3::Node> to, std::uint64_t bytes, MessagePtr body, Done done);

    /// Ask with a snapshot, on a connection of its own.
    void PostSnapshot(ns3::Ptr<ns3::Node> to, std::uint64_t bytes, MessagePtr body, Done done);

    /// Reset all connections. No handler is called any more, and Ask does nothing.
    void Stop();

  private:
    struct Exchange
    {
        ns3::Ptr<ns3::Node> to;
        std::uint64_t bytes;
        MessagePtr body;
        Done done;
        ByteStreamPtr stream;           //!< nullptr while connecting
        std::unique_ptr<Timer> timeout; //!< first of the connection, then of the answer
    };

    void Connect(std::uint64_t number, const StreamOptions& options);
    void Connected(std::uint64_t number, ByteStreamPtr stream);
    void Begin(std::uint64_t number, ByteStreamPtr stream);
    void End(std::uint64_t number, const PeerHttpAnswer* answer);
    void GiveUpAfter(std::uint64_t number, Duration timeout);
    void Keep(std::uint32_t node, const ByteStreamPtr& stream);

    Network& m_network;
    ns3::Ptr<ns3::Node> m_self;
    Options m_options;
    std::map<std::uint64_t, Exchange> m_exchanges; //!< by order of arrival
    std::uint64_t m_nextNumber = 0;
    std::map<std::uint32_t, std::vector<ByteStreamPtr>> m_idle; //!< by the other node's id
    /// Null after Stop. Connections that come later see that it is gone.
    std::shared_ptr<const bool> m_running = std::make_shared<const bool>(true);
};

} // namespace etcdlab
