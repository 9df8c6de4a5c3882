// SPDX-License-Identifier: GPL-2.0-only
// Plans of sweeps: which points they have, and what is wrong with those that have none.
#include "analysis/report/sweep/sweep-table.h"
#include "analysis/study/sweep/plan.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/printed.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <cmath>
#include <set>
#include <tuple>

namespace etcdlab::study
{

namespace
{

/// A plan with these members besides what every plan has.
std::string
With(const std::string& members)
{
    return R"({"scenario": "a.json", "metrics": {"mean": "/m"}, )" + members + "}";
}

SweepPlan
Read(const std::string& members)
{
    return ReadSweepPlan(With(members), "plans/p.json");
}

/// All points' settings, as "a=1 b=2".
std::vector<std::string>
PointSettings(const std::string& members)
{
    std::vector<std::string> points;
    for (const auto& point : Read(members).points)
    {
        std::string text;
        for (const auto& setting : point.settings)
        {
            text += (text.empty() ? "" : " ") + setting;
        }
        points.push_back(text);
    }
    return points;
}

using Texts = std::vector<std::string>;

TEST(SweepPlan, AGridHasAllCombinationsTheLastKeyFastest)
{
    EXPECT_EQ(PointSettings(R"("axes": [{"grid": {"a": [1, 2], "b": ["x", "y"]}}])"),
              (Texts{"a=1 b=x", "a=1 b=y", "a=2 b=x", "a=2 b=y"}));
}

TEST(SweepPlan, SettingsCalculateWithVariables)
{
    EXPECT_EQ(
        PointSettings(
            R"("settings": {"x.rtt": "$far / 2"}, "axes": [{"grid": {"$far": ["10ms", "20ms"]}}])"),
        (Texts{"x.rtt=5ms", "x.rtt=10ms"}));
    EXPECT_EQ(PointSettings(R"("axes": [{"grid": {"$far": ["10ms"]}},
                                 {"variants": {"$way": {"a": {"x": "2 * $far"}, "b": {"y": {"z": ["$far", "$more"]}}}}}],
                        "derived": {"$more": "$far + $extra", "$extra": "($way == 'b') * 1ms"})"),
              (Texts{"x=20ms", R"(y={"z":["10ms","11ms"]})"}))
        << "in whatever order they stand, and inside of lists and objects";
}

TEST(SweepPlan, ALabelIsText)
{
    const auto prices = Read(R"json("axes": [{"variants": {"$disk": {
        "hdd ($40/month)": {"member.disk": "hdd"}, "nvme ($90/month)": {"member.disk": "nvme"}}}}])json");
    EXPECT_EQ(prices.DescribePoint(0), "$disk=hdd ($40/month)");
    EXPECT_EQ(prices.points.at(1).settings, Texts{"member.disk=nvme"});
    EXPECT_EQ(PointSettings(R"("settings": {"name": "$v"},
                               "axes": [{"variants": {"$v": {"$v": {}, "$HOME/2": {}}}}])"),
              (Texts{"name=$HOME/2", "name=$v"}));
    EXPECT_EQ(PointSettings(R"("settings": {"description": "for $5"},
                               "axes": [{"list": [{"$price": "40 US$", "a": 1}, {"$price": "$90", "a": 2}]}],
                               "where": "$price == '$90'")"),
              Texts{"description=for $5 a=2"});
    EXPECT_EQ(PointSettings(R"("axes": [{"variants": {"$v": {"10ms": {"a": 1}, "none": {"a": 2}}}}],
                               "where": "$v == '10ms'")"),
              Texts{"a=1"});
    EXPECT_EQ(PointSettings(R"("settings": {"a": "$1 + $ä"}, "axes": [{"grid": {"$1": [2], "$ä": [3]}}])"),
              Texts{"a=5"})
        << "a variable may have any name";
}

