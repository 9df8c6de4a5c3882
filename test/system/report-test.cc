// SPDX-License-Identifier: GPL-2.0-only
// What reports contain. test/page/reports.py opens them in a browser.
#include "analysis/results/numbers/headline.h"
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

using ReportProgram = ProgramFixture;

TEST_F(ReportProgram, ShowsDifferencesOfPairsAndTheRestOfTheFirstSeed)
{
    const std::string two = "SCENARIOS/baseline.json SCENARIOS/optimised.json";
    const auto compared =
        Run("compare " + two + " --replications 3 --set workload.count=30 --json");
    auto json = nlohmann::json::parse(compared.out);
    const std::string answer =
        "With the proxy, writes are faster: mean write latency is 210 ms instead of 450 ms.";
    EXPECT_EQ(json["answer"], answer);
    EXPECT_NEAR(json["factors"][0]["factor"].get<double>(), 450.0 / 210, 0.001);
    EXPECT_LT(json["factors"][0]["half_width"].get<double>(), 0.001);
    EXPECT_TRUE(Run("compare results/baseline results/optimised").out.starts_with(answer));
    ASSERT_EQ(Run("report results/baseline results/optimised --ladder slowest").code, 0);
    const auto page = Contents(m_directory / "report.html");
    EXPECT_NE(page.find("<h1>" + answer), std::string::npos);
    EXPECT_NE(page.find("seeds 1 to 3."), std::string::npos);
    EXPECT_NE(page.find("through e1: 710.03"), std::string::npos) << "the ladder";

    // Another run in the place of the first: what lies beside it is not of its scenario.
    ASSERT_EQ(Run("run SCENARIOS/optimised.json --set workload.count=20").code, 0);
    ASSERT_EQ(Run("report results/optimised").code, 0);
    EXPECT_EQ(Contents(m_directory / "report.html").find("Means over all seeds"),
              std::string::npos);
}

TEST_F(ReportProgram, ShowsTheThesisExperimentWithBothItsGraphsAndItsTime)
{
    ASSERT_EQ(Run("run SCENARIOS/helm-baseline-thesis.json --out helm").code, 0);
    ASSERT_EQ(Run("report helm").code, 0);
    const auto page = Contents(m_directory / "report.html");
    const auto summary = nlohmann::json::parse(Contents(m_directory / "helm/summary.json"));
    const auto& kubernetes = summary["kubernetes"];
    for (const std::string text : {"Measured on real systems",
                                   R"(["both installs, round robin, s",122.413,)",
                                   "Write-ahead log (WAL) size, used and allocated",
                                   "Traffic between members and their clients"})
    {
        EXPECT_NE(page.find(text), std::string::npos) << text;
    }
    const auto wall = ThreeDigits(kubernetes["wall_s"]);
    EXPECT_NE(page.find("<h1>The install of 2 releases took " + wall + " s"), std::string::npos)
        << wall;
    // The charts end where the members' table does.
    const auto& e2 = summary["members"]["e2"];
    const auto traffic = "e2 " + ThreeDigits(e2["client_received_bytes"].get<double>() / 1e6) +
                         " MB received, " +
                         ThreeDigits(e2["client_sent_bytes"].get<double>() / 1e6) + " MB sent";
    EXPECT_NE(page.find(traffic), std::string::npos) << traffic;
}

TEST_F(ReportProgram, ShowsWhatWasMeasuredOfTheSameScenarioWithAnySeed)
{
    const std::string puts = "run SCENARIOS/reference-rig.json --set seed=5 --set workload.put=1 "
                             "--set workload.linearizable_range=0 --set workload.txn=0 "
                             "--set workload.serializable_range=0 --set workload.delete_range=0";
    ASSERT_EQ(Run(puts + " --out rig").code, 0);
    ASSERT_EQ(Run("report rig").code, 0);
    const std::string row = R"(["put through e1, mean, ms",722.2,)";
    EXPECT_NE(Contents(m_directory / "report.html").find(row), std::string::npos);
    ASSERT_EQ(Run(puts + " --set links.api-e1.rtt=20ms --out other").code, 0);
    ASSERT_EQ(Run("report other").code, 0);
    EXPECT_EQ(Contents(m_directory / "report.html").find("Measured on real"), std::string::npos);
}

TEST_F(ReportProgram, ShowsWhatPrometheusSaw)
{
    ASSERT_EQ(Run("run SCENARIOS/monitoring.json --out monitoring").code, 0);
    ASSERT_EQ(Run("report monitoring").code, 0);
    const auto page = Contents(m_directory / "report.html");
    EXPECT_NE(page.find("Prometheus targets"), std::string::npos);
    EXPECT_NE(page.find(R"(job=\")"), std::string::npos);
    EXPECT_NE(page.find(R"(["crash e2",)"), std::string::npos);
}

TEST_F(ReportProgram, HasAFilmOnlyOfItsOwnVersion)
{
    ASSERT_EQ(Run("run baseline --set workload.count=3 --out r").code, 0);
    ASSERT_EQ(Run("report r").code, 0);
    EXPECT_NE(Contents(m_directory / "report.html").find("Animation of a write"),
              std::string::npos);
    auto summary = nlohmann::ordered_json::parse(Contents(m_directory / "r/summary.json"));
    summary["version"] = "0.4.0";
    Write("r/summary.json", summary.dump());
    ASSERT_EQ(Run("report r").code, 0);
    EXPECT_NE(Contents(m_directory / "report.html")
                  .find(R"("No animation","gist":"these results were written by etcdlab 0.4.0)"),
              std::string::npos);
}

TEST_F(ReportProgram, ShowsASweep)
{
    ASSERT_EQ(Run("sweep SCENARIOS/plans/leader-or-proxy.json --out sweep.db").code, 0);
    ASSERT_EQ(Run("report sweep.db").code, 0);
    const auto page = Contents(m_directory / "report.html");
    EXPECT_NE(page.find(R"("caption":"put_mean_ms, route=leader proxy")"), std::string::npos);

    EXPECT_EQ(Run("report sweep.db --ladder first").err,
              "--ladder: expected results of runs, found a sweep\n");
    const auto two = Run("report sweep.db sweep.db");
    EXPECT_EQ(two.code, 2);
    EXPECT_EQ(two.err,
              "a report shows either one sweep or runs, but these 2 results include a sweep\n");
}

} // namespace
} // namespace etcdlab
