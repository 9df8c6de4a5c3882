// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-report.h"

#include "analysis/output/text.h"
#include "analysis/report/compare/comparison-report.h"
#include "analysis/report/run/course.h"
#include "analysis/report/run/installs.h"
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/run-details.h"
#include "analysis/report/run/run-headline.h"
#include "analysis/report/run/run-text.h"
#include "analysis/report/variant-table.h"
#include "analysis/report/verdict-words.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/numbers/mean-interval.h"
#include "analysis/results/phases.h"
#include "helper/scenario/migrate/older-defaults.h"
#include "model/base/precondition.h"

namespace etcdlab::report
{

namespace
{

/// With the scenario, all that it assumes. Without it, the part of that which the summary records.
std::string
AssumedSentences(const study::Side& side)
{
    const auto& facts = side.seeds.front().facts;
    if (side.scenario && !facts.emulation)
    {
        return "Assumed: " + AssumptionsLine(*side.scenario, side.seeds.front().facts.transport);
    }
    const bool thesis = facts.accounting != Accounting::ETCD;
    return output::Join(
        std::vector<std::string>{thesis ? "The run uses the thesis' model of a forwarded write."
                                        : "",
                                 IdealPartsSentence(facts.freeOfCharge)},
        " ");
}

/// "etcdlab 0.5.0, seed 1. Simulated, not measured." What is not true of all runs names its run.
std::string
FootOf(const std::vector<study::Side>& sides, const std::vector<study::Contender>& all)
{
    std::vector<std::string> origins;
    std::string named;
    for (std::size_t i = 0; i < sides.size(); ++i)
    {
        const auto& seeds = sides[i].seeds;
        const auto& facts = seeds.front().facts;
        auto& origin = origins.emplace_back(fmt::format("etcdlab {}{}{}",
                                                        facts.version,
                                                        seeds.size() > 1 ? ", seeds " : ", seed ",
                                                        facts.seed));
        origin += seeds.size() > 1 ? " to " + std::to_string(seeds.back().facts.seed) : "";
        origin += facts.emulation ? ". Real etcd " + facts.emulation->etcd + " on simulated links."
                                  : ". Simulated, not measured.";
        origin += !HasOlderDefaults(facts.defaults)
                      ? ""
                      : " The scenario uses the defaults of etcdlab " + facts.defaults + ".";
        origin = output::Join(std::vector{origin, AssumedSentences(sides[i])}, " ");
        named += (i > 0 ? " " : "") + all[i].name + ": " + origin;
    }
    return origins == std::vector(origins.size(), origins.front()) ? origins.front() : named;
}

Document
SingleReport(const ReportedRun& run)
{
    const auto& name = run.summary.facts.scenario;
    const auto subject = study::MainSubject({run.summary});
    Document report;
    report.about = name + ", one run";
    report.headline = RunHeadline(run.summary, run.requests);
    report.parts = {TimelinesPart({{name, &run}}),
                    run.requests.empty() ? BarsPart({"ms", "", {BarsByMember(run, name, subject)}})
                                         : CoursePart({{name, &run}}, subject),
                    RunSummaryPart(run.summary, run.requests)};
    report.warnings = {WarningLines(run.summary.facts.warnings)};
    report.sections = RunDetails(run);
    report.sections.insert(
        report.sections.begin(),
        {"Further findings", "", {TextPart(FurtherFindings(run.summary, run.requests))}});
    report.sections.push_back(ScenarioWarningsSection(run.summary.facts));
    report.sections.insert(report.sections.begin(), run.replays.begin(), run.replays.end());
    return report;
}

/// A bar for each seed.
Part
SeedsChart(const study::Contender& side, const study::MetricInfo& metric)
{
    constexpr std::size_t MOST_BARS = 10;
    BarGroup group{metric.label, ""};
    std::vector<double> values;
    for (const auto& [replication, run] : side.runs)
    {
        if (const auto found = run.byPath.find(metric.path); found != run.byPath.end())
        {
            group.bars.push_back({"seed " + std::to_string(run.facts.seed),
                                  values.emplace_back(found->second.value)});
        }
    }
    group.bars.resize(std::min(values.size(), MOST_BARS));
    if (const auto mean = IntervalOfMean(values, study::CONFIDENCE_LEVEL); mean.count > 1)
    {
        group.bars.insert(group.bars.begin(), {"mean", mean.mean, mean.halfWidth});
    }
    return BarsPart(
        {metric.unit,
         "The chart shows the mean with its 95 % confidence interval, and the first seeds.",
         {group}});
}

/// The latency through each member, and the factor between two sides that clearly differ.
Part
PathBars(const std::vector<ReportedRun>& runs,
         const std::vector<study::Contender>& all,
         const study::Subject& subject)
{
    const auto metric = study::MetricNamed(subject.Noun() + "_mean_ms");
    Bars bars{"ms", ""};
    if (const auto contrast = study::ContrastOf(all.front().runs, all.back().runs, metric);
        all.size() == 2 && contrast.IsClear() && contrast.ratio.count > 0)
    {
        const double ratio = contrast.ratio.estimate;
        bars.shortFactor = ThreeDigits(std::max(ratio, 1 / ratio)) + " times";
        bars.factor = bars.shortFactor + (ratio < 1 ? " as fast" : " as long");
    }
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        auto& group = bars.groups.emplace_back(BarsByMember(runs[i], all[i].name, subject));
        std::vector<double> means;
        std::ranges::transform(
            study::ReadingsIn(all[i].runs, metric), std::back_inserter(means), &Reading::value);
        group.mean =
            means.empty() ? group.mean : IntervalOfMean(means, study::CONFIDENCE_LEVEL).mean;
    }
    return BarsPart(bars);
}

/// The timelines, and then the installs, the runs over time if they had faults, or else the paths of a request.
std::vector<Part>
ComparisonCharts(const std::vector<ReportedRun>& runs,
                 const std::vector<study::Contender>& all,
                 const ComparisonAnswer& answer)
{
    NamedRuns courses;
    std::vector<Summary> summaries;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        summaries.push_back(runs[i].summary);
        if (!runs[i].requests.empty() && (i < MOST_SIDE_BY_SIDE || i == answer.unbeaten.front()))
        {
            courses.emplace_back(all[i].name, &runs[i]);
        }
    }
    const auto subject = answer.metric && answer.metric->name.starts_with("read_")
                             ? study::Subject{study::Subject::READS}
                             : study::MainSubject(summaries);
    if (!courses.empty() && std::ranges::all_of(summaries, [](const Summary& run) {
            return run.kubernetes && !run.kubernetes->releases.empty();
        }))
    {
        return {TimelinesPart(courses), InstallsPart(courses)};
    }
    const bool isEventful = std::ranges::any_of(
        summaries, [](const Summary& run) { return run.failed > 0 || HadFaults(run.facts); });
    return {TimelinesPart(courses),
            isEventful && !courses.empty() ? CoursePart(courses, subject)
                                           : PathBars(runs, all, subject)};
}

