// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/closed-form/explain.h"
#include "test/analysis/seed-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using test::Ms;
using test::SeedScenario;

TEST(Explain, SeedScenario)
{
    Scenario scenario = SeedScenario();
    scenario.name = "baseline";
    EXPECT_EQ(Explain(scenario, {}, true),
              R"(baseline: latency of one request on an idle cluster with leader e2

put, txn, delete_range from api
  through e1  etcd       710 ms = client link 125 + forward 150 + quorum 160 (e3) + commit notice 150 + client link back 125
              thesis     550 ms = client link 125 + forward 150 + commit notice 150 + client link back 125
  through e2  both       210 ms = client link 25 + quorum 160 (e3) + client link back 25
  through e3  etcd       430 ms = client link 55 + forward 80 + quorum 160 (e3) + commit notice 80 + client link back 55
              thesis     270 ms = client link 55 + forward 80 + commit notice 80 + client link back 55
  mean        etcd       450 ms
              thesis  343.33 ms

linearizable_range from api
  through e1  etcd       710 ms = client link 125 + read index request 150 + leadership quorum 160 (e3) + read index response 150 + client link back 125
              thesis     550 ms = client link 125 + read index request 150 + read index response 150 + client link back 125
  through e2  both       210 ms = client link 25 + leadership quorum 160 (e3) + client link back 25
  through e3  etcd       430 ms = client link 55 + read index request 80 + leadership quorum 160 (e3) + read index response 80 + client link back 55
              thesis     270 ms = client link 55 + read index request 80 + read index response 80 + client link back 55
  mean        etcd       450 ms
              thesis  343.33 ms

serializable_range from api
  through e1  both       250 ms = client link 125 + client link back 125
  through e2  both        50 ms = client link 25 + client link back 25
  through e3  both       110 ms = client link 55 + client link back 55
  mean        both    136.67 ms

  client link          one-way delay from the client to the member; "back" is the response
  forward              the follower forwards the write, because only the leader can append it
  quorum               RTT from the leader to the follower that completes the quorum
  commit notice        the leader notifies the follower, which applies the write and responds
  read index request   the follower asks the leader for the commit index that the read must see
  leadership quorum    the round of heartbeats that confirms that the leader is still the leader
  read index response  the leader's response to the follower
  etcd                 etcd's protocol: a follower counts for the quorum once it acknowledges
  thesis               the thesis' model: forwarding counts as that follower's acknowledgement
)");
}

TEST(Explain, WhatTheWorkloadDoesInTheScenariosAccounting)
{
    auto scenario = SeedScenario();
    scenario.name = "reads";
    scenario.workload.type = {"mix", {{"put", 0.0}, {"serializable_range", 1.0}}};
    EXPECT_EQ(Explain(scenario), R"(reads: latency of one request on an idle cluster with leader e2

serializable_range from api
  through e1     250 ms = client link 125 + client link back 125
  through e2      50 ms = client link 25 + client link back 25
  through e3     110 ms = client link 55 + client link back 55
  mean        136.67 ms

  client link  one-way delay from the client to the member; "back" is the response
)");
    scenario.accounting = Accounting::THESIS;
    EXPECT_NE(Explain(scenario).find("  through e1  both"), std::string::npos) << Explain(scenario);
}

TEST(Explain, BehindAProxyWithDiskAndProcessors)
{
    Scenario scenario = SeedScenario();
    scenario.name = "optimised";
    scenario.proxy.emplace();
    scenario.proxy->cpuPerChunk = Ms(0.5);
    scenario.member.disk.syncMax = Ms(2);
    scenario.member.cpu.message = Ms(0.1);
    scenario.member.cpu.requestWakeup = Ms(1);
    EXPECT_EQ(Explain(scenario, {}, true),
              R"(optimised: latency of one request on an idle cluster with leader e2

put, txn, delete_range from api
  through e2  both    213.23 ms = proxy CPU 1 + proxy to member 25 + wake-up 1 + quorum 160 (e3) + fsync 1 (e3) + message handling 0.23 + member to proxy 25

linearizable_range from api
  through e2  both    212.23 ms = proxy CPU 1 + proxy to member 25 + wake-up 1 + leadership quorum 160 (e3) + message handling 0.23 + member to proxy 25

serializable_range from api
  through e2  both    52 ms = proxy CPU 1 + proxy to member 25 + wake-up 1 + member to proxy 25

  proxy CPU          the proxy's CPU time for the request and the response
  proxy to member    one-way delay; "member to proxy" is the response
  wake-up            scheduling delay in the member, which uses no CPU time
  quorum             RTT from the leader to the follower that completes the quorum
  fsync              time spent waiting for that member's WAL fsync
  leadership quorum  the round of heartbeats that confirms that the leader is still the leader
  message handling   CPU time and wake-ups for the Raft messages on the request's path
  etcd               etcd's protocol: a follower counts for the quorum once it acknowledges
  thesis             the thesis' model: forwarding counts as that follower's acknowledgement

The totals omit or only estimate these effects:
  - The fsync latency varies. The totals use the mean of each disk, but the fastest fsyncs complete the quorum.
)");
}

/// How many notes a scenario has more than the seed, which has none, and the first of them.
std::string
Note(const Scenario& scenario)
{
    const auto notes = ExplainNotes(scenario);
    return notes.size() == 1 ? notes.front() : std::to_string(notes.size()) + " notes";
}

