// SPDX-License-Identifier: GPL-2.0-only
// Follows what clients and leaders go through in a run.
#pragma once

#include "analysis/results/run-result.h"
#include "analysis/run/leader-history.h"
#include "helper/world.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// Every run has one: it keeps no histories, and costs little. Make it before the world runs. The
/// world must outlive it.
class RunOutcomes
{
  public:
    explicit RunOutcomes(World& world);

    /// Call after World::Run. @param requests of the run, by their starts
    Outcomes Finish(const std::vector<RequestRecord>& requests) const;

    /// Who has led until a time, which may be later than the end of the measured load.
    std::vector<Reign> Reigns(Duration until) const
    {
        return m_leaders.Reigns(until);
    }

  private:
    World& m_world;
    LeaderHistory m_leaders;
    StaleReads m_reads;
};

/// Order requests by their starts, and number them from 1.
void NumberRequests(std::vector<RequestRecord>& requests);

/// From what a run has recorded. AddOutages completes them.
/// @param requests by their starts  @param end of the run
Outcomes MakeOutcomes(const std::vector<RequestRecord>& requests,
                      const std::vector<Election>& elections,
                      const std::vector<Reign>& reigns,
                      const StaleReads& reads,
                      Duration end);

/// What became of the changes of members among a run's faults.
std::vector<MemberChange> MemberChangesOf(const FaultLog& faults);

/// Whom the first measured request met, if it was not the last leader.
std::optional<std::string> FirstLeader(const RunResult& result);

} // namespace etcdlab
