// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-headline.h"
#include "helper/program/fault-helper.h"
#include "helper/tcp-proxy-helper.h"
#include "test/helper/own-network.h"
#include "test/thrown.h"

#include <ns3/ipv4.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// A client writes from 3 s to 15 s, and e1 leads at first.
class OwnFaults : public OwnNetwork
{
  protected:
    ns3::ApplicationContainer Install(bool ipv6 = false)
    {
        Default("etcdlab::KvClient::Duration", "12s");
        Default("etcdlab::KvClient::Timeout", "1s");
        Default("etcdlab::KvClient::Watchers", "1");
        Build(3, ipv6);
        auto members = InstallMembers();
        InstallClient(members);
        return members;
    }
};

TEST_F(OwnFaults, ACrashOfTheLeaderCostsAnElection)
{
    const auto members = Install();
    FaultHelper(members).CrashLeader(ns3::Seconds(5), ns3::Seconds(4));
    const auto result = Simulate(members);
    const auto& fault = result.facts.faults.at(0).record;
    EXPECT_EQ(std::tuple(fault.target, fault.start, fault.end), std::tuple("e1", 5s, 9s));
    // An election timeout of 1 to 2 s, less up to two ticks, and a few RTTs.
    EXPECT_GT(result.facts.outcomes->leaderless, 800ms);
    EXPECT_LT(result.facts.outcomes->leaderless, 2200ms);
    EXPECT_EQ(result.facts.outcomes->verdict, "ok");
    EXPECT_GT(result.facts.outcomes->acknowledged, 100U);
}

TEST_F(OwnFaults, AnIsolatedLeaderIsReplaced)
{
    for (const bool ipv6 : {false, true})
    {
        const auto members = Install(ipv6);
        FaultHelper(members).Isolate(etcd.Get(0), ns3::Seconds(5));
        const auto result = Simulate(members);
        EXPECT_TRUE(result.facts.leader == "e2" || result.facts.leader == "e3");
        EXPECT_EQ(result.facts.outcomes->verdict, "ok");
        EXPECT_TRUE(std::ranges::none_of(result.requests, [](const auto& request) {
            return request.member == "e1" && request.outcome == "ok" && request.start > 5s;
        }));
    }
}

TEST_F(OwnFaults, APartitionLeavesOtherNodesAlone)
{
    const auto members = Install();
    FaultHelper(members).Partition(etcd.Get(1), etcd.Get(2), ns3::Seconds(5));
    const auto result = Simulate(members);
    EXPECT_EQ(result.facts.faults.at(0).record.target, "e2 | e3");
    EXPECT_NEAR(MeanMs(result), ROUND_ROBIN_MS, WITHIN_MS) << "followers need only the leader";
}

TEST_F(OwnFaults, SlowDisksDelayTheQuorum)
{
    Default("etcdlab::KvClient::Balancer", "pinned[PinnedEndpoint=e1]");
    const auto members = Install();
    FaultHelper(members).SlowDisk(etcd.Get(1), ns3::MilliSeconds(7), ns3::Seconds(2));
    FaultHelper(members).Add("slow-disk[Target=e3|Latency=7ms]", ns3::Seconds(2));
    EXPECT_NEAR(
        MakeSummary(Simulate(members)).latency.at("put").at("e1").p50, AT_LEADER_MS + 7, WITHIN_MS);
}

TEST_F(OwnFaults, ThoseThatCannotApplyAreRefused)
{
    runThrows = true;
    const auto members = Install();
    const FaultHelper faults(members);
    EXPECT_THROW(faults.Add("link-down[Link=e1-e2]", ns3::Seconds(5)), InputError);
    EXPECT_THROW(faults.Add("crsh[Target=e1]", ns3::Seconds(5)), InputError);
    faults.Crash(clients.Get(0), ns3::Seconds(5));
    EXPECT_THROW(Simulate(members), InputError);
}