TEST(Explain, NotesSayWhatTheSumsLeaveOut)
{
    const Scenario seed = SeedScenario();
    EXPECT_EQ(Note(seed), "0 notes");
    EXPECT_EQ(Explain(seed).find("The totals omit"), std::string::npos);

    Scenario nagle = seed;
    nagle.proxy.emplace().nagle = true;
    EXPECT_EQ(Note(nagle),
              "The proxy leaves Nagle's algorithm on. A request that follows one of gRPC's small "
              "frames waits for its ACK, which adds up to one RTT between proxy and member.");
    EXPECT_NE(Explain(nagle).find("\n"
                                  "The totals omit or only estimate these effects:\n"
                                  "  - The proxy leaves"),
              std::string::npos);
    EXPECT_EQ(ExplainJson(nagle).at("notes").size(), 1u);
    nagle.client.endpoints = "all"; // nobody goes through it
    EXPECT_EQ(Note(nagle), "0 notes");

    Scenario jitter = seed;
    jitter.links[{"e2", "e3"}].jitter = Ms(1);
    EXPECT_EQ(Note(jitter).find("Links have jitter"), 0u);
    Scenario loss = seed;
    loss.links[{"e2", "e3"}].loss.value = 0.01;
    EXPECT_EQ(Note(loss).find("Links lose packets"), 0u);
    Scenario together = seed;
    together.workload.concurrency = 2;
    EXPECT_EQ(Note(together).find("Several requests can be in flight"), 0u);
    together.workload.concurrency = 1;
    together.workload.rate = 10;
    EXPECT_EQ(Note(together).find("Several requests can be in flight"), 0u);
}

TEST(Explain, NotesMessagesBeyondTcpsInitialWindow)
{
    // The longest is a range's answer: key and value, and 36 + 28 + 20 bytes (see MessageSizes); for
    // large values it is a transaction, with the key three times.
    Scenario scenario = SeedScenario();
    scenario.workload.keySize = {10};
    scenario.workload.valueSize = {14'480 - 36 - 28 - 20 - 10};
    EXPECT_EQ(Note(scenario), "0 notes");
    scenario.workload.valueSize.bytes += 1;
    EXPECT_EQ(Note(scenario),
              "Messages are up to 14481 bytes long. TCP's initial window is 14480 bytes, so longer "
              "messages take several RTTs.");
}

TEST(Explain, SendingTimesAreIncludedWhereTheyMatter)
{
    // At 1 Gbps a put of 1 KiB takes 9 us a link, three times, of 210 ms.
    Scenario scenario = SeedScenario();
    EXPECT_EQ(ExplainJson(scenario).at("transmission"), false);
    EXPECT_EQ(Explain(scenario).find("transmission time"), std::string::npos);
    for (auto& [pair, link] : scenario.links)
    {
        link.rate = {8'000'000}; // a byte per microsecond
    }
    const auto json = ExplainJson(scenario);
    EXPECT_EQ(json.at("transmission"), true);
    // Through e2, as in ScenarioForm.TransmissionIsAnOption: each way its delay and its bytes.
    const auto& hops = json.at("etcd").at("forms").at(13).at("hops");
    EXPECT_EQ(hops.at(0).dump(), R"({"name":"client link","ms":25.128})");
    EXPECT_EQ(hops.at(1).dump(), R"({"name":"client link back","ms":26.202})");
    EXPECT_NE(
        Explain(scenario).find(
            "  links          delays include the transmission time at each link's bandwidth\n"),
        std::string::npos)
        << Explain(scenario);
    // More than 1 % of a short way, though less than 0.05 ms: 9 us of 0.1 ms.
    Scenario near = SeedScenario();
    for (auto& [pair, link] : near.links)
    {
        link.delay = Ms(0.05);
    }
    EXPECT_EQ(ExplainJson(near).at("transmission"), true);
}

TEST(Explain, StackedClientsHaveABlockEach)
{
    Scenario scenario = SeedScenario();
    scenario.topology.type = "stacked";
    scenario.topology.apiServers.clear();
    std::erase_if(scenario.links, [](const auto& link) { return link.first.first == "api"; });
    const std::string text = Explain(scenario, {}, true);
    EXPECT_NE(
        text.find(
            "put, txn, delete_range from e1\n"
            "  through e1  etcd    460 ms = forward 150 + quorum 160 (e3) + commit notice 150\n"
            "              thesis  300 ms = forward 150 + commit notice 150\n"
            "\n"),
        std::string::npos)
        << text;
    EXPECT_NE(text.find("serializable_range from e3\n"
                        "  through e3  both    0 ms\n"),
              std::string::npos)
        << text;
}

TEST(Explain, AsJson)
{
    const auto json = ExplainJson(SeedScenario());
    EXPECT_EQ(json.at("scenario"), "seed");
    EXPECT_EQ(json.at("leader"), "e2");
    EXPECT_EQ(json.at("etcd").at("mean_ms").at("put"), 450.0);
    EXPECT_EQ(json.at("thesis").at("mean_ms").at("put"), 343.333333);
    EXPECT_EQ(json.at("etcd").at("forms").size(), 15u); // five operations, three members
    EXPECT_EQ(
        json.at("etcd").at("forms").at(1).dump(),
        R"({"client":"api","operation":"put","member":"e2","share":0.333333,"total_ms":210.0,)"
        R"("hops":[{"name":"client link","ms":25.0},{"name":"quorum","ms":160.0,"node":"e3"},)"
        R"({"name":"client link back","ms":25.0}]})");
}

TEST(Explain, JsonListsMembersWithoutCallsToo)
{
    Scenario scenario = SeedScenario();
    scenario.proxy.emplace();
    const auto forms = ExplainJson(scenario).at("etcd").at("forms");
    EXPECT_EQ(forms.at(0).at("member"), "e1");
    EXPECT_EQ(forms.at(0).at("share"), 0.0);
    EXPECT_EQ(forms.at(1).at("share"), 1.0);
}

} // namespace
} // namespace etcdlab
