// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/reported-run.h"

#include "analysis/migrate/older-results.h"
#include "analysis/report/run/run-clock.h"
#include "analysis/results/files/result-files.h"
#include "analysis/results/files/result-tables.h"
#include "analysis/results/json-node.h"
#include "analysis/stored/replications.h"
#include "analysis/stored/saved-scenario.h"
#include "analysis/study/sweep/run-row.h"
#include "helper/scenario/migrate/older-defaults.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <map>

namespace etcdlab::report
{

namespace
{

namespace fs = std::filesystem;

/// Prometheus' page Targets, from targets.json.
Part
ReadTargets(const fs::path& path)
{
    nlohmann::ordered_json json;
    try
    {
        json = DecodeOrderedJson(ReadFile(path));
    }
    catch (const nlohmann::json::exception& error)
    {
        throw FileError(path, error.what());
    }
    auto rows = nlohmann::ordered_json::array(
        {{"endpoint", "state", "labels", "last scrape, s", "duration, s", "error"}});
    const auto number = [](const JsonNode& node) {
        return node.IsNull() ? nlohmann::ordered_json() : nlohmann::ordered_json(node.Number());
    };
    for (const auto& target : JsonNode(json, "", path).Elements())
    {
        rows.push_back({target.At("endpoint").Text(),
                        target.At("state").Text(),
                        "instance=\"" + target.At("labels").At("instance").Text() + "\",job=\"" +
                            target.At("labels").At("job").Text() + "\"",
                        number(target.At("last_scrape")),
                        number(target.At("scrape_duration")),
                        target.At("error").Text()});
    }
    return TablePart(rows);
}

/// Reference figures measured for this scenario, with any seed.
std::vector<ReferenceGroup>
MeasuredOf(const Scenario& scenario, const fs::path& shipped)
{
    std::map<Observation, bool> same;
    const auto isOf = [&](const Observation& run) {
        if (run.kind != "run" || run.scenario != scenario.name)
        {
            return false;
        }
        const auto [known, isNew] = same.emplace(run, false);
        if (isNew)
        {
            auto original = ReadScenarioFile(shipped.string(), run.settings);
            original.seed = scenario.seed;
            known->second = original == scenario;
        }
        return known->second;
    };
    std::vector<ReferenceGroup> groups;
    for (const auto& reference : ReadReferences(ShippedDirectory() / "reference"))
    {
        for (auto group : reference.groups)
        {
            std::erase_if(group.figures, [&isOf](const ReferenceFigure& figure) {
                return !figure.less.scenario.empty() || figure.IsRange() || !isOf(figure.run);
            });
            if (!group.figures.empty())
            {
                groups.push_back(std::move(group));
            }
        }
    }
    return groups;
}

bool
AreSameButSeed(const ReportedRun& one, const ReportedRun& other)
{
    auto scenario = one.scenario;
    if (scenario && other.scenario)
    {
        scenario->seed = other.scenario->seed;
    }
    return one.summary.facts.scenario == other.summary.facts.scenario &&
           one.summary.facts.version == other.summary.facts.version && scenario == other.scenario;
}

std::vector<std::uint64_t>
SeedsOf(const ReportedRun& run)
{
    std::vector<std::uint64_t> seeds = {run.summary.facts.seed};
    for (const auto& other : run.replications)
    {
        seeds.push_back(other.facts.seed);
    }
    std::sort(seeds.begin(), seeds.end());
    return seeds;
}

/// Summaries by run, then by seed. Only seeds that all runs have are in it.
std::vector<std::vector<Summary>>
SummariesOfCommonSeeds(const std::vector<ReportedRun>& runs)
{
    std::map<std::uint64_t, std::vector<Summary>> bySeed;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        auto own = runs[i].replications;
        own.push_back(runs[i].summary);
        for (const auto& summary : own)
        {
            auto& there = bySeed[summary.facts.seed];
            if (there.size() == i)
            {
                there.push_back(summary);
            }
        }
    }
    std::vector<std::vector<Summary>> common(runs.size());
    for (const auto& [seed, summaries] : bySeed)
    {
        for (std::size_t i = 0; summaries.size() == runs.size() && i < runs.size(); ++i)
        {
            common[i].push_back(summaries[i]);
        }
    }
    return common;
}

} // namespace

std::string
ReportedRun::WhyNotRepeatable() const
{
    if (!unknownPolicy.empty())
    {
        return "this program does not have the " + unknownPolicy;
    }
    return summary.facts.emulation ? "these results come from real etcd members"
           : summary.facts.transport == Scenario::OWN_NETWORK
               ? "these results come from an ns-3 program"
           : summary.facts.version != ETCDLAB_VERSION
               ? "these results were written by etcdlab " + summary.facts.version +
                     ", and this is " ETCDLAB_VERSION
           : scenario ? ""
                      : "these results have no scenario.json";
}

