// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/paired-comparison.h"

#include "analysis/report/compare/comparison-headline.h"
#include "analysis/results/text.h"
#include "analysis/study/compare/figures.h"
#include "model/base/precondition.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace etcdlab::report
{

namespace
{

using Replications = std::vector<Summary>;

/// "240.00 +- 0.10"
std::string
IntervalText(const MeanInterval& interval)
{
    return FixedNumber(interval.mean, 2) + " +- " + FixedNumber(interval.halfWidth, 2);
}

/// A row of the comparison.
struct ComparedFigureRow
{
    std::string about; //!< an operation, or EACH_RUN
    std::string name;
    study::RunFigure figure;
};

/// A figure of an operation's answered requests.
study::RunFigure
LatencyOf(const std::string& operation, double LatencyStatistics::*value)
{
    return [operation, value](const Summary& run) -> std::optional<double> {
        const auto byMember = run.latency.find(operation);
        return byMember == run.latency.end()
                   ? std::nullopt
                   : std::optional(byMember->second.at(ALL_MEMBERS).*value);
    };
}

/// The mean of an operation, with the requests that timed out.
study::RunFigure
WholeMeanOf(const std::string& operation)
{
    return [operation](const Summary& run) { return study::MeanWithTimeouts(run, operation); };
}

/// "seeds 1 to 10", or which part of them is compared.
std::string
SeedText(const Replications& runs, const std::vector<study::MissingSeed>& missing)
{
    auto first = runs.front().facts.seed;
    auto last = runs.back().facts.seed;
    if (!missing.empty())
    {
        first = std::min(first, missing.front().seed);
        last = std::max(last, missing.back().seed);
    }
    const auto text = "seeds " + std::to_string(first) + " to " + std::to_string(last);
    return missing.empty() ? "Means over " + text
                           : "PARTIAL: means over " + std::to_string(runs.size()) + " of the " +
                                 std::to_string(runs.size() + missing.size()) + " " + text;
}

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

std::vector<Field>
RunFields(const std::vector<Replications>& runs)
{
    std::vector<Field> rows;
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        std::uint64_t ok = 0;
        std::uint64_t failed = 0;
        for (const Summary& run : runs[i])
        {
            ok += run.ok;
            failed += run.failed;
        }
        rows.push_back({RunLabel(i) + " " + runs[i][0].facts.scenario,
                        SettingTextOfSeeds(runs[i]) + ": " + std::to_string(ok) + " succeeded, " +
                            std::to_string(failed) + " failed" +
                            (failed > 0 ? " (latency is that of successful requests)" : "")});
    }
    return rows;
}

std::string
SeedLines(const Replications& runs, const std::vector<study::MissingSeed>& missing)
{
    return SeedText(runs, missing) + "; +- is the half-width of the " +
           TrimmedNumber(study::COMPARISON_CONFIDENCE * 100, 1) +
           " % confidence interval (Student's t).\n" + MissingLines(missing);
}

std::vector<Summary>
AllOf(const std::vector<Replications>& runs)
{
    std::vector<Summary> all;
    for (const auto& replications : runs)
    {
        all.insert(all.end(), replications.begin(), replications.end());
    }
    return all;
}

std::vector<ComparedFigureRow>
FigureRows(const std::vector<Summary>& all)
{
    std::vector<ComparedFigureRow> rows;
    for (const auto& operation : study::OperationsOf(all))
    {
        const auto add = [&](const char* name, double LatencyStatistics::*value) {
            rows.push_back({operation, name, LatencyOf(operation, value)});
        };
        add("mean", &LatencyStatistics::mean);
        if (study::HasTimeouts(all, operation))
        {
            rows.push_back({operation, "mean, with timeouts", WholeMeanOf(operation)});
        }
        add("p50", &LatencyStatistics::p50);
        add("p90", &LatencyStatistics::p90);
        add("p99", &LatencyStatistics::p99);
    }
    for (const auto& event : study::EventFiguresOf(all))
    {
        rows.push_back({EACH_RUN, event.name, event.of});
    }
    rows.push_back({EACH_RUN, "throughput, 1/s", &Summary::throughputPerSecond});
    return rows;
}

std::string
IntervalCell(const std::optional<MeanInterval>& interval)
{
    return interval ? IntervalText(*interval) : "-";
}

nlohmann::ordered_json
IntervalJson(const std::optional<MeanInterval>& interval)
{
    return interval ? nlohmann::ordered_json{{"mean", interval->mean},
                                             {"half_width", interval->halfWidth}}
                    : nlohmann::ordered_json();
}

/// Smaller differences are printed as 0.00.
constexpr double SMALLEST_SAID = 0.005;

/// Whether an interval does not hold 0.
bool
IsShown(const MeanInterval& difference)
{
    return std::abs(difference.mean) > difference.halfWidth;
}

MeanInterval
Positive(MeanInterval interval)
{
    interval.mean = std::abs(interval.mean);
    return interval;
}

std::vector<Summary>
BothOf(Replications one, const Replications& other)
{
    one.insert(one.end(), other.begin(), other.end());
    return one;
}

/// "failed requests: 0 of 3600 with a, 254 of 3600 with b". Empty if neither has any.
std::string
FailuresLine(const Replications& base, const Replications& other)
{
    std::uint64_t failures = 0;
    const auto side = [&failures](const Replications& runs) {
        std::uint64_t failed = 0;
        std::uint64_t all = 0;
        for (const auto& run : runs)
        {
            failed += run.failed;
            all += run.ok + run.failed;
        }
        failures += failed;
        return std::to_string(failed) + " of " + std::to_string(all) + " with " +
               runs[0].facts.scenario;
    };
    const auto text = "failed requests: " + side(base) + ", " + side(other) + ".\n";
    return failures > 0 ? text : "";
}

/// A sentence for each trouble that the pairs show to differ.
std::string
EventLines(const Replications& base, const Replications& other)
{
    std::string lines;
    for (const auto& event : study::EventFiguresOf(BothOf(base, other)))
    {
        const auto difference = study::DifferenceOf(base, other, event.of);
        if (event.isTrouble && difference && IsShown(*difference) &&
            std::abs(difference->mean) >= SMALLEST_SAID)
        {
            lines += EventLabel(event.name) + ": " + IntervalText(Positive(*difference)) +
                     (difference->mean > 0 ? " more with " : " less with ") +
                     base[0].facts.scenario + " than with " + other[0].facts.scenario + ".\n";
        }
    }
    return lines;
}

/// Sentences about the difference between an operation's means.
std::string
LatencyLine(const Replications& base, const Replications& other, const std::string& operation)
{
    const auto mean = [&operation](const Summary& run) {
        return study::MeanWithTimeouts(run, operation);
    };
    const auto difference = study::DifferenceOf(base, other, mean);
    if (!difference)
    {
        return "";
    }
    const std::string& first = base[0].facts.scenario;
    const std::string& second = other[0].facts.scenario;
    const std::string metric = study::HasTimeouts(BothOf(base, other), operation)
                                   ? "mean latency with timeouts"
                                   : "mean latency";
    if (!IsShown(*difference))
    {
        return operation + ": no significant difference in " + metric + " between " + first +
               " and " + second + ", because the interval " + IntervalText(*difference) +
               " ms includes 0. More seeds narrow the interval.\n";
    }
    const auto ratio = study::RatioOf(base, other, mean);
    return operation + ": " + metric + " is " + IntervalText(Positive(*difference)) + " ms " +
           (difference->mean > 0 ? "higher" : "lower") + " with " + first + " than with " + second +
           (ratio ? " (ratio " + IntervalText(*ratio) + ").\n" : ".\n");
}

Rows
ReplicationsTable(const std::vector<Replications>& runs)
{
    Rows rows = {{"latency in ms", ""}};
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        rows[0].push_back(RunLabel(i));
        if (i > 0)
        {
            rows[0].push_back(RunLabel(0) + " - " + RunLabel(i));
            rows[0].push_back(RunLabel(0) + "/" + RunLabel(i));
        }
    }
    for (const auto& [about, name, figure] : FigureRows(AllOf(runs)))
    {
        auto& row = rows.emplace_back(std::vector{about, EventLabel(name)});
        for (std::size_t i = 0; i < runs.size(); ++i)
        {
            row.push_back(IntervalCell(study::MeanOf(runs[i], figure)));
            if (i > 0)
            {
                row.push_back(IntervalCell(study::DifferenceOf(runs[0], runs[i], figure)));
                row.push_back(IntervalCell(study::RatioOf(runs[0], runs[i], figure)));
            }
        }
    }
    return rows;
}

