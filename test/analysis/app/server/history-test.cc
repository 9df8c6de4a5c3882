// SPDX-License-Identifier: GPL-2.0-only
// The answer to "history". One way takes 125, 25 and 55 ms from the API server to e1, e2 and e3,
// 150 ms between e1 and e2, and 80 ms from either to e3. e2 leads in term 2, which begins at entry 1.
#include "analysis/app/server/explorer.h"
#include "analysis/app/server/json-writer.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/simulated-answers.h"
#include "analysis/yaml/short-scenario.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

namespace etcdlab::app
{
namespace
{

class ToldHistory : public testing::Test
{
  protected:
    using Tree = nlohmann::json;
    using Texts = std::vector<std::string>;

    static Tree Question(const char* faults, Texts settings)
    {
        settings.insert(settings.begin(), "workload.count=20");
        auto scenario = Tree::parse(ShortScenario(FirstScenario(settings)));
        scenario["faults"] = Tree::parse(faults);
        return {{"scenario", scenario.dump()}};
    }

    static Tree Answer(const char* path, const Tree& question)
    {
        static const Explorer explorer(FirstScenario({}));
        return Tree::parse(explorer.Answer({true, path, question.dump()}).body);
    }

    void Tell(const char* faults = "[]", const Texts& settings = {}, double from = 0)
    {
        auto question = Question(faults, settings);
        question["from"] = from;
        m_told = Answer("history", question);
        ASSERT_EQ(m_told.value("error", ""), "");
        m_history = m_told.at("history");
    }

    static long Whole(const Tree& time)
    {
        return std::lround(time.get<double>());
    }

    /// The messages sent in a time, without heartbeats: "copy e2 e3 275 355".
    Texts Sent(double from, double to) const
    {
        Texts lines;
        for (const auto& one : m_history["messages"])
        {
            if (one["sent"] >= from && one["sent"] < to && one["kind"] != "beat")
            {
                lines.push_back(one.value("kind", "") + " " + one.value("from", "") + " " +
                                one.value("to", "") + " " + std::to_string(Whole(one["sent"])) +
                                " " + std::to_string(Whole(one["arrives"])) +
                                (one.contains("lost") ? " lost" : ""));
            }
        }
        return lines;
    }

    Tree First(const char* kind, double from) const
    {
        for (const auto& one : m_history["messages"])
        {
            if (one["sent"] >= from && one["kind"] == kind)
            {
                return one;
            }
        }
        return {};
    }

    Tree At(const Tree& member, double time) const
    {
        auto state = Tree::object();
        for (const auto& change : m_history["changes"])
        {
            if (change[0] <= time && change[1] == member)
            {
                state.update(change[2]);
            }
        }
        return state;
    }

    /// All that is over before a time.
    Tree Past(double time) const
    {
        auto past = Tree::array({m_history["begin"]});
        for (const auto& [list, end] : {std::pair("changes", "/0"),
                                        {"messages", "/arrives"},
                                        {"requests", "/end"},
                                        {"syncs", "/2"}})
        {
            for (const auto& one : m_history[list])
            {
                if (one[Tree::json_pointer(end)] < time)
                {
                    past.push_back(one);
                }
            }
        }
        return past;
    }

    Tree m_told;
    Tree m_history;
};

TEST_F(ToldHistory, OfAWriteIsTheSameOverBothTransports)
{
    std::vector<Texts> both;
    for (const char* transport : {"transport=message", "transport=tcp"})
    {
        Tell("[]", {transport, "workload.count=3"});
        // There are more: a follower that answers a heartbeat and is behind gets an empty MsgApp.
        const auto sent = Sent(0, 440);
        for (const char* line : {"write api e1 0 125",
                                 "pass e1 e2 125 275",
                                 "copy e2 e1 275 425",
                                 "copy e2 e3 275 355",
                                 "has e3 e2 355 435",
                                 "safe e2 e1 435 585"})
        {
            EXPECT_EQ(std::count(sent.begin(), sent.end(), line), 1) << line;
        }
        both.push_back(sent);
        EXPECT_EQ(First("pass", 0)["request"], 1);
        EXPECT_EQ(First("copy", 0)["name"], "MsgApp, entry 2");
        EXPECT_EQ(Whole(First("answer", 0)["arrives"]), 710);
        EXPECT_EQ(At("e3", 354)["last"], 1);
        EXPECT_EQ(At("e3", 356)["last"], 2);
        EXPECT_EQ(At("e3", 514)["commit"], 1);
        EXPECT_EQ(At("e3", 516)["commit"], 2);
        EXPECT_EQ(m_history["changes"][0][2].size(), 16U) << "all fields";
        for (std::size_t i = 0; i < 3; ++i)
        {
            EXPECT_EQ(m_history["requests"][i]["via"], "e" + std::to_string(i + 1));
            EXPECT_EQ(m_history["requests"][i]["entry"], i + 2);
        }
        EXPECT_EQ(Whole(m_history["until"]), 2000 + 110 + 160 + 160);
    }
    EXPECT_EQ(both[0], both[1]);
}

TEST_F(ToldHistory, OfARead)
{
    Tell("[]", {"workload.put=0", "workload.linearizable_range=1", "workload.count=1"});
    for (const auto& [kind, sent] : {std::pair("read", 0),
                                     {"read-index", 125},
                                     {"confirm", 275},
                                     {"confirmed", 355},
                                     {"read-at", 435}})
    {
        EXPECT_EQ(Whole(First(kind, 0)["sent"]), sent) << kind;
    }
    EXPECT_FALSE(m_history["requests"][0].contains("entry"));
}

TEST_F(ToldHistory, OfAKilledLeader)
{
    const char* faults = R"([{"at": "200ms", "type": "crash", "target": "leader"}])";
    Tell(faults);
    EXPECT_EQ(Sent(0, 900), (Texts{"write api e1 0 125", "pass e1 e2 125 275 lost"}));
    EXPECT_EQ(m_history["faults"], Tree::parse(R"([{"index": 0, "type": "crash", "target": "e2",
                               "members": ["e2"], "start": 200, "effects": ["stops-member"],
                               "lasts": true, "narration": ["% crashes."]}])"));
    EXPECT_EQ(At("e2", 199.999)["role"], "leader");
    EXPECT_EQ(At("e2", 200)["role"], "follower");
    EXPECT_EQ(At("e2", 200)["up"], false);
    EXPECT_EQ(m_history["requests"][0]["via"], "e1");
    EXPECT_NE(m_history["requests"][0]["outcome"], "ok");

