// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/objective-check.h"

#include "analysis/output/text.h"
#include "analysis/report/review/review-words.h"
#include "analysis/study/review/checked-value.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

std::string
CheckedText(const study::Objective& objective, const study::CheckedValue& value)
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
