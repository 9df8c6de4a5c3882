// SPDX-License-Identifier: GPL-2.0-only
// Each rule of a change, with results that are derived by hand.
#include "test/analysis/study/change/changed.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

/// A part of the new text, with ' for ".
std::string
PartAfter(const std::string& scenario, const std::string& changes, const std::string& pointer)
{
    const auto all = nlohmann::json::parse(TextAfter(scenario, changes));
    auto text = all.value(nlohmann::json::json_pointer(pointer), nlohmann::json()).dump();
    std::replace(text.begin(), text.end(), '"', '\'');
    return text;
}

std::string
ReasonAgainst(const std::string& scenario, const std::string& changes)
{
    return WhatIsThrown<InputError>([&] { TextAfter(scenario, changes); });
}

TEST(ScenarioChange, WorkersAreRemovedWithTheirLinksAndFaults)
{
    using Workers = std::map<std::string, std::uint64_t>;
    const auto withoutEdge = ScenarioAfter(WORKERS_SCENARIO, "remove node=edge-workers");
    EXPECT_EQ(withoutEdge.topology.workers, (Workers{{"fra", 2}}));
    EXPECT_FALSE(withoutEdge.topology.sites.contains("edge"));
    EXPECT_EQ(withoutEdge.faults.size(), 2U);
    EXPECT_EQ(PartAfter(WORKERS_SCENARIO, "remove node=fra-workers", "/topology/workers"),
              "{'edge':3}");
    EXPECT_EQ(ScenarioAfter(WORKERS_SCENARIO, "remove node=e1").Workers(), 5U);
    const auto last = TextAfter(WORKERS_SCENARIO, "remove node=edge-workers");
    EXPECT_NE(ReasonAgainst(last, "remove node=fra-workers").find("is the only group of workers"),
              std::string::npos);
}

TEST(ScenarioChange, TheTextIsShort)
{
    // 100 a second for 3.38 + 6 + 10 s.
    EXPECT_EQ(
        TextAfter(
            R"({"workload": {"rate": "100/s", "count": 9}, "default_link": {"delay": "1ms"}})",
            "cut-off member=e2 at=3380.0000000001ms for=6s"),
        R"({
  "default_link": { "rtt": "2ms" },
  "workload": { "count": 1938, "rate": "100/s" },
  "faults": [
    { "at": "3.38s", "type": "partition", "groups": [["e2"], ["e1", "e3"]], "for": "6s" }
  ]
}
)");
    EXPECT_EQ(PartAfter("helm-crash", "add-member", "/kubernetes/profile"),
              "'kube-prometheus-stack'");
}

TEST(ScenarioChange, AStrikeLeavesAnAutomaticLengthOpen)
{
    EXPECT_TRUE(ScenarioAfter("lan", "crash member=e2 at=200s").AutomaticLengths().count);
    EXPECT_TRUE(ScenarioAfter(WORKERS_SCENARIO, "pause member=e2 at=1h").AutomaticLengths().count);
}

TEST(ScenarioChange, AStrikeOnlyMakesTheRunLonger)
{
    EXPECT_EQ(PartAfter("baseline", "crash member=e2 at=5s", "/workload"), "{'concurrency':1}")
        << "it stays a closed loop";
    // 210 s, and a put in 450.05 ms.
    EXPECT_EQ(PartAfter("baseline",
                        "set path=workload.count value=9 crash member=e2 at=200s",
                        "/workload"),
              "{'concurrency':1,'count':467}");
    EXPECT_EQ(PartAfter("reference-lan", "pause member=e2 at=1h", "/workload"),
              "{'arrivals':'even','concurrency':16,'count':100000}");
    EXPECT_EQ(PartAfter("idle-cluster", "pause member=e2 at=1h", "/kubernetes/duration"),
              "'3610s'");
}

TEST(ScenarioChange, AStrikeReplacesWhatWouldHappenToTheMemberMeanwhile)
{
    const auto faults = [](const char* change) {
        return ScenarioAfter("partition", change).faults.size();
    };
    EXPECT_EQ(faults("crash member=e1 at=1s"), 1U);
    EXPECT_EQ(faults("cut-off member=e1 at=5s"), 1U);
    EXPECT_EQ(faults("crash member=e1 at=1s for=2s"), 2U);
    EXPECT_EQ(faults("crash member=e1 at=6s"), 2U);
    EXPECT_EQ(faults("crash member=e2 at=1s"), 2U);
    EXPECT_EQ(faults("move-leader member=e1 at=1s"), 2U);
    EXPECT_THROW(faults("move-leader member=e1 at=1s for=2s"), InputError);
}

