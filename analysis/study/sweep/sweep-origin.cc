// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-origin.h"

#include "analysis/output/checksum.h"
#include "analysis/results/build-commit.h"
#include "analysis/study/sweep/run-row.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "helper/scenario/read-scenario.h"

namespace etcdlab
{

namespace
{

std::string
BuildText(const std::string& version, const std::string& commit)
{
    return version + (commit.empty() ? "" : " (commit " + commit + ")");
}

} // namespace

bool
HasRuns(const Database& database, const std::filesystem::path& path)
{
    try
    {
        if (!database.Prepare("SELECT 1 FROM sqlite_master").Step())
        {
            return false;
        }
    }
    catch (const DatabaseError&)
    {
        throw InputError(path.string(), Mismatch("the results of a sweep", "no database"));
    }
    if (!database.HasTable("sweep") || !database.HasTable("runs"))
    {
        throw InputError(path.string(), Mismatch("the results of a sweep", "another database"));
    }
    return database.Prepare("SELECT 1 FROM runs").Step() ||
           (database.HasTable("aside") && database.Prepare("SELECT 1 FROM aside").Step());
}

void
NotePlan(const Database& database, const SweepPlan& plan, const std::string& scenario)
{
    auto derived = nlohmann::json::array();
    for (const auto& parameter : plan.parameters)
    {
        if (parameter.derived)
        {
            derived.push_back(parameter.column);
        }
    }
    SetSweepFact(database, "derived", derived.dump());
    SetSweepFact(database, "design", plan.design);
    SetSweepFact(database, "plan", plan.text);
    if (!scenario.empty() && scenario != SweepFact(database, "base"))
    {
        SetSweepFact(database, "base", scenario);
        SetSweepFact(database, "scenario", HashOf(scenario));
        SetSweepFact(database, "scenario_file", plan.scenario.string());
        SetSweepFact(database,
                     "effective_scenario",
                     EffectiveScenario(ReadScenarioText(scenario, plan.scenario.string())));
    }
}

std::string
BuildOf(const Database& database)
{
    return BuildText(SweepFact(database, "version"), SweepFact(database, "commit"));
}

std::string
ThisBuild()
{
    return BuildText(ETCDLAB_VERSION, BuildCommit());
}

void
NoteThisBuild(const Database& database)
{
    const auto before = BuildOf(database);
    SetSweepFact(database, "version", ETCDLAB_VERSION);
    SetSweepFact(database, "commit", BuildCommit());
    NoteEarlierBuild(database, before);
}

void
NoteEarlierBuild(const Database& database, const std::string& build)
{
    const auto known = SweepFact(database, "earlier_builds");
    if (build != BuildOf(database) && known.find(build) == std::string::npos)
    {
        SetSweepFact(database, "earlier_builds", known + (known.empty() ? "" : ", ") + build);
    }
}

} // namespace etcdlab
