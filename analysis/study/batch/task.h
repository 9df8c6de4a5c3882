// SPDX-License-Identifier: GPL-2.0-only
// One task of a batch, and how it ended.
#pragma once

#include "analysis/process/tried-run.h"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>

namespace etcdlab::study
{

/// How a run ended. Only OK runs have results.
enum class RunStatus
{
    OK,
    FAILED,   //!< it could not finish
    VIOLATED, //!< it violated an invariant of Raft, or a guarantee of etcd
    CRASHED,  //!< its process crashed
    TIMEOUT,  //!< it took longer than allowed
    MEMORY    //!< it needed more memory than allowed
};

/// The names in files.
NLOHMANN_JSON_SERIALIZE_ENUM(RunStatus,
                             {{RunStatus::FAILED,
                               "failed"}, // also what is read from an unknown name
                              {RunStatus::OK, "ok"},
                              {RunStatus::VIOLATED, "violated"},
                              {RunStatus::CRASHED, "crashed"},
                              {RunStatus::TIMEOUT, "timeout"},
                              {RunStatus::MEMORY, "memory"}})

inline std::string
NameOf(RunStatus status)
{
    return nlohmann::json(status);
}

struct TaskOutcome
{
    RunStatus status = RunStatus::OK;
    nlohmann::ordered_json value = {}; //!< What the task returned, if it is OK.
    /// The message of its exception, or how its process ended: "was ended by signal 11".
    std::string reason = {};
    std::string lastError = {}; //!< The last line on standard error, if its process ended.
    double seconds = 0;         //!< Wall-clock time in a worker process.

    bool IsOk() const
    {
        return status == RunStatus::OK;
    }

    /// Why there is no value, as a complete clause. Empty if there is one.
    std::string Failure() const;

    /// @throws Violation or RunError unless it is OK. The message begins with `label`.
    void ThrowFailure(const std::string& label) const;
};

/// The outcome of a task that ran in a worker process, and sent its result with TryRun.
TaskOutcome OutcomeOf(const TaskResult& result);

/// Run a task in this process, as the web app must. The outcome is that of a batch.
TaskOutcome RunInline(const std::function<nlohmann::ordered_json()>& task);

} // namespace etcdlab::study