TEST(SweepPlan, AQuantileBringsTheNumberOfItsRequests)
{
    const auto plan = ReadSweepPlan(
        R"({"scenario": "a.json", "axes": [], "metrics": {"p": "/latency_ms/put/all/p95", "m": "/latency_ms/put/all/mean"}})",
        "p.json");
    ASSERT_EQ(plan.metrics.size(), 3U);
    EXPECT_EQ(plan.metrics[1].name, "p_requests");
    EXPECT_EQ(plan.metrics[1].path.text, "/latency_ms/put/all/count");
    RunRow row;
    row.status = RunStatus::OK;
    row.metrics = {5, 19, 9};
    const auto text = Printed(report::SweepTable(plan, {row}));
    EXPECT_EQ(text.find("p_requests"), std::string::npos) << "a table has no column for it";
    EXPECT_NE(text.find("p is computed from 19 requests in each run."), std::string::npos) << text;
}

TEST(SweepPlan, ARangeIsCutEvenlyOrByFactors)
{
    EXPECT_EQ(PointSettings(R"("axes": [{"grid": {"a": {"from": 0.1, "to": 0.4, "count": 4}}}])"),
              (Texts{"a=0.1", "a=0.2", "a=0.3", "a=0.4"}));
    EXPECT_EQ(
        PointSettings(
            R"("axes": [{"grid": {"a": {"from": "10ms", "to": "1s", "count": 3, "scale": "log"}}}])"),
        (Texts{"a=10ms", "a=100ms", "a=1s"}));
}

TEST(SweepPlan, ValuesBetweenARangesEndsAreRoundedAsTheSettingNeedsIt)
{
    const auto values = [](const std::string& setting, const std::string& range) {
        return PointSettings(R"("axes": [{"grid": {")" + setting + R"(": {)" + range + "}}}]");
    };
    const std::tuple<std::string, std::string, std::string> cases[] = {
        {"default_link.rtt", R"("from": "10ms", "to": "400ms", "count": 10)", "53333us"},
        {"/links/api-e1/rtt", R"("from": "1us", "to": "2us", "count": 4)", "1334ns"}, // even
        {"default_link.rate", R"("from": "1Mbps", "to": "2Mbps", "count": 4)", "1333333bps"},
        {"default_link.queue", R"("from": "10p", "to": "20p", "count": 4)", "13p"},
        {"default_link.loss", R"("from": "1%", "to": "2%", "count": 4)", "1.33333333%"},
        {"workload.rate", R"("from": "10/s", "to": "20/s", "count": 4)", "13.3333333/s"},
        {"workload.value_size", R"("from": "1kB", "to": "2kB", "count": 4)", "1333B"},
        {"workload.keys", R"("from": 10, "to": 1000, "count": 4, "scale": "log")", "46"},
        {"topology.members", R"("from": 1, "to": 5, "count": 4)", "2"},
        {"member.heartbeat_interval", R"("from": "10ms", "to": "20ms", "count": 4)", "13ms"},
        {"delay_factor", R"("from": 1, "to": 2, "count": 4)", "1.33333333"},
    };
    for (const auto& [setting, range, second] : cases)
    {
        const auto points = values(setting, range);
        EXPECT_EQ(points.at(1), setting + "=" + second);
        EXPECT_NO_THROW(ReadScenarioText(
            R"({"default_link": {"rtt": "1ms"}, "links": {"api-e1": {}}})", "x.json", {points[1]}));
    }
    EXPECT_EQ(values("workload.keys", R"("from": 1, "to": 3, "count": 9)"),
              (Texts{"workload.keys=1", "workload.keys=2", "workload.keys=3"}));
    EXPECT_EQ(PointSettings(
                  R"("axes": [{"grid": {"$f": [3]}}], "derived": {"workload.keys": "10 / $f"})"),
              Texts{"workload.keys=3"});
}

