// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/capacity-report.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/review/review-words.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/study/sweep/plan-value.h"

#include <algorithm>

namespace etcdlab::report
{
namespace
{

/// docs/explanation/validation-data.md has the measurements.
constexpr const char* VALIDATION =
    "Validation: published clusters saturated at 30 to 70 % of the rate of the default "
    "CPU, so calibrate a CPU bottleneck with `etcdlab import`. Saturation of a link has been "
    "checked against one measurement, and that of a disk or a flow-control window against none. "
    "The runs start their full load at once, and assume that the database never reaches its quota.";

constexpr const char* P99_METRIC = "request_p99_ms";

/// An objective can also be missed because of RTTs or slow fsyncs alone.
bool
HasBottleneck(const study::Capacity& capacity)
{
    return capacity.limit && (capacity.limit->IsOverloaded() || capacity.Bottleneck().share >= 0.5);
}

/// "mean write latency is at most 500 ms"
std::string
ObjectivesClause(const study::Capacity& capacity)
{
    return output::Join(capacity.objectives, " and ", [](const study::Objective& each) {
        const auto& metric = each.metric;
        const auto* bound = each.isStrict ? (metric.moreIsBetter ? "above" : "below")
                                          : (metric.moreIsBetter ? "at least" : "at most");
        return fmt::format("{} {} {}", metric.clause, bound, AmountText(metric, each.bound));
    });
}

/// "p99 request latency is 12 ms"
std::string
ReadingClause(const study::Objective& objective, const std::optional<Reading>& reading, bool isMet)
{
    const auto& metric = objective.metric;
    if (!reading)
    {
        return "the run has no " + metric.name;
    }
    const auto score = ScoreText(metric, *reading);
    if (!reading->IsBounded())
    {
        return fmt::format("{} has no bound ({})", metric.name, score);
    }
    const bool looksMet =
        !isMet && reading->value != objective.bound && score == AmountText(metric, objective.bound);
    const auto* beyond = metric.moreIsBetter ? "just below " : "just above ";
    return fmt::format("{} {}{}", metric.clause, looksMet ? beyond : "", score);
}

/// Why a value passes or fails: "it is overloaded", "p99 request latency is 12 ms".
std::string
TrialClause(const study::Capacity& capacity, const study::Trial& trial)
{
    if (!trial.sustained)
    {
        return trial.IsOverloaded() ? "it is overloaded" : trial.error;
    }
    std::vector<std::string> clauses;
    for (std::size_t i = 0; i < trial.checks.size(); ++i)
    {
        const auto& [reading, isMet, runs] = trial.checks[i];
        if (trial.Passes() || isMet != true)
        {
            clauses.push_back(ReadingClause(capacity.objectives[i], reading, isMet == true));
        }
    }
    return clauses.empty() ? "it keeps up" : SpokenList(clauses);
}

/// "500/s", "2000 workers", "delay_factor=1.5"
std::string
PlaceOf(const study::Capacity& capacity, const study::Trial& trial)
{
    return capacity.axis == study::Capacity::RATE ? trial.text
           : capacity.axis == study::Capacity::WORKERS
               ? SpokenCount(static_cast<std::uint64_t>(trial.value), "worker")
               : capacity.key + "=" + trial.text;
}

std::string
TrialSentence(const study::Capacity& capacity, const study::Trial& trial)
{
    return fmt::format("At {}, {}.", PlaceOf(capacity, trial), TrialClause(capacity, trial));
}

/// Empty unless another leader sustains clearly more.
std::string
LeadersOfCapacity(const study::Capacity& capacity)
{
    const auto& rates = capacity.byLeader;
    if (rates.empty() || rates.back().first <= rates.front().first * (1 + 2 * capacity.within))
    {
        return "";
    }
    return fmt::format("That is with {} as the leader, and it sustains {}/s if {} leads.",
                       rates.front().second,
                       ThreeDigits(rates.back().first),
                       rates.back().second);
}

/// The answer if some value passes.
std::string
LimitSentence(const study::Capacity& capacity)
{
    const auto& best = capacity.best.value();
    const auto& limit = capacity.limit;
    const auto objectives = ObjectivesClause(capacity);
    if (capacity.axis == study::Capacity::SETTING)
    {
        const auto range = !limit ? fmt::format("from {} to {}, the whole range that was tried",
                                                capacity.curve.front().text,
                                                best.text)
                                  : fmt::format("of at {} {}",
                                                limit->value > best.value ? "most" : "least",
                                                best.text);
        return fmt::format("In {}, {} with {} {}.",
                           capacity.scenario,
                           objectives.empty() ? "the cluster keeps up" : objectives,
                           capacity.key,
                           range);
    }
    const bool isTight =
        limit && limit->value <= std::max(best.value * (1 + capacity.within), best.value + 1);
    const bool isRate = capacity.axis == study::Capacity::RATE;
    return fmt::format("{} sustains {}{}{}{}.",
                       capacity.scenario,
                       isTight ? "" : "at least ",
                       isRate ? ThreeDigits(best.value) + " requests per second"
                              : PlaceOf(capacity, best),
                       isRate && capacity.apiServers > 1
                           ? fmt::format(" from {} API servers together", capacity.apiServers)
                           : "",
                       objectives.empty() ? "" : " while " + objectives);
}

/// What happens beyond the limit, and why.
std::string
BeyondSentence(const study::Capacity& capacity)
{
    const auto& limit = capacity.limit.value();
    const auto bottleneck = [&] { return BottleneckText(capacity.Bottleneck(), limit.leader); };
    if (limit.IsOverloaded())
    {
        return fmt::format("At {} it is overloaded, and the bottleneck is {}.",
                           PlaceOf(capacity, limit),
                           bottleneck());
    }
    return TrialSentence(capacity, limit) +
           (HasBottleneck(capacity) ? " The closest limit is then " + bottleneck() + "."
            : capacity.axis == study::Capacity::SETTING
                ? ""
                : " Even then, no CPU, link or disk bandwidth is close to saturation.");
}

Headline
CapacityHeadline(const study::Capacity& capacity)
{
    const auto& best = capacity.best;
    if (!best)
    {
        const auto objectives = ObjectivesClause(capacity);
        Headline headline{fmt::format(
            "{} {} at any {} that was tried. {}",
            capacity.scenario,
            objectives.empty() ? "does not keep up" : "does not meet the objectives",
            capacity.axis == study::Capacity::RATE ? "rate" : "value of " + capacity.key,
            BeyondSentence(capacity))};
        headline.Add(LeadersOfCapacity(capacity));
        return headline;
    }
    Headline headline{LimitSentence(capacity)};
    headline.Add(LeadersOfCapacity(capacity));
    headline.Add(
        capacity.hasWorstLeaders
            ? "That holds with every leader, and each value below is that of the worst one."
            : "");
    const bool isRate = capacity.axis == study::Capacity::RATE;
    if (!isRate && !capacity.IsMonotonic())
    {
        headline.Add("The result is not monotonic in this range, so that is only its first limit.");
    }
    headline.Add(isRate
                     ? fmt::format("In a run of {} at that rate, mean latency is {} and p99 is {}.",
                                   SpokenMs(1000 * best->seconds),
                                   SpokenMs(best->latency.mean),
                                   SpokenMs(best->latency.p99))
                     : TrialSentence(capacity, *best));
    if (capacity.limit)
    {
        headline.Add(BeyondSentence(capacity));
    }
    else if (capacity.axis == study::Capacity::WORKERS)
    {
        headline.Add("The busiest part is then " +
                     BottleneckText(capacity.Bottleneck(), best->leader) + ".");
    }
    else if (isRate)
    {
        headline.Add("The search ended before it found a rate that fails.");
    }
    if (isRate && capacity.limit && capacity.limit->IsOverloaded())
    {
        headline.Add("A longer run can saturate at a slightly lower rate, so leave a margin.");
    }
    return headline;
}

std::vector<Warning>
CapacityWarnings(const study::Capacity& capacity)
{
    std::vector<Warning> warnings;
    if (capacity.best && capacity.limit && !capacity.best->isLong)
    {
        warnings.push_back({"too-short",
                            "the search ended before it could confirm this rate in a long run, so "
                            "the capacity may be lower"});
    }
    for (const auto& point : {capacity.best, capacity.limit})
    {
        if (point && point->sustained && !point->settled)
        {
            warnings.push_back({"drift",
                                "latency had not settled at " + PlaceOf(capacity, *point) +
                                    ", so its mean and p99 are rough; `etcdlab run` gives "
                                    "confidence intervals"});
        }
    }
    // The other warnings of a run are about its length, which the search chose.
    std::ranges::copy_if((capacity.best ? capacity.best : capacity.limit)->warnings,
                         std::back_inserter(warnings),
                         [](const Warning& each) {
                             return each.code == "assumed-disk-tail" ||
                                    each.code == "lagging-member" || each.code == "needs-packets" ||
                                    each.code == "loss-limited" || each.code == "default-queue" ||
                                    each.code == "deep-queue-loss";
                         });
    if (!capacity.freeOfCharge.empty() && capacity.axis != study::Capacity::SETTING)
    {
        warnings.push_back({"ideal-resources",
                            IdealPartsClause(capacity.freeOfCharge) +
                                ", so a real cluster saturates "
                                "earlier (--set member.cpu=server --set member.disk=ssd)"});
    }
    return warnings;
}

Part
CurveChart(const study::Capacity& capacity)
{
    Chart chart{.title = "Latency against throughput",
                .x = "requests per second",
                .y = "ms",
                .series = {},
                .text = "The chart shows only the rates that the cluster sustained."};
    for (const auto& point : capacity.curve)
    {
        if (point.sustained)
        {
            chart.Series("mean").points.emplace_back(point.throughput, point.latency.mean);
            chart.Series("p99").points.emplace_back(point.throughput, point.latency.p99);
        }
    }
    return ChartPart(chart);
}

/// The first objective's metric over the setting.
Part
ObjectiveChart(const study::Capacity& capacity)
{
    if (capacity.objectives.empty())
    {
        return {};
    }
    const auto& objective = capacity.objectives.front();
    const auto column =
        study::ColumnName(capacity.key, study::ValueOfSetting(capacity.curve.back().text).kind);
    Chart chart{.title = objective.metric.label,
                .x = column,
                .y = objective.metric.unit,
                .series = {},
                .text = ""};
    for (const auto& trial : capacity.curve)
    {
        const auto reading = trial.sustained ? trial.checks.front().reading : std::nullopt;
        if (reading && reading->IsBounded())
        {
            const auto x = study::CellOf(study::ValueOfSetting(trial.text)).get<double>();
            chart.Series("worst leader").points.emplace_back(x, reading->value);
            chart.Series("objective").points.emplace_back(x, objective.bound);
        }
    }
    return ChartPart(chart);
}

std::string
BusiestCell(const Utilization& busiest)
{
    const auto& [resource, at, share] = busiest;
    return resource.empty() ? "-"
           : at.empty()     ? "disk or " + resource
                            : fmt::format("{} {} {} %", resource, at, FixedNumber(100 * share, 0));
}

const char*
StatusCell(const study::Trial& point)
{
    if (!point.sustained)
    {
        return point.IsOverloaded() ? "overloaded" : "requests fail";
    }
    if (!point.Passes())
    {
        return "misses objective";
    }
    return point.settled ? "" : "not settled";
}

Part
CurveTable(const study::Capacity& capacity)
{
    const bool isRate = capacity.axis == study::Capacity::RATE;
    Rows rows = {isRate ? std::vector<std::string>{"offered/s", "completed/s", "mean ms", "p99 ms"}
                        : std::vector{capacity.key}};
    const auto& objectives = capacity.objectives;
    for (const auto& objective : objectives)
    {
        rows[0].push_back(objective.metric.name);
    }
    rows[0].insert(rows[0].end(), {"busiest", ""});
    for (const auto& point : capacity.curve)
    {
        auto& row = rows.emplace_back(1, point.text);
        if (isRate)
        {
            row = {ThreeDigits(point.value),
                   ThreeDigits(point.throughput),
                   point.sustained ? ThreeDigits(point.latency.mean) : "-",
                   point.sustained ? ThreeDigits(point.latency.p99) : "-"};
        }
        for (std::size_t i = 0; i < objectives.size(); ++i)
        {
            const auto reading = point.sustained ? point.checks[i].reading : std::nullopt;
            row.push_back(reading ? ScoreText(objectives[i].metric, *reading) : "-");
        }
        row.insert(row.end(), {BusiestCell(point.busiest), StatusCell(point)});
    }
    return ColumnsPart(rows, 0);
}

nlohmann::ordered_json
UtilizationJson(const Utilization& utilization)
{
    return {{"resource", utilization.resource},
            {"at", utilization.at},
            {"utilization", utilization.share}};
}

} // namespace

Document
CapacityDocument(const study::Capacity& capacity, const std::string& assumptions)
{
    const bool isRate = capacity.axis == study::Capacity::RATE;
    return {
        .headline = CapacityHeadline(capacity),
        .warnings = {WarningLines(CapacityWarnings(capacity))},
        .parts = {isRate ? CurveChart(capacity) : ObjectiveChart(capacity), CurveTable(capacity)},
        .foot = fmt::format("Assumed: {}\n{}", assumptions, isRate ? VALIDATION : ""),
        .about = capacity.scenario + ", capacity"};
}

nlohmann::ordered_json
CapacityJson(const study::Capacity& capacity)
{
    using Json = nlohmann::ordered_json;
    const auto rateOf = [&capacity](const std::optional<study::Trial>& trial) {
        return trial && capacity.axis == study::Capacity::RATE ? Json(trial->value) : Json();
    };
    const auto valueOf = [](const std::optional<study::Trial>& trial) {
        return trial ? Json(study::CellOf(study::ValueOfSetting(trial->text))) : Json();
    };
    auto curve = Json::array();
    for (const auto& point : capacity.curve)
    {
        auto metrics = Json::object();
        for (std::size_t i = 0; i < point.checks.size(); ++i)
        {
            const auto& reading = point.checks[i].reading;
            metrics[capacity.objectives[i].metric.name] =
                reading && reading->IsBounded() ? Json(SixDecimals(reading->value)) : Json();
        }
        curve.push_back({{"value", valueOf(point)},
                         {"metrics", metrics},
                         {"offered_per_s", rateOf(point)},
                         {"throughput_per_s", SixDecimals(point.throughput)},
                         {"mean_ms", SixDecimals(point.latency.mean)},
                         {"p99_ms", SixDecimals(point.latency.p99)},
                         {"sustained", point.sustained},
                         {"meets_target", point.Passes()},
                         {"settled", point.settled},
                         {"busiest", UtilizationJson(point.busiest)}});
    }
    auto warnings = Json::array();
    for (const auto& [code, message] : CapacityWarnings(capacity))
    {
        warnings.push_back({{"code", code}, {"message", message}});
    }
    auto byLeader = Json::object();
    for (const auto& [rate, leader] : capacity.byLeader)
    {
        byLeader[leader] = rate;
    }
    auto objectives = Json::object();
    for (const auto& objective : capacity.objectives)
    {
        objectives[objective.metric.name] = objective.bound;
    }
    return {
        {"scenario", capacity.scenario},
        {"answer", CapacityHeadline(capacity).sentence},
        {"key", capacity.key},
        {"objectives", objectives},
        {"passes_at", valueOf(capacity.best)},
        {"fails_at", valueOf(capacity.limit)},
        {"monotonic", capacity.IsMonotonic()},
        {"target_p99_ms", objectives.value(P99_METRIC, Json())},
        {"capacity_per_s", rateOf(capacity.best)},
        {"limit_per_s", rateOf(capacity.limit)},
        {"bottleneck", HasBottleneck(capacity) ? UtilizationJson(capacity.Bottleneck()) : Json()},
        {"capacity_by_leader", byLeader},
        {"transport", capacity.transport},
        {"free_of_charge", capacity.freeOfCharge},
        {"warnings", warnings},
        {"curve", curve}};
}

} // namespace etcdlab::report
