// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/cdf-plot.h"

#include "analysis/output/text.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/study/sweep/plot-axes.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>
#include <set>

namespace etcdlab::study
{

namespace
{

/// The values of one line.
struct CdfSample
{
    output::PlotRow row;
    std::string operation;
    std::vector<double> values;
};

CdfSample&
SampleFor(std::vector<CdfSample>& samples, const output::PlotRow& row, const std::string& operation)
{
    const auto found = std::ranges::find_if(samples, [&](const CdfSample& each) {
        return each.row.parameters == row.parameters && each.operation == operation;
    });
    return found != samples.end() ? *found : samples.emplace_back(CdfSample{row, operation, {}});
}

std::vector<CdfSample>
MetricSamples(const ReportedSweep& sweep, const PlotAxes& axes, std::size_t metric)
{
    std::vector<CdfSample> samples;
    for (const auto& point : sweep.points)
    {
        if (const auto& values = point.metrics[metric]; !values.empty())
        {
            auto& sample = SampleFor(samples, RowOfPoint(sweep, point, axes), "");
            sample.values.insert(sample.values.end(), values.begin(), values.end());
            sample.row.runs += values.size();
        }
    }
    return samples;
}

/// Collects the latencies of runs, and counts what a CDF of them omits.
struct LatencySamples
{
    std::set<std::string> only;
    std::vector<CdfSample> samples = {};
    std::set<std::string> operations = {};
    std::size_t runs = 0;
    std::uint64_t requests = 0;
    std::uint64_t failed = 0;

