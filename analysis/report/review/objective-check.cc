// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/objective-check.h"

#include "analysis/output/text.h"
#include "analysis/report/review/review-words.h"
#include "analysis/results/phases.h"
#include "analysis/study/metrics/verdict.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

struct CheckedValue
{
    std::optional<study::Reading> reading = {};
    std::optional<bool> isMet = {}; //!< Unset if it was not checked.
    bool mayBeChance = false;
};

study::Reading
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

/// Whether other seeds, or the leaders that they elect, could change the result. One seed of several
/// that misses the bound is a miss.
bool
MayBeChance(const study::Objective& objective, study::Reading worst, const study::Runs& runs)
{
    if (study::MayMissLeaders(runs, objective.metric.path) && std::isfinite(worst.leaderEffect))
    {
        worst.below += worst.leaderEffect;
        worst.above += worst.leaderEffect;
    }
    return (runs.size() == 1 || objective.IsMetBy(worst)) && objective.IsCloseTo(worst);
}

CheckedValue
CheckObjective(const study::Objective& objective, const study::Side& side, const study::Runs& runs)
{
    const auto& metric = objective.metric;
    const auto readings = study::IsSurvival(metric) && side.scenario
                              ? std::vector{SurvivalByRule(*side.scenario, metric)}
                              : study::ReadingsIn(runs, metric);
    const auto worst = study::WorstReading(readings, metric);
    const bool applies = study::IsOfHealthyCluster(metric) || HadFaults(side.seeds.front().facts);
    if (applies && metric.source == study::MetricSource::LATENCY && readings.size() < runs.size())
    {
        return {.isMet = false}; // The phase has no such request.
    }
    return worst && (applies || !objective.IsMetBy(*worst))
               ? CheckedValue{worst,
                              objective.IsMetBy(*worst),
                              MayBeChance(objective, *worst, runs)}
               : CheckedValue();
}

std::string
CheckedText(const study::Objective& objective, const CheckedValue& value)
{
    return !value.isMet ? "not checked"
                        : fmt::format("{}  {}{}",
                                      *value.isMet ? "pass" : "FAIL",
                                      value.reading ? ScoreText(objective.metric, *value.reading)
                                                    : "no such request was measured",
                                      value.mayBeChance                     ? " (may be chance)"
                                      : study::IsSurvival(objective.metric) ? " (quorum only)"
                                                                            : "");
}

} // namespace

ObjectiveCheck
CheckObjectives(const std::vector<study::Objective>& objectives,
                const std::vector<study::Side>& sides)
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
            const auto value = CheckObjective(objectives[i], sides[check.sides.size()], side.runs);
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