    const auto ask = First("pre-ask", 0);
    EXPECT_EQ(At(ask["from"], 400)["due"], ask["sent"]) << "the last heartbeat came by 350 ms";
    EXPECT_EQ(At(ask["from"], ask["sent"])["role"], "pre-candidate");
    const auto yes = First("yes", 0);
    const double won = yes["arrives"];
    EXPECT_EQ(At(yes["to"], won - 0.001)["role"], "candidate");
    EXPECT_EQ(At(yes["to"], won)["role"], "leader");
    EXPECT_EQ(At(yes["from"], won)["vote"], yes["to"]);

    m_told.erase("history");
    EXPECT_EQ(m_told, Answer("simulate", Question(faults, {})));
}

TEST_F(ToldHistory, HasRequestsUntilALateFaultHasEnded)
{
    for (const auto* load : {R"({"rate": "25/s"})", R"({"concurrency": 1, "think_time": "40ms"})"})
    {
        auto scenario = nlohmann::json::parse(R"({"default_link": {"rtt": "1ms"}, "leader": "e1",
            "faults": [{"at": "16s", "type": "pause", "target": "e2", "for": "3s"}]})");
        scenario["workload"] = nlohmann::json::parse(load);
        auto told = Answer("history", {{"scenario", scenario.dump()}});
        EXPECT_GT(told.at("history").at("requests").back().at("start"), 16'000 + 3'000) << load;
        told.erase("history");
        EXPECT_EQ(told, Answer("simulate", {{"scenario", scenario.dump()}})) << load;
    }
}

TEST_F(ToldHistory, OfALogThatIsOverwritten)
{
    Tell(R"([{"at": "900ms", "type": "partition", "groups": [["e1", "e3"], ["e2"]],
              "for": "8s"}])",
         {"member.peer_read_deadline=true"});
    EXPECT_EQ(m_history["faults"][0]["members"], Tree::array({"e2"}));
    EXPECT_EQ(At("e2", 900)["apart"], Tree::array({"e1", "e3"}));
    EXPECT_EQ(At("e2", 8900)["apart"], Tree::array());
    EXPECT_EQ(First("copy", 1000)["lost"], true);
    EXPECT_EQ(At("e2", 8000)["last"], 3);
    EXPECT_EQ(At("e2", 8000)["terms"].dump(), "[[1,2]]");
    EXPECT_EQ(At("e2", 19000)["terms"][1][0], 3);
    EXPECT_EQ(At("e2", 19000)["terms"], At("e1", 19000)["terms"]);
}

TEST_F(ToldHistory, OfFaultsOutOfOrder)
{
    Tell(R"([{"at": "8s", "type": "remove-member", "target": "e1"},
             {"at": "0s", "type": "slow-disk", "target": "e3", "latency": "40ms", "for": "1s"}])");
    EXPECT_EQ(m_history["faults"][0]["index"], 1);
    EXPECT_EQ(At("e3", 0)["slow"], 40);
    EXPECT_EQ(At("e3", 1000)["slow"], 0);
    ASSERT_EQ(m_history["syncs"].size(), 1U);
    EXPECT_EQ(Whole(m_history["syncs"][0][2]), 355 + 40);
    EXPECT_EQ(m_history["faults"][1]["result"], "ok");
    EXPECT_EQ(At("e1", 8159)["seat"], "voter");
    EXPECT_EQ(At("e1", 8161)["seat"], "none");
}

