// SPDX-License-Identifier: GPL-2.0-only
// Leads a run through its warm-up, its measurement and its settling, by letting the simulation go on.
//
// When the first client is about to leave a stage whose length the scenario leaves open, the controller
// asks whether that stage has been long enough (run-length.h), and otherwise extends it for all clients.
// After the measurement, a run with scheduled events goes on until it has settled (settler.h). Another one
// goes on only while it is unknown whether its backlog levels off (backlog.h). What the controller adds
// does not count towards the quota of the database.
#pragma once

#include "analysis/run/run-monitors.h"
#include "analysis/run/run-until.h"
#include "analysis/run/settler.h"

#include <optional>

namespace etcdlab
{

/// Ends a run whose extended warm-up has shown an overload. Its backlog would leave only timeouts to measure.
struct OverloadedWarmUp
{
    Scenario instead; //!< It measures from the beginning of that backlog.
};

/// Make it before the world runs.
class RunController
{
  public:
    /// All must outlive it. @param catchUp nullptr without faults
    /// @param isOverloaded whether the scenario is that of an OverloadedWarmUp, which World::Run may throw
    RunController(World& world,
                  const TimelineObserver& timelines,
                  const CatchUpMonitor* catchUp,
                  bool isOverloaded);
    RunController(const RunController&) = delete;
    RunController& operator=(const RunController&) = delete;

    /// Call after World::Run. It simulates on until the answer is known, or a limit is reached.
    void Finish();

    /// The world's scenario, with the lengths that were chosen.
    const Scenario& GetScenario() const
    {
        return m_scenario;
    }

    /// Whether the cluster cannot keep up with its load. After a fault, Settling::isOverloaded says that.
    bool IsOverloaded() const
    {
        return m_trend == Trend::OVERLOADED;
    }

    std::optional<UntilFacts> GetUntil() const;

    /// nullptr without scheduled events or Kubernetes. The measured requests are then all that count.
    const Settler* GetSettler() const
    {
        return m_settler ? &*m_settler : nullptr;
    }

    const LoadLog& GetLoad() const
    {
        return m_load;
    }

  private:
    void EndWarmUp();
    bool IsWarmedUp();
    Scenario FromEmptyQueues() const;
    bool HasBusyDisk() const;
    void EndMeasurement();
    std::uint64_t NeededCount(std::uint64_t measured);
    void WatchBacklog();
    void JudgeBacklog();
    bool WasOverloadedBetweenLooks(Duration until);
    bool IsAtLimit() const;
    Window SoFar() const;
    void Extend(KvClient::Stage stage, std::uint64_t requests);

    World& m_world;
    const TimelineObserver& m_timelines;
    Scenario m_scenario;
    AutomaticConfig m_automatic; //!< The stages that may still be extended.
    LoadLog m_load;
    std::optional<Settler> m_settler;
    std::optional<RunUntil> m_until;
    StallMonitor m_stalls;
    Trend m_trend;
    Duration m_judgedFor{0}; //!< The length of the load at the last look.
    bool m_hasMeasured = false;
    bool m_watchesBacklog = false;
    /// The size of each member's database when the warm-up was first extended.
    std::vector<std::uint64_t> m_bytesBefore;
    Timer m_timer{[this] { WatchBacklog(); }};
};

} // namespace etcdlab
