// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-scenario.h"

#include "analysis/results/downtime.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/run/out-of-memory.h"
#include "analysis/run/run-collector.h"
#include "analysis/run/run-controller.h"
#include "analysis/run/run-recorder.h"
#include "helper/scenario/checks.h"
#include "model/base/progress-line.h"
#include "model/simulator/clock.h"

#include <ns3/rng-stream.h>

#include <fmt/core.h>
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

/// A run without its statistics and their warnings.
struct SimulatedRun
{
    bool isKnownOverload = false; //!< See OverloadedWarmUp.
    RunResult result = {};
    Scenario scenario = {}; //!< With the lengths that were chosen.
    std::optional<Overload> overload = {};
    /// Whether the cluster may be overloaded or harmed even without its faults and its quota.
    bool mayBeUnhealthy = false;
};

void
AddVerdicts(const RunController& controller, SimulatedRun& run)
{
    const auto& result = run.result;
    const auto& facts = result.facts;
    run.scenario = controller.GetScenario();
    const bool endsOverloaded =
        facts.settling && facts.settling->isOverloaded && run.scenario.HasOpenLoop();
    if (controller.IsOverloaded() || (endsOverloaded && facts.faults.empty()))
    {
        run.overload = OverloadOf(result);
    }
    run.mayBeUnhealthy =
        run.overload && DatabaseFullAt(result.requests); // It hides the bottleneck.
    if (facts.faults.empty() || result.requests.empty() || run.scenario.kubernetes ||
        run.scenario.workload.type.name == "replay")
    {
        return;
    }
    run.mayBeUnhealthy =
        run.overload || endsOverloaded || facts.clients.value().badWhileHealthy > 0 ||
        controller.GetSettler()->HasRecurringChanges() || FindOverload(run.scenario, result);
}

/// For the progress line: a command has a run for each leader, which goes on after its last request.
std::string
StageOf(const Scenario& scenario)
{
    const auto leader = scenario.leader.empty() ? "" : "leader " + scenario.leader + ", ";
    return fmt::format("{}{:.0f} s simulated: ", leader, ToSeconds(Now()));
}

/// @param recorder may be nullptr
/// @param run is filled step by step, so that it has the requests if the judge finds a violation
void
RunAndJudge(World& world, const RunWatch& watch, RunRecorder* recorder, SimulatedRun& run)
{
    auto& result = run.result;
    const auto& scenario = world.GetScenario();
    const auto soFar = [&] { return ResultSoFar(world, recorder, result); };
    const bool hasFaults = scenario.HasFaults();
    RunCollector collector(world,
                           {.samples = watch.samples,
                            .judges = hasFaults && watch.judges,
                            .isControlled = true,
                            .isOverloaded = run.isKnownOverload});
    if (!watch.capture.empty())
    {
        world.GetWan().Capture(watch.capture);
    }
    LimitClosedLoop(world);
    try
    {
        ProgressLine line(scenario.name);
        const auto look = [&](auto ended, auto total) {
            line.Show(ended, total, StageOf(scenario));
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
        collector.Collect(result);
        AddVerdicts(collector.GetController(), run);
        collector.Settle();
    }
    catch (const raft::InvariantViolation& violation)
    {
        Accuse(world, {{"raft", violation.what()}});
    }
    collector.Judge(result);
    world.GetWan().EndCapture();
}

void
ClearLog(const RunWatch& watch)
{
    if (watch.log != nullptr)
    {
        RunLog empty;
        empty.limit = watch.log->limit;
        *watch.log = std::move(empty);
    }
}

SimulatedRun
RunOnce(const Scenario& scenario, const RunWatch& watch, bool isKnownOverload = false)
try
{
    World world(scenario, watch.log ? &watch.log->messages : nullptr);
    SimulatedRun run{isKnownOverload};
    if (watch.log == nullptr)
    {
        RunAndJudge(world, watch, nullptr, run);
        return run;
    }
    RunRecorder recorder(world, *watch.log);
    try
    {
        RunAndJudge(world, watch, &recorder, run);
    }
    catch (const std::runtime_error&)
    {
        watch.log->unfinished = ResultSoFar(world, &recorder, run.result);
        throw;
    }
    recorder.Update();
    return run;
}
catch (const OverloadedWarmUp& overloaded)
{
    ClearLog(watch);
    return RunOnce(overloaded.instead, watch, true);
}

/// It has automatic lengths, so that it finds an overload and samples rare events.
Scenario
Undisturbed(Scenario scenario)
{
    const WorkloadConfig fresh;
    scenario.faults.clear();
    scenario.randomFaults.reset();
    scenario.member.quotaBackendBytes = {};
    for (auto& [name, member] : scenario.memberOverrides)
    {
        member.quotaBackendBytes = {};
    }
    scenario.until.reset();
    scenario.workload.duration = {};
    scenario.workload.count = fresh.count;
    scenario.workload.warmup = fresh.warmup;
    scenario.automatic = {.count = true, .warmup = true};
    return scenario;
}

/// The watch goes on seeing the finished run, whose result this is for, and can still end it.
/// @return nothing if it cannot finish, which must not lose that result
std::optional<SimulatedRun>
RunControl(const SimulatedRun& finished, const RunWatch& watch)
try
{
    const auto& result = finished.result;
    const auto ended = result.requests.size();
    RunWatch own;
    if (watch.look)
    {
        own.look = [&](const RunSoFar&) {
            watch.look({finished.scenario, ended, ended, result.facts.simulatedTime, [&result] {
                            return result;
                        }});
        };
    }
    auto run = RunOnce(Undisturbed(finished.scenario), own);
    AddSteadyState(
        run.scenario, AnalyzeWithOverload(run.scenario, run.result, run.overload), run.result);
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
        watch.log->unfinished = finished.result;
    }
    throw;
}

/// A run without the faults decides what they are not to blame for.
void
AddControl(SimulatedRun& run, const RunWatch& watch)
{
    const auto control = RunControl(run, watch);
    if (!control)
    {
        return;
    }
    run.overload = control->overload;
    if (run.overload)
    {
        run.overload->bottleneck = control->result.facts.bottleneck;
        return;
    }
    run.result.facts.withoutFaults = HarmOfHealthyRun(control->result.facts);
}

RunResult
RunWithTransport(Scenario scenario, const std::string& transport, const RunWatch& watch)
{
    scenario.transport = transport;
    auto run = RunOnce(scenario, watch);
    if (run.mayBeUnhealthy && watch.runsControl)
    {
        AddControl(run, watch);
    }
    else if (!run.result.facts.faults.empty())
    {
        run.overload.reset();
    }
    AddSteadyState(
        run.scenario, AnalyzeWithOverload(run.scenario, run.result, run.overload), run.result);
    return std::move(run.result);
}

} // namespace

RunResult
RunScenario(const Scenario& scenario, const RunWatch& watch)
try
{
    CheckRunSize(scenario);
    if (scenario.transport != Scenario::AUTO_TRANSPORT)
    {
        return RunWithTransport(scenario, scenario.transport, watch);
    }
    if (watch.capture.empty())
    {
        auto result = RunWithTransport(scenario, scenario.FirstTransport(), watch);
        if (!NeedsPackets(result.facts))
        {
            return result;
        }
        ClearLog(watch);
    }
    return RunWithTransport(scenario, "tcp", watch);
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
