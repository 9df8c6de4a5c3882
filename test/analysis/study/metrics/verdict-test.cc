// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/verdict-words.h"
#include "analysis/results/downtime.h"
#include "analysis/study/metrics/verdict.h"
#include "analysis/study/review/objectives.h"
#include "analysis/study/sweep/possible-figures.h"

#include <gtest/gtest.h>

#include <set>

namespace etcdlab::study
{
namespace
{

using namespace std::chrono_literals;

/// @param metrics by name, the readings of each seed
Runs
RunsReading(const std::map<std::string, std::vector<Reading>>& metrics)
{
    Runs runs;
    for (const auto& [name, readings] : metrics)
    {
        for (std::size_t seed = 0; seed < readings.size(); ++seed)
        {
            runs[seed].byPath[MetricNamed(name).path] = readings[seed];
        }
    }
    return runs;
}

Contrast::Outcome
OutcomeOfReadings(const std::vector<Reading>& baseline,
                  const std::vector<Reading>& variant,
                  const std::string& name = "write_mean_ms")
{
    return ContrastOf(
               RunsReading({{name, baseline}}), RunsReading({{name, variant}}), MetricNamed(name))
        .outcome;
}

TEST(MetricTable, HasUniqueNamesShortLabelsAndPathsThatSummariesHave)
{
    PossibleMetrics possible(0, {});
    std::set<std::string> names;
    for (const auto& metric : MetricTable())
    {
        EXPECT_TRUE(names.insert(metric.name).second) << metric.name;
        EXPECT_LE(metric.label.size(), 30U) << metric.name;
        EXPECT_EQ(possible.Objection(FigurePath(metric.path)), "") << metric.name;
    }
    EXPECT_EQ(MetricNamed("p99_ms").path, "/latency_of_run_ms/p99");
    EXPECT_EQ(MetricNamed("disk.e1").path, "/metrics/disk/e1");
    EXPECT_THROW(MetricNamed("write_mean"), InputError);
}

TEST(Contrast, IsNeverWonByASideThatAloneFailsToRecoverWithOneSeed)
{
    const std::vector<Reading> recovers(20, {2});
    std::vector<Reading> sooner(20, {1});
    EXPECT_EQ(OutcomeOfReadings(recovers, sooner, "bad_s"), Contrast::BETTER);
    sooner[0] = {.value = 1, .unbounded = Unbounded::LASTING, .severity = 1};
    EXPECT_EQ(OutcomeOfReadings(recovers, sooner, "bad_s"), Contrast::UNRESOLVED);
    EXPECT_EQ(OutcomeOfReadings(sooner, recovers, "bad_s"), Contrast::UNRESOLVED);
}

TEST(Contrast, OfOneSeedAddsTheIntervalsOfBothRuns)
{
    EXPECT_EQ(OutcomeOfReadings({{21, 3, 3}}, {{15, 4, 2.9}}), Contrast::BETTER);
    EXPECT_EQ(OutcomeOfReadings({{21, 3, 3}}, {{15, 4, 3.1}}), Contrast::UNRESOLVED);
    EXPECT_EQ(OutcomeOfReadings({{15, 4, 2.9}}, {{21, 3, 3}}), Contrast::WORSE);
    // Up to 2 % of 101 does not matter.
    EXPECT_EQ(OutcomeOfReadings({{100, 0.5, 0.5}}, {{101, 0.5, 0.5}}), Contrast::SAME);
    EXPECT_EQ(OutcomeOfReadings({{100, 0.6, 0.6}}, {{101, 0.5, 0.5}}), Contrast::UNRESOLVED);
}

TEST(Contrast, OfSeveralSeedsPairsThem)
{
    // The differences are 10 +- 4.303 / sqrt(3), although the values overlap.
    EXPECT_EQ(OutcomeOfReadings({{100}, {200}, {300}}, {{109}, {210}, {311}}), Contrast::WORSE);
    EXPECT_EQ(OutcomeOfReadings({{100}, {200}, {300}}, {{311}, {210}, {109}}),
              Contrast::UNRESOLVED);
}

TEST(Contrast, DoesNotPickTheSeedsInWhichBothSidesHaveTheMetric)
{
    const auto metric = MetricNamed("degraded_write_mean_ms");
    const auto baseline = RunsReading({{metric.name, {{10, 1, 1}, {50, 1, 1}}}});
    auto variant = RunsReading({{metric.name, {{20, 1, 1}}}});
    EXPECT_EQ(ContrastOf(baseline, variant, metric).outcome, Contrast::WORSE);
    variant[1] = {}; // It ran, but no request succeeded during the fault.
    EXPECT_EQ(ContrastOf(baseline, variant, metric).outcome, Contrast::NOT_COMPARABLE);
}

TEST(Ranking, NamesAVariantWhoseAdvantageIsUnresolved)
{
    const auto cluster = [](const std::string& name, double tolerated, double ms) {
        return Contender{
            name,
            "with " + name,
            RunsReading({{"tolerated_failures", {{tolerated}}}, {"write_mean_ms", {{ms, 3, 3}}}})};
    };
    const auto ranking = [&cluster](double msOfFive) {
        return report::AnswerComparison({cluster("three", 1, 50),
                                         cluster("five", 2, msOfFive),
                                         cluster("seven", 3, 100)},
                                        {})
            .headline.sentence;
    };
    // A difference matters above 2 % of 100 ms, and is resolved above 3 + 3 ms.
    EXPECT_EQ(ranking(99), "Only three and seven are unbeaten.");
    EXPECT_EQ(ranking(96), "Only three and seven are unbeaten, but more seeds may add five.");
    EXPECT_EQ(ranking(93), "No variant clearly beats another.");
}

TEST(Contrast, NeedsTheSameMetricOnBothSides)
{
    EXPECT_EQ(OutcomeOfReadings({{100}}, {}), Contrast::NOT_COMPARABLE);
    EXPECT_EQ(OutcomeOfReadings({{100}}, {{.value = 50, .failedShare = 0.009}}), Contrast::BETTER);
    EXPECT_EQ(OutcomeOfReadings({{100}}, {{.value = 50, .failedShare = 0.011}}),
              Contrast::NOT_COMPARABLE);
    EXPECT_EQ(OutcomeOfReadings({{.value = 9, .basis = 1}}, {{.value = 1, .basis = 5}}, "bad_s"),
              Contrast::NOT_COMPARABLE);
}

TEST(Contrast, RanksLastingHarmByItsShareThenByWhatPassesThenByItsStart)
{
    const auto down = [](double length, double share, double since) {
        return std::vector<Reading>{{.value = length,
                                     .unbounded = Unbounded::LASTING,
                                     .severity = share,
                                     .since = since,
                                     .lasting = length}};
    };
    EXPECT_EQ(OutcomeOfReadings({{90'000}}, down(1000, 1, 10), "cut_off_ms"), Contrast::WORSE);
    EXPECT_EQ(OutcomeOfReadings(down(1000, 1, 10), down(90'000, 1, 10), "cut_off_ms"),
              Contrast::SAME);
    EXPECT_EQ(OutcomeOfReadings(down(1000, 1, 10), down(90'000, 1, 20), "cut_off_ms"),
              Contrast::BETTER);
    EXPECT_EQ(OutcomeOfReadings(down(1000, 1, 20), down(90'000, 0.5, 10), "cut_off_ms"),
              Contrast::BETTER);
    EXPECT_EQ(OutcomeOfReadings(down(600, 0.02, 10), down(2700, 0.09, 10), "cut_off_ms"),
              Contrast::WORSE);
    auto longer = down(5000, 0.5, 20);
    longer[0].lasting = 1000;
    EXPECT_EQ(OutcomeOfReadings(down(90'000, 0.5, 10), longer, "cut_off_ms"), Contrast::WORSE);
    const Reading overloaded{.value = 5, .unbounded = Unbounded::OVERLOADED, .severity = 1};
    EXPECT_EQ(OutcomeOfReadings({{100}}, {overloaded}), Contrast::WORSE);
    EXPECT_EQ(OutcomeOfReadings({overloaded}, {overloaded}), Contrast::NOT_COMPARABLE);
}

TEST(Contrast, OfOneSeedLeavesWhatAnElectionDecidesUnresolved)
{
    const auto random = [](double ms) { return Reading{.value = ms, .isRandom = true}; };
    EXPECT_EQ(OutcomeOfReadings({random(46)}, {{127}}), Contrast::UNRESOLVED);
    EXPECT_EQ(OutcomeOfReadings({random(46)}, {random(46)}), Contrast::SAME);
    // The differences are 80, 81 and 82: 81 +- 4.303 / sqrt(3).
    EXPECT_EQ(OutcomeOfReadings({random(46), random(46), random(46)},
                                {random(126), random(127), random(128)}),
              Contrast::WORSE);
}

TEST(Verdict, IsDominance)
{
    const auto variant = [](double write, double read) {
        return Contender{
            "",
            "",
            RunsReading({{"write_mean_ms", {{write, 1, 1}}}, {"read_mean_ms", {{read, 1, 1}}}})};
    };
    const std::vector all = {
        variant(134, 31), variant(122, 60), variant(140, 30), variant(134, 60)};
    EXPECT_EQ(VerdictOf(all[0].runs, all[1].runs).kind, Verdict::TRADE_OFF);
    EXPECT_EQ(VerdictOf(all[0].runs, all[2].runs).kind, Verdict::WORSE) << "reads are unresolved";
    EXPECT_EQ(VerdictOf(all[3].runs, all[1].runs).kind, Verdict::BETTER);
    EXPECT_EQ(Unbeaten(all), (std::vector<std::size_t>{0, 1}));
    EXPECT_EQ(Unbeaten(all, MetricNamed("read_mean_ms")), (std::vector<std::size_t>{0, 2}));
    auto busier = all[3].runs;
    busier[0].facts.offeredPerSecond = 100;
    EXPECT_EQ(VerdictOf(all[0].runs, busier).kind, Verdict::DIFFERENT_LOADS);
}

TEST(Verdict, IsOpenIfItRestsOnTheSuccessorOrOnAnUnresolvedMetric)
{
    const auto healthy = MetricNamed("write_mean_ms");
    const auto degraded = MetricNamed("degraded_write_mean_ms");
    const auto runs = [&](const std::vector<Reading>& before, double after) {
        const Reading elected{.value = after, .isRandom = true};
        return RunsReading({{healthy.name, before}, {degraded.name, {elected, elected, elected}}});
    };
    const auto isOpen = [&](const Runs& variant) {
        return VerdictIn(runs({{10}, {10}, {10}}, 20), variant, {&healthy, &degraded}).IsOpen();
    };
    EXPECT_FALSE(isOpen(runs({{10}, {10}, {10}}, 20)));
    EXPECT_TRUE(isOpen(runs({{10}, {10}, {10}}, 40)));
    EXPECT_FALSE(isOpen(runs({{15}, {15}, {15}}, 40))) << "It is worse with any successor.";
    EXPECT_TRUE(isOpen(runs({{5}, {5}, {5}}, 40))) << "It is better, or a trade-off.";
    EXPECT_TRUE(isOpen(runs({{10}, {10}, {40}}, 20))) << "The difference is 10 +- 43.";
}

TEST(Verdict, HoldsForAllMetricsTogether)
{
    // The differences 2, 3 and 4 have t = 5.2. That exceeds 4.303 for 95 %, but not 6.205 for 97.5 %.
    const std::vector<Reading> base = {{10}, {10}, {10}};
    const std::vector<Reading> slow = {{12}, {13}, {14}};
    const auto baseline = RunsReading({{"write_mean_ms", base}, {"read_mean_ms", base}});
    EXPECT_EQ(
        VerdictOf(baseline, RunsReading({{"write_mean_ms", slow}, {"read_mean_ms", base}})).kind,
        Verdict::WORSE);
    EXPECT_EQ(
        VerdictOf(baseline, RunsReading({{"write_mean_ms", slow}, {"read_mean_ms", slow}})).kind,
        Verdict::NO_DIFFERENCE);
}

TEST(TimeCutOff, IsTheMeanOverTheApiServersThatRun)
{
    Timelines timelines;
    timelines.end = 60s;
    timelines.apiServers["a"] = {
        {.time = {10s, 60s}, .reason = OutageReason::NOT_RUNNING, .downAtEnd = true}};
    timelines.apiServers["b"] = {{{6s, 14s}, OutageReason::CUT_OFF, 0.5},
                                 {{20s, 23s}, OutageReason::NOT_RUNNING}};
    // A quarter of 4 s, half of 4 s, and 3 s in which none runs.
    EXPECT_EQ(WeightedLength(MeanOfApiServers(timelines)), 6s);
    EXPECT_FALSE(IsDownAtEnd(MeanOfApiServers(timelines)));
    EXPECT_EQ(ApiServersLost(timelines), 2U);
}

} // namespace
} // namespace etcdlab::study
