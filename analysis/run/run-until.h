// SPDX-License-Identifier: GPL-2.0-only
// Ends a run when its latencies are known well enough.
#pragma once

#include "analysis/results/length/known-latency.h"
#include "analysis/results/run-result.h"
#include "helper/world.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/// When all clients' latencies are known, all get the same, smaller count. So the run is the one
/// that has this `workload.count` and no `until`. After a request has failed, it does not end early.
class RunUntil
{
  public:
    /// From the requests that each client has measured at most, those that it must have before the end.
    using Needed = std::function<std::uint64_t(std::uint64_t)>;

    /// @param world before its run. Its scenario must have `until`
    RunUntil(World& world, Needed needed);

    const UntilFacts& Facts() const
    {
        return m_facts;
    }

  private:
    void Take(std::size_t client, const RequestRecord& record);
    bool AllIsKnown() const;
    void End();

    World& m_world;
    Needed m_needed;
    std::uint64_t m_notBefore = 0;
    std::size_t m_round;
    KnownLatency m_none;                                          //!< before the first request
    std::vector<std::map<std::string, KnownLatency>> m_latencies; //!< by client and operation
    bool m_failed = false;
    UntilFacts m_facts;
};

} // namespace etcdlab
