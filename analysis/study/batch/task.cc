// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/batch/task.h"

#include "model/base/errors.h"

namespace etcdlab::study
{

std::string
TaskOutcome::Failure() const
{
    const bool threw = status == RunStatus::FAILED || status == RunStatus::VIOLATED;
    return IsOk() || threw ? reason : "the process " + reason;
}

void
TaskOutcome::ThrowFailure(const std::string& label) const
{
    if (status == RunStatus::VIOLATED)
    {
        throw Violation(label + ": " + Failure());
    }
    if (!IsOk())
    {
        throw RunError(label + ": " + Failure());
    }
}

TaskOutcome
OutcomeOf(const TaskResult& result)
{
    using End = TaskResult::End;
    if (result.end != End::DONE)
    {
        return {.status = result.end == End::TIMED_OUT       ? RunStatus::TIMEOUT
                          : result.end == End::OUT_OF_MEMORY ? RunStatus::MEMORY
                                                             : RunStatus::CRASHED,
                .reason = result.failure,
                .lastError = result.complaint,
                .seconds = result.seconds};
    }
    auto run = ReadTriedRun(result);
    TaskOutcome outcome{.status = run.violated          ? RunStatus::VIOLATED
                                  : run.failure.empty() ? RunStatus::OK
                                                        : RunStatus::FAILED,
                        .reason = run.failure,
                        .seconds = result.seconds};
    outcome.value = std::move(run.figures);
    return outcome;
}

TaskOutcome
RunInline(const std::function<nlohmann::ordered_json()>& task)
{
    TaskResult result;
    result.output = TryRun(task);
    return OutcomeOf(result);
}

} // namespace etcdlab::study
