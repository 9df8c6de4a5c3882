// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/ladder/ladder.h"
#include "analysis/output/ladder/netanim.h"
#include "analysis/output/ladder/trace.h"

#include <gtest/gtest.h>

#include <map>

namespace etcdlab::output
{
namespace
{

Duration
At(int milliseconds)
{
    return Duration{std::chrono::milliseconds(milliseconds)};
}

const RequestRecord RUNG_REQUEST{.number = 31,
                                 .start = At(1000),
                                 .end = At(1050),
                                 .operation = "put",
                                 .client = "api",
                                 .member = "e1",
                                 .method = "/etcdserverpb.KV/Put"};

/// The request's own are its call and its answer.
std::vector<LadderMessage>
RungMessages()
{
    std::vector<LadderMessage> messages = {
        {"e1", "e2", "too early", 1, At(999), At(1010), false},
        {"api", "e1", "/etcdserverpb.KV/Put", 1137, At(1000), At(1020), false},
        {"e2", "e1", "MsgHeartbeat", 30, At(1001), At(1002), true},
        {"e1", "api", "answer", 60, At(1030), At(1050), false},
        {"e1", "e2", "MsgApp, commit 3", 40, At(1030), At(1080), false},
        {"e1", "e2", "too late", 1, At(1050), At(1051), false}};
    messages[1].call.request = 31;
    messages[3].call = {31, true};
    return messages;
}

TEST(Ladder, HasOnlyWhatServesTheRequest)
{
    const auto ladder = MakeLadder(RUNG_REQUEST,
                                   {RUNG_REQUEST},
                                   {"api", "e1", "e2", "e3"},
                                   RungMessages(),
                                   {{"e1", At(1020), At(1030)}});
    EXPECT_EQ(LadderText(ladder),
              "put number 31 from api through e1: 50.000 ms\n"
              "\n"
              "sent, ms  arrived    api       e1\n"
              "   0.000   20.000    o--------->          /etcdserverpb.KV/Put, 1137 bytes\n"
              "  30.000   50.000    <---------o          response, 60 bytes\n"
              "\n"
              "50.000 ms = client link 20 + waits and CPU 10 (e1) + client link back 20\n");
    EXPECT_EQ(
        LadderJson(ladder),
        nlohmann::ordered_json::parse(
            R"({"request":{"number":31,"operation":"put","client":"api","member":"e1","outcome":"ok","latency_ms":50.0},
                "messages":[
                 {"name":"/etcdserverpb.KV/Put","from":"api","to":"e1","bytes":1137,"sent_ms":0.0,"arrived_ms":20.0},
                 {"name":"answer","from":"e1","to":"api","bytes":60,"sent_ms":30.0,"arrived_ms":50.0}],
                "syncs":[],
                "hops":[{"name":"client link","ms":20.0},{"name":"waits and CPU","ms":10.0,"node":"e1"},
                 {"name":"client link back","ms":20.0}],
                "other_requests":0})"));
}

TEST(Ladder, HasAllThatWasSentMeanwhileIfAsked)
{
    const auto ladder = MakeLadder(RUNG_REQUEST,
                                   {RUNG_REQUEST},
                                   {"api", "e1", "e2", "e3"},
                                   RungMessages(),
                                   {{"e1", At(1020), At(1030)}, {"e1", At(1060), At(1070)}},
                                   true);
    EXPECT_EQ(
        LadderText(ladder),
        "put number 31 from api through e1: 50.000 ms\n"
        "\n"
        "sent, ms  arrived    api       e1        e2\n"
        "   0.000   20.000    o--------->         |          /etcdserverpb.KV/Put, 1137 bytes\n"
        "   1.000    2.000    |         <---------o          MsgHeartbeat, 30 bytes\n"
        "  20.000   30.000    |         #         |          fsync\n"
        "  30.000   50.000    <---------o         |          response, 60 bytes\n"
        "  30.000   80.000    |         o--------->          MsgApp, commit 3, 40 bytes\n"
        "\n"
        "50.000 ms = client link 20 + waits and CPU 10 (e1) + client link back 20\n");
    EXPECT_EQ(LadderJson(ladder).at("syncs").dump(),
              R"([{"name":"disk sync","node":"e1","begin_ms":20.0,"end_ms":30.0}])");
}

TEST(Ladder, WhatItPrintsOfTheHopsAddsUp)
{
    // Three hops of 0.4 us each are 1.2 us: 0, 1 and 0 of them are printed, not three zeros.
    auto request = RUNG_REQUEST;
    request.end = request.start + Duration(1200);
    auto messages = RungMessages();
    messages[1].received = request.start + Duration(400);
    messages[3].sent = request.start + Duration(800);
    messages[3].received = request.end;
    const auto text = LadderText(MakeLadder(request, {request}, {"api", "e1"}, messages, {}));
    EXPECT_NE(text.find("\n0.001 ms = waits and CPU 0.001 (e1)\n"), std::string::npos) << text;
}

TEST(Ladder, SaysHowManyOthersWereUnderWay)
{
    auto before = RUNG_REQUEST;
    before.number = 30;
    before.start = At(900);
    before.end = At(1000); // touches it, no more
    auto meanwhile = before;
    meanwhile.number = 29;
    meanwhile.end = At(1001);
    const auto ladder = MakeLadder(
        RUNG_REQUEST, {before, meanwhile, RUNG_REQUEST}, {"api", "e1"}, RungMessages(), {});
    EXPECT_EQ(ladder.others, 1U);
    EXPECT_NE(
        LadderText(ladder).find(
            "\n1 other request was in flight at the same time; its messages are not shown.\n"),
        std::string::npos);
}

TEST(Ladder, IsDrawnWithATitleForEachThing)
{
    auto messages = RungMessages();
    messages[1].name = "<b>";
    const auto svg = LadderSvg(MakeLadder(RUNG_REQUEST,
                                          {RUNG_REQUEST},
                                          {"api", "e1", "e2"},
                                          messages,
                                          {{"e1", At(1020), At(1030)}},
                                          true));
    EXPECT_NE(svg.find("<title>&lt;b&gt;, 1137 bytes: 0.000 to 20.000 ms</title>"),
              std::string::npos);
    EXPECT_EQ(svg.find("<b>"), std::string::npos);
    // 80 ms, until the last arrives, are 640 units from 70 on; lanes are 260 apart, the first one at 90.
    EXPECT_NE(svg.find("<path d=\"M90 70L350 230\""), std::string::npos);
    // Half a lane before the tip is half way between neighbours.
    EXPECT_NE(svg.find("translate(220 150) rotate("), std::string::npos) << svg;
    EXPECT_NE(svg.find("<rect x=\"345\" y=\"230\" width=\"10\" height=\"80\""), std::string::npos);
}

TEST(Trace, EveryBeginHasItsEndInTheSameProcess)
{
    auto failed = RUNG_REQUEST;
    failed.outcome = "unavailable";
    const auto json = TraceJson({"api", "e1", "e2"},
                                {failed},
                                RungMessages(),
                                {{"e1", At(1020), At(1030)}},
                                {{"e1", {"request", 0, At(1020), At(1020), At(1021)}},
                                 {"e1", {"message", 0, At(1020), At(1021), At(1023)}}});
    std::map<std::uint64_t, nlohmann::json> open;
    std::size_t spans = 0;
    std::vector<std::string> onThreads;
    for (const auto& event : json["traceEvents"])
    {
        for (const auto* key : {"ph", "pid", "tid", "name", "cat"})
        {
            EXPECT_TRUE(event.contains(key)) << event;
        }
        const std::string phase = event["ph"];
        if (phase == "b")
        {
            EXPECT_TRUE(open.emplace(event["id"], event).second) << event;
        }
        else if (phase == "X" || event["name"] == "thread_name")
        {
            std::ostringstream text;
            text << event["pid"];
            if (phase == "X")
            {
                text << "/" << event["tid"] << ": " << event["cat"].get<std::string>() << " "
                     << event["name"].get<std::string>() << " at " << event["ts"].get<int>()
                     << " for " << event["dur"].get<int>();
            }
            else
            {
                text << ": thread " << event["tid"] << " is "
                     << event["args"]["name"].get<std::string>();
            }
            onThreads.push_back(text.str());
        }
        else if (phase == "e")
        {
            const auto begin = open.extract(event["id"]);
            ASSERT_FALSE(begin.empty()) << event;
            EXPECT_EQ(begin.mapped()["pid"], event["pid"]);
            EXPECT_EQ(begin.mapped()["name"], event["name"]);
            EXPECT_EQ(begin.mapped()["cat"], event["cat"]);
            EXPECT_LE(begin.mapped()["ts"].get<double>(), event["ts"].get<double>());
            ++spans;
        }
    }
    EXPECT_TRUE(open.empty());
    EXPECT_EQ(spans, 1 + RungMessages().size() + 1); // the message waited for the core
    const auto& request = json["traceEvents"][3];    // after the nodes' names
    EXPECT_EQ(request["name"], "put");
    EXPECT_EQ(request["args"],
              (nlohmann::ordered_json{{"rpc.system", "grpc"},
                                      {"rpc.service", "etcdserverpb.KV"},
                                      {"rpc.method", "Put"},
                                      {"server.address", "e1"},
                                      {"etcdlab.request", 31},
                                      {"error.type", "unavailable"}}));
    EXPECT_EQ(onThreads,
              (std::vector<std::string>{"2: thread 1 is disk",
                                        "2/1: disk fdatasync at 1020000 for 10000",
                                        "2: thread 2 is core 0",
                                        "2/2: cpu request at 1020000 for 1000",
                                        "2/2: cpu message at 1021000 for 2000"}));
}

TEST(NetAnim, PlaysMessagesAndShowsWhoLeads)
{
    Scenario scenario;
    scenario.topology.members = {"e1", "e2"};
    scenario.defaultLink.emplace().delay = At(5);
    RunFacts facts;
    facts.outcomes.emplace().elections = {{At(100), "e1", 2}, {At(500), "e2", 3}};
    const auto film = NetAnimXml(scenario, facts, RungMessages(), false);
    const auto count = [&film](const std::string& text) {
        std::size_t found = 0;
        for (auto at = film.find(text); at != std::string::npos; at = film.find(text, at + 1))
        {
            ++found;
        }
        return found;
    };
    EXPECT_EQ(count("<node "), 3U);
    EXPECT_EQ(count("ld=\"10 ms\""), 3U) << film;
    EXPECT_EQ(count("<p "), RungMessages().size() - 1) << "without the heartbeat";
    EXPECT_EQ(
        count("<p fId=\"0\" fbTx=\"1\" lbTx=\"1\" meta-info=\"/etcdserverpb.KV/Put, 1137 bytes\" "
              "tId=\"1\" fbRx=\"1.02\" lbRx=\"1.02\"/>"),
        1U)
        << film;
    // e1 turns dark, then light again when e2 does.
    const std::string dark = "r=\"24\" g=\"90\" b=\"157\"";
    EXPECT_EQ(count("<nu p=\"c\" t=\"0.1\" id=\"1\" " + dark), 1U) << film;
    EXPECT_EQ(count("<nu p=\"c\" t=\"0.5\" id=\"1\" r=\"190\""), 1U) << film;
    EXPECT_EQ(count("<nu p=\"c\" t=\"0.5\" id=\"2\" " + dark), 1U) << film;
}

} // namespace
} // namespace etcdlab::output
