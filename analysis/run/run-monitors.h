// SPDX-License-Identifier: GPL-2.0-only
// Watches a run for saturated resources, and for requests that wait for ever.
#pragma once

#include "analysis/results/run-result.h"
#include "analysis/run/timeline-observer.h"
#include "helper/world.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/// Measures how busy CPUs, disks and links are. Make it before the world runs.
class UtilizationMonitor
{
  public:
    explicit UtilizationMonitor(World& world);

    /// Call after World::Run. @param result with its facts, its requests and the load of the links
    void Finish(RunResult& result) const;

  private:
    /// Wake-ups do not count, because they shrink as the load grows.
    struct CpuUse
    {
        bool hasWorked = false;
        Duration all{0};
        Duration serial{0};     //!< Of the busiest goroutine, which can use only one core.
        Duration connection{0}; //!< Likewise, of those that serve a client.
    };

    /// A member applies no entries while its backend commits.
    struct ApplyLoop
    {
        Duration busy{0};     //!< Applying or committing.
        Utilization use = {}; //!< Until the last commit ended, because one can take seconds.
    };

    std::optional<Utilization> FsyncBound(const RunResult& result,
                                          const std::vector<std::string>& bypassed,
                                          Duration time) const;
    Duration WorkOnMachineOf(const std::string& member) const;

    World& m_world;
    std::map<std::string, CpuUse> m_cpu;      //!< By node, since the clients began.
    std::map<std::string, Duration> m_fsyncs; //!< Likewise, of the WAL.
    std::map<std::string, ApplyLoop> m_applyLoops;
};

/// Ends a run when requests wait, and nothing is to come that could help them. Make it before the
/// world runs.
class StallMonitor
{
  public:
    /// @param hasSettled until it is true, the run goes on
    StallMonitor(World& world, const TimelineObserver& timelines, std::function<bool()> hasSettled);

  private:
    void Check();

    World& m_world;
    const TimelineObserver& m_timelines;
    std::function<bool()> m_hasSettled;
    std::map<Symbol, std::uint64_t> m_waiting; //!< By API server, apart from further requests.
    Duration m_lastStart{0};
    Duration m_lastEnd{0};
};

} // namespace etcdlab
