// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-report.h"

#include "analysis/output/text.h"
#include "analysis/report/compare/comparison-headline.h"
#include "analysis/report/compare/paired-comparison.h"
#include "analysis/report/warning-words.h"
#include "model/base/precondition.h"

#include <algorithm>
#include <map>
#include <utility>

namespace etcdlab::report
{
namespace
{

std::vector<Field>
SingleRunFields(const std::vector<Summary>& runs)
{
    std::vector<Field> rows;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        const Summary& run = runs[i];
        rows.push_back({RunLabel(i) + " " + run.facts.scenario,
                        fmt::format("{}, seed {}: {} succeeded, {} failed, throughput {}/s",
                                    SettingText(run.facts),
                                    run.facts.seed,
                                    run.ok,
                                    run.failed,
                                    FixedNumber(run.throughputPerSecond, 2))});
        if (run.failed > 0)
        {
            rows.push_back({"", "errors: " + FailuresText(run)});
        }
    }
    return rows;
}

/// Append each run's mean and p99, and how many times longer the first one takes.
/// @param latencyOf gives a run's statistics; nullptr if it has none
void
AddLatencyCells(std::vector<std::string>& row,
                const std::vector<Summary>& runs,
                const auto& latencyOf)
{
    const LatencyStatistics* base = latencyOf(runs[0]);
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        const LatencyStatistics* own = latencyOf(runs[i]);
        row.push_back(own != nullptr ? FixedNumber(own->mean, 2) : "-");
        row.push_back(own != nullptr ? FixedNumber(own->p99, 2) : "-");
        if (i > 0)
        {
            const bool both = base != nullptr && own != nullptr && own->mean > 0;
            row.push_back(both ? FixedNumber(base->mean / own->mean, 2) : "-");
        }
    }
}

Rows
LatencyRows(const std::vector<Summary>& runs)
{
    Rows rows = {{"latency in ms", "member"}};
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        rows[0].push_back(RunLabel(i) + " mean");
        rows[0].push_back(RunLabel(i) + " p99");
        if (i > 0)
        {
            rows[0].push_back(RunLabel(0) + "/" + RunLabel(i));
        }
    }
    for (const std::string& operation : study::OperationsOf(runs))
    {
        auto name = operation; // in its first row only
        for (const std::string& member : study::MembersOf(runs, operation))
        {
            rows.push_back({std::exchange(name, ""), member});
            AddLatencyCells(rows.back(), runs, [&](const Summary& run) {
                return study::AnsweredLatency(run, operation, member);
            });
        }
        if (study::HasTimeouts(runs, operation))
        {
            rows.push_back({name, "all, with timeouts"});
            AddLatencyCells(rows.back(), runs, [&](const Summary& run) {
                const auto* whole = study::TimeoutsOf(run, operation);
                return whole != nullptr ? whole
                                        : study::AnsweredLatency(run, operation, ALL_MEMBERS);
            });
        }
    }
    return rows;
}

Rows
MetricsTable(const std::vector<Summary>& summaries)
{
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> figures;
    Rows rows = {{"metric", "label"}};
    for (std::size_t i = 0; i < summaries.size(); ++i)
    {
        rows[0].push_back(RunLabel(i));
        for (const auto& [metric, values] : summaries[i].metrics)
        {
            for (const auto& [of, value] : values)
            {
                auto& figure = figures[{metric, of}];
                figure.resize(summaries.size(), "-");
                figure[i] = TrimmedNumber(value, 4);
            }
        }
    }
    for (const auto& [name, figure] : figures)
    {
        auto& row = rows.emplace_back(std::vector{name.first, name.second});
        row.insert(row.end(), figure.begin(), figure.end());
    }
    return rows;
}

/// By side, then by seed.
std::vector<std::vector<Summary>>
SeedsOf(const study::Comparison& comparison)
{
    std::vector<std::vector<Summary>> runs;
    std::ranges::transform(comparison.sides, std::back_inserter(runs), &study::Side::seeds);
    return runs;
}

/// Of sides with one seed each. Empty if they have several.
std::vector<Summary>
SingleRunsOf(const study::Comparison& comparison)
{
    std::vector<Summary> runs;
    for (const auto& side : comparison.sides)
    {
        if (side.seeds.size() == 1)
        {
            runs.push_back(side.seeds.front());
        }
    }
    return runs;
}

