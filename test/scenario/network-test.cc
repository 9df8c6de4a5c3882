// SPDX-License-Identifier: GPL-2.0-only
// How scenarios describe shared lines, routers, interfaces, background flows, traces and graphs.
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/read-trace.h"
#include "test/system/files.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;
using Names = std::vector<std::string>;

Scenario
TwoSites(const Names& settings)
{
    return ReadScenarioText(R"({"topology": {"sites": {"a": ["api", "e1"], "b": ["e2", "e3"]}},
                               "links": {"a-b": {"rtt": "20ms"}}, "default_link": {"rtt": "1ms"},
                               "default_interfaces": false})",
                            "sites.json",
                            settings);
}

void
ExpectToBeReadAgain(const Scenario& scenario)
{
    EXPECT_EQ(ReadScenarioText(EffectiveScenario(scenario), "again.json"), scenario);
    EXPECT_EQ(ReadScenarioText(ShortScenario(scenario), "again.json"), scenario);
}

TEST(SharedLine, IsTheDefaultOnlyWithARate)
{
    for (const auto& [settings, lines] : std::vector<std::pair<Names, std::size_t>>{
             {{}, 0},
             {{"links.a-b.rate=20Mbps"}, 1},
             {{"links.a-b.rate=1Gbps"}, 1},
             {{"default_link.rate=20Mbps"}, 1},
             {{"links.a-b.shared=true"}, 1},
             {{"links.a-b.rate=20Mbps", "links.a-b.shared=false"}, 0},
             {{"links.a-a.rate=20Mbps"}, 0}})
    {
        const auto scenario = TwoSites(settings);
        EXPECT_EQ(scenario.AllLines().size(), lines) << testing::PrintToString(settings);
        ExpectToBeReadAgain(scenario);
    }
}

TEST(SharedLine, CarriesTheLinksThatNoOtherEntryNames)
{
    const auto lines = TwoSites({"links.a-b.rate=20Mbps", "links.e1-e3.rtt=5ms"}).AllLines();
    ASSERT_EQ(lines.size(), 1U);
    EXPECT_EQ(lines[0].carries,
              (std::vector<NodePair>{{"api", "e2"}, {"api", "e3"}, {"e1", "e2"}}));
}

TEST(SharedLine, IsNotWhatAnEarlierReleaseSaved)
{
    const auto saved = ReadScenarioFile(ETCDLAB_SOURCE_DIR "/test/scenario/saved-by-0.5.0.json");
    EXPECT_EQ(saved.links.at({"a", "b"}).rate, DataRate{20'000'000});
    EXPECT_TRUE(saved.AllLines().empty());
}

TEST(QueueDiscipline, OfALinkOverridesThatOfTheDefaultLink)
{
    const auto scenario = TwoSites(
        {"default_link.queue_discipline=fq-codel", "links.a-b.queue_discipline=drop-tail"});
    EXPECT_EQ(scenario.AllLines().size(), 2U); // api-e1 and e2-e3
    ExpectToBeReadAgain(scenario);
}

TEST(Interfaces, OfANodeOverrideThoseOfItsSiteAndOfAll)
{
    std::map<std::string, std::uint64_t> rates;
    for (const auto& line :
         TwoSites(
             {"interfaces.all.rate=1Mbps", "interfaces.b.rate=2Mbps", "interfaces.e3.rate=3Mbps"})
             .AllLines())
    {
        rates[line.ends.first] = line.link.rate.bitsPerSecond / 1'000'000;
    }
    EXPECT_EQ(rates, (decltype(rates){{"api", 1}, {"e1", 1}, {"e2", 2}, {"e3", 3}}));
}