TEST(SweepPlan, AZipGoesThroughAllListsAtOnce)
{
    EXPECT_EQ(
        PointSettings(
            R"("axes": [{"zip": {"a": [1, 2, 3], "b": {"from": "1ms", "to": "3ms", "count": 3}}}])"),
        (Texts{"a=1 b=1ms", "a=2 b=2ms", "a=3 b=3ms"}));
}

TEST(SweepPlan, AListSaysEachPoint)
{
    const auto plan = Read(R"("axes": [{"list": [{"b": 1}, {"a": [1, "x"], "b": null}, {}]}])");
    EXPECT_EQ(PointSettings(R"("axes": [{"list": [{"b": 1}, {"a": [1, "x"], "b": null}, {}]}])"),
              (Texts{"b=1", "a=[1,\"x\"] b=null", ""}));
    ASSERT_EQ(plan.parameters.size(), 2U);
    EXPECT_EQ(plan.parameters[1].name, "a");
    EXPECT_FALSE(plan.points[0].values[1].has_value()) << "as the scenario has it";
    EXPECT_EQ(plan.DescribePoint(1), "b=null, a=[1,\"x\"]");
    EXPECT_EQ(plan.DescribePoint(2), "the scenario as it is");
}

TEST(SweepPlan, VariantsHaveAColumnForTheirNameAlone)
{
    const std::string members =
        R"("axes": [{"variants": {"$route": {"direct": {}, "proxy": {"proxy": {"nagle": true}, "x": 1}}}}])";
    EXPECT_EQ(PointSettings(members), (Texts{"", "proxy={\"nagle\":true} x=1"}));
    const auto plan = Read(members);
    ASSERT_EQ(plan.parameters.size(), 1U);
    EXPECT_EQ(plan.parameters[0].column, "route");
    EXPECT_EQ(plan.points[1].values[0]->text, "proxy");
}

TEST(SweepPlan, AVariableMayNameTheRowsOfAList)
{
    const auto plan = Read(R"("axes": [{"list": [{"$plan": "today", "leader": "e1"},
                                                 {"$plan": "moved", "leader": "e2"}]}])");
    EXPECT_EQ(plan.points.size(), 2U);
}

TEST(SweepPlan, AVariantMayReplaceAParameterAtSomePoints)
{
    const auto plan = Read(R"("axes": [{"grid": {"links.api-e1.rtt": ["20ms", "50ms"]}},
        {"variants": {"$uplink": {"measured": {}, "new": {"links.api-e1.rtt": "5ms"}}}}])");
    EXPECT_EQ(plan.points.size(), 4U);
}

TEST(SweepPlan, AxesMultiply)
{
    EXPECT_EQ(
        PointSettings(R"("axes": [{"grid": {"a": [1, 2]}}, {"zip": {"b": [3, 4], "c": [5, 6]}}])"),
        (Texts{"a=1 b=3 c=5", "a=1 b=4 c=6", "a=2 b=3 c=5", "a=2 b=4 c=6"}));
    EXPECT_EQ(PointSettings(R"("axes": [])"), (Texts{""}))
        << "the scenario as it is, with replications";
}

TEST(SweepPlan, SettingsComeFirstAndAxesOverrideThem)
{
    EXPECT_EQ(PointSettings(R"("settings": {"a": 0, "z": "5ms"}, "axes": [{"grid": {"a": [1]}}])"),
              (Texts{"a=0 z=5ms a=1"}));
}

TEST(SweepPlan, ConstraintsLeavePointsOut)
{
    EXPECT_EQ(
        PointSettings(
            R"("axes": [{"grid": {"links.api-e1.rtt": ["1ms", "2ms", "3ms"], "links.api-e2.rtt": ["2ms", "3ms"]}}],
                        "where": "links.api-e1.rtt <= links.api-e2.rtt and not links.api-e1.rtt == 1ms")"),
        (Texts{"links.api-e1.rtt=2ms links.api-e2.rtt=2ms",
               "links.api-e1.rtt=2ms links.api-e2.rtt=3ms",
               "links.api-e1.rtt=3ms links.api-e2.rtt=3ms"}));
}

