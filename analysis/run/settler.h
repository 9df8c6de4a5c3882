// SPDX-License-Identifier: GPL-2.0-only
// Lets a run with scheduled events or Kubernetes go on, under the same load, until it has settled.
//
// A *change* is an edge of a timeline, a new lease holder, a node's new condition or a pod's new phase.
// Some changes cannot recur: a scheduled event, an eviction, or the progress of a member that catches up.
// These are *progress*. Once a second, it looks at the last horizon (horizon.h). The run has
// settled if that had no change, no backlog is on its way up or down, and the same share of the load was
// bad in both of its halves. A cluster that keeps electing or restarting never gets there. Its run ends
// five horizons after its last progress, and the last four show what it does on average.
//
// It does not know how many requests the user measures. So every `duration` simulates the
// same course, and finds the same harm. If a longer one meets a further change, it settles again.
#pragma once

#include "analysis/results/harm.h"
#include "analysis/results/length/horizon.h"
#include "analysis/run/catch-up-monitor.h"
#include "analysis/run/load-log.h"

#include <optional>

namespace etcdlab
{

/// Make it before the world runs.
class Settler
{
  public:
    /// All must outlive it. @param catchUp nullptr without faults
    Settler(World& world,
            LoadLog& load,
            const TimelineObserver& timelines,
            const CatchUpMonitor* catchUp);
    Settler(const Settler&) = delete;
    Settler& operator=(const Settler&) = delete;

    /// Call after World::Run. It simulates on until the run has settled, or has reached its limit.
    void Finish();

    /// Unset if nothing had to settle, or if the run reached its limit first.
    const std::optional<Settling>& GetSettling() const
    {
        return m_settling;
    }

    /// Whether it reached its limit before it had settled.
    bool IsUnsettled() const
    {
        return MustSettle() && !m_settling;
    }

    /// Whether it has settled or reached its limit, and so needs no further load.
    bool IsDone() const;

    /// Whether something changed after it had first settled, or never stopped changing.
    bool HasRecurringChanges() const
    {
        return m_hasSettledBefore || (m_settling && m_settling->keepsChanging);
    }

  private:
    void Begin();
    void Look();
    void NoteChanges();
    void NoteKubernetes();
    bool MustSettle() const;
    bool MeasuresLatency() const;
    bool HasChangedSinceSettling() const;
    std::optional<Settling> TrySettling() const;
    std::optional<Settling> SettlingIn(Window stretch) const;
    bool HasMeasuredEnough() const;
    void EndMeasurement();
    bool IsUsersLoadOver() const;
    std::uint64_t RequestsSoFar() const;

    World& m_world;
    const Scenario& m_scenario;
    const TimelineObserver& m_timelines;
    const CatchUpMonitor* m_catchUp;
    LoadLog& m_load;
    RunningTimers m_timers;
    Duration m_lastFault{0};    //!< When one last began or ended.
    Duration m_lastProgress{0}; //!< It is in the future while an event is scheduled.
    Duration m_lastChange{0};   //!< It is never before the last progress.
    std::optional<Settling> m_settling;
    bool m_hasSettledBefore = false;
    std::uint64_t m_requestsAtLastEvent = 0;
    std::uint64_t m_settlingRequests = 0; //!< Since the last scheduled event.
    bool m_isMeasuringOn = false;         //!< Whether it has yet to end the measurement.
    std::function<void()> m_endKubernetes;
    Timer m_timer{[this] { Look(); }};
};

} // namespace etcdlab
