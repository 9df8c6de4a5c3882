// SPDX-License-Identifier: GPL-2.0-only
// What reports contain. test/page/reports.py opens them in a browser.
#include "analysis/results/text.h"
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
    ASSERT_EQ(Run("compare " + two + " --replications 3 --set workload.count=30").code, 0);
    ASSERT_EQ(Run("report results/baseline results/optimised").code, 0);
    const auto page = Contents(m_directory / "report.html");
    EXPECT_NE(page.find("3 seeds, 1 to 3. All else on this page is of seed 1."), std::string::npos);
    EXPECT_NE(page.find("put: baseline takes 240.0"), std::string::npos);

    // Another run in the place of the first: what lies beside it is not of its scenario.
    ASSERT_EQ(Run("run SCENARIOS/optimised.json --set workload.count=20").code, 0);
    ASSERT_EQ(Run("report results/optimised").code, 0);
    EXPECT_EQ(Contents(m_directory / "report.html").find("Over several seeds"), std::string::npos);
}

TEST_F(ReportProgram, ShowsTheThesisExperimentWithBothItsGraphsAndItsTime)
{
    ASSERT_EQ(Run("run SCENARIOS/helm-baseline-thesis.json --out helm").code, 0);
    ASSERT_EQ(Run("report helm").code, 0);
    const auto page = Contents(m_directory / "report.html");
    const auto summary = nlohmann::json::parse(Contents(m_directory / "helm/summary.json"));
    const auto& kubernetes = summary["kubernetes"];
    for (const std::string text : {"Measured on real systems",
                                   R"(["both installs, round robin","122.413",)",
                                   "Write-ahead logs, used and allocated",
                                   "Traffic between members and their clients"})
    {
        EXPECT_NE(page.find(text), std::string::npos) << text;
    }
    const auto wall = FixedNumber(kubernetes["wall_s"], 3);
    EXPECT_NE(page.find("releases: all done after " + wall + " s"), std::string::npos) << wall;
    // The charts end where the members' table does.
    const auto& e2 = summary["members"]["e2"];
    const auto traffic = "e2 " + FixedNumber(e2["client_received_bytes"].get<double>() / 1e6, 3) +
                         " MB received, " +
                         FixedNumber(e2["client_sent_bytes"].get<double>() / 1e6, 3) + " MB sent";
    EXPECT_NE(page.find(traffic), std::string::npos) << traffic;
}

TEST_F(ReportProgram, ShowsWhatWasMeasuredOfTheSameScenarioWithAnySeed)
{
    const std::string puts = "run SCENARIOS/reference-rig.json --set seed=5 --set workload.put=1 "
                             "--set workload.linearizable_range=0 --set workload.txn=0 "
                             "--set workload.serializable_range=0 --set workload.delete_range=0";
    ASSERT_EQ(Run(puts + " --out rig").code, 0);
    ASSERT_EQ(Run("report rig").code, 0);
    const std::string row = R"(["put through e1, mean","722.2",)";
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
    EXPECT_NE(page.find("Prometheus' targets at the end"), std::string::npos);
    EXPECT_NE(page.find(R"(job=\")"), std::string::npos);
    EXPECT_NE(page.find("\"label\":\"crash leader\""), std::string::npos);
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
              "a report is of one sweep, or of runs: found 2 results, with a sweep among them\n");
}

} // namespace
} // namespace etcdlab
