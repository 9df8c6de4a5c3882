// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/trust/observe.h"

#include "analysis/results/summary.h"
#include "analysis/study/batch/batch.h"
#include "helper/scenario/document-format.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/errors.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <tuple>
#include <utility>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

constexpr std::uint64_t ELECTION_SEEDS = 3;
constexpr Duration ELECTION_TIME = 300s;
constexpr std::uint64_t RUN_SEEDS = 5;
constexpr std::uint64_t MEDIAN_SEEDS = 21;
constexpr std::uint64_t RANGE_SEEDS = 20;

/// Sums up the values of one number, which are sorted.
using Statistic = nlohmann::json (*)(const std::vector<nlohmann::json>&);

nlohmann::json
MedianOf(const std::vector<nlohmann::json>& sorted)
{
    return sorted[sorted.size() / 2];
}

nlohmann::json
RangeOf(const std::vector<nlohmann::json>& sorted)
{
    return {{"min", sorted.front()}, {"max", sorted.back()}};
}

/// The statistic of each number that all these summaries have. The start of a list becomes an object, by index.
nlohmann::json
OfEachNumber(Statistic statistic, std::vector<nlohmann::json> all)
{
    if (std::ranges::all_of(all, &nlohmann::json::is_number))
    {
        std::sort(all.begin(), all.end());
        return statistic(all);
    }
    nlohmann::json result;
    constexpr std::size_t MOST_ITEMS = 10;
    for (auto& each : all)
    {
        const auto list = each.is_array() ? std::exchange(each, {}) : nlohmann::json();
        for (std::size_t i = 0; i < std::min(list.size(), MOST_ITEMS); ++i)
        {
            each[std::to_string(i)] = list[i];
        }
    }
    if (std::ranges::all_of(all, &nlohmann::json::is_object))
    {
        for (const auto& item : all.front().items())
        {
            std::vector<nlohmann::json> values;
            for (const auto& each : all)
            {
                values.push_back(each.value(item.key(), nlohmann::json()));
            }
            result[item.key()] = OfEachNumber(statistic, std::move(values));
        }
    }
    return result;
}

nlohmann::json
OverSeeds(Statistic statistic,
          const Scenario& scenario,
          std::uint64_t seeds,
          const Simulator& simulator)
{
    const auto summary = [&](std::size_t i) {
        auto seeded = scenario;
        seeded.seed += i;
        return SummaryJson(MakeSummary(simulator.run(seeded)));
    };
    if (seeds == 1)
    {
        return summary(0);
    }
    std::vector<nlohmann::json> summaries;
    RunBatch(seeds, {.jobs = DefaultJobs()}, summary, [&](std::size_t, const TaskOutcome& run) {
        run.ThrowFailure(scenario.name);
        summaries.emplace_back(run.value);
        return true;
    });
    return OfEachNumber(statistic, std::move(summaries));
}

nlohmann::json
InSeconds(std::vector<Duration> samples)
{
    const auto statistics = MakeStatistics(std::move(samples));
    return {{"min", statistics.min / 1000},
            {"p50", statistics.p50 / 1000},
            {"max", statistics.max / 1000}};
}

/// Whether this is the throughput of a scenario that sets its own rate, as those of `import` do.
bool
IsOfferedRate(const ReferenceFigure& figure)
{
    return figure.metric == "throughput_per_s" &&
           ReadScenarioFile(figure.run.scenario, figure.run.settings).workload.rate > 0;
}

} // namespace

Observatory::Observatory(std::uint64_t trials, Simulator simulator)
    : m_trials(trials),
      m_simulator(std::move(simulator))
{
}

Scenario
Observatory::Read(const Observation& observation) const
{
    auto scenario = ReadScenarioFile(observation.scenario.ends_with(".json") ||
                                             HasYamlExtension(observation.scenario)
                                         ? std::filesystem::path(observation.scenario)
                                         : ShippedDirectory() / (observation.scenario + ".json"),
                                     observation.settings);
    scenario.automatic.reset(); // values were fitted at the lengths that are written
    return scenario;
}

