// SPDX-License-Identifier: GPL-2.0-only
// Runs a scenario with a log of every message, and chooses the request for a ladder diagram.
#pragma once

#include "analysis/output/ladder/ladder.h"
#include "analysis/run/run-scenario.h"

#include <string>
#include <unordered_map>
#include <vector>

namespace etcdlab::study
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

/// The history of a run. The page, films, ladders and traces draw from it.
struct LoggedRun
{
    RunResult result;
    std::vector<LadderMessage> messages; //!< in order of arrival
    std::vector<LoggedSync> syncs;       //!< in order of their start
    std::vector<LoggedWork> work;        //!< in order of occurrence
    std::vector<LadderMessage> missing;  //!< those that were lost, or are still under way
    std::vector<RequestFate> requests;   //!< by start
    RunCourse course;
};

/// The history of a run that has ended, has failed, or goes on. @param result so far
LoggedRun ReadRunLog(const RunLog& log, RunResult result);

/// @param look see RunWatch @throws as RunScenario
LoggedRun RunLogged(const Scenario& scenario,
                    const std::function<void(const RunSoFar&)>& look = {});

/// The problem with a text that should be "first", "slowest" or a request's number; empty: none.
std::string CheckRequest(const std::string& text);

/// The first or the slowest measured request, or the one with a given number.
/// @param option the command-line option, for error messages
/// @throws RunError if no request was measured
/// @throws InputError if there is no such number
const RequestRecord& ChooseRequest(const std::vector<RequestRecord>& requests,
                                   const std::string& which,
                                   const std::string& option = "--request");

} // namespace etcdlab::study
