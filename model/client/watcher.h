// SPDX-License-Identifier: GPL-2.0-only
// A client's watch, as clientv3 keeps one (etcd clientv3/watch.go).
#pragma once

#include "model/base/lifetime.h"
#include "model/etcd/kv-messages.h"
#include "model/etcd/wire/stream-messages.h"
#include "model/transport/grpc/grpc-channel.h"

#include <ns3/event-id.h>

#include <functional>
#include <memory>
#include <string>

namespace etcdlab
{

struct WatcherSettings
{
    WatchCreateRequest request;
    bool requireLeader = false; //!< end when the member has no leader (clientv3.WithRequireLeader)
};

/**
 * One watch on its own stream, which stays on the endpoint that the channel's balancer picked. When
 * the stream is lost, the watch resumes, maybe on another endpoint, from the revision after the
 * last one it knows. When the server ends the watch, it stays ended: "etcdserver: no leader", or
 * the revision it asked for has been compacted.
 *
 * A watch "from now on" resumes after the revision at which it was created; clientv3 asks for that
 * revision once more. A stream that was lost before anything came is opened again after a pause,
 * which grows from 1 ms by a quarter each time, up to 100 ms. Others are opened again at once.
 */
class Watcher
{
  public:
    struct Handlers
    {
        /// The server has answered the creation, or sent events or progress. `member` sent it.
        std::function<void(const WatchResponse&, const std::string& member)> response;
        /// The stream is lost, and the watch resumes from a revision; 0: from now on.
        std::function<void(Revision next)> resume;
        /// The watch has ended for good.
        std::function<void(const std::string& error)> ended;
    };

    /// @param channel must outlive the watcher, unless Stop is called before
    Watcher(GrpcChannel& channel, WatcherSettings settings, Handlers handlers);
    ~Watcher();
    Watcher(const Watcher&) = delete;
    Watcher& operator=(const Watcher&) = delete;

    /// Start the watch. After an end, it starts again where it stopped.
    void Start();
    /// End the stream. No handler is called any more.
    void Stop();

    /// Ask the member how far this watch is. A response without events says so; there may be none,
    /// see EtcdVersion::progressWhenSynced.
    void AskProgress();

    /// The revision to ask from; 0: the watch is not created yet, and starts from now on.
    Revision Next() const
    {
        return m_settings.request.start;
    }

    /// The server has created the watch, and its stream is open.
    bool IsWatching() const
    {
        return m_watching;
    }

    /// Index of the endpoint; the number of endpoints if it waits for one.
    std::size_t Endpoint() const;

  private:
    void Open();
    void Receive(const WatchReply& reply);
    void OnEnd(GrpcCode code, const std::string& error);
    void End(const std::string& error);

    GrpcChannel& m_channel;
    WatcherSettings m_settings;
    Handlers m_handlers;
    GrpcClientStreamPtr m_stream;
    bool m_watching = false;
    bool m_heard = false; //!< something came on this stream
    Duration m_backoff{0};
    ns3::EventId m_reopen;
    Lifetime m_life = Lifetime::Ended();
};

} // namespace etcdlab
