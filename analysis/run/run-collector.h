// SPDX-License-Identifier: GPL-2.0-only
// Collects the results of a world's run.
#pragma once

#include "analysis/run/member-sampler.h"
#include "analysis/run/run-judge.h"
#include "analysis/run/run-metrics.h"
#include "analysis/run/run-monitors.h"
#include "analysis/run/run-outcomes.h"

#include <memory>
#include <optional>
#include <vector>

namespace etcdlab
{

class CatchUpMonitor;
class TimelineObserver;

/// Make it before the world runs. The world must outlive its use.
class RunCollector
{
  public:
    struct Options
    {
        bool samples = false;   //!< Whether to sample the members, for members.csv.
        bool judges = false;    //!< Whether to record the clients' history for Judge.
        bool timelines = false; //!< Whether to record them. Collect then simulates on.
    };

    RunCollector(World& world, Options options);

    /// Call once, when the load has ended. It takes the clients' records.
    void Collect(RunResult& result);

    /// See RunJudge::Settle. It does nothing unless Options::judges.
    void Settle();

    /// Add the verdict to a result of Collect, if Options::judges. @throws Violation
    void Judge(RunResult& result) const;

  private:
    World& m_world;
    RunMetrics m_metrics;
    std::optional<MemberSampler> m_sampler;
    RunOutcomes m_outcomes;
    std::optional<RunJudge> m_judge;
    std::optional<UtilizationMonitor> m_utilization;
    std::shared_ptr<CatchUpMonitor> m_catchUp;     //!< May be null.
    std::shared_ptr<TimelineObserver> m_timelines; //!< May be null.
    std::vector<LinkLoad> m_warmup;
    std::vector<Warning> m_unreachable;
};

/// The results so far of a world that runs. They lack the outcomes.
RunResult CollectSoFar(World& world);

/// @throws Violation with these findings, the seed and the faults
[[noreturn]] void Accuse(const World& world, const std::vector<check::Finding>& findings);

} // namespace etcdlab
