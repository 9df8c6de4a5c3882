// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-scenario.h"

#include "analysis/results/measured-requests.h"
#include "analysis/results/run-length.h"
#include "analysis/results/warnings.h"
#include "analysis/run/out-of-memory.h"
#include "analysis/run/run-collector.h"
#include "analysis/run/run-recorder.h"
#include "analysis/run/run-until.h"
#include "helper/scenario/checks.h"
#include "model/base/progress-line.h"
#include "model/simulator/clock.h"

#include <ns3/rng-stream.h>

#include <optional>

namespace etcdlab
{

namespace
{

/// The results so far, also while the judge lets the world run on. Brings the log up to date.
RunResult
ResultSoFar(World& world, RunRecorder* recorder, const RunResult& collected)
{
    if (recorder != nullptr)
    {
        recorder->Update();
    }
    return collected.requests.empty() ? CollectSoFar(world) : collected;
}

/// The length of a closed loop with a duration or with scheduled events depends on its throughput, which only the run shows.
void
LimitClosedLoop(World& world)
{
    constexpr std::uint64_t REQUESTS_PER_ESTIMATE = 10'000; // 0.1 s of CPU time with "message"
    const auto& scenario = world.GetScenario();
    const auto& load = scenario.workload;
    const auto length = std::max(load.duration, scenario.LastScheduledEvent());
    if (scenario.kubernetes || load.rate > 0 || length == Duration{0})
    {
        return;
    }
    // The requests that start together at the beginning say nothing about the throughput.
    const auto initial = load.concurrency * scenario.ClientNodes().size();
    world.OnRequestBegun([&world, length, initial, begun = std::uint64_t{0}](
                             const RequestRecord& request) mutable {
        if (request.warmup || ++begun <= initial || (begun - initial) % REQUESTS_PER_ESTIMATE != 0)
        {
            return;
        }
        const auto elapsed = ToSeconds(Now() - world.GetLoadBegin().value_or(Duration{0}));
        CheckRequestCount(static_cast<double>(begun - initial) / elapsed * ToSeconds(length),
                          length == world.GetScenario().workload.duration
                              ? "workload.duration or workload.concurrency"
                              : "workload.concurrency or the time of the last event");
    });
}

/// @param recorder may be nullptr
/// @param result is filled step by step, so that it has the requests if the judge finds a violation
void
RunAndJudge(World& world, const RunWatch& watch, RunRecorder* recorder, RunResult& result)
{
    const auto& scenario = world.GetScenario();
    const auto soFar = [&] { return ResultSoFar(world, recorder, result); };
    const bool hasFaults = scenario.HasFaults();
    RunCollector collector(
        world,
        {.samples = watch.samples, .judges = hasFaults && watch.judges, .isControlled = true});
    if (!watch.capture.empty())
    {
        world.GetWan().Capture(watch.capture);
    }
    std::optional<RunUntil> until;
    if (scenario.until && !hasFaults) // a study may have added faults
    {
        until.emplace(world);
    }
    LimitClosedLoop(world);
    try
    {
        ProgressLine line(scenario.name);
        const auto look = [&](auto ended, auto total) {
            line.Show(ended, total);
            if (watch.look)
            {
                watch.look({scenario, ended, total, Now(), soFar});
            }
        };
        world.Run(line.Wanted() || watch.look ? look : World::Progress{});
        if (recorder != nullptr)
        {
            recorder->EndLoad();
        }
        const auto untilFacts = until ? std::optional(until->Facts()) : std::nullopt;
        collector.Collect(result);
        result.facts.until = untilFacts;
        collector.Settle();
    }
    catch (const raft::InvariantViolation& violation)
    {
        Accuse(world, {{"raft", violation.what()}});
    }
    collector.Judge(result);
    world.GetWan().EndCapture();
}

RunResult
RunOnce(const Scenario& scenario, const RunWatch& watch)
{
    World world(scenario, watch.log ? &watch.log->messages : nullptr);
    RunResult result;
    if (watch.log == nullptr)
    {
        RunAndJudge(world, watch, nullptr, result);
        return result;
    }
    RunRecorder recorder(world, *watch.log);
    try
    {
        RunAndJudge(world, watch, &recorder, result);
    }
    catch (const std::runtime_error&)
    {
        watch.log->unfinished = ResultSoFar(world, &recorder, result);
        throw;
    }
    recorder.Update();
    return result;
}

/// The watch goes on seeing the finished run, whose result this is for, and can still end it.
/// @return nothing if it cannot finish, which must not lose that result
std::optional<RunResult>
RunControl(const Scenario& control, const RunSoFar& finished, const RunWatch& watch)
try
{
    RunWatch own;
    if (watch.look)
    {
        own.look = [&](const RunSoFar&) { watch.look(finished); };
    }
    auto run = RunOnce(control, own);
    AddSteadyState(control, AnalyzeSteadyState(control, run), run);
    return run;
}
catch (const RunError&)
{
    return std::nullopt;
}
catch (const std::bad_alloc&)
{
    return std::nullopt;
}
catch (const std::runtime_error&)
{
    if (watch.log != nullptr)
    {
        watch.log->unfinished = finished.result();
    }
    throw;
}

/// A control run rules out an overload only once its latency has settled.
/// @param control is extended until then
std::optional<RunResult>
RunUntilConclusive(Scenario& control, const RunSoFar& finished, const RunWatch& watch)
{
    auto run = RunControl(control, finished, watch);
    while (run && control.workload.rate > 0 && !run->facts.bottleneck &&
           !HasSettled(MeasuredRequests(run->requests)))
    {
        const auto longer = LongerControl(control, *run);
        auto next = longer ? RunControl(*longer, finished, watch) : std::nullopt;
        if (!next)
        {
            break;
        }
        control = *longer;
        run = std::move(next);
    }
    return run;
}

/// For a run that seems overloaded: a longer one in which the backlog stops growing, if there is one.
std::optional<RunResult>
LevelledOff(const Scenario& scenario,
            const RunResult& result,
            const RunSoFar& finished,
            const RunWatch& watch)
{
    for (auto longer = LongerControl(scenario, result); longer;)
    {
        auto run = RunControl(*longer, finished, watch);
        if (!run || BacklogOverflows(*longer, MeasuredRequests(run->requests)))
        {
            break;
        }
        longer = LongerControl(*longer, *run);
        if (!run->facts.bottleneck && (!longer || HasLevelledOff(MeasuredRequests(run->requests))))
        {
            return run;
        }
    }
    return std::nullopt;
}

/// A run's steady state, with the verdict of control runs if it needs them.
SteadyState
WithControl(const SteadyState& state,
            const Scenario& scenario,
            const RunResult& result,
            const RunWatch& watch)
{
    if (scenario.HasFaults() && !watch.findsHealthyOverload)
    {
        return state.overload ? AnalyzeWithOverload(scenario, result, std::nullopt) : state;
    }
    const auto ended = result.requests.size();
    const RunSoFar finished{
        scenario, ended, ended, result.facts.simulatedTime, [&result] { return result; }};
    auto control = OverloadControl(scenario, result, state.overload.has_value());
    const auto run = control ? RunUntilConclusive(*control, finished, watch) : std::nullopt;
    const auto overload = run ? ControlledOverload(result, state.overload, *run) : state.overload;
    const auto longer =
        overload ? LevelledOff(control.value_or(scenario), run ? *run : result, finished, watch)
                 : std::nullopt;
    if (longer)
    {
        return AnalyzeRampUp(scenario, result, *longer);
    }
    if (!run)
    {
        return state;
    }
    // Faults do not wait until an open loop has reached its steady state.
    const bool mayRampUp = !overload && !result.facts.faults.empty() && control->HasSteadyState() &&
                           control->workload.rate > 0;
    return mayRampUp ? AnalyzeRampUp(scenario, result, *run)
                     : AnalyzeWithOverload(scenario, result, overload);
}

} // namespace

RunResult
RunScenario(const Scenario& scenario, const RunWatch& watch)
try
{
    CheckRunSize(scenario);
    for (RunLength length(scenario);;)
    {
        auto result = RunOnce(length.Attempt(), watch);
        const auto state = AnalyzeSteadyState(length.Attempt(), result);
        if (!length.Extend(state, result))
        {
            const auto controlled = WithControl(state, length.Attempt(), result, watch);
            const bool endedTooEarly = state.overload && !controlled.overload;
            if (!endedTooEarly || !length.Extend(controlled, result))
            {
                AddSteadyState(length.Attempt(), controlled, result);
                return result;
            }
        }
        if (watch.log != nullptr)
        {
            RunLog empty;
            empty.limit = watch.log->limit;
            *watch.log = std::move(empty);
        }
    }
}
catch (const std::bad_alloc&)
{
    throw OutOfMemory(scenario);
}

RunResult
RunUnwatched(const Scenario& scenario)
{
    return RunScenario(scenario);
}

void
PrepareRuns()
{
    // ns-3 computes tables for its first random stream. Links of transport "tcp" have some. That
    // takes as long as simulating 200 puts.
    static_cast<void>(ns3::RngStream(1, 1, 1));
}

} // namespace etcdlab
