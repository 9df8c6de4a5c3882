// SPDX-License-Identifier: GPL-2.0-only
// Plans of sweeps: which runs to make, and which results to keep.
#pragma once

#include "analysis/stored/run-figures.h"
#include "analysis/study/sweep/plan-value.h"

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::study
{

inline constexpr std::uint64_t MOST_REPLICATIONS = 100'000;

/// Something that varies between the points of a sweep.
struct SweepParameter
{
    std::string name;     //!< a scenario's path, or a variable of the plan, "$asymmetry"
    std::string column;   //!< its name in tables, "links_api_e1_rtt_ms"
    bool derived = false; //!< calculated from other parameters
    /// Whether it identifies a generated topology or, if it is derived, is a property of any topology.
    bool generated = false;

    bool IsProperty() const
    {
        return derived && generated;
    }
};

/// A figure that each run's row contains.
struct SweepMetric
{
    std::string name; //!< its column
    FigurePath path;
    bool counts = false; //!< how many values the quantile before it is of
};

/// The metric whose values a column counts: "put_p95_ms" for "put_p95_ms_requests". Else empty.
std::string CountedMetric(const std::string& column);

/// One combination of parameter values.
struct SweepPoint
{
    std::vector<std::optional<PlanValue>> values; //!< by parameter; empty: the scenario's own value
    std::vector<std::string> settings; //!< the point's changes to the scenario, as for --set
    /// The name of a scenario in SweepPlan::inputs that takes the place of the plan's; empty: none.
    std::string scenario = {};
    /// The JSON of a generated topology that takes the place of the scenario's; may be nullptr.
    std::shared_ptr<const std::string> topology = {};
};

/// A point has enough replications when the confidence interval of a metric's mean is this small.
struct StoppingRule
{
    std::string metric;              //!< its name
    std::optional<double> halfWidth; //!< the largest half of the interval, in the metric's unit
    double share = 0;                //!< else the same, as a share of the mean's absolute value
    double confidence = 0.95;
    /// The rule applies from this number of replications on. Few of them may be close together by
    /// chance. With 10 % noise and an interval of 3 %, 95 % intervals contain the truth in 93.7 %
    /// of sweeps that start at 10, and in 94.3 % that start at 20.
    std::uint64_t least = 20;

    /// Whether the interval of these values' mean is short enough.
    bool IsMet(const std::vector<double>& values) const;
};

/// Hashes of files: by the setting that names them ("" for the scenario), then by name as written.
using InputFiles = std::map<std::string, std::map<std::string, std::string>>;

struct SweepPlan
{
    std::string description;
    std::filesystem::path scenario;
    std::vector<SweepParameter> parameters;
    std::vector<SweepPoint> points;
    std::vector<SweepMetric> metrics;
    std::vector<std::string> keep;  //!< result files that the sweep's file keeps, by name
    std::uint64_t replications = 1; //!< for each point; with a stopping rule, the most
    std::optional<StoppingRule> until;
    bool commonRandomNumbers = true;
    std::uint64_t seed = 1;
    std::uint64_t timeLimit = 300;             //!< for a run, in seconds of wall-clock time
    std::uint64_t memoryLimit = 2'000'000'000; //!< for a run's data, in bytes
    std::uint64_t saltelliSamples = 0;         //!< 0: no Saltelli design
    /// Everything that decides on the points, their numbers and their seeds, as text.
    std::string design;
    std::string text = {}; //!< the plan as it was written
    /// Whether the file keeps a short form of each run's summary, for metrics that come later.
    bool keepsFigures = true;
    InputFiles files = {}; //!< See input-files.h.
    /// The "scenarios" and "tables" that its axes name. The design includes them, so that a sweep's
    /// file has its points without them.
    nlohmann::json inputs = nlohmann::json::object();
    /// Whether `scenario` is a file. Otherwise the axes have the topologies, and the rest is default.
    bool hasScenario = true;
    std::string compare = {}; //!< PARAMETER[=BASELINE], see sweep-comparison.h; empty: none

    /**
     * The seed of a run. With common random numbers, replication r has the same seed at every
     * point. Then differences between points come from parameters, not from chance. Seeds select
     * independent substreams of ns-3's generator.
     */
    std::uint64_t SeedOf(std::size_t point, std::uint64_t replication) const;

    /// The text to which a point's settings apply. @param base that of the plan's scenario
    std::string ScenarioText(const std::string& base, const SweepPoint& point) const;

    /// "leader=e2, links.api-e1.rtt=20ms"
    std::string DescribePoint(std::size_t point) const;
};

/**
 * Read a plan, in JSON or YAML, and compute its points. docs/reference/plans.md has the format.
 *
 * The points are all combinations of the axes' rows, without those for which `where` is false. The
 * last axis changes fastest, and within a grid the parameter whose name comes last. Parameters and
 * metrics stand in the order of the text. A setting with a variable is an expression (expression.h).
 * Paths are relative to the plan's directory.
 *
 * @param label the file's name, for messages
 * @param inputs see SweepPlan. Those that it lacks are read from their files
 * @throws InputError
 */
SweepPlan ReadSweepPlan(std::string_view text,
                        const std::string& label,
                        const nlohmann::json& inputs = nlohmann::json::object());

/// The labels of a `variants` axis in the order of the plan's text. Its points are in alphabetical order.
std::vector<std::string> WrittenVariants(const SweepPlan& plan, const std::string& variable);

/// Read `replications` and `until` into a plan that has its metrics. @throws InputError
void ReadReplications(const PlanReader& root, SweepPlan& plan);

} // namespace etcdlab::study