TEST(Routers, AloneForwardAndAreAvoidedAfterAFailure)
{
    // The way through a host of site a would be shorter than r1-r2.
    const auto routes = TwoSites({"links=null",
                                  "topology.routers=3",
                                  R"(links={"a-r1": {"rtt": "2ms"}, "a-r3": {"rtt": "80ms"},
                                            "b-r2": {"rtt": "2ms"}, "r1-r2": {"rtt": "40ms"},
                                            "r2-r3": {"rtt": "2ms"}})"})
                            .AllRoutes();
    EXPECT_EQ(routes.Path("api", "e1"), (Names{"api", "e1"}));
    EXPECT_EQ(routes.Path("e1", "e2"), (Names{"e1", "r1", "r2", "e2"}));
    EXPECT_EQ(routes.Avoiding({{"r1", "r2"}}).Path("e1", "e2"), (Names{"e1", "r3", "r2", "e2"}));
    EXPECT_EQ(routes.Avoiding({{"e1", "r1"}}).Path("e2", "e1"), (Names{"e2", "r2", "r3", "e1"}));
    EXPECT_EQ(routes.Avoiding({{"api", "e1"}}).Path("api", "e1"), (Names{"api", "e1"}));
    EXPECT_EQ(routes.Avoiding({{"e2", "r2"}}).Path("e1", "e2"), routes.Path("e1", "e2"));
}

TEST(NetworkSettings, AreRefusedWithTheirCause)
{
    const std::string flow = R"(background.x={"from": "a", "to": "b"})";
    for (const auto& [settings, message] : std::vector<std::pair<Names, std::string>>{
             {{flow, "transport=message"}, "cannot model bulk flows"},
             {{"links.a-b.queue_discipline=priority", "transport=message"}, "queue disciplines"},
             {{flow, "background.x.to=e22"}, R"(did you mean "e2"?)"},
             {{flow, "background.x.to=a"}, "from and to are the same"},
             {{flow, "background.x.type=udp"}, "needs a rate"},
             {{flow, "background.x.on=1s"}, R"(has no effect on a flow of type "bulk")"},
             {{"interfaces.c.rate=1Mbps"}, R"(unknown node or site "c")"},
             {{"links.a-a.shared=true"}, "share no line"},
             {{R"(topology.routers=["a"])", "links=null"}, "a site has the same name"},
             {{"topology.routers=1", "links=null"}, "no route between api and e2"},
             {{"links.a-b.trace=missing.csv"}, "missing.csv"}})
    {
        const auto error = WhatIsThrown<InputError>([&given = settings] { TwoSites(given); });
        EXPECT_NE(error.find(message), std::string::npos) << error;
    }
}

TEST(LinkTrace, IsTheSameHoweverItIsWritten)
{
    const LinkTrace expected = {{0s, {10ms, {}, Share{0}, DataRate{10'000'000}}},
                                {1500ms, {40ms, {}, Share{0.005}, DataRate{10'000'000}}},
                                {3s, {40ms, {}, Share{1}, DataRate{10'000'000}}}};
    for (const char* text :
         {"time_s,rtt_ms,loss_percent,rate_mbps\n0,20,0,10\n1.5,80,0.5,\n3,,,0\n",
          "time_s,rtt_ms,loss_%,rate_mbps,note\n0,20,0,10,\n# rain\n1.5,80,0.5,,wet\n3,,,0,\n",
          "Rate (Mbit/s);Time (s);RTT (ms);Loss (%)\r\n10;0;20;0\r\n10;1,5;80;0,5\r\n0;3;80;0\r\n",
          "time,rtt,loss,rate\n0s,20ms,0%,10Mbps\n1500ms,0.08s,0.5%,10Mbps\n3s,80ms,100%,10Mbps",
          (",timestamp_s,rtt_ms,loss_%,rate_kbps\n0,1700000000,20,0,10000\n"
           "1,1700000001.5,80,0.5,10000\n2,1700000003,80,0.5,0\n")})
    {
        EXPECT_EQ(ReadTrace(text, "t.csv"), expected) << text;
    }
    EXPECT_EQ(ReadTrace(TraceText(expected), "t.csv"), expected);
}

