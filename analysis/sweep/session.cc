// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/process/interruption.h"
#include "analysis/process/worker-pool.h"
#include "analysis/sweep/progress.h"
#include "analysis/sweep/sweep.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/units.h"

#include <deque>
#include <map>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

/// Convert a row to text, to send it from the simulating process to the parent: a line of JSON,
/// then the kept files as they are.
std::string
Packed(const RunRow& row)
{
    Json json = {{"status", row.status},
                 {"message", row.message},
                 {"metrics", row.metrics},
                 {"kept", Json::object()},
                 {"scenario", row.scenario}};
    for (const auto& [metric, cell] : row.empty)
    {
        json["lacks"][std::to_string(metric)] = cell.message;
    }
    std::string files;
    for (const auto& [name, content] : row.kept)
    {
        json["kept"][name] = content.size();
        files += content;
    }
    return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n" + files;
}

RunRow
RowOf(const Sweep& sweep, RunKey run, const TaskResult& result)
{
    auto row = sweep.OutlineOf(run);
    row.wall = result.seconds;
    if (result.end == TaskResult::End::DONE)
    {
        auto at = result.output.find('\n') + 1;
        const auto json = Json::parse(std::string_view(result.output).substr(0, at));
        row.status = json.at("status");
        row.message = json.at("message");
        row.metrics = json.at("metrics").get<std::vector<Json>>();
        row.scenario = json.at("scenario");
        for (const auto& [name, size] : json.at("kept").items())
        {
            row.kept[name] = result.output.substr(at, size);
            at += size.get<std::size_t>();
        }
        const auto lacks = json.value("lacks", Json::object());
        for (const auto& [metric, message] : lacks.items())
        {
            row.empty[std::stoul(metric)] = {RunStatus::OK, message};
        }
        return row;
    }
    row.scenario = HashOf(EffectiveScenario(sweep.ScenarioOf(run)));
    row.message = result.failure;
    switch (result.end)
    {
    case TaskResult::End::TIMED_OUT:
        row.status = RunStatus::TIMEOUT;
        row.message = "took longer than " + std::to_string(sweep.plan.timeLimit) + " s";
        break;
    case TaskResult::End::OUT_OF_MEMORY:
        row.status = RunStatus::MEMORY;
        row.message = "needed more memory than " + Format(ByteSize{sweep.plan.memoryLimit});
        break;
    default:
        row.status = RunStatus::CRASHED;
        row.message += result.complaint.empty() ? "" : ": " + result.complaint;
    }
    return row;
}

ProcessRules
RulesOf(const SweepPlan& plan)
{
    return {.seconds = static_cast<unsigned>(plan.timeLimit),
            .memory = plan.memoryLimit,
            .silent = true};
}

/// A session: the runs that are left, and the processes that do them.
class Session
{
  public:
    Session(const Sweep& sweep, const SweepOptions& options, SweepStore& store)
        : m_sweep(sweep),
          m_options(options),
          m_store(store),
          m_schedule(sweep.plan, options.shard),
          m_pool(RulesOf(sweep.plan), [this](auto task) { return Simulate(m_running.at(task)); })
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
        SweepProgress progress(m_options.title, m_counts.earlier);
        for (;;)
        {
            while (m_pool.Size() < m_options.jobs && StartShare())
            {
            }
            if (m_pool.Size() == 0)
            {
                break;
            }
            constexpr int MILLISECONDS = 500; // between checks of the time and of Ctrl-C
            for (const auto& [task, result] : m_pool.Wait(MILLISECONDS))
            {
                Count(m_store.Put(RowOf(m_sweep, m_running.at(task), result)));
                m_running.erase(task);
            }
            if (Interruption::WasAsked())
            {
                throw Interrupted("interrupted: " + std::to_string(m_schedule.Ended()) + " of " +
                                  std::to_string(m_schedule.Known()) +
                                  " runs are kept; the same command goes on");
            }
            progress.Show(m_schedule.Ended(), m_schedule.Known(), m_counts.failed);
        }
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

    std::string Simulate(RunKey run) const
    {
        return Packed(m_options.simulate(m_sweep, run));
    }

    /// Start a process with some of the next runs. @return false if there are none
    bool StartShare()
    {
        const auto left = m_schedule.Known() - m_schedule.Ended() - m_running.size();
        std::deque<std::size_t> tasks;
        for (auto share = m_pool.Share(left, m_options.jobs); share > 0; --share)
        {
            const auto run = m_schedule.Next();
            if (!run)
            {
                break;
            }
            m_running[m_started] = *run;
            tasks.push_back(m_started++);
        }
        const bool any = !tasks.empty();
        if (any)
        {
            m_pool.Start(std::move(tasks));
        }
        return any;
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
    ProcessPool m_pool;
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
    SweepProgress progress("repeating", 0);
    RunInProcesses(
        runs.size(),
        options.jobs,
        RulesOf(sweep.plan),
        [&](std::size_t number) { return Packed(options.simulate(sweep, runs[number])); },
        [&](std::size_t number, const TaskResult& result) {
            progress.Show(number + 1, runs.size(), 0);
            return take(number, RowOf(sweep, runs[number], result));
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

} // namespace etcdlab