TEST(SweepPlan, DerivedValuesFollowFromOthers)
{
    const std::string members = R"("settings": {"z": "5ms"}, "axes": [{"grid": {"$f": [1, 2.5]}}],
                                   "derived": {"links.a-b.rtt": "$f * 20ms + z"}, "where": "links.a-b.rtt > 25ms")";
    EXPECT_EQ(PointSettings(members), (Texts{"z=5ms links.a-b.rtt=55ms"})) << "$f is no setting";
    const auto plan = Read(members);
    ASSERT_EQ(plan.parameters.size(), 2U);
    EXPECT_EQ(plan.parameters[0].column, "f");
    EXPECT_EQ(plan.parameters[1].column, "links_a_b_rtt_ms");
    EXPECT_EQ(CellOf(*plan.points[0].values[1]), 55);
    EXPECT_EQ(ColumnName("links.東京-大阪.rtt", PlanValue::Kind::DURATION),
              "links_東京_大阪_rtt_ms");
}

TEST(SweepPlan, ColumnsCarryTheUnitThatAllTheirValuesHave)
{
    const auto plan =
        Read(R"("axes": [{"zip": {"d": ["1us", "2s"], "r": ["1Mbps", "2Gbps"], "s": ["1KiB", "2B"],
                               "loss": ["1%", "2%"], "mixed": ["1ms", "off"]}}])");
    Texts columns;
    nlohmann::json cells = nlohmann::json::array();
    for (std::size_t i = 0; i < plan.parameters.size(); ++i)
    {
        columns.push_back(plan.parameters[i].column);
        cells.push_back(CellOf(*plan.points[0].values[i]));
    }
    EXPECT_EQ(columns, (Texts{"d_ms", "r_bps", "s_bytes", "loss", "mixed"}));
    EXPECT_EQ(cells.dump(), R"([0.001,1000000,1024,0.01,"1ms"])");
}

TEST(SweepPlan, SamplesStayWithinTheirRanges)
{
    for (const char* kind : {"latin_hypercube", "sobol"})
    {
        const auto plan = Read(std::string(R"("axes": [{")") + kind +
                               R"(": {"a": {"from": "1ms", "to": "1s", "scale": "log"},
                                      "b": {"from": 1, "to": 4, "whole": true}, "c": ["x", "y"]}, "samples": 64}])");
        ASSERT_EQ(plan.points.size(), 64U);
        double logarithms = 0;
        std::multiset<std::string> b;
        std::multiset<std::string> c;
        for (const auto& point : plan.points)
        {
            const auto& duration = *point.values[0];
            EXPECT_EQ(duration.kind, PlanValue::Kind::DURATION);
            EXPECT_GE(duration.number, 1e6);
            EXPECT_LE(duration.number, 1e9);
            logarithms += std::log10(duration.number) / 64;
            b.insert(point.values[1]->text);
            c.insert(point.values[2]->text);
        }
        EXPECT_NEAR(logarithms, 7.5, 0.06) << "as many below 32 ms as above";
        for (const char* value : {"1", "2", "3", "4"})
        {
            EXPECT_NEAR(static_cast<double>(b.count(value)), 16, 1) << kind << value;
        }
        EXPECT_NEAR(static_cast<double>(c.count("x")), 32, 1);
    }
}

TEST(SweepPlan, ASaltelliDesignHasKPlus2PointsASample)
{
    const auto plan = Read(
        R"("axes": [{"saltelli": {"a": {"from": 0, "to": 1}, "b": {"from": 0, "to": 1}}, "samples": 7}])");
    EXPECT_EQ(plan.points.size(), 7U * 4);
    EXPECT_EQ(plan.saltelliSamples, 7U);
}

