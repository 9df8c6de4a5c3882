// SPDX-License-Identifier: GPL-2.0-only
// A client's HTTP/2 connection to an API server, from the first SYN to its end.
#pragma once

#include "model/base/lifetime.h"
#include "model/kubernetes/connection/api-backend.h"
#include "model/kubernetes/connection/api-frames.h"
#include "model/kubernetes/task.h"

#include <vector>

namespace etcdlab::kube
{

class LoadBalancer;

struct ApiRoute
{
    ApiBackend* server = nullptr;     //!< With a balancer, the preferred one, if any.
    LoadBalancer* balancer = nullptr; //!< May be nullptr.
    ns3::Ptr<ns3::Node> from;         //!< If null, everything takes `latency`, without packets.
    Duration latency{0};
};

/**
 * If nothing arrives for 30 s, it sends a ping, and it ends if that has no reply within 15 s
 * (apimachinery pkg/util/net/http.go:configureHTTP2). This is how clients leave a node that has lost
 * power. Destroying the connection closes it.
 */
class ApiConnection
{
  public:
    struct Handlers
    {
        std::function<void(const ApiFrame&)> receive;
        /// It has failed or ended. This is called in an event of its own, and may destroy it.
        std::function<void()> ended;
    };

    ApiConnection(ApiRoute route, Handlers handlers);
    ~ApiConnection();
    ApiConnection(const ApiConnection&) = delete;
    ApiConnection& operator=(const ApiConnection&) = delete;

    /// Frames wait until the connection is established.
    void Send(ApiFramePtr frame);
    /// Drop the frames of a stream that still wait.
    void Withdraw(std::uint64_t stream);

    /// End it as if it had failed.
    void End();

    /// The API server that it leads to; nullptr until it is established.
    const ApiBackend* GetServer() const
    {
        return m_established ? m_server : nullptr;
    }

    const ByteStream* GetStream() const
    {
        return m_stream.get();
    }

  private:
    Task<> Open();
    Task<ByteStreamPtr> DialDirectly(Duration limit);
    Task<ByteStreamPtr> DialOverNetwork(Duration limit);
    void Use(ByteStreamPtr stream);
    void Receive(const ApiFrame& frame);
    void Flush();
    void Dropped();
    Task<> CheckHealth();

    ApiRoute m_route;
    Handlers m_handlers;
    ApiBackend* m_server = nullptr;
    std::uint64_t m_tracked = 0; //!< By the balancer.
    ByteStreamPtr m_stream;
    bool m_established = false;
    std::vector<ApiFramePtr> m_waiting;
    Duration m_lastRead{0};
    Lifetime m_life;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