    void AddRun(const output::PlotRow& row, const std::vector<RequestRecord>& records)
    {
        ++runs;
        std::map<std::string, std::vector<double>> latencies;
        for (const auto& request : records)
        {
            operations.insert(request.operation);
            if (request.warmup || (!only.empty() && !only.contains(request.operation)))
            {
                continue;
            }
            ++requests;
            if (Succeeded(&request))
            {
                latencies[request.operation].push_back(LatencyMs(&request));
            }
            else
            {
                ++failed;
            }
        }
        for (const auto& [operation, values] : latencies)
        {
            auto& sample = SampleFor(samples, row, operation);
            sample.values.insert(sample.values.end(), values.begin(), values.end());
            sample.row.requests += values.size();
            ++sample.row.runs;
        }
    }
};

std::vector<CdfSample>
RequestSamples(const ReportedSweep& sweep,
               const PlotAxes& axes,
               const KeptRequests& requests,
               const std::set<std::string>& operations,
               output::SweepPlot& figure)
{
    LatencySamples all{operations};
    std::size_t runs = 0;
    for (const auto& point : sweep.points)
    {
        runs += point.ok;
        const auto row = RowOfPoint(sweep, point, axes);
        requests(point.number.value_or(0), [&](const auto& records) { all.AddRun(row, records); });
    }
    if (all.runs == 0 && runs > 0)
    {
        throw InputError(
            "a CDF of latency needs the requests, which this sweep did not keep. Run it "
            "with another --out, and with `keep: [requests]` in the plan or --keep requests");
    }
    for (const auto& operation : operations)
    {
        if (!all.operations.contains(operation))
        {
            throw InputError(
                Unknown("operation", operation, {all.operations.begin(), all.operations.end()}));
        }
    }
    if (all.runs < runs)
    {
        figure.warnings.push_back(
            fmt::format("Only {} of {} kept their requests.", all.runs, SpokenCount(runs, "run")));
        figure.caveats.push_back(fmt::format("{} of {}", all.runs, SpokenCount(runs, "run")));
    }
    if (all.failed > 0)
    {
        const auto failed =
            fmt::format("{} of {} failed", all.failed, SpokenCount(all.requests, "request"));
        figure.warnings.push_back(failed + ". The CDFs cover only those that succeeded.");
        figure.caveats.push_back(failed);
    }
    for (auto& sample : all.samples)
    {
        sample.row.parameters["operation"] = sample.operation;
        if (operations.size() != 1 && all.operations.size() > 1)
        {
            sample.row.line += (sample.row.line.empty() ? "" : ", ") + sample.operation;
            sample.row.factors.push_back(sample.operation);
        }
    }
    return all.samples;
}

void
AddSteps(CdfSample& sample, std::vector<output::PlotRow>& rows)
{
    constexpr std::size_t STEPS = 1000;
    constexpr std::size_t TAIL_STEPS = 20; // a step is at most 5 % of what lies above it
    auto& values = sample.values;
    std::ranges::sort(values);
    const auto all = values.size();
    for (std::size_t count = 1, shown = 0; count <= all; ++count)
    {
        const auto step = count - shown;
        const bool isLastOfEquals = count == all || values[count] > values[count - 1];
        if (isLastOfEquals &&
            (shown == 0 || step * STEPS >= all || step * TAIL_STEPS >= all - shown))
        {
            shown = count;
            auto& row = rows.emplace_back(sample.row);
            row.x = ValueText(values[count - 1]);
            row.mean = row.low = row.high = static_cast<double>(count) / static_cast<double>(all);
        }
    }
}

} // namespace

void
AddCdfs(const ReportedSweep& sweep,
        const KeptRequests& requests,
        const std::set<std::string>& operations,
        output::SweepPlot& figure)
{
    auto& choice = figure.choice;
    const bool isLatency = choice.metrics.empty();
    choice.x = isLatency ? "latency_ms" : choice.cdf;
    const auto axes = ChooseAxes(sweep, choice, "");
    auto samples = isLatency ? RequestSamples(sweep, axes, requests, operations, figure)
                             : MetricSamples(sweep, axes, FindMetric(sweep, choice.cdf));
    if (samples.empty())
    {
        return;
    }
    for (auto& sample : samples)
    {
        sample.row.metric = choice.x;
        AddSteps(sample, figure.rows);
    }
    const auto [least, most] = std::ranges::minmax_element(
        samples, {}, [](const auto& each) { return each.values.size(); });
    figure.summary = fmt::format(
        "Each CDF covers {} {}.",
        output::SpanText(std::to_string(least->values.size()), std::to_string(most->values.size())),
        isLatency                  ? "successful requests"
        : most->values.size() == 1 ? "run"
                                   : "runs");
    if (!isLatency && most->values.size() == 1)
    {
        figure.warnings.emplace_back(
            "A CDF of a metric needs many replications, and this sweep has one. For the latency of "
            "single requests, use --cdf latency.");
    }
}

void
AddComparisonCdfs(const SweepComparison& comparison, output::SweepPlot& figure)
{
    const auto& sweep = comparison.sweep;
    auto& choice = figure.choice;
    choice.x = choice.cdf;
    PlotAxes axes{.free = FreeParameters(sweep), .lines = {comparison.compared.parameter}};
    for (const auto& name : choice.panels)
    {
        axes.panels.push_back(FindParameter(sweep, name));
    }
    const bool isRatio = choice.baseline.value().isRatio;
    std::vector<CdfSample> samples;
    std::size_t points = 0;
    std::size_t shown = 0;
    for (const auto& variant : comparison.variants)
    {
        for (const auto& pair : variant.pairs)
        {
            ++points;
            const auto& value = isRatio ? pair.ratio : pair.difference;
            if (value.count == 0)
            {
                continue;
            }
            ++shown;
            auto row = RowOfPoint(sweep, *pair.variant, axes);
            row.metric = choice.x;
            const auto add = [&](const std::vector<double>& values) {
                auto& sample = SampleFor(samples, row, "");
                sample.values.insert(sample.values.end(), values.begin(), values.end());
                sample.row.runs += value.count;
            };
            const auto& first = variant.pairs.front();
            const bool hasLeaders =
                isRatio && comparison.variants.size() == 1 && !first.ratiosByLeader.empty();
            if (hasLeaders)
            {
                row.line = "mean over the leaders";
                row.parameters["leaders"] = "mean";
            }
            add({value.estimate});
            if (hasLeaders && !pair.ratiosByLeader.empty())
            {
                row.line = "each leader";
                row.parameters["leaders"] = "each";
                add(pair.ratiosByLeader);
            }
        }
    }
    for (auto& sample : samples)
    {
        AddSteps(sample, figure.rows);
    }
    if (shown < points)
    {
        figure.caveats.push_back(
            fmt::format("no value at {} of {}", points - shown, SpokenCount(points, "point")));
        figure.warnings.push_back("There is " + figure.caveats.back() +
                                  ", because a result is unbounded or the baseline's is zero.");
    }
}

} // namespace etcdlab::study
