// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-report.h"

#include "analysis/output/text.h"
#include "analysis/report/compare/comparison-headline.h"
#include "analysis/report/compare/paired-comparison.h"
#include "analysis/report/run/course.h"
#include "analysis/report/run/installs.h"
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/run-details.h"
#include "analysis/report/run/run-headline.h"
#include "analysis/report/run/run-text.h"
#include "analysis/report/warning-words.h"
#include "helper/scenario/older-defaults.h"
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
        return "Assumed: " + AssumptionsLine(*side.scenario);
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
FootOf(const std::vector<study::Side>& sides)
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
        origin += facts.defaults.empty() || facts.defaults == CURRENT_DEFAULTS
                      ? ""
                      : " The scenario uses the defaults of etcdlab " + facts.defaults + ".";
        origin = output::Join(std::vector{origin, AssumedSentences(sides[i])}, " ");
        named += (i > 0 ? " " : "") + SideName(sides, i) + ": " + origin;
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
                                         : CoursePart({{name, &run}}, subject)};
    report.warnings = {WarningLines(run.summary.facts.warnings)};
    report.sections = RunDetails(run);
    report.sections.push_back(ScenarioWarningsSection(run.summary.facts));
    report.sections.insert(report.sections.begin(), run.replays.begin(), run.replays.end());
    return report;
}

/// A bar for each seed.
Part
SeedsChart(const study::Side& side, const study::Criterion& criterion)
{
    constexpr std::size_t MOST_BARS = 10;
    const auto mean = study::MeanOf(side.seeds, criterion.figure);
    BarGroup group{side.seeds.front().facts.scenario, ""};
    if (mean)
    {
        group.bars.push_back({"mean", mean->mean, mean->halfWidth});
    }
    for (const auto& run : side.seeds)
    {
        if (const auto value = criterion.figure(run); value && group.bars.size() <= MOST_BARS)
        {
            group.bars.push_back({"seed " + std::to_string(run.facts.seed), *value});
        }
    }
    const auto* unit = criterion.kind == study::Criterion::Kind::LOST ||
                               criterion.kind == study::Criterion::Kind::KUBERNETES_COUNT
                           ? ""
                       : criterion.kind == study::Criterion::Kind::FAILED ? "%"
                                                                          : "ms";
    return BarsPart(
        {unit,
         "The chart shows the mean with its 95 % confidence interval, and the first seeds.",
         {group}});
}

/// The timelines, and then the paths of a request if the headline is about its latency. Otherwise the runs over time.
std::vector<Part>
ComparisonCharts(const std::vector<ReportedRun>& runs,
                 const std::vector<study::Side>& sides,
                 const ComparisonAnswer& answer)
{
    constexpr std::size_t MOST_COURSES = 4;
    const bool latency = answer.criterion.kind == study::Criterion::Kind::LATENCY;
    const auto subject = answer.criterion.subject;
    Bars ways{"ms", ""};
    if (latency && runs.size() == 2)
    {
        ways.factor = answer.factor;
        ways.shortFactor = answer.shortFactor;
    }
    NamedRuns courses;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        ways.groups.push_back(BarsByMember(runs[i], SideName(sides, i), subject));
        if (const auto mean = study::MeanOf(sides[i].seeds, answer.criterion.figure);
            mean && latency)
        {
            ways.groups.back().mean = mean->mean;
        }
        if (!runs[i].requests.empty() && (i < MOST_COURSES || i == answer.best))
        {
            courses.emplace_back(SideName(sides, i), &runs[i]);
        }
    }
    return {TimelinesPart(courses),
            latency || courses.empty() ? BarsPart(ways)
            : answer.criterion.kind == study::Criterion::Kind::RELEASES
                ? InstallsPart(courses)
                : CoursePart(courses, subject)};
}

/// Latencies, failures and traffic. With several seeds each figure has its interval beside it, and so has each difference of pairs.
Section
SideBySide(const std::vector<study::Side>& sides)
{
    const bool intervals = sides.front().seeds.size() > 1;
    std::vector<std::vector<Summary>> seeds;
    auto rows = nlohmann::ordered_json::array({nlohmann::ordered_json::array({"metric"})});
    const auto add = [&](const nlohmann::ordered_json& value, const nlohmann::ordered_json& half) {
        rows.back().push_back(value);
        if (intervals)
        {
            rows.back().push_back(half);
        }
    };
    for (std::size_t i = 0; i < sides.size(); ++i)
    {
        seeds.push_back(sides[i].seeds);
        add(SideName(sides, i), "±");
    }
    for (std::size_t i = 1; i < sides.size(); ++i)
    {
        add(sides.size() == 2 ? "difference" : "first minus " + SideName(sides, i), "±");
    }
    auto all = ReplicationsJson(seeds, {});
    for (auto& figure : all["figures"])
    {
        const std::string about = figure["about"];
        const std::string name = figure["figure"];
        rows.push_back(nlohmann::ordered_json::array(
            {about == EACH_RUN ? EventLabel(name) : (about + ", ").append(name).append(", ms")}));
        for (const auto* list : {"values", "first_minus_this"})
        {
            for (auto& value : figure[list])
            {
                add(value["mean"], value["half_width"]);
            }
        }
    }
    return {sides.size() > 1 ? "Side by side" : "Means over all seeds",
            "latency, failures and traffic",
            {TablePart(rows)}};
}

Section
ConfidenceText(const std::vector<ReportedRun>& runs, const std::vector<study::Side>& sides)
{
    const auto seeds = sides.front().seeds.size();
    std::string command = "etcdlab compare";
    bool runsAgain = true;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        command += " " + runs[i].source;
        const auto& facts = runs[i].summary.facts;
        runsAgain = runsAgain && runs[i].scenario && SideName(sides, i) == facts.scenario &&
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
                      : "Differences between single runs can be noise. Run several seeds to "
                        "get a confidence interval for each metric."),
         CommandPart(runsAgain
                         ? fmt::format("{} --replications {}", command, seeds > 1 ? 4 * seeds : 10)
                         : "")}};
}

Section
WhatDiffers(const std::vector<study::Side>& sides)
{
    auto rows = study::DifferentSettings(sides);
    const auto gist = rows.size() == 1 ? rows[0][0] : SpokenCount(rows.size(), "setting");
    rows.emplace(rows.begin(), 1, "setting");
    for (std::size_t i = 0; i < sides.size(); ++i)
    {
        rows[0].push_back(SideName(sides, i));
    }
    return {"Settings that differ", gist, {TablePart(rows)}};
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
                 const ComparisonAnswer& answer)
{
    const bool alone = sides.size() == 1;
    Document report;
    report.headline = answer.headline;
    report.parts = alone ? std::vector{SeedsChart(sides[0], answer.criterion)}
                         : ComparisonCharts(runs, sides, answer);
    report.sections = {SideBySide(sides), ConfidenceText(runs, sides), WhatDiffers(sides)};
    std::vector<std::string> names;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        names.push_back(SideName(sides, i));
        report.warnings.push_back(WarningLinesOfSeeds(sides[i].seeds, names.back()));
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
    const auto answer = AnswerComparison(sides);
    auto report = sides.size() == 1 && sides[0].seeds.size() == 1
                      ? SingleReport(runs[0])
                      : ComparisonReport(runs, sides, answer);
    report.next = NextQuestions(runs[answer.best], simulator);
    report.nextOf = runs.size() > 1 ? SideName(sides, answer.best) : "";
    report.foot = FootOf(sides);
    return report;
}

} // namespace etcdlab::report
