// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/explore/cluster-answers.h"
#include "analysis/explore/page-watch.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

TEST(ClusterAnswers, TheMapShowsWhatWasTyped)
{
    PageWatch watch({});
    const nlohmann::json changed = ChangeAnswer(nlohmann::json::parse(R"({
      "scenario": "{\"extends\": \"optimised\", \"delay_factor\": 3}",
      "changes": [{"do": "round-trip", "ends": ["e1", "api"], "rtt": "20 ms"},
                  {"do": "set", "path": "member.version", "value": "3.5.10"}]})"),
                                                watch);
    const auto cluster = ClusterAnswer(changed, watch);
    EXPECT_EQ(cluster.at("links").at(0).dump(), R"({"ends":["api","e1"],"rtt_ms":20.0})");
    EXPECT_EQ(cluster.at("nodes").at(0).dump(),
              R"({"name":"api","member":false,"api":true,"proxy":true})");
    EXPECT_EQ(cluster.at("settings").at("member.version").at("choices").back(), "3.5.10");
    EXPECT_FALSE(cluster.at("settings").contains("client.balancer"));
    EXPECT_EQ(cluster.at("load"), "writes");
}

TEST(ClusterAnswers, EveryShippedScenarioHasCosts)
{
    PageWatch watch({});
    for (const auto& [name, file] : ShippedFiles("scenario"))
    {
        const auto scenario = ReadScenarioFile(file);
        const auto voters = scenario.AllMembers();
        nlohmann::json question = {{"scenario", R"({"extends": ")" + name + "\"}"}};
        question["conditions"][0] = {{"leader", voters.back()}, {"voters", voters}};
        EXPECT_EQ(ClusterAnswer(question, watch).at("costs").at(0).at("read").size(),
                  voters.size() * scenario.ClientNodes().size())
            << name;
    }
}

} // namespace

} // namespace etcdlab