const nlohmann::json&
Observatory::Observe(const Observation& observation)
{
    if (observation.kind == "run")
    {
        return m_summaries.Get(Read(observation), [this](const Scenario& scenario) {
            return OverSeeds(MedianOf, scenario, std::min(m_trials, RUN_SEEDS), m_simulator);
        });
    }
    if (observation.kind == "median")
    {
        return m_medians.Get(Read(observation), [this](const Scenario& scenario) {
            return OverSeeds(MedianOf, scenario, MEDIAN_SEEDS, m_simulator);
        });
    }
    if (observation.kind == "range")
    {
        return m_ranges.Get(Read(observation), [this](const Scenario& scenario) {
            return OverSeeds(RangeOf, scenario, RANGE_SEEDS, m_simulator);
        });
    }
    if (observation.kind == "leader-loss")
    {
        return m_failovers.Get(Read(observation), [this](const Scenario& scenario) {
            std::vector<Duration> leader;
            std::vector<Duration> write;
            for (const auto& loss : LeaderLosses(scenario))
            {
                leader.push_back(loss.toLeader);
                write.push_back(loss.toWrite);
            }
            return nlohmann::json{{"to_leader_s", InSeconds(std::move(leader))},
                                  {"to_write_s", InSeconds(std::move(write))}};
        });
    }
    throw std::invalid_argument("unknown observation \"" + observation.kind +
                                "\": expected leader-loss, median, range or run");
}

const std::vector<LeaderLoss>&
Observatory::LeaderLosses(const Scenario& scenario)
{
    return m_losses.Get(scenario, [this](const Scenario& each) {
        std::vector<LeaderLoss> losses;
        RunBatch(
            m_trials,
            {.jobs = DefaultJobs(), .title = "simulating leader crashes"},
            [&](std::size_t trial) {
                const auto loss = m_simulator.killLeader(each, trial + 1);
                return nlohmann::ordered_json{
                    loss.toLeader.count(), loss.toWrite.count(), loss.firstTry};
            },
            [&](std::size_t, const TaskOutcome& run) {
                run.ThrowFailure(each.name);
                losses.push_back({Duration(run.value[0].get<Duration::rep>()),
                                  Duration(run.value[1].get<Duration::rep>()),
                                  run.value[2].get<bool>()});
                return true;
            });
        return losses;
    });
}

const std::vector<LeaderLoss>&
Observatory::LeaderLosses(const std::string& version)
{
    return LeaderLosses(Read({"leader-loss", "reference-lan", {"member.version=" + version}}));
}

std::vector<Leadership>
Observatory::Leaderships(const std::string& version, Duration rtt) const
{
    std::vector<Leadership> all;
    for (std::uint64_t seed = 1; seed <= ELECTION_SEEDS; ++seed)
    {
        all.push_back(m_simulator.watchLeadership(Read({"run",
                                                        "election-rtt",
                                                        {"member.version=" + version,
                                                         "default_link.rtt=" + Format(rtt),
                                                         "seed=" + std::to_string(seed)}}),
                                                  ELECTION_TIME));
    }
    return all;
}

double
MeasuredPair::Miss() const
{
    if (figure.IsRange() || std::isnan(compared.error))
    {
        return compared.met ? 0 : 1;
    }
    return std::abs(compared.error);
}

Observer
MeasuredCluster::Observed() const
{
    return [this](const Observation& each) -> const nlohmann::json& { return observed.at(each); };
}

std::vector<MeasuredPair>
MeasuredCluster::Pairs(const ReferenceGroup& group) const
{
    std::vector<MeasuredPair> pairs;
    for (const auto& figure : group.figures)
    {
        pairs.push_back({figure, CompareFigure(figure, Observed())});
    }
    return pairs;
}

std::vector<MeasuredPair>
MeasuredCluster::Ranked() const
{
    std::vector<MeasuredPair> all;
    for (const auto& group : reference.groups)
    {
        std::ranges::copy(Pairs(group), std::back_inserter(all));
    }
    std::ranges::stable_sort(all, {}, [](const MeasuredPair& pair) {
        const bool met = pair.compared.met;
        return std::tuple(met, met && !pair.figure.fitted.empty(), -pair.Miss());
    });
    return all;
}

MeasuredCluster
SimulateMeasured(const std::filesystem::path& path, const Simulator& simulator)
{
    MeasuredCluster cluster{ReadReference(path)};
    Observatory observatory(1, simulator);
    const auto observe = [&](Observation& run) {
        if (run.scenario.ends_with(".json") || HasYamlExtension(run.scenario)) // others are shipped
        {
            run.scenario = (path.parent_path() / run.scenario).string();
        }
        if (!run.scenario.empty())
        {
            cluster.observed.try_emplace(run, observatory.Observe(run));
        }
    };
    for (auto& group : cluster.reference.groups)
    {
        for (auto& figure : group.figures)
        {
            observe(figure.run);
            observe(figure.less);
            if (figure.fitted.empty() && IsOfferedRate(figure))
            {
                figure.fitted = "workload.rate";
            }
        }
    }
    try
    {
        if (cluster.Ranked().empty())
        {
            throw InputError(path.string(), Mismatch("a measured value", "none"));
        }
    }
    catch (const std::out_of_range& error)
    {
        throw InputError(path.string(),
                         std::string("expected a metric of summary.json, but ") + error.what());
    }
    return cluster;
}

} // namespace etcdlab::study