TEST(LinkTrace, MayHaveClockTimesAndOtherStatistics)
{
    const LinkTrace expected = {{0s, {20ms, {}, {}, {}}}, {60s, {40ms, {}, {}, {}}}};
    for (const char* text : {"time,rtt_ms\n09:30:00,40\n09:31:00,80\n",
                             "time;rtt_ms\n23:59:29,5;40\n0:00:29,5;80\n",
                             "time,rtt_ms\n11:59:30 AM,40\n12:00:30 PM,80\n",
                             "time,rtt_ms\n11:59:30 PM,40\n12:00:30 AM,80\n",
                             "time,rtt_ms\n2024-03-01 12:59,40\n2024-03-01 13:00,80\n",
                             "time_s,rtt_min_ms,rtt_avg_ms,rtt_max_ms\n0,1,40,99\n60,2,80,99\n"})
    {
        EXPECT_EQ(ReadTrace(text, "t.csv"), expected) << text;
    }
}

TEST(LinkTrace, IsRefusedWithItsLine)
{
    for (const auto& [text, message] : std::vector<std::pair<std::string, std::string>>{
             {"time_s,rrt_ms\n0,20\n",
              "t.csv:1: expected a column rtt, loss or rate, found rrt_ms"},
             {"time_s,rtt_ms\n#DIV/0!,20\n1,30\n", "t.csv:2: time: expected a number"},
             {"time_s,loss\n0,0.01\n", "t.csv:2: expected a unit in the header or the cell"},
             {"time_s;rtt_us\n0;40.000\n2;80.000\n", "t.csv:2: \"40.000\" is ambiguous"},
             {"time_s,rtt_ms\n2,20\n1,30\n", "t.csv:3: expected a later time"},
             {"time_s,rtt_ms\n0,-20\n", "t.csv:2: rtt: expected 0 to 120 s"},
             {"time_s,rtt_ms\n0,20,5\n", "t.csv:2: expected 2 cells, found 3"},
             {"time_s,rtt_ms,\n0,20,5\n", "t.csv:2: expected a heading above \"5\""},
             {"time_s,rtt_stddev_ms,ping_ms\n0,1,40\n1,2,80\n",
              "t.csv:1: expected a heading such as rtt_ms, found \"rtt_stddev_ms\""},
             {"time_s,rtt_ms,Rate spread (Mbit/s)\n0,40,3\n",
              "t.csv:1: expected a heading such as rate_Mbps"},
             {"time_s,rtt\n0,150\n# All RTTs in microseconds\n", "t.csv:3: this line names a unit"},
             {"5\ntime_s,rtt_ms\n6,40\n", "t.csv:1: expected a column time"},
             {"time,rtt_ms\n12:30,40\n", "t.csv:2: time: expected a number"},
             {"time,rtt_ms\n12:00:05,40\n12:00:04,40\n", "t.csv:3: expected a later time"},
             {"time_s,rtt_ms\n", "t.csv: expected a header"}})
    {
        const auto error = WhatIsThrown<InputError>([&given = text] { ReadTrace(given, "t.csv"); });
        EXPECT_TRUE(error.starts_with(message)) << error;
    }
}

/// Two sites on the routers Pole and Quito of a graph.
Scenario
OnGraph(const std::string& graph, const Names& settings = {})
{
    const TemporaryDirectory directory;
    std::ofstream(directory.Path() / "graph.txt") << graph;
    std::ofstream(directory.Path() / "on-graph.json")
        << R"({"topology": {"graph": "graph.txt", "sites": {"a": ["api", "e1"], "b": ["e2", "e3"]}},
               "links": {"a-Pole": {"rtt": "1ms"}, "b-Quito": {"rtt": "1ms"}}})";
    return ReadScenarioFile(directory.Path() / "on-graph.json", settings);
}

