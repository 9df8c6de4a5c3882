// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "analysis/process/interruption.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/batch/progress.h"
#include "analysis/study/sweep/sweep.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/units.h"

#include <deque>
#include <map>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

/// What a worker sends of a row. The rest is known before the run.
nlohmann::ordered_json
Packed(const RunRow& row)
{
    auto lacks = nlohmann::ordered_json::array();
    for (const auto& [metric, cell] : row.empty)
    {
        lacks.push_back({metric, cell.message});
    }
    return {{"status", row.status},
            {"message", row.message},
            {"metrics", nlohmann::ordered_json(Json(row.metrics))},
            {"lacks", lacks},
            {"kept", row.kept},
            {"scenario", row.scenario},
            {"warnings", row.warnings}};
}

RunRow
RowOf(const Sweep& sweep, RunKey run, const TaskOutcome& outcome)
{
    auto row = sweep.OutlineOf(run);
    row.wall = outcome.seconds;
    if (outcome.IsOk())
    {
        const auto& packed = outcome.value;
        row.status = packed.at("status");
        row.message = packed.at("message");
        row.metrics = Json(packed.at("metrics")).get<std::vector<Json>>();
        row.kept = packed.at("kept").get<std::map<std::string, std::string>>();
        row.scenario = packed.at("scenario");
        row.warnings = packed.at("warnings");
        for (const auto& lack : packed.at("lacks"))
        {
            row.empty[lack.at(0)] = {RunStatus::OK, lack.at(1)};
        }
        return row;
    }
    row.status = outcome.status;
    row.scenario = output::HashOf(EffectiveScenario(sweep.ScenarioOf(run)));
    switch (outcome.status)
    {
    case RunStatus::TIMEOUT:
        row.message = fmt::format("took longer than {} s", sweep.plan.timeLimit);
        break;
    case RunStatus::MEMORY:
        row.message = "needed more memory than " + Format(ByteSize{sweep.plan.memoryLimit});
        break;
    default:
        row.message = outcome.reason + (outcome.lastError.empty() ? "" : ": " + outcome.lastError);
    }
    return row;
}

BatchOptions
BatchOf(const SweepPlan& plan, std::size_t jobs)
{
    return {
        .jobs = jobs, .seconds = static_cast<unsigned>(plan.timeLimit), .memory = plan.memoryLimit};
}

/// A session: the runs that are left, and the processes that do them.
class Session
{
  public:
    Session(const Sweep& sweep, const SweepOptions& options, SweepStore& store)
        : m_sweep(sweep),
          m_options(options),
          m_store(store),
          m_schedule(sweep.plan, options.shard)
    {
        for (const auto& row : store.Rows())
        {
            if (IsComplete(row, options.retryFailed))
            {
                Count(row);
            }
        }
        m_counts.earlier = m_schedule.Ended();
    }

    SweepCounts Run()
    {
        CheckWhatIsLeft();
        const Interruption interruption;
        BatchProgress progress(m_options.title, m_counts.earlier);
        const TaskQueue queue{
            .next = [this] { return StartNext(); },
            .waiting =
                [this] { return m_schedule.Known() - m_schedule.Ended() - m_running.size(); },
            .take =
                [this](std::size_t task, const TaskOutcome& outcome) {
                    Count(m_store.Put(RowOf(m_sweep, m_running.at(task), outcome)));
                    m_running.erase(task);
                },
            .poll =
                [&] {
                    StopIfInterrupted();
                    progress.Show(m_schedule.Ended(), m_schedule.Known(), m_counts.failed);
                }};
        RunQueue(queue, BatchOf(m_sweep.plan, m_options.jobs), [this](std::size_t task) {
            return Packed(m_options.simulate(m_sweep, m_running.at(task)));
        });
        m_counts.ended = m_schedule.Ended();
        return m_counts;
    }

  private:
    void CheckWhatIsLeft() const
    {
        if (m_schedule.AllStarted())
        {
            return;
        }
        m_store.CheckWritable();
        if (!m_options.checked)
        {
            m_sweep.CheckPoints(m_options.shard);
        }
    }

    /// Number the schedule's next run as a task.
    std::optional<std::size_t> StartNext()
    {
        const auto run = m_schedule.Next();
        if (!run)
        {
            return std::nullopt;
        }
        m_running[m_started] = *run;
        return m_started++;
    }

    void StopIfInterrupted() const
    {
        if (Interruption::WasAsked())
        {
            throw Interrupted(fmt::format(
                "interrupted: {} of {} runs are saved; run the same command again to continue",
                m_schedule.Ended(),
                m_schedule.Known()));
        }
    }

    void Count(const RunRow& row)
    {
        if (!RecordRow(m_sweep.plan, row, m_schedule))
        {
            return;
        }
        m_counts.failed += EndOf(row) != RunStatus::OK ? 1 : 0;
        m_counts.violated += EndOf(row) == RunStatus::VIOLATED ? 1 : 0;
    }

    const Sweep& m_sweep;
    const SweepOptions& m_options;
    SweepStore& m_store;
    SweepSchedule m_schedule;
    std::map<std::size_t, RunKey> m_running;
    std::size_t m_started = 0;
    SweepCounts m_counts;
};

} // namespace

SweepCounts
RunSweep(const Sweep& sweep, const SweepOptions& options, SweepStore& store)
{
    return Session(sweep, options, store).Run();
}

void
RunAgain(const Sweep& sweep,
         const std::vector<RunKey>& runs,
         const SweepOptions& options,
         const std::function<bool(std::size_t, const RunRow&)>& take)
{
    auto batch = BatchOf(sweep.plan, options.jobs);
    batch.title = "repeating";
    RunBatch(
        runs.size(),
        batch,
        [&](std::size_t number) { return Packed(options.simulate(sweep, runs[number])); },
        [&](std::size_t number, const TaskOutcome& outcome) {
            return take(number, RowOf(sweep, runs[number], outcome));
        });
}

RunRow
RunOnce(const Sweep& sweep, RunKey run, const SweepSimulation& simulate)
{
    RunRow only;
    RunAgain(sweep, {run}, {.simulate = simulate}, [&](std::size_t, const RunRow& row) {
        only = row;
        return true;
    });
    return only;
}

} // namespace etcdlab::study
