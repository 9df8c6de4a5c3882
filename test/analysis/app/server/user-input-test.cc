// SPDX-License-Identifier: GPL-2.0-only
// The user's cluster among the placements of a table, and the texts that the web app is given.
#include "analysis/app/server/explorer.h"
#include "analysis/input/rtt/rtt-matrix.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace etcdlab::app
{
namespace
{

class WebRequests : public testing::Test
{
  protected:
    using Json = nlohmann::json;

    static Json Ask(const std::string& path, const Json& question)
    {
        return Json::parse(Explorer(FirstScenario({})).Answer({true, path, question.dump()}).body);
    }

    static std::string Changed(const Json& scenario, const Json& change)
    {
        return Ask("change", {{"scenario", scenario.dump()}, {"changes", Json::array({change})}})
            .at("scenario");
    }

    static std::string KindOf(const std::string& text)
    {
        const auto answer = Ask("recognize", {{"text", text}});
        return answer.value("kind", answer.value("error", ""));
    }

    const Json m_sites = {{"table", "a,b,2\na,c,40\nb,c,42\na,d,50\nb,d,52\nc,d,60\n"},
                          {"api_servers", {"a", "b"}}};
};

TEST_F(WebRequests, EachPlacementIsFoundAgainWithItsQuestionUnchanged)
{
    for (const int members : {3, 5})
    {
        auto sites = m_sites;
        sites["members"] = members;
        const auto choices = Ask("advise", sites).at("choices");
        ASSERT_GE(choices.size(), 4U);
        for (const auto& choice : choices)
        {
            const auto found =
                Ask("placement", {{"scenario", choice.at("scenario").dump()}, {"sites", sites}});
            EXPECT_EQ(found.at("choice"), choice.at("name"));
            EXPECT_EQ(found.at("question"), sites);
            EXPECT_EQ(found.at("ignored"), Json::array());
        }
    }
}

TEST_F(WebRequests, AClustersRttReplacesThatOfTheTableWhoseOtherSitesStay)
{
    const auto scenario = Changed(Ask("advise", m_sites).at("choices").at(0).at("scenario"),
                                  {{"do", "round-trip"}, {"ends", {"a", "b"}}, {"rtt", "5ms"}});
    const auto found = Ask("placement", {{"scenario", scenario}, {"sites", m_sites}});
    EXPECT_EQ(found.at("question").at("table"),
              ",a,b,c,d\na,,5,40,50\nb,5,,42,52\nc,40,42,,60\nd,50,52,60,\n");
    EXPECT_EQ(found.at("question").at("api_servers"), m_sites.at("api_servers"));
}

TEST_F(WebRequests, AClusterInOtherSitesBringsItsOwnTable)
{
    const auto found =
        Ask("placement", {{"scenario", R"({"extends": "three-regions"})"}, {"sites", m_sites}});
    EXPECT_EQ(ReadRttMatrix(found.at("question").at("table").get<std::string>(), "table").sites,
              (std::vector<std::string>{"europe", "us-east", "us-west"}));
    EXPECT_FALSE(found.at("question").contains("api_servers"));
    EXPECT_EQ(Ask("placement", {{"scenario", R"({"extends": "lan"})"}}).at("error"),
              "It has no sites.");
}

TEST_F(WebRequests, AMovedClusterKeepsWhatIsValidInItsNewSites)
{
    const auto choices = Ask("advise", m_sites).at("choices");
    const auto scenarioIn = [&choices](const std::string& name) {
        return std::ranges::find_if(choices, [&](const auto& each) { return each["name"] == name; })
            ->at("scenario");
    };
    const auto lossOf = [](const char* site) {
        return Json{{"at", "2s"}, {"type", "site-loss"}, {"target", site}};
    };
    auto cluster = scenarioIn("a, b, c");
    cluster.update({{"seed", 7},
                    {"workload", {{"rate", "25/s"}, {"value_size", "50kB"}}},
                    {"faults", {lossOf("c"), lossOf("a")}}});
    const auto found = Ask("placement", {{"scenario", cluster.dump()}, {"sites", m_sites}});
    EXPECT_EQ(found.at("question").at("settings"),
              Json({R"(workload.value_size="50kB")", "seed=7"}));

    cluster["leader"] = "e3"; // the member in c
    cluster["links"]["e1-e3"]["loss"] = "1%";
    const auto moved =
        Ask("move", {{"scenario", cluster.dump()}, {"onto", scenarioIn("a, b, d").dump()}});
    const auto scenario = Json::parse(moved.at("scenario").get<std::string>());
    EXPECT_TRUE(scenario.at("topology").at("sites").contains("d"));
    EXPECT_EQ(scenario.at("seed"), 7);
    EXPECT_EQ(scenario.at("workload"), cluster.at("workload"));
    EXPECT_EQ(scenario.at("faults"), Json::array({lossOf("a")}));
    EXPECT_EQ(moved.at("dropped"),
              Json::array({"fault 1 (site-loss)", "the leader e3", "the link a-c"}));
}

TEST_F(WebRequests, AMovedClustersNodesKeepTheirNamesLinksAndFaults)
{
    const auto cluster = Json::parse(R"({
        "leader": "z", "default_link": {"rtt": "2ms"},
        "topology": {"members": ["z", "y", "x"], "sites": {"a": ["x", "api"], "b": ["y"], "c": ["z"]},
                     "regions": {"west": ["a", "b"]}},
        "links": {"a-b": {"rtt": "9ms", "loss": "1%"}, "a-c": {"rtt": "40ms"}, "b-c": {"rtt": "42ms"}},
        "faults": [{"at": "2s", "type": "crash", "target": "y"}]})");
    const auto moveTo = [&](const std::vector<std::string>& members, const std::string& rtts) {
        const Json sites = {{"table", rtts},
                            {"members", members.size()},
                            {"api_servers", {"a"}},
                            {"topology", "external"}};
        auto asked = sites;
        asked["placed"] = members;
        for (const auto& choice : Ask("advise", asked).value("choices", Json()))
        {
            const auto onto = choice.at("scenario").dump();
            if (Ask("placement", {{"scenario", onto}, {"sites", sites}}).at("members") == members)
            {
                const auto moved = Ask("move", {{"scenario", cluster.dump()}, {"onto", onto}});
                EXPECT_EQ(moved.at("dropped"), Json::array());
                return Json::parse(moved.at("scenario").get<std::string>());
            }
        }
        return Json();
    };
    auto corrected = cluster;
    corrected["links"]["a-b"]["rtt"] = "5ms";
    EXPECT_EQ(moveTo({"a", "b", "c"}, "a,b,5\na,c,40\nb,c,42\n"), corrected);

    const auto five = moveTo({"a", "a", "b", "b", "c"}, "a,b,9\na,c,40\nb,c,42\n");
    EXPECT_EQ(five.at("topology").at("sites"),
              Json::parse(R"({"a": ["x", "a2", "api"], "b": ["y", "b2"], "c": ["z"]})"));
    for (const auto* kept : {"/leader", "/default_link", "/topology/regions", "/links", "/faults"})
    {
        const Json::json_pointer at(kept);
        EXPECT_EQ(five.value(at, Json()), cluster.at(at)) << kept;
    }
}

TEST_F(WebRequests, AnyTextNamesASiteAndItsMembers)
{
    constexpr Duration RTT = std::chrono::milliseconds(9);
    for (const std::string site :
         {"US East (N. Virginia)",
          "Frankfurt, DE",
          "DC #1",
          "Zürich/Süd_2",
          "東京",
          "e1",
          "api",
          "b2",
          "Washington, D.C.",
          "a very long name of a data centre that is far from all the others"})
    {
        Json sites = {
            {"table", RttTableText({{site, "b"}, {{SAME_SITE_RTT, RTT}, {RTT, SAME_SITE_RTT}}})}};
        const auto three = Ask("advise", sites).at("choices").at(0).at("scenario").dump();
        sites["members"] = 7;
        const auto seven = Ask("advise", sites).at("choices").at(0).at("scenario").dump();
        const auto moved = Ask("move", {{"scenario", three}, {"onto", seven}});
        const auto found =
            Ask("placement", {{"scenario", moved.value("scenario", "")}, {"sites", sites}});
        EXPECT_EQ(found.value("question", Json()), sites) << site << ": " << moved << found;
    }
}

TEST_F(WebRequests, APasteIsRecognizedByTheReaders)
{
    const std::string ping = "me@fra:~$ ping ams\n--- ams ping statistics ---\n"
                             "rtt min/avg/max/mdev = 6.9/7.1/7.4/0.1 ms\n";
    const std::string flags = "etcd --name=m1 --election-timeout=2000\n";
    EXPECT_EQ(KindOf("| site | Rome | Nice |\n|---|---|---|\n| Rome | | 12 |\n"), "table");
    EXPECT_EQ(KindOf("a,b,far\n"), "table");
    EXPECT_EQ(KindOf(ping), "table");
    EXPECT_EQ(KindOf(flags), "evidence");
    EXPECT_EQ(KindOf(ping + flags), "evidence");
    EXPECT_EQ(KindOf("extends: lan\nmember:\n  election_timeout: 2s\n"), "scenario");
    EXPECT_NE(KindOf("extends: lan\nleeder: e1\n").find("did you mean"), std::string::npos);
}

TEST_F(WebRequests, NoMessageNamesAnOption)
{
    const Json lan = {{"extends", "lan"}};
    const Json both = {{"extends", "lan"}, {"workload", {{"rate", "5/s"}, {"concurrency", 2}}}};
    const Json far = {{"do", "set"}, {"path", "member.election_timeout"}, {"value", "far"}};
    auto stacked = m_sites;
    stacked.update({{"topology", "stacked"}, {"members", 1}});
    auto nowhere = m_sites;
    nowhere["with"] = "nowhere";
    for (const auto& [path, question] : std::vector<std::pair<std::string, Json>>{
             {"cluster", {{"scenario", both.dump()}}},
             {"change", {{"scenario", lan.dump()}, {"changes", Json::array({far})}}},
             {"setup", {{"scenario", lan.dump()}, {"settings", {"leader=nobody"}}}},
             {"review",
              {{"sides", Json::array({{{"scenario", lan.dump()}}})}, {"objectives", {"fast"}}}},
             {"advise", stacked},
             {"advise", nowhere}})
    {
        const std::string message = Ask(path, question).at("error");
        EXPECT_EQ(message.find("--"), std::string::npos) << message;
    }
}

} // namespace
} // namespace etcdlab::app