TEST(SweepPlan, ReplicationsShareTheirRandomNumbersAcrossPointsUnlessToldOtherwise)
{
    const auto common = Read(R"("axes": [], "replications": 3, "seed": 7)");
    EXPECT_EQ(common.SeedOf(0, 0), 7U);
    EXPECT_EQ(common.SeedOf(5, 0), 7U);
    EXPECT_EQ(common.SeedOf(5, 2), 9U);
    const auto independent =
        Read(R"("axes": [], "replications": 100000, "common_random_numbers": false)");
    std::set<std::uint64_t> seeds;
    for (std::size_t point = 0; point < 3; ++point)
    {
        for (const std::uint64_t replication : {0, 1, 99999})
        {
            seeds.insert(independent.SeedOf(point, replication));
        }
    }
    EXPECT_EQ(seeds.size(), 9U);
}

TEST(SweepPlan, IsReadWhole)
{
    const auto plan = Read(R"("description": "why", "axes": [], "replications": 50,
        "until": {"metric": "mean", "within": "2%", "confidence": 0.9, "at_least": 5},
        "limits": {"time": "60s", "memory": "500MB"})");
    EXPECT_EQ(plan.description, "why");
    EXPECT_EQ(plan.scenario, "plans/a.json");
    ASSERT_TRUE(plan.until);
    EXPECT_EQ(plan.until->share, 0.02);
    EXPECT_EQ(plan.until->confidence, 0.9);
    EXPECT_EQ(plan.until->least, 5U);
    EXPECT_EQ(plan.timeLimit, 60U);
    EXPECT_EQ(plan.memoryLimit, 500'000'000U);
    EXPECT_EQ(*Read(R"("axes": [], "until": {"metric": "mean", "within": 1.5})").until->halfWidth,
              1.5);
}

TEST(SweepPlan, WhatMayChangeBetweenSessionsIsNotPartOfTheDesign)
{
    const auto design = Read(R"("axes": [])").design;
    EXPECT_EQ(Read(R"("axes": [], "replications": 9, "description": "x", "limits": {"time": "2s"})")
                  .design,
              design);
    EXPECT_NE(Read(R"("axes": [], "seed": 2)").design, design);
    EXPECT_NE(Read(R"("axes": [], "settings": {"a": 1})").design, design);
    EXPECT_NE(Read(R"("axes": [{"grid": {"a": [1]}}])").design, design);
}

std::string
PlanComplaint(const std::string& text)
{
    return WhatIsThrown<InputError>([&] { ReadSweepPlan(text, "p.json"); });
}