Section
ConfidenceText(const std::vector<ReportedRun>& runs, const std::vector<study::Contender>& all)
{
    const auto seeds = all.front().runs.size();
    std::string command = "etcdlab compare";
    bool runsAgain = true;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        command += " " + runs[i].source;
        const auto& facts = runs[i].summary.facts;
        runsAgain = runsAgain && runs[i].scenario && all[i].name == facts.scenario &&
                    facts.seed == runs[0].summary.facts.seed;
    }
    return {
        "Statistical confidence",
        seeds > 1 ? SpokenCount(seeds, "seed") + ", 95 % intervals" : "one run of each",
        {TextPart(seeds > 1
                      ? fmt::format("The confidence intervals use Student's t distribution. Four "
                                    "times as many seeds halve their width, or better. Charts of "
                                    "requests and their paths show seed {}.",
                                    runs[0].summary.facts.seed)
                      : "The verdict rests on the intervals of single runs. Several seeds resolve "
                        "smaller differences."),
         CommandPart(runsAgain
                         ? fmt::format("{} --replications {}", command, seeds > 1 ? 4 * seeds : 10)
                         : "")}};
}

/// A run's own report as one detail. Paper has only its words.
Section
Folded(const std::string& title, const Document& report)
{
    Section folded{title, report.headline.sentence, {TextPart(report.headline.why)}};
    std::ranges::transform(report.parts, std::back_inserter(folded.parts), ScreenOnly);
    for (const auto& detail : report.sections)
    {
        std::ranges::transform(detail.parts, std::back_inserter(folded.parts), ScreenOnly);
    }
    return folded;
}

Document
ComparisonReport(const std::vector<ReportedRun>& runs,
                 const std::vector<study::Side>& sides,
                 const std::vector<study::Contender>& all,
                 const ComparisonAnswer& answer)
{
    const bool alone = sides.size() == 1;
    const auto settings = SettingRows(sides, all);
    Document report;
    report.headline = answer.headline;
    report.warnings = WarningLinesOfVariants(all, ShownMetrics(all, {}, false));
    report.parts = alone && answer.metric ? std::vector{SeedsChart(all[0], *answer.metric)}
                                          : ComparisonCharts(runs, all, answer);
    report.sections = {
        {alone ? "Means over all seeds" : "Side by side",
         "availability, latency and traffic",
         {VariantTable(all, ShownMetrics(all, {}, true))}},
        ConfidenceText(runs, all),
        {"Settings that differ",
         settings.size() == 2 ? settings[1][0] : SpokenCount(settings.size() - 1, "setting"),
         {TablePart(settings)}}};
    std::vector<std::string> names;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        names.push_back(all[i].name);
        report.sections.push_back(
            Folded(alone ? "Seed " + std::to_string(runs[i].summary.facts.seed) : names.back(),
                   SingleReport(runs[i])));
    }
    report.about = SpokenList(names) + ", " +
                   (alone ? SpokenCount(sides[0].seeds.size(), "seed") : "compared");
    return report;
}

} // namespace

Document
RunsReport(const std::vector<ReportedRun>& runs, const study::Simulator& simulator)
{
    Precondition(!runs.empty(), "a report has a run");
    const auto sides = SidesOf(runs);
    const auto all = study::ContendersOf(sides);
    const auto answer = AnswerComparison(all);
    const auto best = answer.unbeaten.front();
    auto report = sides.size() == 1 && sides[0].seeds.size() == 1
                      ? SingleReport(runs[0])
                      : ComparisonReport(runs, sides, all, answer);
    report.next = NextQuestions(runs[best], simulator);
    report.nextOf = runs.size() > 1 ? all[best].name : "";
    report.foot = FootOf(sides, all);
    return report;
}

} // namespace etcdlab::report
