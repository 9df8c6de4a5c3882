// SPDX-License-Identifier: GPL-2.0-only
// Questions about clusters that take no simulation.
#include "analysis/app/server/advice-answer.h"
#include "analysis/app/server/cluster-answers.h"
#include "analysis/app/server/page-watch.h"
#include "analysis/app/server/simulated-answers.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

#include <gtest/gtest.h>

namespace etcdlab::app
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

nlohmann::json
AdviceOnTable(const std::string& table, const std::string& more = "{}")
{
    auto question = nlohmann::json::parse(more);
    question["table"] = table;
    PageWatch watch({}, std::chrono::milliseconds(0));
    return AdviseAnswer(question, watch);
}

// While a leads, its API server waits 2 ms for b, and that of b 2 + 2 ms. Without a, b waits 42 ms
// for the witness, and twice if that leads. An fsync adds 1.65 ms, and the CPUs about 0.5 ms.
TEST(AdviceAnswers, SayWhatAWriteCostsFromEachSiteBeforeAndAfterALoss)
{
    auto best =
        AdviceOnTable(",a,b,w\na,,2,40\nb,,,42\n", R"({"api_servers": ["a", "b"]})")["choices"][0];
    const double fromLeader = best["leaders"]["a"]["from"]["a"];
    EXPECT_NEAR(fromLeader, 2 + 1.65 + 0.5, 0.15);
    EXPECT_NEAR(best["leaders"]["a"]["from"]["b"], fromLeader + 2, 0.3);
    EXPECT_NEAR(best["losses"]["a"]["leaders"]["b"]["mean_ms"], fromLeader + 40, 0.3);
    EXPECT_NEAR(best["losses"]["a"]["leaders"]["w"]["mean_ms"], fromLeader + 82, 0.3);
    EXPECT_EQ(best["sites"][2].dump(),
              R"({"api_servers":[],"in_scenario":"w","members":["e3"],"name":"w"})");
    EXPECT_EQ(best["to_type"][1]["topic"], "witness");
}

// A put of some 1.2 kB goes to two followers, and two in three are forwarded: 3.2 kB. Notices,
// acknowledgements and headers add some 1.3 kB.
TEST(AdviceAnswers, HaveReasonsLimitsAndPrices)
{
    auto choices = AdviceOnTable(",a,b,c,d\na,,2,2,65\nb,,,2,66\nc,,,,110\n",
                                 R"({"price_per_gb": 1})")["choices"];
    EXPECT_EQ(choices[0]["reason"], "best");
    EXPECT_EQ(choices[1]["reason"], "d is 65 ms from the nearest other member");
    ASSERT_EQ(choices[1]["limits"].size(), 1U); // Red Hat allows less than 66 ms
    EXPECT_EQ(choices[1]["limits"][0]["between"].dump(), R"(["b","d"])");
    EXPECT_NEAR(choices[1]["dollars_per_million"], 4.5, 0.3);
}

TEST(AdviceAnswers, OfferTwoSitesAThirdWhateverTheirNames)
{
    auto two = AdviceOnTable("\t(D.C., US).\twitness\n(D.C., US).\t\t2\n");
    EXPECT_EQ(two["choices"][0]["sites"][0]["in_scenario"], "D.C., US)");
    EXPECT_EQ(two["choices"][0]["reason"], "cannot lose (D.C., US).");
    EXPECT_EQ(two["choices"][1]["as_good"], true);
    auto three = AdviceOnTable(two["third_site"]["table"], two["third_site"].dump());
    EXPECT_EQ(three["choices"][0]["name"], "(D.C., US)., witness, witness-2");
    EXPECT_EQ(three["choices"][0]["reason"], "best");
}

TEST(AdviceAnswers, TakeABoldNameForTheSameSite)
{
    EXPECT_EQ(AdviceOnTable(",a,b\n**a**,,2\n"), AdviceOnTable(",a,b\na,,2\n"));
}

TEST(AdviceAnswers, KeepTheFormulaWhenTimeIsUp)
{
    EXPECT_EQ(AdviceOnTable(",a,b\na,,2\n", R"({"simulate": true})"),
              AdviceOnTable(",a,b\na,,2\n"));
}

TEST(AdviceAnswers, RefuseWrongQuestionsAndFiles)
{
    EXPECT_THROW(AdviceOnTable(""), InputError);
    EXPECT_THROW(AdviceOnTable("{}"), InputError);
    for (const char* wrong : {R"({"members": 10})",
                              R"({"members": -1})",
                              R"({"with": "c"})",
                              R"({"price_per_gb": -1})"})
    {
        EXPECT_THROW(AdviceOnTable(",a,b\na,,2\n", wrong), InputError) << wrong;
    }
    EXPECT_THROW(
        AdviceOnTable(",a,b\na,,2\n",
                      R"({"settings": ["workload.type=replay", "workload.log=)" ETCDLAB_SOURCE_DIR
                      R"(/test/etcd/etcd-requests-sample.csv"]})"),
        InputError);
}

} // namespace

} // namespace etcdlab::app