std::string
ReplicationsConclusions(const std::vector<Replications>& runs)
{
    std::string conclusions;
    for (std::size_t i = 1; i < runs.size(); ++i)
    {
        conclusions += FailuresLine(runs[0], runs[i]) + EventLines(runs[0], runs[i]);
        for (const auto& operation : study::OperationsOf(BothOf(runs[0], runs[i])))
        {
            conclusions += LatencyLine(runs[0], runs[i], operation);
        }
    }
    return conclusions;
}

} // namespace

nlohmann::ordered_json
ReplicationsJson(const std::vector<Replications>& runs,
                 const std::vector<study::MissingSeed>& missing)
{
    nlohmann::ordered_json json = {{"scenarios", nlohmann::ordered_json::array()},
                                   {"seeds", nlohmann::ordered_json::array()},
                                   {"missing", nlohmann::ordered_json::array()},
                                   {"figures", nlohmann::ordered_json::array()}};
    for (const auto& replications : runs)
    {
        json["scenarios"].push_back(replications[0].facts.scenario);
    }
    for (const auto& run : runs[0])
    {
        json["seeds"].push_back(run.facts.seed);
    }
    for (const auto& [seed, why] : missing)
    {
        json["missing"].push_back({{"seed", seed}, {"why", why}});
    }
    for (const auto& [about, name, figure] : FigureRows(AllOf(runs)))
    {
        nlohmann::ordered_json row = {{"about", about}, {"figure", name}};
        for (std::size_t i = 0; i < runs.size(); ++i)
        {
            row["values"].push_back(IntervalJson(study::MeanOf(runs[i], figure)));
            if (i > 0)
            {
                row["first_minus_this"].push_back(
                    IntervalJson(study::DifferenceOf(runs[0], runs[i], figure)));
            }
        }
        json["figures"].push_back(std::move(row));
    }
    return json;
}

std::string
PartialLines(const Replications& runs, const std::vector<study::MissingSeed>& missing)
{
    return missing.empty() ? "" : SeedText(runs, missing) + ".\n" + MissingLines(missing);
}

std::vector<Part>
CompareReplications(const std::vector<Replications>& runs,
                    const std::vector<study::MissingSeed>& missing)
{
    Precondition(!runs.empty() && runs[0].size() >= 2, "intervals need a scenario and two seeds");
    for (const auto& replications : runs)
    {
        Precondition(replications.size() == runs[0].size(), "all scenarios have as many seeds");
    }
    auto rows = ReplicationsTable(runs);
    for (std::size_t i = rows.size() - 1; i > 1; --i)
    {
        rows[i][0] = rows[i][0] == rows[i - 1][0] ? "" : rows[i][0]; // each name once
    }
    return {FieldsPart(RunFields(runs)),
            TextPart(SeedLines(runs[0], missing)),
            ColumnsPart(rows, 2),
            TextPart(ReplicationsConclusions(runs))};
}

} // namespace etcdlab::report