TEST(GraphFile, OfTheTopologyZooGivesDelaysByDistance)
{
    const auto scenario = OnGraph(R"(<?xml version="1.0" encoding="utf-8"?>
        <graphml xmlns="http://graphml.graphdrawing.org/xmlns">
          <key attr.name="LinkSpeedRaw" for="edge" id="d0"/> <key attr.name="label" for="node" id="d1"/>
          <key attr.name="Latitude" for="node" id="d2"/> <key attr.name="Longitude" for="node" id="d3"/>
          <graph edgedefault="undirected">
            <node id="0"><data key="d1">Pole</data><data key="d2">90</data><data key="d3">0</data></node>
            <node id="1"><data key="d1">Quito</data><data key="d2">0</data><data key="d3">-78</data></node>
            <node id="2"><data key="d1">?</data></node>
            <edge source="0" target="2"><data key="d0">155000000.0</data></edge>
            <edge source="2" target="1"/>
          </graph>
        </graphml>)");
    EXPECT_EQ(scenario.topology.routers, (Names{"Pole", "Quito", "r2"}));
    // The junction is halfway on a quarter of 40,030 km, and light takes 5 us per km.
    EXPECT_EQ(scenario.links.at({"Pole", "r2"}).delay, 25'019us);
    EXPECT_EQ(scenario.links.at({"Quito", "r2"}).delay, 25'019us);
    EXPECT_EQ(scenario.links.at({"Pole", "r2"}).rate, DataRate{155'000'000});
    EXPECT_TRUE(scenario.topology.estimatedDelays);
    ExpectToBeReadAgain(scenario);
}

TEST(GraphFile, OfShadowGivesEachDirectionItsLatency)
{
    const std::string graph = R"(graph [ directed 1
        node [ id 0 label "Quito" host_bandwidth_up "1 Gbit" ] node [ id 1 label "Pole" ]
        edge [ source 0 target 0 latency "1 ms" ]
        edge [ source 0 target 1 latency "10 ms" packet_loss 0.01 ]
        edge [ source 1 target 0 latency "30 ms" packet_loss 0.01 ] ])";
    const auto scenario = OnGraph(graph);
    const auto& link = scenario.links.at({"Pole", "Quito"});
    EXPECT_EQ(link.delay, 30ms);
    EXPECT_EQ(link.returnDelay, 10ms);
    EXPECT_EQ(link.loss, Share{0.01});
    EXPECT_FALSE(scenario.topology.estimatedDelays);
    EXPECT_EQ(OnGraph(graph, {"links.Quito-Pole.rtt=8ms"}).links.at({"Pole", "Quito"}).delay, 4ms);
    auto asymmetric = graph;
    asymmetric.replace(asymmetric.rfind("0.01"), 4, "0");
    EXPECT_THROW(OnGraph(asymmetric), InputError);
    EXPECT_NO_THROW(OnGraph(asymmetric, {"links.Quito-Pole.loss=1%"}));
}

TEST(GraphFile, IsRefusedWithItsLine)
{
    const std::string nodes =
        "graph [ node [ id 0 label \"Pole\" ] node [ id 1 label \"Quito\" ]\n";
    for (const auto& [graph, message] : std::vector<std::pair<std::string, std::string>>{
             {nodes + "edge [ source 0 target 7 ] ]", "graph.txt:2: expected the id of a node"},
             {nodes + "edge [ source 0 target 1 ] ]",
              "graph.txt:2: the edge between Pole and Quito"},
             {nodes + "edge [ source 0 target 1 delay 5 ] ]", "graph.txt:2: delay: expected"},
             {nodes + "edge [ source 0", "found the end of the file"},
             {"<graphml>\n<graph", "graph.txt:2: invalid XML"},
             {"", "found no nodes"}})
    {
        const auto error = WhatIsThrown<InputError>([&given = graph] { OnGraph(given); });
        EXPECT_NE(error.find(message), std::string::npos) << error;
    }
}

} // namespace

} // namespace etcdlab
