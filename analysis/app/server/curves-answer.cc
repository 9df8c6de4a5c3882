// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/curves-answer.h"

#include "analysis/app/server/compare-answers.h"
#include "analysis/app/server/request.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-verdict.h"
#include "analysis/study/sweep/plan-value.h"
#include "analysis/study/sweep/sweep-view.h"

namespace etcdlab::app
{

namespace
{

/// The side is a parameter without a name, so that sentences have only its values.
study::ReportedSweep
SweepOfCurves(const nlohmann::json& question)
{
    const auto values = FieldOf(question, "values", std::vector<std::string>());
    study::ReportedSweep sweep{.name = "",
                               .parameters = {"setting", "side"},
                               .metrics = {FieldOf(question, "metric", "")},
                               .points = {},
                               .paths = {FieldOf(question, "path", "")},
                               .names = {FieldOf(question, "setting", ""), ""}};
    for (const auto& side : AskedSides(question, 1, 2))
    {
        const auto name = FieldOf(side, "name", "");
        const auto results = FieldOf(side, "results", std::vector<std::vector<double>>());
        for (std::size_t i = 0; i < std::min(values.size(), results.size()); ++i)
        {
            if (!results[i].empty())
            {
                sweep.points.push_back(
                    {.values = {study::CellOf(study::ValueOfSetting(values[i])), name},
                     .ok = results[i].size(),
                     .metrics = {results[i]},
                     .texts = {values[i], name}});
            }
        }
    }
    return sweep;
}

std::optional<study::SweepComparison>
ComparisonOfSides(const study::ReportedSweep& sweep)
{
    if (sweep.points.empty())
    {
        return std::nullopt;
    }
    auto comparison = study::CompareSweep(sweep, {1, sweep.points.front().texts[1], {0}}, 0);
    return comparison.variants.empty() ? std::nullopt : std::optional(std::move(comparison));
}

} // namespace

nlohmann::ordered_json
CurvesAnswer(const nlohmann::json& question, PageWatch&)
{
    const auto sweep = SweepOfCurves(question);
    const auto comparison = ComparisonOfSides(sweep);
    const bool hasResult =
        comparison || (AskedSides(question, 1, 2).size() == 1 && !sweep.points.empty());
    const auto headline = hasResult ? report::SweepHeadline(sweep, {}, comparison)
                                    : Headline{"No value has results that can be compared."};
    auto crossovers = nlohmann::ordered_json::array();
    for (const auto& even :
         comparison ? comparison->variants.front().breakEvens : std::vector<study::BreakEven>())
    {
        crossovers.push_back({{"x", even.x * study::UnitOfParameter(sweep, 0).perCell},
                              {"y", even.y},
                              {"text", report::BreakEvenText(*comparison, even)},
                              {"before", even.isVariantBetterBefore ? "B" : "A"}});
    }
    return {{"sentence", headline.sentence}, {"why", headline.why}, {"crossovers", crossovers}};
}

} // namespace etcdlab::app
