// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/result-helper.h"

#include "analysis/results/files/result-files.h"
#include "analysis/run/program-result.h"
#include "analysis/run/run-collector.h"
#include "helper/program/installation.h"
#include "model/simulator/clock.h"

#include <iostream>

namespace etcdlab
{

struct ResultHelper::State
{
    std::weak_ptr<ProgramWorld> world;
    std::optional<RunCollector> collector;
    RunResult result;
    bool stopsSimulator = false;
    bool isComplete = false;
};

ResultHelper::ResultHelper(const ns3::ApplicationContainer& members)
    : m_state(std::make_shared<State>())
{
    const auto world = Installation::Get().WorldOf(members);
    if (world->HasObservers())
    {
        throw InputError("ResultHelper", "this cluster has one already");
    }
    m_state->world = world;
    world->OnPrepared([state = m_state] {
        state->collector.emplace(*state->world.lock(),
                                 RunCollector::Options{.samples = true, .judges = true});
    });
    world->OnLoadEnded([state = m_state] {
        state->collector->Collect(state->result);
        if (state->stopsSimulator)
        {
            ns3::Simulator::Stop();
        }
    });
}

void
ResultHelper::StopSimulatorAfterLoad()
{
    m_state->stopsSimulator = true;
}

const RunResult&
ResultHelper::GetResult()
{
    auto& result = m_state->result;
    if (m_state->isComplete)
    {
        return result;
    }
    const auto world = m_state->world.lock();
    if (!world || !m_state->collector)
    {
        throw InputError("ResultHelper",
                         "ask for results after Simulator::Run and before Simulator::Destroy");
    }
    world->EndLoad();
    RequireLoad(*world, result);
    m_state->collector->Judge(result);
    CompleteProgramResult(*world, result);
    m_state->isComplete = true;
    return result;
}

Summary
ResultHelper::GetSummary()
{
    return MakeSummary(GetResult());
}

Summary
ResultHelper::Write(const std::filesystem::path& directory)
{
    try
    {
        GetResult();
    }
    catch (const Violation& violation)
    {
        ReplaceResults(directory, {{"violation.txt", [&] { return violation.Evidence(); }}});
        throw;
    }
    catch (const RunError&)
    {
        RemoveResults(directory);
        throw;
    }
    auto& result = m_state->result;
    result.facts.scenario = (std::filesystem::absolute(directory) / "")
                                .lexically_normal()
                                .parent_path()
                                .filename()
                                .string();
    ReplaceResults(directory, ResultFiles(result));
    for (const auto& warning : result.facts.warnings)
    {
        std::cerr << "etcdlab: warning: " << warning.message << "\n";
    }
    return MakeSummary(result);
}

} // namespace etcdlab
