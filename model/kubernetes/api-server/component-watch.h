// SPDX-License-Identifier: GPL-2.0-only
// A component's watch of one type of objects at an API server.
#pragma once

#include "model/kubernetes/api-server/api-server.h"

#include <deque>
#include <functional>
#include <memory>
#include <string>

namespace etcdlab::kube
{

/// The type's watch cache feeds it. Events take processor time and the latency, and stay in order.
class ComponentWatch : public ApiWatch
{
  public:
    ComponentWatch(ApiServer& server,
                   const ResourceType& type,
                   std::string nameSpace,
                   Duration latency,
                   WatchHandlers handlers);
    ~ComponentWatch() override;

    /// Send the request.
    void Start(Revision after);

  private:
    /// Lives as long as the watch. Scheduled events hold it weakly.
    struct State;

    std::shared_ptr<State> m_state;
};

} // namespace etcdlab::kube
