// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/plan.h"

#include "analysis/input/plan-reader.h"
#include "analysis/output/text.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/study/metrics/metric-table.h"
#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/points.h"
#include "analysis/study/sweep/topology-axes.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/units.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

/// The end of the names of columns that count.
const std::string COUNTS = "_requests";

/// The keys of the object at a place of the plan, in the order of the text; of a list, its objects'.
std::vector<std::string>
WrittenKeys(const ParsedDocument& plan, const std::string& pointer)
{
    if (const auto found = plan.keyOrder.find(pointer); found != plan.keyOrder.end())
    {
        return found->second;
    }
    std::vector<std::string> keys;
    for (std::size_t i = 0; plan.document.places.contains(Below(pointer, std::to_string(i))); ++i)
    {
        const auto own = WrittenKeys(plan, Below(pointer, std::to_string(i)));
        keys.insert(keys.end(), own.begin(), own.end());
    }
    return keys;
}

std::vector<std::string>
WrittenParameters(const ParsedDocument& plan)
{
    std::vector<std::string> names;
    const auto add = [&](const std::string& pointer) {
        std::ranges::copy(WrittenKeys(plan, pointer), std::back_inserter(names));
    };
    for (std::size_t i = 0; i < plan.document.value.at("axes").size(); ++i)
    {
        const auto axis = Below("/axes", std::to_string(i));
        for (const auto& key : WrittenKeys(plan, axis))
        {
            add(Below(axis, key));
            if (Contains(TopologyAxes(), key))
            {
                std::ranges::copy(TopologyParameters(), std::back_inserter(names));
            }
        }
    }
    add("/derived");
    return names;
}

/// @throws std::invalid_argument
FigurePath
PathOfMetric(const std::string& nameOrPath)
try
{
    return FigurePath(nameOrPath.find('/') == std::string::npos ? MetricNamed(nameOrPath).path
                                                                : nameOrPath);
}
catch (const InputError& error)
{
    throw std::invalid_argument(error.what());
}

/// Columns with their paths: from a list of metrics, or from an object that names the columns.
std::vector<SweepMetric>
WrittenMetrics(const PlanReader& root, const ParsedDocument& plan)
{
    std::vector<SweepMetric> metrics;
    if (const auto& list = root.Get("metrics"); list.is_array())
    {
        for (const auto& each : list)
        {
            try
            {
                const auto name = each.is_string() ? each.get<std::string>() : EncodeJson(each);
                metrics.push_back({ColumnName(name, PlanValue::Kind::NUMBER),
                                   FigurePath(MetricNamed(name).path)});
            }
            catch (const InputError& error)
            {
                plan.document.Fail(Below("/metrics", std::to_string(metrics.size())), error.what());
            }
        }
        return metrics;
    }
    const auto reader = root.Object("metrics");
    for (const auto& name : WrittenKeys(plan, "/metrics"))
    {
        if (name != ColumnName(name, PlanValue::Kind::NUMBER))
        {
            reader.Fail(name, Mismatch("a name of letters, digits and \"_\"", Quoted(name)));
        }
        if (Contains(RunColumns(), name))
        {
            reader.Fail(name, Quoted(name) + " is a column that every table has");
        }
        metrics.push_back({name, reader.Quantity(name, PathOfMetric)});
    }
    return metrics;
}

std::vector<SweepMetric>
ReadMetrics(const PlanReader& root, const ParsedDocument& plan)
{
    const auto written = WrittenMetrics(root, plan);
    std::vector<SweepMetric> metrics;
    auto taken = RunColumns();
    for (const auto& [name, path, counts] : written)
    {
        const auto column = TakeColumn(name, taken);
        metrics.push_back({column, path});
        if (!path.Quantile().empty() &&
            std::ranges::count(written, column + COUNTS, &SweepMetric::name) == 0)
        {
            metrics.push_back({TakeColumn(column + COUNTS, taken), path.Count(), true});
        }
    }
    if (metrics.empty())
    {
        root.Fail("metrics", Mismatch("at least one metric", "none"));
    }
    return metrics;
}

