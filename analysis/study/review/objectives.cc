// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/objectives.h"

#include "analysis/output/text.h"
#include "helper/scenario/checks.h"
#include "model/base/contains.h"
#include "model/base/option-hint.h"
#include "model/base/regular-expression.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

/// Our own convention: layouts have different numbers of pairs, and rates are rough.
constexpr MetricThreshold A_TENTH{0, 0.1};

MetricInfo
SurvivalMetric(const std::string& name,
               const std::string& label,
               const std::string& unit,
               const std::string& advantage)
{
    return {.name = name,
            .label = label,
            .unit = unit,
            .path = name,
            .advantage = advantage,
            .least = A_TENTH,
            .moreIsBetter = true};
}

std::vector<MetricInfo>
LayoutMetrics()
{
    std::vector metrics = {
        SurvivalMetric(
            SINGLES_SURVIVED, "Single failures survived", "", "more single failures are survived"),
        SurvivalMetric(
            DOUBLES_SURVIVED, "Double failures survived", "%", "more double failures are survived"),
        MetricInfo{.name = DOWNTIME,
                   .label = "Downtime per year, API",
                   .unit = "min",
                   .path = DOWNTIME,
                   .advantage = "the API's expected downtime is shorter",
                   .least = A_TENTH},
        MetricInfo{.name = ETCD_DOWNTIME,
                   .label = "Downtime per year, etcd",
                   .unit = "min",
                   .path = ETCD_DOWNTIME,
                   .advantage = "etcd's expected downtime is shorter",
                   .least = A_TENTH}};
    for (const auto& name : FailureNames())
    {
        metrics.push_back(
            SurvivalMetric(name, "Survival of " + name, "%", name + " is survived more often"));
    }
    return metrics;
}

/// A number without a unit has that of the metric.
double
BoundIn(const MetricInfo& metric, const std::string& number, const std::string& unit)
{
    const auto time = [](const std::string& amount, const std::string& in) {
        return static_cast<double>(ParseDuration(amount + in).count());
    };
    if (unit.empty() || unit == metric.unit)
    {
        return std::stod(number);
    }
    if (!Contains({"ms", "s", "min"}, metric.unit))
    {
        throw InputError(fmt::format("expected {} for {}, found {}",
                                     metric.unit.empty() ? "no unit" : "the unit " + metric.unit,
                                     metric.name,
                                     Quoted(unit)));
    }
    try
    {
        return time(number, unit) / time("1", metric.unit);
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError(error.what());
    }
}

/// @throws InputError without a place
Objective
ParseObjective(const std::string& text)
{
    static const RegularExpression survival(R"(\s*survives?[\s=:]+(\S+)\s*)");
    static const RegularExpression bound(
        R"(\s*([\w.-]+)\s*(<=|>=|<|>|≤|≥)\s*((?:\d{0,15}\.)?\d{1,15})\s*([^\s\d.,]\S*)?\s*)");
    if (const auto match = survival.Match(text))
    {
        const auto& what = (*match)[1];
        auto known = FailureNames();
        known.insert(known.begin(), {"single", "double"});
        if (!Contains(known, what))
        {
            throw InputError(Unknown("failure", what, known));
        }
        return what == "single"
                   ? Objective{ReviewMetric(SINGLES_SURVIVED), FailureKind::SINGLES}
                   : Objective{ReviewMetric(what == "double" ? DOUBLES_SURVIVED : what), 100};
    }
    const auto match = bound.Match(text);
    if (!match)
    {
        throw InputError(
            R"(expected an objective such as "survive site-loss" or "outage_ms <= 1.5s", found )" +
            Quoted(text));
    }
    const auto& parts = *match;
    const auto metric = ReviewMetric(parts[1]);
    if (Contains({">=", ">", "≥"}, parts[2]) != metric.moreIsBetter)
    {
        throw InputError(fmt::format("expected {} for {}, found {}",
                                     metric.moreIsBetter ? ">=" : "<=",
                                     metric.name,
                                     parts[2]));
    }
    return {metric, BoundIn(metric, parts[3], parts[4]), parts[2].size() == 1};
}

void
CheckReviewKeys(const Scenario& scenario, const Document& document)
{
    for (std::size_t i = 0; i < scenario.objectives.size(); ++i)
    {
        try
        {
            ParseObjective(scenario.objectives[i]);
        }
        catch (const InputError& error)
        {
            document.Fail(Below("/objectives", std::to_string(i)), error.what());
        }
    }
    for (const auto& [name, rate] : scenario.failureRates)
    {
        const auto at = Below("/failure_rates", name);
        if (const auto known = FailureNames(FailureKind::SINGLES); !Contains(known, name))
        {
            document.Fail(at, Unknown("failure", name, known));
        }
        if (!rate.perYear || !rate.repair)
        {
            document.Fail(
                at, Mismatch("per_year and repair", rate.perYear ? "no repair" : "no per_year"));
        }
    }
}

