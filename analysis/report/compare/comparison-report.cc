// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-report.h"

#include "analysis/output/text.h"
#include "analysis/report/variant-table.h"
#include "analysis/report/verdict-words.h"
#include "analysis/report/warning-words.h"
#include "analysis/study/compare/figures.h"

#include <algorithm>
#include <utility>

namespace etcdlab::report
{
namespace
{

/// Lines about missing seeds. Neighbours with the same reason share a line.
std::string
MissingLines(const std::vector<study::MissingSeed>& missing)
{
    std::string lines;
    for (std::size_t i = 0, end = 0; i < missing.size(); i = end)
    {
        const auto [first, why] = missing[i];
        for (end = i + 1;
             end < missing.size() && missing[end] == study::MissingSeed{first + (end - i), why};)
        {
            ++end;
        }
        lines += (end == i + 1 ? "missing: seed " : "missing: seeds ") + std::to_string(first) +
                 (end == i + 1 ? "" : " to " + std::to_string(missing[end - 1].seed)) + ": " + why +
                 "\n";
    }
    return lines;
}

/// Of each side's first seed: its requests, and their latency by operation and member.
std::vector<Part>
FirstSeedParts(const std::vector<study::Side>& sides, const std::vector<study::Contender>& all)
{
    std::vector<Summary> runs;
    std::vector<Field> fields;
    Rows rows = {{"mean latency, ms", "member"}};
    for (std::size_t i = 0; i < sides.size(); ++i)
    {
        const auto& run = runs.emplace_back(sides[i].seeds.front());
        fields.push_back({all[i].name,
                          fmt::format("seed {}, first leader {}: {} succeeded, {} failed",
                                      run.facts.seed,
                                      run.facts.firstLeader.value_or(run.facts.leader),
                                      run.ok,
                                      run.failed)});
        fields.push_back({"", FailuresText(run)});
        rows[0].push_back(all[i].name);
    }
    for (const auto& operation : study::OperationsOf(runs))
    {
        auto name = operation; // in its first row only
        for (const auto& member : study::MembersOf(runs, operation))
        {
            auto& row = rows.emplace_back(std::vector{std::exchange(name, ""), member});
            for (const auto& run : runs)
            {
                const auto* latency = study::AnsweredLatency(run, operation, member);
                row.push_back(latency != nullptr ? FixedNumber(latency->mean, 2) : "-");
            }
        }
    }
    return {FieldsPart(fields), Indented(ColumnsPart(rows, 2))};
}

} // namespace

Rows
SettingRows(const std::vector<study::Side>& sides, const std::vector<study::Contender>& all)
{
    auto rows = study::DifferentSettings(sides);
    rows.emplace(rows.begin(), 1, "setting");
    std::ranges::transform(all, std::back_inserter(rows[0]), &study::Contender::name);
    return rows;
}

Document
ComparisonDocument(const study::Comparison& comparison,
                   const study::DecidingMetric& by,
                   bool details)
{
    const auto& [sides, missing] = comparison;
    const auto all = study::ContendersOf(sides);
    const auto answer = AnswerComparison(all, by);
    const auto metrics = ShownMetrics(all, by, details);
    const auto seeds = sides.front().seeds.size();
    Document document{.headline = answer.headline,
                      .warnings = WarningLinesOfVariants(all, metrics),
                      .parts = {VariantTable(all, metrics, by)}};
    if (!missing.empty())
    {
        document.remarks = {fmt::format("PARTIAL: these are the results of {} of the {} seeds.",
                                        seeds,
                                        seeds + missing.size()),
                            MissingLines(missing)};
    }
    if (details)
    {
        document.Add(FirstSeedParts(sides, all));
        document.Add({Indented(ColumnsPart(SettingRows(sides, all)))});
    }
    if (answer.needsSeeds)
    {
        document.foot =
            sides.front().seeds.front().facts.transport == Scenario::OWN_NETWORK
                ? "To resolve more, try other values of --RngRun."
                : fmt::format("To resolve more, compare the scenarios with --replications {}.",
                              std::max<std::size_t>(10, 4 * seeds));
    }
    return document;
}

} // namespace etcdlab::report
