// SPDX-License-Identifier: GPL-2.0-only
// client-go: a component's requests and watches.
#pragma once

#include "model/base/lifetime.h"
#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/connection/api-connection.h"

namespace etcdlab::kube
{

/**
 * All requests and watches share one connection, which is opened when one of them needs it. When it
 * ends, they all fail. A request that gets status 429 is repeated. Each request is recorded. After
 * the client is destroyed, no callback is called.
 */
class ComponentClient : public ApiClient
{
  public:
    ComponentClient(ApiServer& server, const ComponentOptions& options);
    ~ComponentClient() override;

    const ResourceTypes& Types() const override;

    void Send(ApiCall call, Done done) override;

    /// Types without a watch cache cannot be watched: "MethodNotAllowed".
    ApiWatchPtr Watch(const ResourceType& type,
                      const std::string& nameSpace,
                      Revision after,
                      WatchHandlers handlers) override;

    void Reconnect() override;

    const ApiRoute& GetRoute() const
    {
        return m_route;
    }

    /// nullptr until its next request, if the last one has ended.
    const ApiConnection* GetConnection() const
    {
        return m_connection.get();
    }

  private:
    class OpenWatch;

    struct OpenRequest
    {
        std::shared_ptr<const ApiCall> call;
        Done done;
        Duration start{0};
        ns3::EventId timeout = {};
        int retries = 0;
    };

    void Transmit(std::uint64_t stream, ApiFrame::Content content);
    void Receive(const ApiFrame& frame);
    void Finish(std::uint64_t stream, const ApiResult& result);
    void EndWatch(std::uint64_t stream, const std::string& reason);
    void ConnectionEnded();

    ApiServer& m_server; //!< Its log takes the records.
    Caller m_caller;
    ApiRoute m_route;
    std::unique_ptr<ApiConnection> m_connection; //!< May be null.
    std::uint64_t m_streams = 0;
    std::map<std::uint64_t, OpenRequest> m_requests;
    std::map<std::uint64_t, std::shared_ptr<WatchHandlers>> m_watches;
    Lifetime m_life;
};

} // namespace etcdlab::kube
