// SPDX-License-Identifier: GPL-2.0-only
// Every kind of sentence of a cluster's own figures.
#include "analysis/output/renderers.h"
#include "analysis/report/compare/measured-report.h"
#include "analysis/study/trust/observe.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{
namespace
{

/// Figures a, b, … that were measured as 50 ms, with 20 % allowed. The first was fitted.
MeasuredCluster
ClusterSimulatedAs(const std::vector<double>& simulated)
{
    MeasuredCluster cluster;
    auto& figures = cluster.reference.groups.emplace_back().figures;
    for (const double value : simulated)
    {
        ReferenceFigure figure;
        figure.shows = figure.metric = std::string(1, static_cast<char>('a' + figures.size()));
        figure.run.scenario = "my cluster.json";
        figure.measured = {50};
        figure.unit = "ms";
        figure.tolerance = 0.2;
        figure.fitted = figures.empty() ? "rate" : "";
        cluster.observed[figure.run][figure.metric] = value;
        figures.push_back(figure);
    }
    return cluster;
}

TEST(MeasuredHeadline, CountsOnlyPredictionsAndRoundsUp)
{
    EXPECT_EQ(report::MeasuredHeadline(ClusterSimulatedAs({55, 51, 48})).Text(),
              "The model is within 4 % of your cluster's 2 measurements.\n"
              "For c, your cluster measured 50 ms and the model gives 48 ms. No prediction has a "
              "larger error. "
              "The model was fitted to a, so agreement there proves nothing.\n");
    EXPECT_EQ(report::MeasuredHeadline(ClusterSimulatedAs({50, 52.1})).sentence,
              "The model is within 5 % of your cluster's value for b.");
    EXPECT_EQ(report::MeasuredHeadline(ClusterSimulatedAs({50})).sentence,
              "Your cluster's measurements do not test the model.");
}

TEST(MeasuredHeadline, SaysWhatIsOffMost)
{
    EXPECT_EQ(report::MeasuredHeadline(ClusterSimulatedAs({50, 35, 75})).sentence,
              "The model is 50 % above your cluster's value for c.");
    EXPECT_EQ(report::MeasuredHeadline(ClusterSimulatedAs({20, 50})).sentence,
              "The model is 60 % below your cluster's value for a.");
}

TEST(MeasuredHeadline, GivesNoShareOfZeroOrOfADistribution)
{
    auto cluster = ClusterSimulatedAs({50, 1});
    auto& figure = cluster.reference.groups[0].figures[1];
    figure.measured = {0};
    EXPECT_EQ(report::MeasuredReport(cluster).headline.sentence,
              "The model does not match your cluster's value for b.");
    figure.measured = {2, 3};
    cluster.observed[figure.run]["b"] = {{"min", 1}, {"max", 4}};
    EXPECT_EQ(report::MeasuredReport(cluster).headline.sentence,
              "The model agrees with your cluster's value for b.");
}

TEST(MeasuredReport, SetsBothSideBySide)
{
    const auto report = report::MeasuredReport(ClusterSimulatedAs({50, 35, 75}));
    EXPECT_EQ(
        output::PartJson(report.parts.at(0)).at("groups").at(0).at("bars").dump(),
        R"([{"name":"measured: 50 ms","value":100.0},{"name":"simulated: 75 ms","value":150.0}])");
    EXPECT_EQ(report.next.at(0).answer,
              "For b, your cluster measured 50 ms and the model gives 35 ms.");
    EXPECT_EQ(report.next.at(1).command, "etcdlab run 'my cluster.json'");
    EXPECT_EQ(report.sections.at(0).gist, "1 of 3 values within tolerance");
    EXPECT_EQ(output::PartJson(report.sections[0].parts.at(1)).at("rows").at(3),
              (nlohmann::ordered_json{"c", "ms", 50, 75, 50, 20, "predicted"}));
}

} // namespace
} // namespace etcdlab::study
