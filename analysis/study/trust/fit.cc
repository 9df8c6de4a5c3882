// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/trust/fit.h"

#include "analysis/input/plan-reader.h"
#include "analysis/input/setting-step.h"
#include "analysis/results/numbers/text.h"
#include "analysis/stored/run-figures.h"
#include "model/base/units.h"

#include <boost/math/tools/toms748_solve.hpp>

#include <algorithm>
#include <cmath>
#include <map>

namespace etcdlab::study
{

namespace
{

FitStep
ReadStep(const PlanReader& reader)
{
    reader.Known({"scenario", "vary", "from", "to", "metric", "target", "tolerance"});
    FitStep step;
    step.scenario = reader.ScenarioFile("scenario");
    step.vary = reader.Text("vary");
    const auto range = ReadRangeEnds(reader, step.vary);
    step.kind = range.low.kind;
    step.low = range.low.number;
    step.high = range.high.number;
    step.metric = reader.Text("metric");
    if (!step.metric.starts_with('/'))
    {
        reader.Fail(
            "metric",
            Mismatch("a JSON pointer into summary.json, such as \"/latency_ms/put/all/mean\"",
                     Quoted(step.metric)));
    }
    reader.Quantity("metric", [](const std::string& text) { return FigurePath(text); });
    step.target = reader.Number("target");
    if (reader.Has("tolerance"))
    {
        step.tolerance = reader.Quantity("tolerance", ParseShare).value;
    }
    return step;
}

PlanValue
AcceptedValue(const FitStep& step, double value)
{
    const double multiple = SettingStep(step.vary);
    if (step.kind != PlanValue::Kind::DURATION)
    {
        return MakeQuantity(step.kind, value, multiple);
    }
    // MakeQuantity's whole microseconds are too coarse for a small tolerance.
    const double rounded =
        multiple > 0 ? std::round(value / multiple) * multiple : std::round(value);
    return {step.kind, rounded, Format(Duration(std::llround(rounded)))};
}

/// Whether the setting accepts no value between these two.
bool
AreConsecutive(const FitStep& step, double low, double high)
{
    const auto a = AcceptedValue(step, low);
    const auto b = AcceptedValue(step, high);
    const auto middle = AcceptedValue(step, (a.number + b.number) / 2);
    return middle == a || middle == b;
}

} // namespace

FitPlan
ReadFitPlan(std::string_view text, const std::string& label)
{
    const auto document = ParseDocument(text, label);
    const PlanReader root(document, "");
    root.Known({"description", "steps"});
    FitPlan plan;
    if (root.Has("description"))
    {
        plan.description = root.Text("description");
    }
    const auto& steps = root.Get("steps");
    if (!steps.is_array() || steps.empty())
    {
        root.Fail("steps", Mismatch("a list of at least one step", Found(steps)));
    }
    for (std::size_t i = 0; i < steps.size(); ++i)
    {
        plan.steps.push_back(ReadStep(PlanReader(document, Below("/steps", std::to_string(i)))));
    }
    return plan;
}

std::string
FitSetting(const FitStep& step, double value)
{
    return AcceptedValue(step, value).text;
}

FitResult
Fit(const FitStep& step, const std::function<double(double)>& metricAt)
{
    constexpr int MOST_RUNS = 40;
    FitResult best;
    std::map<double, double> metrics; // by value
    const auto error = [&](double wanted) {
        const double value = AcceptedValue(step, wanted).number;
        if (!metrics.contains(value))
        {
            const double metric = metrics[value] = metricAt(value);
            if (++best.runs == 1 ||
                std::abs(metric - step.target) < std::abs(best.metric - step.target))
            {
                best.value = value;
                best.metric = metric;
            }
        }
        return metrics[value] - step.target;
    };
    const auto closeEnough = [&] {
        return std::abs(best.metric - step.target) <= step.tolerance * std::abs(step.target);
    };
    const double atLow = error(step.low);
    const double atHigh = error(step.high);
    if (closeEnough())
    {
        best.isArbitrary =
            std::max(std::abs(atLow), std::abs(atHigh)) <= step.tolerance * std::abs(step.target);
        return best;
    }
    if (atLow * atHigh > 0)
    {
        throw FitError(step.vary + ": expected " + step.metric + " to reach " +
                       TrimmedNumber(step.target, 6) + " between " + FitSetting(step, step.low) +
                       " and " + FitSetting(step, step.high) + ", found " +
                       TrimmedNumber(atLow + step.target, 6) + " and " +
                       TrimmedNumber(atHigh + step.target, 6));
    }
    std::uintmax_t runs = MOST_RUNS;
    const auto [low, high] = boost::math::tools::toms748_solve(
        error,
        step.low,
        step.high,
        atLow,
        atHigh,
        [&](double a, double b) { return closeEnough() || AreConsecutive(step, a, b); },
        runs);
    // Other settings are so fine that a gap between consecutive values is a jump of the metric.
    constexpr double MILLISECOND = 1e6;
    const bool isCoarse = step.kind == PlanValue::Kind::DURATION
                              ? SettingStep(step.vary) >= MILLISECOND
                              : SettingStep(step.vary) > 0 ||
                                    step.kind == PlanValue::Kind::PACKETS ||
                                    step.kind == PlanValue::Kind::BYTE_SIZE;
    best.isNearest = !closeEnough() && isCoarse && AreConsecutive(step, low, high);
    if (!closeEnough() && !best.isNearest)
    {
        throw FitError(
            step.vary + ": " + std::to_string(best.runs) + " runs came no closer to " +
            TrimmedNumber(step.target, 6) + " than " + TrimmedNumber(best.metric, 6) + " at " +
            FitSetting(step, best.value) +
            ": the metric is noisy or jumps there. To accept this, raise the step's tolerance");
    }
    return best;
}

} // namespace etcdlab::study
