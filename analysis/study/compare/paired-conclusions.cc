// SPDX-License-Identifier: GPL-2.0-only
// What follows from a comparison of pairs, in sentences.
#include "analysis/study/compare/comparison.h"
#include "analysis/study/compare/event-table.h"
#include "analysis/study/compare/paired-comparison.h"
#include "analysis/study/compare/paired-figures.h"

#include <cmath>

namespace etcdlab
{

namespace
{

using Replications = std::vector<Summary>;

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
    for (const auto& event : EventFiguresOf(BothOf(base, other)))
    {
        const auto difference = DifferenceOf(base, other, event.of);
        if (event.isTrouble && difference && IsShown(*difference) &&
            std::abs(difference->mean) >= SMALLEST_SAID)
        {
            lines += event.name + ": " + IntervalText(Positive(*difference)) +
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
    const auto mean = [&operation](const Summary& run) { return MeanWithTimeouts(run, operation); };
    const auto difference = DifferenceOf(base, other, mean);
    if (!difference)
    {
        return "";
    }
    const std::string& first = base[0].facts.scenario;
    const std::string& second = other[0].facts.scenario;
    if (!IsShown(*difference))
    {
        return operation + ": no difference in latency between " + first + " and " + second +
               " is shown: " + IntervalText(*difference) +
               " ms holds 0. More seeds narrow the interval.\n";
    }
    const auto ratio = RatioOf(base, other, mean);
    return operation + ": " + first + " takes " + IntervalText(Positive(*difference)) + " ms " +
           (difference->mean > 0 ? "longer" : "less") + " than " + second + " on average" +
           (ratio ? ", " + IntervalText(*ratio) + " times as long.\n" : ".\n");
}

} // namespace

std::string
ReplicationsConclusions(const std::vector<Replications>& runs)
{
    std::string conclusions;
    for (std::size_t i = 1; i < runs.size(); ++i)
    {
        conclusions += FailuresLine(runs[0], runs[i]) + EventLines(runs[0], runs[i]);
        for (const auto& operation : OperationsOf(BothOf(runs[0], runs[i])))
        {
            conclusions += LatencyLine(runs[0], runs[i], operation);
        }
    }
    return conclusions;
}

} // namespace etcdlab
