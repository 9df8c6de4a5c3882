// SPDX-License-Identifier: GPL-2.0-only
// Finds in a run's log what became of its requests.
#pragma once

#include "analysis/run/run-scenario.h"

#include <string>
#include <unordered_map>
#include <vector>

namespace etcdlab
{

/// The outcome of a request that has not ended.
inline constexpr const char* OUTCOME_WAITS = "waits";

struct RequestFate
{
    RequestRecord record;               //!< one that waits ends at RunCourse::until
    raft::Index entry = 0;              //!< that a leader made of it, committed or not; 0: none
    std::vector<LoggedCall> taken = {}; //!< its calls that members took, by arrival
};

/**
 * The requests of a log, by start. Those that wait are numbered with the others. With a LogLimit,
 * at most 1000 stand for those outside the window: of each stretch the slowest, and one that failed
 * or else the first.
 */
class RequestFates
{
  public:
    /// @param ended by start
    RequestFates(const RunLog& log, const std::vector<RequestRecord>& ended);

    /// The request that a call belongs to; nullptr if it is none of these.
    RequestFate* Find(const Message* body, Duration sent);

    /// Move them out.
    std::vector<RequestFate> Take();

  private:
    void Choose(const RunLog& log, const std::vector<RequestRecord>& ended);
    void FollowCalls(const RunLog& log);
    void FindEntries(const RunLog& log);

    bool m_limited;
    std::vector<RequestFate> m_fates;
    std::unordered_map<const void*, std::vector<std::size_t>> m_byCall; //!< places in m_fates
};

} // namespace etcdlab