Duration
ReportedRun::Begin() const
{
    return requests.empty() ? Duration{0} : requests.front().start;
}

Duration
ReportedRun::Zero() const
{
    return ClockZero(summary.facts, requests);
}

ReportedRun
ReadReportedRun(const fs::path& result)
{
    ReportedRun run;
    run.summary = ReadSummary(result);
    const auto directory = fs::is_directory(result) ? result : fs::absolute(result).parent_path();
    run.replications = ReadReplications(directory);
    const auto there = [&directory](const char* file) { return fs::exists(directory / file); };
    if (there("scenario.json"))
    {
        auto saved = ReadSavedScenario(directory / "scenario.json",
                                       SettingsOfRelease(run.summary.facts.version));
        run.scenario = std::move(saved.scenario);
        run.unknownPolicy = saved.unknown;
    }
    if (run.scenario)
    {
        run.scenario->defaults = run.summary.facts.defaults;
        run.source = ShellWord((PathForOthers(fs::is_directory(result) || !result.has_parent_path()
                                                  ? directory
                                                  : result.parent_path()) /
                                "scenario.json")
                                   .string());
        const auto all = ShippedFiles("scenario");
        if (const auto shipped = all.find(run.scenario->name); shipped != all.end())
        {
            run.references = MeasuredOf(*run.scenario, shipped->second);
            run.source =
                ReadScenarioFile(shipped->second) == run.scenario ? shipped->first : run.source;
        }
    }
    if (there("requests.csv"))
    {
        const auto path = directory / "requests.csv";
        run.requests = ParseRequests(ReadFile(path), path);
    }
    if (there("pods.csv"))
    {
        const auto path = directory / "pods.csv";
        run.pods = ParsePods(ReadFile(path), path);
    }
    if (there("targets.json"))
    {
        run.targets = ReadTargets(directory / "targets.json");
    }
    if (there("members.csv"))
    {
        const auto path = directory / "members.csv";
        run.samples = ParseMembers(ReadFile(path), path);
    }
    if (there("lines.csv"))
    {
        const auto path = directory / "lines.csv";
        run.lines = ParseLines(ReadFile(path), path);
    }
    if (run.scenario)
    {
        AddPlannedFaults(run.summary.facts, *run.scenario, run.requests);
    }
    AddLoadBegin(run.summary.facts, run.requests);
    AddInferredTimelines(run.summary.facts);
    return run;
}

fs::path
PathForOthers(const fs::path& path)
{
    const auto whole = fs::weakly_canonical(fs::absolute(path));
    const auto relative = whole.lexically_relative(fs::current_path());
    return path.is_absolute() || *relative.begin() == ".." ? whole.filename() : path;
}

ReportedRun
ReportedRunOf(const Scenario& scenario, RunResult result, const std::string& source)
{
    ReportedRun run;
    run.summary = MakeSummary(result);
    run.scenario = scenario;
    run.source = source;
    if (const auto files = ResultFiles(result); files.contains("pods.csv"))
    {
        run.pods = ParsePods(files.at("pods.csv")(), "pods.csv");
    }
    run.requests = std::move(result.requests);
    run.samples = std::move(result.samples);
    run.lines = std::move(result.lineSamples);
    return run;
}

std::vector<ReportedRun>
JoinReplications(const std::vector<ReportedRun>& runs)
{
    std::vector<ReportedRun> joined;
    for (const auto& run : runs)
    {
        const auto first = std::find_if(joined.begin(), joined.end(), [&run](const auto& each) {
            return AreSameButSeed(each, run);
        });
        if (first == joined.end())
        {
            joined.push_back(run);
        }
        else
        {
            first->replications.push_back(run.summary);
        }
    }
    const auto seeds = SeedsOf(joined.front());
    const bool once = std::adjacent_find(seeds.begin(), seeds.end()) == seeds.end();
    const bool paired = once && std::all_of(joined.begin(), joined.end(), [&](const auto& run) {
                            return SeedsOf(run) == seeds;
                        });
    return paired ? joined : runs;
}

std::vector<study::Side>
SidesOf(const std::vector<ReportedRun>& runs)
{
    const auto common = SummariesOfCommonSeeds(runs);
    std::vector<study::Side> sides;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        sides.push_back(
            {runs[i].scenario, common[i].size() > 1 ? common[i] : std::vector{runs[i].summary}});
    }
    return sides;
}

} // namespace etcdlab::report
