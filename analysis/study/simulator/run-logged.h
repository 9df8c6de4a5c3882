// SPDX-License-Identifier: GPL-2.0-only
// Runs a scenario with a log of every message, and chooses the request for a ladder diagram.
#pragma once

#include "analysis/output/ladder/ladder.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/request-fates.h"

#include <string>
#include <vector>

namespace etcdlab
{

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

} // namespace etcdlab