/// The result files that `keep` names, as "requests.csv".
std::vector<std::string>
ReadKept(const PlanReader& root)
{
    static const std::vector<std::string> FILES = {
        "summary", "requests", "members", "etcd-requests", "api-requests", "pods"};
    const auto& list = root.Get("keep");
    if (!list.is_array())
    {
        root.Fail("keep", Mismatch("a list, as [\"requests\"]", Found(list)));
    }
    std::vector<std::string> kept;
    for (const auto& each : list)
    {
        if (!each.is_string())
        {
            root.Fail("keep", Mismatch("the name of a result file", Found(each)));
        }
        const auto name = each.get<std::string>();
        if (std::find(FILES.begin(), FILES.end(), name) == FILES.end())
        {
            root.Fail("keep", Unknown("result file", name, FILES));
        }
        kept.push_back(name + (name == "summary" ? ".json" : ".csv"));
    }
    return kept;
}

StoppingRule
ReadUntil(const PlanReader& reader, const SweepPlan& plan)
{
    reader.Known({"metric", "within", "confidence", "at_least"});
    StoppingRule rule;
    rule.metric = reader.Text("metric");
    std::vector<std::string> names;
    for (const auto& metric : plan.metrics)
    {
        names.push_back(metric.name);
    }
    if (!Contains(names, rule.metric))
    {
        reader.Fail("metric", Unknown("metric", rule.metric, names));
    }
    if (reader.Get("within").is_number())
    {
        rule.halfWidth = reader.Number("within");
    }
    else
    {
        rule.share = reader.Quantity("within", ParseShare).value;
    }
    if (!(rule.halfWidth.value_or(rule.share) > 0))
    {
        reader.Fail("within", Mismatch("more than 0", Found(reader.Get("within"))));
    }
    if (reader.Has("confidence"))
    {
        rule.confidence = reader.Number("confidence");
        if (!(rule.confidence > 0 && rule.confidence < 1))
        {
            reader.Fail("confidence",
                        Mismatch("a number between 0 and 1", Found(reader.Get("confidence"))));
        }
    }
    if (reader.Has("at_least"))
    {
        rule.least = reader.Count("at_least", 2, plan.replications);
    }
    rule.least = std::min(rule.least, plan.replications);
    return rule;
}

void
ReadLimits(const PlanReader& reader, SweepPlan& plan)
{
    reader.Known({"time", "memory"});
    if (reader.Has("time"))
    {
        const auto limit = reader.Quantity("time", ParseDuration);
        if (limit < std::chrono::seconds(1) || limit > std::chrono::hours(24 * 30) ||
            limit % std::chrono::seconds(1) != limit.zero())
        {
            reader.Fail("time",
                        Mismatch("whole seconds, from 1s to 720h", Found(reader.Get("time"))));
        }
        plan.timeLimit = static_cast<std::uint64_t>(
            std::chrono::duration_cast<std::chrono::seconds>(limit).count());
    }
    if (reader.Has("memory"))
    {
        plan.memoryLimit = reader.Quantity("memory", ParseByteSize).bytes;
        if (plan.memoryLimit == 0)
        {
            reader.Fail("memory", Mismatch("more than 0", Found(reader.Get("memory"))));
        }
    }
}

/// Refuse a seed among the settings of a point: each run has another one.
void
CheckSeeds(const PlanReader& root, const SweepPlan& plan)
{
    for (const auto& point : plan.points)
    {
        for (const auto& setting : point.settings)
        {
            if (setting.starts_with("seed=") || setting.starts_with("/seed="))
            {
                root.Fail("",
                          Mismatch("the first replication's seed in the plan's own \"seed\"",
                                   "the setting " + Quoted(setting)));
            }
        }
    }
}

/// A percentile beyond those of every run needs longer ones. As a setting, it is part of each run's command.
void
AddPercentileSetting(const std::vector<SweepMetric>& metrics, Json& plan)
{
    std::string highest = "p99";
    for (const auto& metric : metrics)
    {
        const auto name = metric.path.Quantile();
        if (const auto share = QuantileShare(name); share > QuantileShare(highest) && share < 1)
        {
            highest = name;
        }
    }
    if (highest != "p99" && plan.value("settings", Json::object()).is_object())
    {
        plan["settings"].emplace("percentile", highest.substr(1) + "%");
    }
}

