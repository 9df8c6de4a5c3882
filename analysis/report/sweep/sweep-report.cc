// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-report.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/sweep/sweep-charts.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-verdict.h"
#include "analysis/study/sweep/run-row.h"
#include "analysis/study/sweep/sweep-view.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

/// Of a broken promise, else of the most frequent failure.
NextQuestion
FailedRunsQuestion(const study::ReportedSweep& sweep)
{
    const auto worst = std::ranges::max(sweep.failures, {}, [](const auto& failure) {
        return std::pair(failure.status == study::RunStatus::VIOLATED, failure.runs);
    });
    return {"Why did runs fail?",
            fmt::format("{} ended with status \"{}\": {}",
                        SpokenCount(worst.runs, "run"),
                        NameOf(worst.status),
                        worst.message),
            worst.command};
}

NextQuestion
ExtremePointQuestion(const study::SweepView& view, const study::ReportedPoint* point)
{
    return {"Where is " + view.info.name + (point == view.least ? " lowest?" : " highest?"),
            MetricSentence(view.info, AmountText(view.info, view.At(point).mean)) + " at " +
                study::ChoiceText(view.sweep, *point, study::OtherParameters(view, {})) + ".",
            point->command};
}

NextQuestion
SweepNoiseQuestion(const study::SweepView& view, const std::string& file)
{
    MeanInterval widest;
    for (const auto& point : view.sweep.points)
    {
        const auto mean = view.At(&point);
        widest = mean.count > 1 && mean.halfWidth >= widest.halfWidth ? mean : widest;
    }
    const std::string question = "How much of this is noise?";
    if (widest.count == 0)
    {
        return {question,
                "A single run per point cannot show that. Set \"replications\": 10 in the plan "
                "and repeat the command, which adds the missing runs."};
    }
    return {question,
            fmt::format("The widest 95 % confidence interval is {} ± {} ({}).",
                        AmountText(view.info, widest.mean),
                        AmountText(view.info, widest.halfWidth),
                        SpokenCount(widest.count, "seed")),
            "etcdlab export csv " + ShellWord(file)};
}

void
AddMetricQuestions(const study::SweepView& view,
                   const std::string& file,
                   std::vector<NextQuestion>& next)
{
    if (!view.free.empty() && study::ContrastOfExtremes(view).IsClear())
    {
        next.push_back(ExtremePointQuestion(view, view.least));
        next.push_back(ExtremePointQuestion(view, view.most));
    }
    next.push_back(SweepNoiseQuestion(view, file));
}

/// @param leads whether its chart stands below the sentence already
Section
MetricDetail(const study::SweepView& view, bool leads)
{
    const auto at = [&](const study::ReportedPoint* point) {
        return AmountText(view.info, view.At(point).mean) + " at " +
               study::ChoiceText(view.sweep, *point, study::OtherParameters(view, {}));
    };
    Section detail{view.sweep.metrics[view.metric],
                   AmountSpan(view.info, view.At(view.least).mean, view.At(view.most).mean),
                   {}};
    detail.parts.push_back(
        TextPart(view.free.empty() || view.least == view.most
                     ? ""
                     : fmt::format("It ranges from {} to {}.", at(view.least), at(view.most))));
    detail.parts.push_back(leads ? Part() : SweepChart(view));
    detail.parts.push_back(VarianceBars(view));
    std::ranges::copy(HeatMaps(view), std::back_inserter(detail.parts));
    return detail;
}

Section
FailedRunsDetail(const study::ReportedSweep& sweep)
{
    auto rows = nlohmann::ordered_json::array();
    rows.push_back({"runs", "status", "message", "command to reproduce the first"});
    std::set<std::string> kinds;
    for (const auto& failure : sweep.failures)
    {
        rows.push_back({failure.runs, NameOf(failure.status), failure.message, failure.command});
        kinds.insert(NameOf(failure.status));
    }
    Section detail{"Failed runs", SpokenList({kinds.begin(), kinds.end()}), {}};
    detail.parts.push_back(TablePart(rows));
    return detail;
}

} // namespace

Document
SweepReport(const study::ReportedSweep& sweep, const std::string& file)
{
    Document report;
    const auto points = SpokenCount(sweep.points.size(), "point");
    report.about = sweep.name + ", a sweep of " + points;
    const auto written = study::InWrittenOrder(sweep);
    const auto comparison = study::PlannedComparison(written);
    report.headline = SweepHeadline(sweep, {}, comparison);
    if (!sweep.failures.empty())
    {
        report.next.push_back(FailedRunsQuestion(sweep));
        report.sections.push_back(FailedRunsDetail(sweep));
    }
    if (const auto unfinished = study::UnfinishedText(sweep); !unfinished.empty())
    {
        report.next.push_back(
            {"Why is the sweep incomplete?",
             "The file has only " + unfinished +
                 ". Repeat the command that started the sweep to resume it. "
                 "If this is a shard, combine it with the others using etcdlab merge."});
    }
    if (const auto leading = study::LeadingView(sweep))
    {
        report.parts = comparison ? ComparisonCharts(*comparison) : std::vector<Part>();
        const bool leads = report.parts.empty();
        report.Add({leads ? SweepChart(*leading) : Part()});
        report.Add(comparison ? VerdictTables(*comparison) : std::vector<Part>());
        AddMetricQuestions(*leading, file, report.next);
        for (std::size_t metric = 0; metric < sweep.metrics.size(); ++metric)
        {
            if (const auto view = study::ViewOfMetric(sweep, metric); view.least)
            {
                report.sections.push_back(MetricDetail(view, leads && metric == leading->metric));
            }
        }
    }
    for (auto warning : SweepWarnings(sweep))
    {
        std::ranges::replace(warning, '`', '"');
        report.parts.push_back(TextPart(warning));
    }
    const auto tally = TallyOfSweep(sweep);
    report.sections.push_back(
        {"All points",
         points + ", " + SpokenCount(tally.runs, "run") + ", " +
             (tally.failed == 0 ? "none failed" : std::to_string(tally.failed) + " failed"),
         {PointsTable(sweep), CommandPart("etcdlab export csv " + ShellWord(file))}});
    report.foot = "Simulated with etcdlab " + sweep.version +
                  ". Values are means over the runs of a point." + IntervalsLegend(sweep);
    return report;
}

} // namespace etcdlab::report
