// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/objective-check.h"

#include "analysis/output/text.h"
#include "analysis/report/review/review-words.h"
#include "analysis/results/phases.h"
#include "analysis/study/metrics/verdict.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

struct CheckedValue
{
    std::optional<Reading> reading = {};
    std::optional<bool> isMet = {}; //!< Unset if it was not checked.
    std::size_t runs = 0;           //!< If it is a percentile.
};

Reading
SurvivalByRule(const Scenario& scenario, const study::MetricInfo& metric)
{
    const study::LayoutFailures failures(scenario);
    std::vector<study::SurvivalCount> counts;
    for (const auto& kind : study::FailureKinds())
    {
        auto sets = failures.OfKind(kind);
        counts.push_back({sets.size(), std::erase_if(sets, [&failures](const auto& set) {
                              return failures.KeepsQuorum(set);
                          })});
    }
    return study::SurvivalReadings(counts).at(metric.path);
}

/// With the worst leader.
CheckedValue
CheckMetric(const study::Objective& objective,
            const study::Side& side,
            const study::Runs& runs,
            const study::Repeater& repeater)
{
    const auto& metric = objective.metric;
    std::vector<Reading> means;
    std::map<std::string, std::vector<Reading>> random;
    for (const auto& [leader, own] : study::RunsByLeader(runs))
    {
        const auto mean = study::MeanIn(own, metric);
        if (mean && mean->isRandom && mean->IsBounded() && side.scenario)
        {
            random[leader] = study::ReadingsIn(own, metric);
        }
        else if (mean)
        {
            means.push_back(*mean);
        }
    }
    const auto worst = study::WorstReading(means, metric);
    if (random.empty() || (worst && !objective.IsMetBy(*worst)))
    {
        return worst ? CheckedValue{worst, objective.IsMetBy(*worst)} : CheckedValue();
    }
    const auto percentile = study::RepeatWorstLeader(
        side.scenario.value(), random, objective, side.isStored ? study::Repeater() : repeater);
    if (!percentile.hasInterval && objective.IsMetBy(percentile.reading) && side.isStored)
    {
        return {};
    }
    means.push_back(percentile.reading);
    const auto shown = study::WorstReading(means, metric);
    return {shown, percentile.Meets(objective), shown == percentile.reading ? percentile.runs : 0};
}

CheckedValue
CheckObjective(const study::Objective& objective,
               const study::Side& side,
               const study::Runs& runs,
               const study::Repeater& repeater)
{
    const auto& metric = objective.metric;
    if (study::IsSurvival(metric) && side.scenario)
    {
        const auto survival = SurvivalByRule(*side.scenario, metric);
        return {survival, objective.IsMetBy(survival)};
    }
    const bool applies = study::IsOfHealthyCluster(metric) || HadFaults(side.seeds.front().facts);
    if (applies && metric.source == study::MetricSource::LATENCY &&
        study::ReadingsIn(runs, metric).size() < runs.size())
    {
        return {.isMet = false}; // The phase has no such request.
    }
    const auto value = CheckMetric(objective, side, runs, repeater);
    return applies || value.isMet == false ? value : CheckedValue();
}

std::string
CheckedText(const study::Objective& objective, const CheckedValue& value)
{
    return !value.isMet ? "not checked"
                        : fmt::format("{}  {}{}",
                                      *value.isMet ? "pass" : "FAIL",
                                      value.reading ? ScoreText(objective.metric, *value.reading)
                                                    : "no such request was measured",
                                      value.runs > 0 ? fmt::format(" (p90 of {} runs)", value.runs)
                                      : study::IsSurvival(objective.metric) ? " (quorum only)"
                                                                            : "");
}

} // namespace

ObjectiveCheck
CheckObjectives(const std::vector<study::Objective>& objectives,
                const std::vector<study::Side>& sides,
                const study::Repeater& repeater)
{
    if (objectives.empty() || sides.empty())
    {
        return {};
    }
    ObjectiveCheck check;
    Rows rows = {{"Objective", ""}};
    for (const auto& objective : objectives)
    {
        rows.push_back({objective.metric.label, ObjectiveText(objective)});
    }
    std::vector<std::string> good;
    bool anyUnchecked = false;
    bool anyMissed = false;
    for (const auto& side : study::ContendersOf(sides))
    {
        nlohmann::ordered_json json = {{"scenario", side.name}, {"meets", true}};
        rows[0].push_back(sides.size() > 1 ? side.name : "");
        for (std::size_t i = 0; i < objectives.size(); ++i)
        {
            const auto value =
                CheckObjective(objectives[i], sides[check.sides.size()], side.runs, repeater);
            rows[i + 1].push_back(CheckedText(objectives[i], value));
            auto& met = json["met"][objectives[i].metric.name];
            met = value.isMet ? nlohmann::ordered_json(*value.isMet) : nullptr;
            json["meets"] = json["meets"] && value.isMet.value_or(false);
            anyUnchecked |= !value.isMet;
            anyMissed |= value.isMet == false;
        }
        good.insert(good.end(), json["meets"] ? 1 : 0, side.name);
        check.sides.push_back(json);
    }
    check.isMet = !good.empty();
    const auto by = sides.size() > 1 ? " by " + SpokenList(good) : "";
    check.sentence = check.isMet ? "The objectives are met" + by + "."
                     : anyMissed ? "The objectives are not met."
                                 : "The objectives are not met, because some could not be checked.";
    check.table = Indented(ColumnsPart(
        rows,
        rows[0].size(),
        !anyUnchecked ? "" : "  `etcdlab review` checks the objectives in all failures.\n"));
    return check;
}

void
ObjectiveCheck::AddTo(Document& document) const
{
    document.headline.Add(sentence);
    document.Add({table});
}

void
ObjectiveCheck::AddTo(nlohmann::ordered_json& json) const
{
    if (!sides.is_null())
    {
        json["objectives"] = sides;
    }
}

} // namespace etcdlab::report
