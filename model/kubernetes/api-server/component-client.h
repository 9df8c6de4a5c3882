// SPDX-License-Identifier: GPL-2.0-only
// client-go: a component's side of its connection to an API server.
#pragma once

#include "model/base/lifetime.h"
#include "model/kubernetes/api-server/api-server.h"

#include <memory>

namespace etcdlab::kube
{

/**
 * Each request takes the latency there and back, and is recorded. After the client is destroyed, no
 * callback is called.
 */
class ComponentClient : public ApiClient
{
  public:
    ComponentClient(ApiServer& server, ComponentOptions options);
    ~ComponentClient() override;

    const ResourceTypes& Types() const override;
    void Send(ApiCall call, Done done) override;

    /// Types without a watch cache cannot be watched: "MethodNotAllowed".
    ApiWatchPtr Watch(const ResourceType& type,
                      const std::string& nameSpace,
                      Revision after,
                      WatchHandlers handlers) override;

  private:
    ApiServer& m_server;
    std::string_view m_component;
    std::string_view m_origin;
    Duration m_latency;
    Lifetime m_life;
};

} // namespace etcdlab::kube
