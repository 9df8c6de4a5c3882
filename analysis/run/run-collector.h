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
class LoadRouter;
class RunController;
class TimelineObserver;

/// Make it before the world runs. The world must outlive its use.
class RunCollector
{
  public:
    struct Options
    {
        bool samples = false; //!< Whether to sample the members, for members.csv.
        bool judges = false;  //!< Whether to record the clients' history for Judge.
        /// Whether a RunController decides when the run ends. Only such a run has timelines.
        bool isControlled = false;
        bool isOverloaded = false; //!< See RunController.
    };

    RunCollector(World& world, Options options);

    /// Call once, when the measured load has ended. It takes the clients' records. A controlled run
    /// then goes on until it has settled.
    void Collect(RunResult& result);

    /// See RunJudge::Settle. It does nothing unless Options::judges.
    void Settle();

    /// Add the verdict to a result of Collect, if Options::judges. @throws Violation
    void Judge(RunResult& result) const;

    /// Only if Options::isControlled.
    const RunController& GetController() const
    {
        return *m_controller;
    }

  private:
    void CollectSettled(RunResult& result);

    World& m_world;
    RunMetrics m_metrics;
    std::optional<MemberSampler> m_sampler;
    RunOutcomes m_outcomes;
    std::optional<RunJudge> m_judge;
    std::optional<UtilizationMonitor> m_utilization;
    std::shared_ptr<CatchUpMonitor> m_catchUp;     //!< May be null.
    std::shared_ptr<TimelineObserver> m_timelines; //!< Null unless it is controlled.
    std::shared_ptr<RunController> m_controller;   //!< Null unless it is controlled.
    std::shared_ptr<LoadRouter> m_router;          //!< May be null.
    std::vector<LinkLoad> m_warmup;
    std::vector<Warning> m_unreachable;
};

/// The results so far of a world that runs. They lack the outcomes.
RunResult CollectSoFar(World& world);

/// @throws Violation with these findings, the seed and the faults
[[noreturn]] void Accuse(const World& world, const std::vector<check::Finding>& findings);

} // namespace etcdlab