TEST(ScenarioChange, FaultsEndAndMove)
{
    // It lasts from 5 s to 15 s.
    EXPECT_EQ(PartAfter("partition", "end-fault fault=0 at=7s", "/faults/0/for"), "'2s'");
    EXPECT_EQ(PartAfter("partition", "end-fault fault=0", "/faults/0/for"), "null");
    EXPECT_EQ(PartAfter("partition", "end-fault fault=0 at=5s", "/faults"), "null");
    EXPECT_EQ(PartAfter("partition", "move-fault fault=0 at=12s", "/faults/0/for"), "'3s'");
    EXPECT_EQ(PartAfter("partition", "move-fault fault=0 at=15s", "/faults/0/for"), "'10s'");
    // The warm-up takes 3 s, so this one lasts from 2 s to 6 s.
    EXPECT_EQ(PartAfter(TANGLED_SCENARIO, "end-fault fault=0 at=3s", "/faults/0/for"), "'1s'");
    EXPECT_EQ(PartAfter(TANGLED_SCENARIO, "move-fault fault=0 at=1s", "/faults/0"),
              "{'at':'1s','for':'5s','target':'a','type':'site-loss'}");
}

TEST(ScenarioChange, ARoundTripIsWhatWasTyped)
{
    EXPECT_EQ(PartAfter("seed", "round-trip ends=e2,e1 rtt=0,5", "/links/e1-e2"),
              "{'rtt':'500us'}");
    EXPECT_EQ(PartAfter("lan", "round-trip ends=e2,e1 rtt=.2", "/links"), "null");
    // 20 ms by the factor 2.5, shared 1 to 3 as between the sites.
    EXPECT_EQ(PartAfter(TANGLED_SCENARIO,
                        "round-trip ends=etcd-1.k8s.io,api1 rtt=20",
                        "/links/api1-etcd-1.k8s.io"),
              "{'delay':'2ms','loss':'1%','return_delay':'6ms'}");
    EXPECT_EQ(PartAfter(TANGLED_SCENARIO, "round-trip ends=api2,lb2 rtt=1s", "/links/lb2-api2/rtt"),
              "'100ms'");
}

TEST(ScenarioChange, ANewNameIsLikeTheOthers)
{
    const std::map<std::string, std::string> next = {{"e9", "e10"},
                                                     {"far", "far2"},
                                                     {"etcd-09.k8s.io", "etcd-10.k8s.io"},
                                                     {"10.0.1.7", "10.0.1.8"},
                                                     {"etcd-c", "etcd-d"}};
    for (const auto& [last, name] : next)
    {
        const auto text =
            R"({"default_link": {"rtt": "1ms"}, "topology": {"members": [")" + last + "\"]}}";
        EXPECT_EQ(ScenarioAfter(text, "add-member").topology.members.back(), name);
    }
    EXPECT_EQ(PartAfter("two-sites", "add-member", "/topology/members/3"), "'e6'");
}

TEST(ScenarioChange, ANewNodeGetsTheLinksThatItNeeds)
{
    auto lan = ScenarioAfter("lan", "add-member add-member");
    lan.topology.members.resize(3);
    EXPECT_TRUE(lan == ScenarioAfter("lan", "")) << "a lab may allow only topology.members";
    const auto text = TextAfter("seed", "add-api-server round_trips.e1=7 round_trips.api=9");
    EXPECT_EQ(PartAfter(text, "", "/links/api2-e1/rtt"), "'7ms'");
    EXPECT_EQ(PartAfter(text, "", "/links/api2-e2/rtt"), "'50ms'");
    EXPECT_EQ(PartAfter(text, "", "/links/api-api2"), "null");
    EXPECT_EQ(PartAfter("partition", "add-member", "/faults/0/groups"),
              "[['e1'],['e2','e3','e4']]");
    EXPECT_EQ(PartAfter("optimised", "add-member", "/proxy/targets/3"), "'e4'");
}

TEST(ScenarioChange, ANodeGoesWithWhatNamesIt)
{
    EXPECT_EQ(PartAfter("partition", "remove node=e2", "/faults/0/groups"), "[['e1'],['e3']]");
    EXPECT_EQ(PartAfter("partition", "remove node=e1", "/faults"), "null");
    for (const auto& node : ScenarioAfter(TANGLED_SCENARIO, "").Nodes())
    {
        EXPECT_EQ(TextAfter(TANGLED_SCENARIO, "remove node=" + node).find(node), std::string::npos);
    }
    const auto* chain =
        R"({"topology": {"members": 2}, "links": {"api-e1": {"rtt": "2ms"}, "e1-e2": {"rtt": "4ms"}}})";
    EXPECT_EQ(PartAfter(chain, "remove node=e1", "/links"), "{'api-e2':{'rtt':'6ms'}}");
}