TEST(SweepPlan, SaysWhatIsWrong)
{
    const std::pair<std::string, std::string> mistakes[] = {
        {"[]", "p.json:1: expected an object {...}, found an empty list"},
        {R"({"metrics": {"mean": "/m"}, "axes": [{"grid": {"a": [1]}}]})", "p.json:1: expected \"scenario\", which is missing"},
        {R"({"scenario": "a.json"})", "p.json:1: expected \"metrics\", which is missing"},
        {R"({"scenario": "a.json", "metrics": {}})",
         "p.json:1: /metrics: expected at least one metric, found none"},
        {R"({"scenario": "a.json", "metrics": {"a b": "/m"}})",
         R"(p.json:1: /metrics/a b: expected a name of letters, digits and "_", found "a b")"},
        {R"({"scenario": "a.json", "metrics": {"status": "/m"}})",
         R"(p.json:1: /metrics/status: "status" is a column that every table has)"},
        {R"({"scenario": "a.json", "metrics": {"m": "m/x"}})",
         R"(p.json:1: /metrics/m: expected a path in summary.json, such as "/latency_ms/put/all/p95", or in a table, such as "members.csv/member=e1/wal_bytes/max", found "m/x")"},
        {R"({"scenario": "a.json", "metrics": {"m": "members.csv/wal_bytes/maximum"}})",
         R"(p.json:1: /metrics/m: unknown statistic "maximum". Known: count, sum, mean, min, max, last, p95)"},
        {With(R"("axes": [], "keep": ["request"])"),
         R"(p.json:1: /keep: unknown result file "request": did you mean "requests"? Known: summary, requests, members, etcd-requests, api-requests, pods)"},
        {With(R"("axes": [{"grid": {"a": [1]}}], "derived": {"$x": "$y", "$y": "$x"})"),
         R"(p.json:1: /derived/$y: "$x" depends on itself)"},
        {R"({"scenario": "a.json", "metrics": {"m": "/a~2"}})",
         R"(p.json:1: /metrics/m: expected ~0 or ~1 for each ~ in a JSON pointer, found "/a~2")"},
        {With(R"("axis": [])"),
         R"(p.json:1: /axis: unknown key "axis": did you mean "axes"? Known: $schema, description, scenario, settings, axes, )"
         "derived, where, metrics, compare, keep, replications, until, common_random_numbers, seed, limits"},
        {With(R"("axes": {})"), "p.json:1: /axes: expected a list of axes, found an object"},
        {With(R"("axes": )" + nlohmann::json(std::vector<int>(101)).dump()),
         "p.json:1: /axes: expected at most 100 axes, found a list of 101"},
        {With(R"("axes": [{}])"), "p.json:1: /axes/0: expected an axis, found an empty object"},
        {With(R"("axes": [{"gird": {}}])"),
         R"(p.json:1: /axes/0: unknown axis "gird": did you mean "grid"? Known: grid, zip, list, variants, )"
         "latin_hypercube, sobol, saltelli, placements, geographies"},
        {With(R"("axes": [{"grid": {}}])"),
         "p.json:1: /axes/0/grid: expected at least one parameter, found an empty object"},
        {With(R"("axes": [{"grid": {"a": []}}])"),
         "p.json:1: /axes/0/grid/a: expected at least one value, found an empty list"},
        {With(R"("axes": [{"grid": {"a": 1}}])"),
         R"(p.json:1: /axes/0/grid/a: expected a list of values, or {"from", "to", "count"}, found the number 1)"},
        {With(R"("axes": [{"grid": {"a": {"from": 1, "to": "2ms", "count": 2}}}])"),
         R"(p.json:1: /axes/0/grid/a/to: expected a number as in "from", found a duration: "2ms")"},
        {With(R"("axes": [{"grid": {"a": {"from": 2, "to": 1, "count": 2}}}])"),
         "p.json:1: /axes/0/grid/a/to: expected more than \"from\", which is 2, found 1"},
        {With(R"("axes": [{"grid": {"a": {"from": "x", "to": 1, "count": 2}}}])"),
         R"(p.json:1: /axes/0/grid/a/from: expected a number or a quantity with its unit, found "x")"},
        {With(R"("axes": [{"grid": {"a": {"from": 0, "to": 1, "count": 2, "scale": "log"}}}])"),
         "p.json:1: /axes/0/grid/a/from: expected more than 0 on a logarithmic scale, found 0"},
        {With(R"("axes": [{"grid": {"a": {"from": 0, "to": 1, "count": 2, "scale": "lin"}}}])"),
         R"(p.json:1: /axes/0/grid/a/scale: unknown scale "lin". Known: linear, log)"},
        {With(R"("axes": [{"grid": {"a": {"from": 0, "to": 1, "count": 1}}}])"),
         "p.json:1: /axes/0/grid/a/count: expected a whole number from 2 to 1000000, found the "
         "number 1"},
        {With(R"("axes": [{"zip": {"a": [1, 2], "b": [1]}}])"),
         R"(p.json:1: /axes/0/zip/b: expected as many values as "a" has, 2, found 1)"},
        {With(R"("axes": [{"list": []}])"),
         "p.json:1: /axes/0/list: expected a list of at least one object, found an empty list"},
        {With(R"("axes": [{"list": [3]}])"),
         "p.json:1: /axes/0/list/0: expected an object {...}, found the number 3"},
        {With(R"("axes": [{"variants": {"a": {"x": {}}}}])"),
         R"(p.json:1: /axes/0/variants: expected one variable, such as {"$route": {"direct": {...}, ...}}, found "a")"},
        {With(R"("axes": [{"variants": {"$a": {"x\u007fy": {}}}}])"),
         "p.json:1: /axes/0/variants/$a/x?y: expected a name without control characters"},
        {With(R"("axes": [{"sobol": {"a": [1]}}])"),
         "p.json:1: /axes/0: expected \"samples\", which is missing"},
        {With(R"("axes": [{"sobol": {"a": {"from": 0.5, "to": 2, "whole": true}}, "samples": 2}])"),
         "p.json:1: /axes/0/sobol/a/whole: expected whole numbers for \"from\" and \"to\", and a "
         "linear scale"},
        {With(R"("axes": [{"saltelli": {"a": [1, 2]}, "samples": 2}, {"grid": {"b": [1]}}])"),
         R"(p.json:1: /axes: expected a Saltelli design to be the only axis, without "where")"},
        {With(R"("axes": [{"grid": {"a": [1]}}, {"grid": {"a": [1]}}])"),
         R"(p.json:1: /axes: "a" is specified twice)"},
        {With(R"("axes": [{"grid": {"seed": [1]}}])"),
         "p.json:1: /axes: seed cannot be a parameter: set the number of replications instead"},
        {With(R"("axes": [{"grid": {"a.b": [1], "a-b": [2]}}])"),
         R"(p.json:1: "a.b" would become the column "a_b", which already exists)"},
        {With(R"("axes": [{"grid": {"$mean": [1]}}])"),
         R"(p.json:1: "$mean" would become the column "mean", which already exists)"},
        {With(R"("axes": [{"grid": {"$loss": ["0%", "5%"]}}])"),
         R"(p.json:1: nothing uses "$loss": use it in a setting, such as "default_link.rtt": "$loss")"},
        {With(R"("axes": [{"variants": {"$way": {"a": {}, "b": {}}}}])"),
         R"(p.json:1: nothing uses "$way": use it in a setting, such as "default_link.rtt": "$way")"},
        {With(R"("settings": {"seed": 5}, "axes": [])"),
         R"(p.json:1: expected the first replication's seed in the plan's own "seed", found the setting "seed=5")"},
        {With(
             R"("axes": [{"grid": {"default_link.rtt": ["1ms"], "default_link.delay": ["7ms"]}}])"),
         R"(p.json:1: /axes: "default_link.delay" has no effect, because "default_link.rtt" overrides it)"},
        {With(
             R"("axes": [{"grid": {"leader": ["e1"]}}, {"variants": {"$w": {"a": {"/leader": "e2"}}}}])"),
         R"(p.json:1: /axes: "leader" has no effect, because "/leader" overrides it)"},
        {With(R"("settings": {"$a": 1}, "axes": [])"),
         R"(p.json:1: /settings/$a: expected the path of a scenario setting, such as "member.disk", found "$a")"},
        {With(R"("axes": [{"grid": {"a": [1]}}], "where": "b == 1")"),
         R"(p.json:1: /where: unknown parameter "b": did you mean "a"? Known: a)"},
        {With(R"("axes": [{"grid": {"a": [1]}}], "where": "a == ")"),
         "p.json:1: /where: expected a parameter or a value at character 6, found the end"},
        {With(R"("axes": [{"grid": {"a": [1]}}], "where": "a == 1ms")"),
         R"(p.json:1: /where: cannot compare a number with a duration: "1" == "1ms")"},
        {With(R"("axes": [{"grid": {"a": [1]}}], "where": "a > 1")"),
         "p.json:1: /where: expected a condition that holds for at least one point, found one that "
         "holds for none"},
        {With(R"("axes": [{"list": [{"a": 1}, {"b": 1}]}], "where": "a > 0")"),
         R"(p.json:1: /where: expected "a" to have a value at every point, but a list omits it)"},
        {With(R"("axes": [{"grid": {"a": ["1ms"]}}], "derived": {"b": "a - 2ms"})"),
         "p.json:1: /derived/b: the value -1000000 is out of range for a duration (in "
         "nanoseconds)"},
        {With(R"("axes": [], "replications": 0)"),
         "p.json:1: /replications: expected a whole number from 1 to 100000, found the number 0"},
        {With(R"("axes": [], "until": {"metric": "meen", "within": "1%"})"),
         R"(p.json:1: /until/metric: unknown metric "meen": did you mean "mean"? Known: mean)"},
        {With(R"("axes": [], "until": {"metric": "mean", "within": "0%"})"),
         R"(p.json:1: /until/within: expected more than 0, found "0%")"},
        {With(R"("axes": [], "until": {"metric": "mean", "within": 1, "confidence": 95})"),
         "p.json:1: /until/confidence: expected a number between 0 and 1, found the number 95"},
        {With(R"("axes": [], "limits": {"time": "1500ms"})"),
         R"(p.json:1: /limits/time: expected whole seconds, from 1s to 720h, found "1500ms")"},
        {With(R"("axes": [], "limits": {"memory": "0B"})"),
         R"(p.json:1: /limits/memory: expected more than 0, found "0B")"},
    };
    for (const auto& [text, message] : mistakes)
    {
        EXPECT_EQ(PlanComplaint(text), message) << text;
    }
}

