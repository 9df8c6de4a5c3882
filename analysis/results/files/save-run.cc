// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/files/save-run.h"

#include "analysis/results/files/result-files.h"
#include "analysis/results/warnings/warnings.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>
#include <set>

namespace etcdlab
{

void
CheckSavingRun(const std::filesystem::path& directory, const Scenario& scenario)
{
    CheckResultDirectory(directory, EffectiveScenario(scenario));
}

void
SaveRun(const std::filesystem::path& directory, const Scenario& scenario, const RunResult& result)
{
    auto files = ResultFiles(result);
    files["scenario.json"] = [&scenario] { return EffectiveScenario(scenario); };
    ReplaceResults(directory, files);
}

void
SaveRuns(const std::filesystem::path& parent, const UnsavedRuns& runs)
{
    for (const auto& [scenario, result] : runs)
    {
        SaveRun(ResultDirectory(scenario, parent), scenario, result);
    }
}

std::filesystem::path
ResultDirectory(const Scenario& scenario, const std::filesystem::path& parent)
{
    return parent / scenario.name;
}

void
PrintWarnings(const std::vector<Scenario>& scenarios, bool ofTimeouts)
{
    std::set<std::string> said;
    for (const auto& scenario : scenarios)
    {
        for (const auto& [code, warning] : CodedScenarioWarnings(scenario, ofTimeouts))
        {
            if (KindOfWarning(code).affects != metric_group::NONE && said.insert(warning).second)
            {
                std::cerr << "etcdlab: warning: " << warning << "\n";
            }
        }
    }
}

} // namespace etcdlab