TEST(ScenarioChange, AProxyComesAndGoes)
{
    EXPECT_EQ(TextAfter("baseline", "proxy where=apart proxy where=beside proxy where=nowhere"),
              TextAfter("baseline", ""));
    EXPECT_EQ(PartAfter("optimised-nagle", "proxy where=apart", "/proxy/nagle"), "true");
    EXPECT_EQ(ScenarioAfter("stacked", "proxy where=beside").Endpoints(), "proxy");
    EXPECT_EQ(ScenarioAfter("optimised", "set path=client.balancer value=nearest").Endpoints(),
              "all");
}

TEST(ScenarioChange, SettingsMakeRoomForThemselves)
{
    EXPECT_EQ(PartAfter("seed", "set path=workload.rate value=20", "/workload"), "{'rate':'20/s'}");
    EXPECT_EQ(PartAfter("partition", "set path=workload.concurrency value=4", "/workload/rate"),
              "null");
    EXPECT_EQ(PartAfter("lan", "set path=leader value=", "/leader"), "null");
    EXPECT_EQ(PartAfter("seed", "load of=reads", "/workload"),
              "{'concurrency':1,'linearizable_range':1,'put':0}");
    EXPECT_EQ(PartAfter("serializable-reads", "load of=both", "/workload"),
              "{'concurrency':1,'serializable_range':1}");
    EXPECT_NO_THROW(TextAfter(TANGLED_SCENARIO,
                              "set path=member.heartbeat_interval value=500 set "
                              "path=member.election_timeout value=5000"));
}

TEST(ScenarioChange, DefaultsFollowTheVersionEvenIfTheyWereSpelledOut)
{
    const auto old = ScenarioAfter("seed", "set path=member_overrides.e1.disk value=hdd");
    const auto now = ScenarioAfter(EffectiveScenario(old), "set path=member.version value=3.5");
    EXPECT_FALSE(old.member.PreVote());
    EXPECT_TRUE(now.member.PreVote());
    EXPECT_TRUE(now.Member("e1").PreVote());
    EXPECT_EQ(now.Member("e1").disk.profile, "hdd");
}

TEST(ScenarioChange, AReasonNamesNoPlaceInAText)
{
    const std::map<std::string, std::string> reasons = {
        {"crash member=e11 at=1s", R"(unknown member "e11": did you mean "e1"? Known: e1, e2, e3)"},
        {"crash member=e1", R"(crash needs "at")"},
        {"round-trip ends=e1,e2 rtt=-1",
         R"(expected a duration such as 20 ms or 1.5 s, found "-1")"},
        {"drop-fault fault=0", R"(there is no fault "0": the scenario has none)"},
        {"set path=workload.count value=0",
         "workload.count: expected at least 1, found the number 0"},
        {"set path=workload.count value=5.000",
         R"(workload.count: expected a whole number, found "5.000": write it without a thousands separator)"},
        {"set path=topology.members.0 value=a",
         R"("topology.members.0" cannot be set to "a": is a list: set it as a whole, as in ["a","b"])"},
        {"set path=extends value=lan",
         R"("extends" cannot be set to "lan": extends can be used only in a file)"},
        {R"(set path=workload value={"type":"replay","log":"mine"})",
         "a request trace is a file, and the web app cannot read files"},
        {"set path=kubernetes.profile value=mine.json",
         R"("mine.json" is not a built-in profile, and the web app cannot read files)"}};
    for (const auto& [change, reason] : reasons)
    {
        EXPECT_EQ(ReasonAgainst("seed", change), reason);
    }
}

TEST(SiteLossChange, ReplacesThoseThatWouldBeginMeanwhile)
{
    const std::string sites =
        R"({"default_link": {"rtt": "1ms"}, "topology": {"sites": {"a": "e1", "b": "e2"}}})";
    const auto faults =
        ScenarioAfter(sites,
                      "site-loss site=a at=3s site-loss site=b at=3s site-loss site=a at=2s for=6s")
            .faults;
    ASSERT_EQ(faults.size(), 2U);
    EXPECT_EQ(faults[0].Target(), "b");
    EXPECT_EQ(faults[1].type.name, "site-loss");
    EXPECT_EQ(faults[1].Lasts(), Duration(std::chrono::seconds(6)));
    EXPECT_THROW(TextAfter(sites, "site-loss site=c at=1s"), InputError);
    EXPECT_THROW(TextAfter("baseline", "site-loss site=a at=1s"), InputError);
}

} // namespace

} // namespace etcdlab::study
