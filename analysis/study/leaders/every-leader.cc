// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/leaders/every-leader.h"

#include "analysis/output/checksum.h"
#include "analysis/results/files/result-files.h"
#include "analysis/results/files/save-run.h"
#include "analysis/results/numbers/text.h"
#include "analysis/study/leaders/symmetry.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/round-trips.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <array>
#include <climits>
#include <fmt/format.h>
#include <numeric>
#include <unistd.h>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

constexpr std::string_view LEADER_DIRECTORY = "leader-";

/// A mark of its own for each node that a fault may mean. A name that is only part of another costs a further run.
std::vector<LayoutSymmetry::Mark>
MarksOfFaults(const Scenario& scenario)
{
    std::vector<LayoutSymmetry::Mark> marks;
    if (scenario.faults.empty())
    {
        return marks;
    }
    const auto written = DecodeJson(EffectiveScenario(scenario)).at("faults").flatten();
    const auto isNamed = [&written](const std::string& name) {
        return std::ranges::any_of(written.items(), [&name](const auto& item) {
            const bool isName = item.value().is_string() && !item.key().ends_with("/type") &&
                                item.value() != LEADER_TARGET;
            return isName && item.value().template get<std::string>().find(name) != name.npos;
        });
    };
    auto groups = scenario.topology.FailureDomains();
    for (const auto& node : scenario.Nodes())
    {
        groups[node].push_back(node);
    }
    for (const auto& [name, nodes] : groups)
    {
        if (isNamed(name))
        {
            marks.push_back({marks.size(), nodes});
        }
    }
    return marks;
}

/// The paths outside the table of metrics that comparisons and the usual columns of sweeps read.
std::vector<MetricInfo>
RecordedMetrics(const Summary& run, std::vector<MetricInfo> metrics)
{
    const auto add = [&metrics](const std::string& path) {
        metrics.push_back(MetricAtPath(path, path));
    };
    for (const auto& [operation, byMember] : run.latency)
    {
        for (const char* statistic : {"/all/mean", "/all/p50", "/all/p90", "/all/p99"})
        {
            add(Below("/latency_ms", operation) + statistic);
        }
        add(Below("/latency_with_timeouts_ms", operation) + "/mean");
    }
    add("/outcomes/unavailable/writes/longest_ms");
    add("/outcomes/unavailable/all/total_ms");
    add("/outcomes/leaderless_ms");
    return metrics;
}

std::map<std::string, Reading>
MetricsOfRun(const RunResult& run, const FurtherMetrics& further)
{
    const auto summary = MakeSummary(run, further.quantiles);
    std::map<std::string, Reading> metrics;
    for (auto [path, reading] :
         ReadingsOfRun(summary, RecordedMetrics(summary, further.metrics)).byPath)
    {
        for (auto* number : {&reading.value,
                             &reading.below,
                             &reading.above,
                             &reading.severity,
                             &reading.since,
                             &reading.lasting,
                             &reading.failedShare})
        {
            *number = SixDecimals(*number);
        }
        metrics[KeyOfMetric(path)] = reading;
    }
    return metrics;
}

/// An outage is slower than any latency, and one that lasts is slowest.
std::array<double, 4>
Slowness(const LeaderReadings& run)
{
    const auto of = [&run](const char* metric) {
        return run.metrics.contains(metric) ? run.metrics.at(metric) : Reading();
    };
    return {of("no_commit_ms").severity + of("cut_off_ms").severity,
            of("disrupted_s").value,
            of("no_commit_ms").value + of("cut_off_ms").value,
            of("mean_ms").value};
}

void
AddWarnings(const RunFacts& other, const std::string& leader, RunFacts& to)
{
    for (const auto& [code, message] : other.warnings)
    {
        if (std::ranges::count(to.warnings, code, &Warning::code) == 0)
        {
            to.warnings.push_back({code, fmt::format("if {} leads, {}", leader, message)});
        }
    }
}

/// Those that hold a result.
std::vector<fs::path>
LeaderDirectoriesIn(const fs::path& directory)
{
    std::vector<fs::path> found;
    std::error_code missing;
    for (const auto& entry : fs::directory_iterator(directory, missing))
    {
        if (entry.path().filename().string().starts_with(LEADER_DIRECTORY) &&
            fs::exists(entry.path() / "summary.json"))
        {
            found.push_back(entry.path());
        }
    }
    return found;
}

} // namespace