bool
HasLastingOutage(const study::Comparison& comparison)
{
    const auto staysDown = [](const Summary& run) {
        return run.facts.outcomes && run.facts.outcomes->writes.StaysDown();
    };
    return std::ranges::any_of(comparison.sides, [&](const auto& side) {
        return std::ranges::any_of(side.seeds, staysDown);
    });
}

} // namespace

Document
ComparisonDocument(const study::Comparison& comparison)
{
    const auto singles = SingleRunsOf(comparison);
    std::vector<std::string> warnings;
    for (std::size_t i = 0; i < comparison.sides.size(); ++i)
    {
        warnings.push_back(
            WarningLinesOfSeeds(comparison.sides[i].seeds, SideName(comparison.sides, i)));
    }
    auto parts = singles.empty() ? CompareReplications(SeedsOf(comparison), comparison.missing)
                                 : CompareSummaries(singles);
    if (!singles.empty() && !comparison.missing.empty())
    {
        parts.insert(parts.begin(), TextPart(PartialLines({singles.front()}, comparison.missing)));
    }
    if (HasLastingOutage(comparison))
    {
        parts.push_back(TextPart("The length of an outage that never ends depends on when its "
                                 "simulation ended, so it cannot be compared."));
    }
    return {.headline = AnswerComparison(comparison.sides).headline,
            .warnings = warnings,
            .parts = parts};
}

nlohmann::ordered_json
ComparisonJson(const study::Comparison& comparison)
{
    const auto singles = SingleRunsOf(comparison);
    auto json = singles.empty() ? ReplicationsJson(SeedsOf(comparison), comparison.missing)
                                : nlohmann::ordered_json();
    for (const auto& run : singles)
    {
        json["runs"].push_back(SummaryJson(run));
    }
    for (std::size_t i = 0; !singles.empty() && i < comparison.missing.size(); ++i)
    {
        const auto& [seed, why] = comparison.missing[i];
        json["missing"].push_back({{"seed", seed}, {"why", why}});
    }
    json["answer"] = AnswerComparison(comparison.sides).headline.sentence;
    json["factors"] = FactorsJson(comparison.sides);
    return json;
}

std::vector<Part>
CompareSummaries(const std::vector<Summary>& summaries)
{
    Precondition(!summaries.empty(), "a comparison has a run");
    return {
        FieldsPart(SingleRunFields(summaries)),
        ColumnsPart(LatencyRows(summaries), 2),
        ColumnsPart(EventTable(summaries)),
        ColumnsPart(MetricsTable(summaries), 2),
        TextPart(summaries.size() < 2 ? ""
                 : summaries.front().facts.transport == Scenario::OWN_NETWORK
                     ? "Differences between single runs can be noise. Try other values of --RngRun."
                     : "Differences between single runs can be noise. Add "
                       "--replications 10 to get confidence intervals.")};
}

Rows
EventTable(const std::vector<Summary>& runs)
{
    Rows rows = {{"other metrics"}};
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        rows[0].push_back(RunLabel(i));
    }
    for (const auto& figure : study::EventFiguresOf(runs))
    {
        auto& row = rows.emplace_back(std::vector{EventLabel(figure.name)});
        for (const auto& run : runs)
        {
            const auto value = figure.of(run);
            row.push_back(value ? TrimmedNumber(*value, 3) : "-");
        }
    }
    return rows.size() > 1 ? rows : Rows{};
}

nlohmann::ordered_json
FactorsJson(const std::vector<study::Side>& sides)
{
    const auto speed = study::RankSides(sides).criteria.back();
    auto factors = nlohmann::ordered_json::array();
    for (std::size_t i = 1; i < sides.size(); ++i)
    {
        const auto ratio = study::RatioOf(sides[0].seeds, sides[i].seeds, speed.figure);
        const nlohmann::ordered_json unknown;
        factors.push_back(
            {{"scenario", sides[i].seeds.front().facts.scenario},
             {"of", speed.kind == study::Criterion::Kind::RELEASES ? "releases" : speed.noun + "s"},
             {"factor", ratio ? nlohmann::ordered_json(ratio->mean) : unknown},
             {"half_width",
              ratio && ratio->count > 1 ? nlohmann::ordered_json(ratio->halfWidth) : unknown}});
    }
    return factors;
}

} // namespace etcdlab::report