const bool reviewKeysChecked = FurtherScenarioChecks().emplace_back(CheckReviewKeys) != nullptr;

/// Otherwise each node would count as a site, or each site as a region, and the objective would be met for
/// a layout that the user does not have.
void
CheckDeclared(const Objective& objective, const Scenario& scenario)
{
    const auto kind = std::ranges::find(FailureKinds(), objective.metric.name, &FailureKind::name);
    if (kind == FailureKinds().end())
    {
        return;
    }
    const auto& topology = scenario.topology;
    const auto has = [&kind](FailureKind::Id part) {
        return std::ranges::count(kind->parts, part) > 0;
    };
    const auto refuse = [&](const char* what) {
        throw InputError(
            scenario.name,
            fmt::format("an objective is about {0}, but no {1} is declared: add topology.{1}s",
                        kind->name,
                        what));
    };
    if (has(FailureKind::REGION_LOSS) && topology.regions.empty())
    {
        refuse("region");
    }
    if ((has(FailureKind::SITE_LOSS) || has(FailureKind::SITE_CUT)) && topology.sites.empty())
    {
        refuse("site");
    }
}

void
AddStrictest(std::vector<Objective>& all, const Objective& next)
{
    const auto same =
        std::ranges::find(all, next.metric.path, [](const auto& each) { return each.metric.path; });
    if (same == all.end())
    {
        all.push_back(next);
    }
    else if (same->IsMetBy({next.bound}))
    {
        *same = next;
    }
}

} // namespace

MetricInfo
ReviewMetric(const std::string& name)
{
    auto known = MetricTableNames();
    for (const auto& metric : LayoutMetrics())
    {
        if (known.emplace_back(metric.name) == name)
        {
            return metric;
        }
    }
    try
    {
        return MetricNamed(name);
    }
    catch (const InputError&)
    {
        throw InputError(Unknown("metric", name, known));
    }
}

bool
IsDowntime(const MetricInfo& metric)
{
    return metric.name == DOWNTIME || metric.name == ETCD_DOWNTIME;
}

bool
IsSurvival(const MetricInfo& metric)
{
    return metric.path == metric.name && !IsDowntime(metric);
}

std::map<std::string, Reading>
SurvivalReadings(const std::vector<SurvivalCount>& counts)
{
    const auto percent = [](SurvivalCount count) {
        return count.total == 0
                   ? 100
                   : 100 * static_cast<double>(count.survived) / static_cast<double>(count.total);
    };
    std::map<std::string, Reading> readings;
    SurvivalCount pairs;
    for (std::size_t kind = 0; kind < counts.size(); ++kind)
    {
        const auto [total, survived] = counts[kind];
        readings[FailureKinds()[kind].name].value = percent(counts[kind]);
        if (kind < FailureKind::SINGLES)
        {
            readings[SINGLES_SURVIVED].value += total == survived ? 1 : 0;
        }
        else
        {
            pairs = {pairs.total + total, pairs.survived + survived};
        }
    }
    readings[DOUBLES_SURVIVED].value = percent(pairs);
    return readings;
}

bool
Objective::IsMetBy(const Reading& reading) const
{
    return reading.IsBounded() &&
           (reading.value == bound ? !isStrict : (reading.value > bound) == metric.moreIsBetter);
}

std::vector<Objective>
ObjectivesOf(const std::vector<Scenario>& scenarios, const std::vector<std::string>& options)
{
    std::vector<Objective> all;
    std::set<std::string> replaced;
    for (const auto& text : options)
    {
        try
        {
            const auto objective = ParseObjective(text);
            AddStrictest(all, objective);
            replaced.insert(objective.metric.path);
        }
        catch (const InputError& error)
        {
            throw InputError(OptionHint("--objective", "objective"), error.what());
        }
    }
    for (const auto& scenario : scenarios)
    {
        for (const auto& text : scenario.objectives)
        {
            if (const auto objective = ParseObjective(text);
                !replaced.contains(objective.metric.path))
            {
                AddStrictest(all, objective);
            }
        }
    }
    for (const auto& scenario : scenarios)
    {
        for (const auto& objective : all)
        {
            CheckDeclared(objective, scenario);
        }
    }
    return all;
}

std::optional<Reading>
WorstReading(const std::vector<Reading>& readings, const MetricInfo& metric)
{
    if (readings.empty())
    {
        return std::nullopt;
    }
    return std::ranges::max(
        readings, {}, [&metric](const Reading& each) { return Badness(each, metric); });
}

} // namespace etcdlab::study