TEST_F(ToldHistory, OfAMemberThatWasAwayTooLong)
{
    Tell(R"([{"at": "900ms", "type": "crash", "target": "e1", "for": "12s"}])",
         {"member.snapshot_count=3", "member.snapshot_catchup_entries=1"});
    const auto snapshot = First("snapshot", 0);
    EXPECT_EQ(snapshot.at("to"), "e1");
    EXPECT_EQ(At("e1", 19000)["snapshot"], snapshot["n"]);
    EXPECT_EQ(At("e1", 19000)["terms"].dump(), "[[1,2]]");
}

TEST_F(ToldHistory, OfAnEntryThatTheLeaderCouldNotWrite)
{
    Tell(R"([{"at": "0s", "type": "full-disk", "target": "e2"}])", {"workload.count=1"});
    EXPECT_EQ(At("e2", 276)["up"], false);
    EXPECT_EQ(m_history["requests"][0]["entry"], 2) << "its copies had left";
}

TEST_F(ToldHistory, KeepsItsPast)
{
    for (const char* transport : {"transport=message", "transport=tcp"})
    {
        Texts settings = {
            transport, "member.disk=ssd", "links.e1-e2.jitter=5ms", "workload.count=5"};
        Tell("[]", settings);
        const auto past = Past(3300);
        EXPECT_GT(past.size(), 100U);
        Tell(R"([{"at": "3300ms", "type": "crash", "target": "e2"}])", settings);
        EXPECT_EQ(Past(3300), past);
        settings.back() = "workload.count=9";
        Tell("[]", settings);
        EXPECT_EQ(Past(3300), past);
    }
}

TEST_F(ToldHistory, BeginsItsWindowWithWhatIsUnderWay)
{
    Tell("[]", {}, 3300);
    EXPECT_EQ(m_history["window"][0], 3300);
    EXPECT_EQ(Sent(0, 3300), (Texts{"copy e2 e1 3275 3425", "copy e2 e3 3275 3355"}));
    EXPECT_EQ(First("answer", 0)["request"], 4);
    EXPECT_EQ(At("e2", 3299)["last"], 1) << "routine is not told before";
    EXPECT_EQ(At("e2", 3300)["last"], 5);
    EXPECT_LT(First("yes", -1e9).at("sent"), 0) << "the first election";
    EXPECT_EQ(m_history["requests"][0]["entry"], 2);
}

TEST_F(ToldHistory, OfALongRunIsBounded)
{
    Tell("[]", {"workload.concurrency=8", "workload.count=3000"});
    EXPECT_NEAR(m_history["messages"].size(), 15000, 1500);
    int outside = 0;
    for (const auto& request : m_history["requests"])
    {
        outside += request["start"] > m_history["window"][1] ? 1 : 0;
        EXPECT_TRUE(request.contains("entry"));
    }
    EXPECT_GT(outside, 500);
    EXPECT_LE(outside, 1000);
}

TEST_F(ToldHistory, OfRequestsThatWaitForEver)
{
    Tell(R"([{"at": "900ms", "type": "crash", "target": "e1"},
             {"at": "900ms", "type": "crash", "target": "e2"},
             {"at": "900ms", "type": "crash", "target": "e3"}])");
    EXPECT_EQ(m_told["timeline"]["rows"][0]["periods"][0]["from"], 900);
    EXPECT_EQ(m_history["until"], 19000 + 10000);
    ASSERT_EQ(m_history["requests"].size(), 20U);
    EXPECT_EQ(m_history["requests"][19]["outcome"], "waits");
    EXPECT_EQ(m_history["requests"][19]["end"], 29000);
    EXPECT_EQ(m_history["requests"][19]["via"], "");
}

TEST_F(ToldHistory, OfARunThatTakesTooLong)
{
    std::vector<bool> parts;
    PageWatch watch(
        [&parts](const auto& part) {
            parts.push_back(part.contains("history") && part.contains("text"));
        },
        std::chrono::milliseconds(20));
    const auto told = HistoryAnswer(Question("[]", {"workload.count=300000"}), watch);
    EXPECT_TRUE(told.value("trouble", "").starts_with("The simulation was stopped after"));
    EXPECT_TRUE(Tree::accept(AnswerText(told.at("history"))));
    EXPECT_EQ(parts, std::vector{true});
}

TEST_F(ToldHistory, RefusesAWrongTime)
{
    auto question = Question("[]", {});
    question["from"] = "soon";
    EXPECT_TRUE(Answer("history", question).value("error", "").starts_with("from: expected"));
}

TEST(JsonWriter, RoundsTimesAndEscapesTexts)
{
    JsonWriter out;
    out.Open('[').Value(Duration(1'004'500)).Value(Duration(-20'000)).Value(Duration(-1));
    out.Value("a\"\n").Close(']');
    EXPECT_EQ(AnswerText({{"x", out.Written()}}), R"({"x":[1.005,-0.020,0,"a\"\n"]})");
}

} // namespace
} // namespace etcdlab::app