TEST_F(OwnFaults, ARequestThatHangsAtTheEndIsAFailure)
{
    Default("etcdlab::KvClient::Count", "10000");
    Build();
    const auto members = InstallMembers();
    InstallClient(members);
    FaultHelper(members).Isolate(clients.Get(0), ns3::Seconds(5));
    const auto result = Simulate(members, 20);
    EXPECT_TRUE(Warns(result, "never-completed"));
    EXPECT_NEAR(ToSeconds(result.facts.outcomes->writes.Longest()), 15, 0.1);
}

TEST_F(OwnFaults, TheThroughputOfAClientThatHangsCountsUntilTheStopTime)
{
    Default("etcdlab::KvClient::Count", "10000");
    Default("etcdlab::KvClient::Warmup", "0");
    Build();
    const auto members = InstallMembers();
    KvClientHelper(members).Install(clients).Start(ns3::Seconds(3));
    const auto ip = clients.Get(0)->GetObject<ns3::Ipv4>();
    ns3::Simulator::Schedule(ns3::Seconds(5), [ip] { ip->SetDown(1); });
    // One client works for all 10 s, and the other for 2 s. Each may lose a request at either end.
    EXPECT_NEAR(Simulate(members, 13).throughput.value(), 1000 / ROUND_ROBIN_MS * 1.2, 0.4);
}

TEST_F(OwnFaults, ALinkThatTheProgramFailsIsNoOverload)
{
    Default("etcdlab::KvClient::Rate", "50");
    Default("etcdlab::KvClient::Arrivals", "even");
    const auto members = Install();
    const auto ip = clients.Get(0)->GetObject<ns3::Ipv4>();
    ns3::Simulator::Schedule(ns3::Seconds(7), [ip] { ip->SetDown(1); });
    const auto result = Simulate(members);
    EXPECT_FALSE(result.facts.bottleneck);
    EXPECT_FALSE(result.facts.intervals);
    EXPECT_NEAR(result.throughput.value(), 50.0 * 4 / 12, 1) << "it worked from 3 s to 7 s";
}

TEST_F(OwnFaults, AStopTimeDuringTheLoadIsACrashThatLasts)
{
    auto members = Install();
    members.Stop(ns3::Seconds(100));
    members.Get(1)->SetStopTime(ns3::Seconds(7));
    FaultHelper(members).Crash(etcd.Get(1), ns3::Seconds(6), ns3::Seconds(3));
    const auto result = Simulate(members);
    ASSERT_EQ(result.facts.faults.size(), 2U);
    EXPECT_EQ(result.facts.faults[1].record.start, 7s);
    EXPECT_FALSE(Warns(result, "unsettled"));
    EXPECT_TRUE(std::ranges::none_of(result.samples, [](const MemberSample& sample) {
        return sample.member == "e2" && sample.time > 6s && sample.up;
    }));
}

TEST_F(OwnFaults, StoppingEverythingTogetherIsNoFault)
{
    Default("ns3::Application::StopTime", "8s");
    const auto result = Simulate(Install());
    EXPECT_TRUE(result.facts.faults.empty());
    EXPECT_EQ(result.facts.leader, "e1");
    EXPECT_TRUE(result.facts.warnings.empty()) << result.facts.warnings.front().message;
}

TEST_F(OwnFaults, ThoseWithoutEffectAreOnlyWarnedOf)
{
    const auto members = Install();
    FaultHelper(members).CrashLeader(ns3::MilliSeconds(1));
    FaultHelper(members).Crash(etcd.Get(1), ns3::Seconds(1), ns3::Seconds(1));
    FaultHelper(members).Partition(etcd.Get(0), clients.Get(1), ns3::Seconds(5)); // it is unused
    const auto result = Simulate(members);
    EXPECT_TRUE(result.facts.faults.empty());
    EXPECT_EQ(std::ranges::count(result.facts.warnings, "fault-without-effect", &Warning::code), 3);
}

TEST_F(OwnFaults, AStopDuringTheFailoverIsWarnedOf)
{
    Default("etcdlab::KvClient::Rate", "20");
    const auto members = Install();
    FaultHelper(members).CrashLeader(ns3::Seconds(5));
    const auto result = Simulate(members, 5.5);
    EXPECT_TRUE(Warns(result, "unsettled"));
    EXPECT_EQ(report::RunHeadline(MakeSummary(result), result.requests).sentence,
              "The leader crashed, and the cluster could not commit writes from 5 s on.");
}

