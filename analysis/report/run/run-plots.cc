// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-plots.h"

#include "analysis/output/text.h"
#include "analysis/report/run/installs.h"
#include "analysis/study/sweep/sweep-metrics.h"
#include "analysis/study/sweep/usual-metrics.h"
#include "helper/scenario/document.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace etcdlab::report
{

namespace
{

/// Values by the time in seconds. A value that is not a number leaves a gap.
using TimeSeries = std::vector<std::pair<double, double>>;

/// The latencies in ms of the successful requests, by the interval in which they ended.
struct TimeBins
{
    double seconds = 0;
    std::vector<std::vector<double>> latencies = {};
};

TimeBins
BinsOf(const ReportedRun& run)
{
    constexpr std::size_t MOST_BINS = 100;
    constexpr std::size_t REQUESTS_PER_BIN = 10; // at least, on average
    if (run.requests.empty())
    {
        return {};
    }
    const auto zero = run.Zero();
    // After the last request has started, the load is gone.
    const double length = ToSeconds(run.requests.back().start - zero);
    const auto count =
        std::clamp<std::size_t>(run.requests.size() / REQUESTS_PER_BIN, 1, MOST_BINS);
    TimeBins bins{length / static_cast<double>(count)};
    bins.latencies.resize(length > 0 ? count : 0);
    for (const auto& request : run.requests)
    {
        const double end = ToSeconds(request.end - zero);
        if (request.outcome == "ok" && end >= 0 && end < length)
        {
            bins.latencies[std::min(count - 1, static_cast<std::size_t>(end / bins.seconds))]
                .push_back(Milliseconds(request.end - request.start));
        }
    }
    return bins;
}

TimeSeries
SeriesOfRequests(const ReportedRun& run, const std::string& name)
{
    auto [seconds, latencies] = BinsOf(run);
    TimeSeries series;
    for (auto& bin : latencies)
    {
        const auto count = static_cast<double>(bin.size());
        std::ranges::sort(bin);
        series.emplace_back((static_cast<double>(series.size()) + 0.5) * seconds,
                            name == "throughput_per_s" ? count / seconds
                            : bin.empty()              ? NAN
                            : name == "p99_ms"         ? QuantileOfNumbers(bin, 0.99)
                                               : std::reduce(bin.begin(), bin.end()) / count);
    }
    return series;
}

TimeSeries
SeriesOfMembers(const ReportedRun& run, const std::string& name)
{
    constexpr double KILO = 1000;
    // As with rate() in Grafana, a rate covers several samples. Runs of any length have the same window.
    const double windowSeconds = name == "wal_mb" ? 0 : 3;
    const auto column = name == "wal_mb" ? 1 : name == "sent_kb_per_s" ? 2 : 3;
    TimeSeries series;
    std::pair<double, double> last;
    for (const auto& row : GrowthJson(run, run.summary.facts.simulatedTime - run.Begin()))
    {
        const std::pair now(row[0].get<double>() / KILO, row[column].get<double>() / KILO);
        if (now.first > last.first + windowSeconds)
        {
            series.emplace_back(now.first,
                                name == "wal_mb"
                                    ? now.second / KILO
                                    : (now.second - last.second) / (now.first - last.first));
            last = now;
        }
    }
    return series;
}

struct TimeMetric
{
    std::string name;
    std::string label;
    std::string unit;
    TimeSeries (*seriesOf)(const ReportedRun&, const std::string& name);
};

const std::vector<TimeMetric>&
TimeMetrics()
{
    static const std::vector<TimeMetric> metrics = {
        {"mean_ms", "Mean latency", "ms", SeriesOfRequests},
        {"p99_ms", "p99 latency", "ms", SeriesOfRequests},
        {"throughput_per_s", "Throughput", "/s", SeriesOfRequests},
        {"wal_mb", "WAL growth per member", "MB", SeriesOfMembers},
        {"sent_kb_per_s", "Client traffic out", "kB/s", SeriesOfMembers},
        {"received_kb_per_s", "Client traffic in", "kB/s", SeriesOfMembers}};
    return metrics;
}

const TimeMetric&
TimeMetricNamed(const std::string& name)
{
    std::vector<std::string> known;
    for (const auto& metric : TimeMetrics())
    {
        if (known.emplace_back(metric.name) == name)
        {
            return metric;
        }
    }
    throw InputError("--y", Unknown("metric over time", name, known));
}

} // namespace

study::ReportedSweep
SweepOfRuns(const std::vector<ReportedRun>& runs)
{
    const auto sides = SidesOf(runs);
    study::ReportedSweep sweep{.name = "", .parameters = {"scenario"}, .metrics = {}, .points = {}};
    for (const auto& contender : study::ContendersOf(sides))
    {
        const auto& seeds = sides[sweep.points.size()].seeds;
        auto& point =
            sweep.points.emplace_back(study::ReportedPoint{.values = {contender.name},
                                                           .ok = seeds.size(),
                                                           .metrics = {},
                                                           .number = sweep.points.size()});
        for (const auto& seed : seeds)
        {
            for (const auto& warning : seed.facts.warnings)
            {
                ++point.warnings[warning.code];
                ++sweep.warnings[warning.code];
            }
        }
    }
    sweep.summariesAt = [sides](const study::ReportedPoint& point) {
        std::map<std::uint64_t, Summary> summaries;
        for (const auto& seed : sides[point.number.value()].seeds)
        {
            summaries.emplace(summaries.size(), seed);
        }
        return summaries;
    };
    const auto columns = study::UsualMetrics(runs.front().scenario.value_or(Scenario()));
    for (const auto& [name, path] : columns.items())
    {
        study::AddColumn(sweep, study::MetricAtPath(path, name));
    }
    return sweep;
}

output::SweepPlot
PlotOverTime(const std::vector<ReportedRun>& runs, output::PlotChoice choice)
{
    const auto& cluster = runs.front().summary.kubernetes;
    if (choice.metrics.empty())
    {
        choice.metrics = cluster && !cluster->releases.empty()
                             ? std::vector<std::string>{"wal_mb", "sent_kb_per_s"}
                             : std::vector<std::string>{"mean_ms", "throughput_per_s"};
    }
    choice.x = TIME_AXIS;
    choice.width = choice.width > 0 ? choice.width : output::COLUMN_WIDTH_MM;
    output::SweepPlot figure{.choice = choice, .rows = {}, .panels = {}, .lines = {}, .words = {}};
    figure.hasMarks = false;
    figure.labels[TIME_AXIS] = {"Time", "s"};
    for (const auto& contender : study::ContendersOf(SidesOf(runs)))
    {
        figure.lines.push_back(contender.name);
    }
    for (const auto& name : choice.metrics)
    {
        const auto& metric = TimeMetricNamed(name);
        figure.labels[name] = {metric.label, metric.unit};
        figure.panels.push_back(metric.label);
        for (std::size_t i = 0; i < runs.size(); ++i)
        {
            const auto series = metric.seriesOf(runs[i], name);
            if (series.empty())
            {
                throw InputError(figure.lines[i],
                                 "its results lack the requests or the samples for " + name);
            }
            for (const auto& [time, value] : series)
            {
                auto& row = figure.rows.emplace_back(output::PlotRow{
                    .panel = metric.label, .line = figure.lines[i], .x = TrimmedNumber(time, 6)});
                row.SetValue(value, value, value, 1);
                row.metric = name;
                row.parameters = {{"scenario", row.line}, {"time_s", SixDecimals(time)}};
            }
        }
    }
    return figure;
}

} // namespace etcdlab::report