TEST(SweepPlan, TooManyPointsAreRefusedBeforeTheyAreMade)
{
    const std::string range = R"({"from": 0, "to": 1, "count": 1000000})";
    EXPECT_EQ(
        PlanComplaint(With(R"("axes": [{"grid": {"a": )" + range + R"(, "b": )" + range + "}}]")),
        "p.json:1: /axes/0/grid/b: expected at most 1000000 points");
    EXPECT_EQ(PlanComplaint(
                  With(R"("axes": [{"grid": {"a": )" + range + R"(}}, {"grid": {"b": [1, 2]}}])")),
              "p.json:1: /axes: expected at most 1000000 points, found more");
}

TEST(SweepReport, ShowsMeansWithTheirIntervalsAndWhatFailed)
{
    const auto plan = Read(R"("axes": [{"grid": {"a": ["1ms", "2ms"]}}], "replications": 3)");
    std::vector<RunRow> rows;
    for (std::uint64_t i = 0; i < 3; ++i)
    {
        rows.push_back(
            {{0, i}, i, {2.0 + 2.0 * static_cast<double>(i)}, RunStatus::OK, "", "run it", 1, "h"});
    }
    rows.push_back({{1, 0},
                    1,
                    {nullptr},
                    RunStatus::TIMEOUT,
                    "took longer than 1 s",
                    "etcdlab run a.json",
                    1,
                    "h"});
    rows.push_back({{1, 1},
                    1,
                    {nullptr},
                    RunStatus::TIMEOUT,
                    "took longer than 1 s",
                    "etcdlab run b.json",
                    1,
                    "h"});
    EXPECT_EQ(Printed(report::SweepTable(plan, rows)),
              "point  a    ok        mean\n"
              "0      1ms   3  4 +- 4.968\n" // by hand: 4.30265 * 2 / sqrt(3)
              "1      2ms   0           -\n"
              "\n2 timeout: took longer than 1 s\n"
              "  first at point 1 (a=2ms); to reproduce it:\n    etcdlab run a.json\n");
}

TEST(RunRow, CommandsSurviveTheShell)
{
    EXPECT_EQ(ShellWord("member.disk=hdd"), "member.disk=hdd");
    EXPECT_EQ(ShellWord("a=[\"x\"]"), "'a=[\"x\"]'");
    EXPECT_EQ(ShellWord("it's"), "'it'\\''s'");
    EXPECT_EQ(ShellWord(""), "''");
}

} // namespace

} // namespace etcdlab::study
