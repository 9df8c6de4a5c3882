// SPDX-License-Identifier: GPL-2.0-only
// Lets the load of an open loop follow the API servers that work, as a load balancer does.
#pragma once

#include "analysis/run/timeline-observer.h"

namespace etcdlab
{

/// If an API server has left, or has been down or wholly unable to write for some time, the others that work
/// get its requests in turn. Make it before the world runs.
class LoadRouter
{
  public:
    /// Whether the scenario has a load that can move.
    static bool AppliesTo(const Scenario& scenario);

    /// Both must outlive it.
    LoadRouter(World& world, const TimelineObserver& timelines);
    LoadRouter(const LoadRouter&) = delete;
    LoadRouter& operator=(const LoadRouter&) = delete;

  private:
    /// The client that sends the next request of another one's load, or of its own.
    KvClient& SenderFor(std::size_t client);

    const World& m_world;
    const TimelineObserver& m_timelines;
    std::vector<std::string> m_nodes;
    std::size_t m_turn = 0;
};

} // namespace etcdlab
