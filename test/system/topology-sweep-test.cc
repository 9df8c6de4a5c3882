// SPDX-License-Identifier: GPL-2.0-only
// Sweeps over topologies, their comparisons and their figures.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <set>

namespace etcdlab
{
namespace
{

class TopologySweep : public ProgramFixture
{
  protected:
    std::string Output(const std::string& command) const
    {
        const auto outcome = Run(command);
        EXPECT_EQ(outcome.code, 0) << command << "\n" << outcome.err;
        return outcome.out;
    }

    nlohmann::json JsonOf(const std::string& command) const
    {
        return nlohmann::json::parse(Output(command + " --json"));
    }

    void WritePlan(const std::string& axis) const
    {
        Write("plan.yaml",
              "settings: {member.disk: ideal, member.cpu: ideal, workload.count: 30}\n"
              "metrics: [write_mean_ms]\naxes:\n  - " +
                  axis + "\n");
    }
};

/// scenarios/plans/regions.csv, with the default RTT within a site.
double
RttOfRegions(const std::string& a, const std::string& b)
{
    const std::array<std::string, 5> sites = {
        "frankfurt", "amsterdam", "london", "stockholm", "milan"};
    const double rtts[5][5] = {{0.5, 7.1, 12.4, 22.0, 9.8},
                               {7.1, 0.5, 6.3, 24.5, 16.2},
                               {12.4, 6.3, 0.5, 30.1, 21.7},
                               {22.0, 24.5, 30.1, 0.5, 31.0},
                               {9.8, 16.2, 21.7, 31.0, 0.5}};
    return rtts[std::ranges::find(sites, a) - sites.begin()]
               [std::ranges::find(sites, b) - sites.begin()];
}

/// The mean over three leaders of the hops to a member, on to the leader, and to its nearest follower.
double
HopFormula(const std::vector<std::string>& members, const std::string& api, bool hasProxy)
{
    double sum = 0;
    for (std::size_t i = 0; i < 3; ++i)
    {
        const auto& leader = members.at(i);
        sum += std::min(RttOfRegions(leader, members[(i + 1) % 3]),
                        RttOfRegions(leader, members[(i + 2) % 3]));
        for (const auto& member : members)
        {
            const auto& first = hasProxy ? leader : member;
            sum +=
                (RttOfRegions(api, first) + (first == leader ? 0 : RttOfRegions(first, leader))) /
                3;
        }
    }
    return sum / 3;
}

TEST_F(TopologySweep, AllPlacementsAgreeWithTheHopFormula)
{
    const auto sweep = JsonOf("sweep proxy-anywhere --set workload.count=30");
    std::set<nlohmann::json> distinct;
    for (const auto& point : sweep.at("points"))
    {
        const auto& at = point.at("parameters");
        distinct.insert(at);
        std::istringstream names(at.at("placement").get<std::string>());
        std::vector<std::string> members;
        for (std::string name; std::getline(names >> std::ws, name, ',');)
        {
            members.push_back(name);
        }
        const double expected =
            HopFormula(members, at.at("api_servers"), at.at("route") == "leader proxy");
        EXPECT_NEAR(
            point["metrics"]["write_mean_ms"]["mean"].get<double>(), expected, 0.01 * expected)
            << at;
        EXPECT_DOUBLE_EQ(at.at("longest_rtt_ms").get<double>(),
                         std::max({RttOfRegions(members[0], members[1]),
                                   RttOfRegions(members[0], members[2]),
                                   RttOfRegions(members[1], members[2])}));
        EXPECT_EQ(at.at("sites"),
                  std::ranges::contains(members, at.at("api_servers").get<std::string>()) ? 3 : 4);
    }
    EXPECT_EQ(distinct.size(), 10U * 5 * 2);
    const auto& variant = sweep["comparison"]["variants"][0];
    EXPECT_EQ(variant["worse"], 50);
    EXPECT_NEAR(variant["ratio"]["median"].get<double>(), 1.458, 0.01 * 1.458);

    const std::string file = " results/proxy-anywhere.db ";
    Output("plot" + file + "--cdf write_mean_ms --ratio-to 'route=leader proxy'");
    EXPECT_PRED_FORMAT2(
        testing::IsSubstring, "<svg", Contents(m_directory / "results/proxy-anywhere.svg"));
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "round robin & 50 & ", Output("export latex" + file));
    Write("point.json", Output("export scenario" + file + "--point 7"));
    EXPECT_NEAR(
        JsonOf("run point.json")["mean_over_leaders"]["/latency_ms/put/all/mean"].get<double>(),
        sweep["points"][7]["metrics"]["write_mean_ms"]["mean"].get<double>(),
        1e-3);
}

// Without reads, the proxy takes x + 160 ms, and round robin (1300 + x) / 3: they are equal at 410 ms.
TEST_F(TopologySweep, TheProxyStopsPayingWhereTheFormulaSays)
{
    const auto sweep = JsonOf("sweep proxy-break-even");
    std::map<int, double> breakEven;
    for (const auto& even : sweep["comparison"]["variants"][0]["break_even"])
    {
        breakEven[even["at"]["reads"]] = even["at"]["links_api_e2_rtt_ms"];
    }
    for (const auto& [reads, rtt] : {std::pair(0, 410.0), {40, 313}, {95, 189}})
    {
        EXPECT_NEAR(breakEven[reads], rtt, 0.05 * rtt) << reads;
    }
}

TEST_F(TopologySweep, AHeatMapNamesItsRegions)
{
    Output("sweep baseline --set transport=message --set workload.count=30 --compare proxy "
           "--vary links.api-e2.rtt=300..500ms:3 --vary links.e1-e3.rtt=100ms,200ms --vary "
           "'proxy=null,{}'");
    Output("plot results/baseline.db --heat-map links.e1-e3.rtt --ratio-to proxy=null");
    Output("report results/baseline.db --out map.html");
    for (const auto* file : {"results/baseline.gp", "map.html"})
    {
        EXPECT_PRED_FORMAT2(testing::IsSubstring, "break-even", Contents(m_directory / file));
    }
}

TEST_F(TopologySweep, ASampleGrowsAndCanBeSharded)
{
    for (const std::string axis :
         {"placements: {rtts: regions, api_servers: 1}", "geographies: {members: 3}"})
    {
        Shell("rm -rf results");
        WritePlan("{" + axis + ", samples: 2}");
        Output("sweep plan.yaml");
        WritePlan("{" + axis + ", samples: 4}");
        EXPECT_PRED_FORMAT2(
            testing::IsSubstring, "4 runs, 2 of them already", Output("sweep plan.yaml"));
        Output("sweep plan.yaml --shard 1/2 --out parts/1.db");
        Output("sweep plan.yaml --shard 2/2 --out parts/2.db");
        Output("merge results/all.db parts/1.db parts/2.db");
        EXPECT_EQ(Output("export latex results/all.db"), Output("export latex results/plan.db"));
        Output("verify results/all.db");
        Shell("rm -r parts");
    }
}

// At 1.5 ms for 100 km, no two sites of a circle of 1000 km are more than 15 ms apart.
TEST_F(TopologySweep, RttsOfAGeographyFollowFromItsSize)
{
    WritePlan("{geographies: {members: 5, diameter_km: 1000}, samples: 3}");
    const auto points = JsonOf("sweep plan.yaml --set leader=e1").at("points");
    ASSERT_EQ(points.size(), 3U);
    for (const auto& point : points)
    {
        const auto& at = point["parameters"];
        EXPECT_LE(at["longest_rtt_ms"], 15.5);
        EXPECT_LT(at["quorum_rtt_ms"], at["longest_rtt_ms"]);
    }
}

TEST_F(TopologySweep, StackedPlacementsTakeAProxyAndKeepTheTimers)
{
    Write("far.csv", ",a,b,c\na,,150,200\nb,,,100\n");
    WritePlan("placements: {rtts: far.csv}\n  - grid: {proxy: [null, {}]}");
    EXPECT_EQ(JsonOf("sweep plan.yaml --compare proxy")["points"].size(), 2U);
    EXPECT_PRED_FORMAT2(testing::IsNotSubstring,
                        "election_timeout",
                        Output("export scenario results/plan.db --point 1"));
    EXPECT_PRED_FORMAT2(
        testing::IsSubstring, "Ratio to no proxy", Output("export latex results/plan.db"));
}

TEST_F(TopologySweep, ScenariosAreAnAxis)
{
    const auto points = JsonOf("sweep baseline optimised --set transport=message").at("points");
    EXPECT_EQ(points[1]["parameters"]["scenario_name"], "optimised");
    EXPECT_NEAR(points[0]["metrics"]["mean_ms"]["mean"].get<double>(), 450, 0.1);
    EXPECT_NEAR(points[1]["metrics"]["mean_ms"]["mean"].get<double>(), 210, 0.1);
}

TEST_F(TopologySweep, AFaultsParameterCanVary)
{
    const auto points = JsonOf("sweep leader-crash --vary faults.0.for=1s,5s -n 1").at("points");
    EXPECT_EQ(points[1]["parameters"]["faults_0_for_ms"], 5000);
}

// A stacked API server has no other member than its own.
TEST_F(TopologySweep, ATableShowsWhatLastsUntilARepair)
{
    Output("sweep stacked --fault crash:leader@5s -n 1 --vary client.timeout=5s,6s");
    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        "5s & until repair",
                        Output("export latex results/stacked.db --y cut_off_ms"));
}

TEST_F(TopologySweep, LatencyOverTimeHasAGapDuringAnOutage)
{
    Output("run leader-crash");
    Output("plot results/leader-crash");
    EXPECT_PRED_FORMAT2(
        testing::IsSubstring, ",NaN,", Contents(m_directory / "results/leader-crash/figure.csv"));
}

TEST_F(TopologySweep, RunsCanBePlotted)
{
    Output("compare baseline optimised -n 1 --set transport=message");
    const std::string plot = "plot results/baseline results/optimised";
    EXPECT_NEAR(JsonOf(plot)["rows"][1]["mean"].get<double>(), 210, 0.1);
    const auto rows = JsonOf("plot results/optimised --y mean_ms").at("rows");
    ASSERT_GT(rows.size(), 10U);
    EXPECT_NEAR(rows.back()["mean"].get<double>(), 210, 0.1);
    Output(plot + " --x time --y wal_mb sent_kb_per_s");
}

} // namespace
} // namespace etcdlab
