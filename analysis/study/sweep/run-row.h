// SPDX-License-Identifier: GPL-2.0-only
// A run's row in the results of a sweep.
#pragma once

#include "analysis/results/numbers/text.h"
#include "analysis/results/summary.h"
#include "analysis/study/batch/task.h"
#include "analysis/study/sweep/schedule.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::study
{

/// Whether a run's new result takes the place of an earlier one. It does not if it says less.
bool Replaces(RunStatus now, RunStatus earlier);

/// Why an ok run has no value of a metric.
struct EmptyCell
{
    /// OK: the run does not have the figure. Else the run was repeated for a metric that is newer
    /// than its row, and this is how the repetition ended.
    RunStatus status = RunStatus::OK;
    std::string message;
};

struct RunRow
{
    RunKey key;
    std::uint64_t seed = 0;
    std::vector<nlohmann::json> metrics; //!< by metric of the plan; null if there is none
    RunStatus status = RunStatus::FAILED;
    std::string message;                          //!< empty for OK
    std::string command;                          //!< a shell command that repeats the run
    double wall = 0;                              //!< wall-clock time, s
    std::string scenario;                         //!< a hash of the effective scenario
    std::map<std::string, std::string> kept = {}; //!< result files, by name
    std::map<std::size_t, EmptyCell> empty = {};  //!< by metric of the plan, of ok runs
    std::string warnings = {};                    //!< Their codes, with commas between them.
};

/// How the run ended, or else the repetition that was to complete its row.
RunStatus EndOf(const RunRow& row);

/// Whether nothing is left to do: the row has all of the plan's metrics, or says why not.
/// @param retryFailed whether to do again what did not end well
bool IsComplete(const RunRow& row, bool retryFailed);

/// Tell the schedule of a run that has ended. @return whether the run belongs to the plan
bool RecordRow(const SweepPlan& plan, const RunRow& row, SweepSchedule& schedule);

/// The metric of the stopping rule, if the run is ok and has it.
std::optional<double> RuleMetric(const SweepPlan& plan, const RunRow& row);

/// The names of all quantiles that metrics ask for.
std::vector<std::string> QuantilesOf(const std::vector<SweepMetric>& metrics);

/// Fill the cells that are empty without a reason: with numbers, texts, true or false, or with the
/// reason why the run has none. If it stands for several leaders, only their recorded means will do.
void TakeMetrics(const std::vector<SweepMetric>& metrics, const RunFigures& figures, RunRow& row);

/// Fill all cells from the results of RunEveryLeader. A number is the mean over the leaders that have it.
void TakeMeansOverLeaders(const std::vector<SweepMetric>& metrics,
                          const std::vector<RunResult>& runs,
                          RunRow& row);

/// Put LASTING_TEXT in place of times that go on until a repair. Their numbers only show when the run ended.
void MarkLastingTimes(const std::vector<SweepMetric>& metrics, const Summary& summary, RunRow& row);

/// The codes in a cell of the column `warnings`. Rows of earlier releases have null there.
std::vector<std::string> WarningCodesIn(const nlohmann::json& cell);

} // namespace etcdlab::study
