// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-json.h"

#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-verdict.h"
#include "analysis/results/numbers/statistics.h"

namespace etcdlab::report
{

namespace
{

nlohmann::ordered_json
SweepPointJson(const study::ReportedSweep& sweep, const study::ReportedPoint& point)
{
    using Ordered = nlohmann::ordered_json;
    Ordered json = {{"point", point.number.value_or(0)},
                    {"parameters", Ordered::object()},
                    {"runs", point.ok},
                    {"failed_runs", point.failed}};
    for (std::size_t i = 0; i < sweep.parameters.size(); ++i)
    {
        json["parameters"][sweep.parameters[i]] = point.values[i];
    }
    for (std::size_t i = 0; i < sweep.metrics.size(); ++i)
    {
        const auto [count, mean, halfWidth] = study::MetricAt(point, i);
        const auto number = [](bool exists, double value) {
            return exists ? Ordered(SixDecimals(value)) : Ordered();
        };
        json["metrics"][sweep.metrics[i]] = {
            {"mean", number(count > 0, mean)},
            {"low", number(count > 1, mean - halfWidth)},
            {"high", number(count > 1, mean + halfWidth)},
            {"runs", count},
            {"lasting_runs", point.lasting.contains(i) ? point.lasting.at(i) : 0}};
    }
    return json;
}

} // namespace

nlohmann::ordered_json
SweepJson(const study::ReportedSweep& sweep,
          const Headline& headline,
          const std::optional<study::SweepComparison>& comparison)
{
    nlohmann::ordered_json json = {
        {"answer", headline.sentence},
        {"comparison", comparison ? VerdictJson(*comparison) : nullptr},
        {"warnings", SweepWarningsJson(SweepCaveats(sweep), WarningsOfRuns(sweep))},
        {"points", nlohmann::ordered_json::array()}};
    for (const auto& point : sweep.points)
    {
        json["points"].push_back(SweepPointJson(sweep, point));
    }
    return json;
}

} // namespace etcdlab::report