/// The part of a plan that decides on the runs' numbers. The rest may change between sessions.
std::string
DesignText(Json plan, const Json& inputs)
{
    for (const char* key : {"$schema",
                            "description",
                            "scenario",
                            "replications",
                            "until",
                            "limits",
                            "metrics",
                            "compare",
                            "keep"})
    {
        plan.erase(key);
    }
    if (!inputs.empty())
    {
        plan["inputs"] = inputs;
    }
    return EncodeJson(plan);
}

} // namespace

void
ReadReplications(const PlanReader& root, SweepPlan& plan)
{
    plan.replications =
        root.Has("replications") ? root.Count("replications", 1, MOST_REPLICATIONS) : 1;
    if (root.Has("until"))
    {
        plan.until = ReadUntil(root.Object("until"), plan);
    }
}

SweepPlan
ReadSweepPlan(std::string_view text, const std::string& label, const Json& inputs)
{
    auto written = ParsePlan(text, label);
    auto& document = written.document;
    const PlanReader root(document, "");
    root.Known({"$schema",
                "description",
                "scenario",
                "settings",
                "axes",
                "derived",
                "where",
                "metrics",
                "compare",
                "keep",
                "replications",
                "until",
                "common_random_numbers",
                "seed",
                "limits"});
    SweepPlan plan;
    plan.description = root.Has("description") ? root.Text("description") : "";
    plan.inputs = inputs;
    plan.hasScenario = root.Has("scenario");
    plan.scenario = plan.hasScenario ? root.ScenarioFile("scenario")
                                     : std::filesystem::path(label).replace_filename("topology");
    plan.compare = root.Has("compare") ? root.Text("compare") : "";
    // A sweep's file keeps the text without its name, so the text itself must show its format.
    plan.text = (written.isYaml && !IsYaml(text) ? "---\n" : "") + std::string(text);
    plan.metrics = ReadMetrics(root, written);
    plan.keep = root.Has("keep") ? ReadKept(root) : std::vector<std::string>{};
    plan.keepsFigures =
        !root.Has("keep") || (!plan.keep.empty() && !Contains(plan.keep, "summary.json"));
    ReadReplications(root, plan);
    if (root.Has("limits"))
    {
        ReadLimits(root.Object("limits"), plan);
    }
    AddPercentileSetting(plan.metrics, document.value);
    MakePoints(root, plan);
    const auto needsScenario = [](const SweepPoint& point) {
        return point.scenario.empty() && !point.topology;
    };
    if (std::ranges::any_of(plan.points, needsScenario))
    {
        root.Get("scenario"); // fails if it is missing
    }
    CheckSeeds(root, plan);
    if (plan.saltelliSamples == 0) // its points follow the order of the names
    {
        OrderParameters(plan, &SweepParameter::name, WrittenParameters(written));
    }
    plan.design = DesignText(document.value, plan.inputs);
    return plan;
}

std::vector<std::string>
WrittenVariants(const SweepPlan& plan, const std::string& variable)
{
    const auto written = ParsePlan(plan.text, "plan");
    const auto found = std::ranges::find_if(written.keyOrder, [&variable](const auto& object) {
        return object.first.ends_with(Below("/variants", variable));
    });
    return found == written.keyOrder.end() ? std::vector<std::string>() : found->second;
}

std::string
CountedMetric(const std::string& column)
{
    return column.ends_with(COUNTS) ? column.substr(0, column.size() - COUNTS.size()) : "";
}

std::uint64_t
SweepPlan::SeedOf(std::size_t point, std::uint64_t replication) const
{
    constexpr std::uint64_t STRIDE = 1'000'000; // more than the replications of a point
    return seed + replication + (commonRandomNumbers ? 0 : STRIDE * point);
}

std::string
SweepPlan::ScenarioText(const std::string& base, const SweepPoint& point) const
{
    const auto own = point.scenario.empty()
                         ? base
                         : EncodeJson(inputs.at("scenarios").at(point.scenario).at("scenario"));
    return point.topology ? WithTopology(own, *point.topology) : own;
}

std::string
SweepPlan::DescribePoint(std::size_t point) const
{
    std::vector<std::string> words;
    for (std::size_t i = 0; i < parameters.size(); ++i)
    {
        if (const auto& value = points[point].values[i]; value && !parameters[i].IsProperty())
        {
            words.push_back(parameters[i].name + "=" + value->text);
        }
    }
    return words.empty() ? "the scenario as it is" : output::Join(words, ", ");
}

} // namespace etcdlab::study