std::vector<LeaderReadings>
PossibleLeaders(const Scenario& scenario)
{
    if (!scenario.leader.empty() || scenario.leaderIsElected || scenario.leaderPolicy ||
        scenario.HasOwnNetwork())
    {
        return {{scenario.leader}};
    }
    LayoutSymmetry symmetry(scenario);
    const auto marks = MarksOfFaults(scenario);
    const auto holder = scenario.kubernetes ? scenario.kubernetes->leaderElection.holder : "";
    std::vector<LeaderReadings> leaders;
    std::map<std::size_t, std::size_t> indexOfClass;
    for (const auto& member : MembersThatCanLead(scenario))
    {
        const auto [known, isNew] =
            indexOfClass.emplace(symmetry.ClassOf(marks, member, holder), leaders.size());
        if (isNew)
        {
            leaders.push_back({member});
        }
        else
        {
            leaders[known->second].equivalent.push_back(member);
        }
    }
    return leaders.empty() ? std::vector<LeaderReadings>(1) : leaders;
}

std::vector<RunResult>
RunEveryLeader(Scenario scenario, const Simulation& simulate, const FurtherMetrics& further)
{
    auto leaders = PossibleLeaders(scenario);
    std::vector<RunResult> runs;
    while (runs.size() < leaders.size())
    {
        scenario.leader = leaders[runs.size()].leader;
        auto run = simulate(scenario);
        if (scenario.transport == Scenario::AUTO_TRANSPORT &&
            run.facts.transport != scenario.FirstTransport())
        {
            scenario.transport = run.facts.transport;
            if (!runs.empty())
            {
                runs.clear();
                continue;
            }
        }
        runs.push_back(std::move(run));
    }
    if (runs.size() == 1)
    {
        return runs;
    }
    std::vector<std::size_t> order(runs.size());
    std::iota(order.begin(), order.end(), 0);
    for (const auto i : order)
    {
        leaders[i].metrics = MetricsOfRun(runs[i], further);
    }
    std::ranges::stable_sort(order, std::greater(), [&](auto i) { return Slowness(leaders[i]); });
    std::vector<RunResult> sorted;
    for (const auto i : order)
    {
        sorted.push_back(std::move(runs[i]));
        sorted.front().facts.leaders.push_back(leaders[i]);
        AddWarnings(sorted.back().facts, leaders[i].leader, sorted.front().facts);
    }
    return sorted;
}

Scenario
AsSingleRun(Scenario scenario, const RunFacts& facts)
{
    if (facts.conditions && !facts.conditions->leaderElected && !facts.emulation)
    {
        scenario.leader =
            (facts.leaders.empty() ? PossibleLeaders(scenario) : facts.leaders)[0].leader;
    }
    if (scenario.transport == Scenario::AUTO_TRANSPORT &&
        facts.transport != scenario.FirstTransport())
    {
        scenario.transport = facts.transport;
    }
    return scenario;
}

std::string
SingleRunOptions(const Scenario& scenario, const RunFacts& facts)
{
    const auto single = AsSingleRun(scenario, facts);
    return (single.leader == scenario.leader ? ""
                                             : " --set " + ShellWord("leader=" + single.leader)) +
           (single.transport == scenario.transport ? "" : " --set transport=" + single.transport);
}

fs::path
LeaderDirectory(const fs::path& directory, const std::string& leader)
{
    const bool fits = LEADER_DIRECTORY.size() + leader.size() <= NAME_MAX;
    return directory / (std::string(LEADER_DIRECTORY) + (fits ? leader : output::HashOf(leader)));
}

void
CheckSavingEveryLeader(const fs::path& directory, const Scenario& scenario)
{
    CheckSavingRun(directory, scenario);
    auto further = LeaderDirectoriesIn(directory);
    for (const auto& member : scenario.topology.members)
    {
        further.push_back(LeaderDirectory(directory, member));
    }
    for (const auto& each : further)
    {
        if (fs::exists(each))
        {
            CheckSavingRun(each, scenario);
        }
    }
}

void
SaveEveryLeader(const fs::path& directory,
                const Scenario& scenario,
                const std::vector<RunResult>& runs)
{
    SaveRun(directory, scenario, runs.front());
    for (const auto& earlier : LeaderDirectoriesIn(directory))
    {
        RemoveResults(earlier);
        ::rmdir(earlier.c_str()); // It stays if the user has put files there.
    }
    auto single = AsSingleRun(scenario, runs.front().facts);
    for (std::size_t i = 1; i < runs.size(); ++i)
    {
        single.leader = runs.front().facts.leaders[i].leader;
        SaveRun(LeaderDirectory(directory, single.leader), single, runs[i]);
    }
}

} // namespace etcdlab::study