TEST_F(OwnFaults, OneBeforeTheLoadIsNotTakenForHarmless)
{
    const auto members = Install();
    FaultHelper(members).Crash(etcd.Get(2), ns3::Seconds(2));
    const auto result = Simulate(members);
    const auto sentence = report::RunHeadline(MakeSummary(result), result.requests).sentence;
    EXPECT_TRUE(sentence.starts_with("e3 crashed before the load began")) << sentence;
}

TEST_F(OwnFaults, AnOutageLongAfterAFaultIsNotItsEffect)
{
    Default("etcdlab::KvClient::Rate", "20");
    const auto members = Install();
    FaultHelper(members).SlowDisk(
        etcd.Get(2), ns3::MilliSeconds(1), ns3::Seconds(4), ns3::Seconds(1));
    const auto ip = clients.Get(0)->GetObject<ns3::Ipv4>();
    ns3::Simulator::Schedule(ns3::Seconds(10), [ip] { ip->SetDown(1); });
    const auto result = Simulate(members);
    const auto sentence = report::RunHeadline(MakeSummary(result), result.requests).sentence;
    EXPECT_TRUE(sentence.starts_with("The cluster could not commit")) << sentence;
    EXPECT_FALSE(result.facts.intervals);
}

TEST_F(OwnNetwork, AProxyCrashesByItsNode)
{
    Default("etcdlab::KvClient::Timeout", "1s");
    Build();
    const auto members = InstallMembers();
    InstallClient(TcpProxyHelper(members).Install(clients.Get(1)));
    FaultHelper(members).Crash(clients.Get(1), ns3::Seconds(4), ns3::Seconds(1));
    EXPECT_EQ(Simulate(members).facts.faults.at(0).record.target, "proxy@n4");
}

TEST_F(OwnNetwork, AMemberMayStartAfterTheLoad)
{
    Default("etcdlab::KvClient::Rate", "50");
    Build();
    const auto members = EtcdClusterHelper().Install(etcd);
    members.Get(2)->SetStartTime(ns3::Seconds(100));
    InstallClient(members);
    const auto summary = MakeSummary(Simulate(members));
    EXPECT_EQ(summary.ok, 30U);
    EXPECT_EQ(summary.facts.members.size(), 2U);
}

TEST_F(OwnNetwork, AnOverloadedLinkIsNotBlamedOnAWindow)
{
    Default("etcdlab::KvClient::ValueSize", "10kB"); // 1 Mbit/s carries 12 each second
    Default("etcdlab::KvClient::Rate", "15");
    Default("etcdlab::KvClient::Count", "300");
    Build(1, false, "1Mbps");
    const auto members = InstallMembers();
    InstallClient(members);
    const auto result = Simulate(members);
    EXPECT_EQ(result.facts.bottleneck.value().resource, Utilization::NETWORK);
    EXPECT_NEAR(result.throughput.value(), 11.8, 0.5);
}

TEST_F(OwnNetwork, ClientsThatDifferHaveNoSteadyState)
{
    Build();
    const auto members = InstallMembers();
    InstallClient(members);
    KvClientHelper(members).Install(clients.Get(1)).Start(ns3::Seconds(10));
    const auto result = Simulate(members);
    EXPECT_FALSE(result.facts.intervals);
    EXPECT_LT(result.throughput.value(), 60 / 7.0) << "they never ran at the same time";
}

TEST_F(OwnNetwork, ARunWithoutRequestsSaysWhy)
{
    Build();
    const auto members = InstallMembers();
    InstallClient(members);
    FaultHelper(members).Partition(etcd.Get(0), {etcd.Get(1), etcd.Get(2)}, ns3::Seconds(0));
    FaultHelper(members).Partition(etcd.Get(1), etcd.Get(2), ns3::Seconds(0));
    const auto message = WhatIsThrown<RunError>([&] { Simulate(members, 30); });
    EXPECT_NE(message.find("elected no leader"), std::string::npos) << message;
}

} // namespace

} // namespace etcdlab
