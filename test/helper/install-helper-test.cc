// SPDX-License-Identifier: GPL-2.0-only
#include "helper/api-server-helper.h"
#include "helper/attribute-reference.h"
#include "helper/fault-injector.h"
#include "helper/ideal-member.h"
#include "helper/tcp-proxy-helper.h"
#include "model/base/file.h"
#include "model/simulator/clock.h"
#include "model/transport/tcp/tcp-network.h"
#include "model/transport/tcp/wan-link.h"
#include "test/helper/own-network.h"
#include "test/thrown.h"

#include <ns3/traffic-control-helper.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

TEST_F(OwnNetwork, AClusterWorksWithNothingButDefaults)
{
    for (const bool ipv6 : {false, true})
    {
        Build(3, ipv6);
        const auto members = EtcdClusterHelper().Install(etcd);
        KvClientHelper(members).Install(clients.Get(0));
        const auto result = Simulate(members);
        EXPECT_NEAR(MeanMs(result), ROUND_ROBIN_MS, WITHIN_MS) << "IPv6: " << ipv6;
        EXPECT_EQ(result.requests.size(), 33U);
        EXPECT_EQ(result.facts.outcomes->verdict, "ok");
    }
}

TEST_F(OwnNetwork, LargeValuesFitTheMtuOfIpv6)
{
    Default("etcdlab::KvClient::ValueSize", "100kB");
    Build(3, false, "20Mbps");
    auto members = InstallMembers();
    InstallClient(members);
    const double overIpv4 = MeanMs(Simulate(members));
    Build(3, true, "20Mbps");
    members = InstallMembers();
    InstallClient(members);
    // A segment carries 1428 bytes instead of 1448. A second packet for each would cost 5 %.
    EXPECT_NEAR(MeanMs(Simulate(members)) / overIpv4, 1.01, 0.015);
}

TEST_F(OwnNetwork, AttributesComeFromDefaultsHelpersAndConfigPaths)
{
    Default("etcdlab::KvClient::Balancer", "pinned[PinnedEndpoint=e2]");
    Build();
    auto members = InstallMembers();
    InstallClient(members);
    EXPECT_NEAR(MeanMs(Simulate(members)), AT_FOLLOWER_MS, WITHIN_MS);

    Build();
    members = InstallMembers();
    KvClientHelper helper(members);
    helper.SetAttribute("Balancer", ns3::StringValue("pinned[PinnedEndpoint=e1]"));
    helper.Install(clients.Get(0));
    ns3::Config::Set("/NodeList/*/ApplicationList/*/$etcdlab::EtcdMember/DiskSyncMax",
                     ns3::StringValue("5ms"));
    ns3::Config::Set("/NodeList/*/ApplicationList/*/$etcdlab::EtcdMember/DiskSyncMin",
                     ns3::StringValue("5ms"));
    // The leader's fsync runs in parallel with replication, and a follower's does not.
    EXPECT_NEAR(
        MakeSummary(Simulate(members)).latency.at("put").at("e1").min, AT_LEADER_MS + 5, WITHIN_MS);
}

TEST_F(OwnNetwork, AProxyLeadsToTheLeader)
{
    Default("etcdlab::TcpProxy::Delay", "50ms");
    Build();
    const auto members = InstallMembers();
    const auto proxies = TcpProxyHelper(members).Install(clients);
    KvClientHelper(proxies).Install(clients); // each uses the proxy on its own node
    EXPECT_NEAR(MeanMs(Simulate(members)), AT_LEADER_MS + 2 * 50, WITHIN_MS);
}

TEST_F(OwnNetwork, ClientsCanUseTheMemberOnTheirNode)
{
    Default("etcdlab::KvClient::Endpoints", "local");
    Build();
    const auto members = InstallMembers();
    KvClientHelper(members).Install(etcd);
    const auto latency = MakeSummary(Simulate(members)).latency.at("put");
    EXPECT_NEAR(latency.at("e1").min, AT_LEADER_MS - 20, WITHIN_MS);
    EXPECT_NEAR(latency.at("e3").min, AT_FOLLOWER_MS - 20, WITHIN_MS);
}

TEST_F(OwnNetwork, NodesKeepTheirNames)
{
    Build();
    ns3::Names::Add("paris", etcd.Get(1));
    const auto members = InstallMembers();
    InstallClient(members);
    InstallClient(members);
    std::set<std::string> names;
    for (const auto& request : Simulate(members).requests)
    {
        names.insert({request.client, request.member});
    }
    EXPECT_EQ(names, (std::set<std::string>{"e1", "paris", "e3", "n3", "n3.2"}));
}

TEST_F(OwnNetwork, TwoClustersAreIndependent)
{
    Build(4);
    const auto three = EtcdClusterHelper().Install({etcd.Get(0), etcd.Get(1), etcd.Get(2)});
    const auto one = EtcdClusterHelper().Install(etcd.Get(3));
    InstallClient(three);
    InstallClient(one);
    ResultHelper ofOne(one);
    EXPECT_NEAR(MeanMs(Simulate(three)), ROUND_ROBIN_MS, WITHIN_MS);
    EXPECT_NEAR(ofOne.GetSummary().latency.at("put").at("e4").mean, 20, WITHIN_MS);
}

TEST_F(OwnNetwork, AClientRunsFromItsStartToItsStop)
{
    Default("etcdlab::KvClient::Count", "1000000");
    Default("etcdlab::KvClient::Rate", "10");
    Default("etcdlab::KvClient::Arrivals", "even");
    Build();
    const auto members = InstallMembers();
    InstallClient(members).Stop(ns3::Seconds(8));
    const auto result = Simulate(members);
    EXPECT_GT(result.requests.front().start, 3s);
    EXPECT_LT(result.requests.front().start, 3.1s);
    EXPECT_EQ(result.facts.simulatedTime, 8s);
    EXPECT_NEAR(static_cast<double>(result.requests.size()), 49.5, 0.5);
    EXPECT_EQ(MakeSummary(result).failed, 0U);
    EXPECT_FALSE(SummaryJson(MakeSummary(result)).contains("traffic")); // It was not measured.
}

TEST_F(OwnNetwork, AMemberStopsAtItsStopTime)
{
    Default("etcdlab::KvClient::Count", "200");
    Build();
    const auto members = InstallMembers();
    members.Get(0)->SetStopTime(ns3::Seconds(5));
    InstallClient(members);
    const auto result = Simulate(members);
    EXPECT_EQ(result.facts.outcomes->leaderChanges, 1U);
    EXPECT_NE(result.facts.leader, "e1");
}

TEST_F(OwnNetwork, TheRunAndTheStreamsChooseTheRandomNumbers)
{
    const auto firstElection = [this](std::uint64_t run, std::int64_t stream) {
        ns3::RngSeedManager::SetRun(run);
        Build();
        Default("etcdlab::EtcdMember::DiskProfile", "hdd");
        const EtcdClusterHelper helper;
        const auto members = helper.Install(etcd);
        EXPECT_GE(helper.AssignStreams(etcd, stream), 3);
        InstallClient(members);
        return Simulate(members).facts.outcomes->elections.front().time;
    };
    const auto first = firstElection(1, 0);
    EXPECT_EQ(firstElection(1, 0), first);
    EXPECT_NE(firstElection(2, 0), first);
    EXPECT_NE(firstElection(1, 50), first);
}

TEST_F(OwnNetwork, TcpFollowsTheDefaultsOfNs3)
{
    Default("etcdlab::KvClient::ValueSize", "200kB");
    Default("etcdlab::KvClient::Count", "5");
    const auto mean = [this] {
        Build(1, false, "10Mbps");
        const auto members = InstallMembers();
        InstallClient(members);
        return MeanMs(Simulate(members));
    };
    const double cubic = mean();
    Default("ns3::TcpL4Protocol::SocketType", "ns3::TcpNewReno");
    EXPECT_NEAR(mean(), cubic, 0.1 * cubic) << "both fill the link";
    Default("ns3::TcpL4Protocol::SocketType", "ns3::TcpBbr");
    EXPECT_NE(mean(), cubic) << "BBR paces";
    Default("ns3::TcpL4Protocol::SocketType", "ns3::TcpNewReno");
    Default("ns3::TcpSocket::RcvBufSize", "10000");
    EXPECT_GT(mean(), 200'000.0 / 10'000 * 20) << "one window for each RTT";
}

TEST_F(OwnNetwork, AnApiServerInstallsARelease)
{
    Default("etcdlab::ApiServer::Profile", "every-verb");
    Default("etcdlab::ApiServer::Settle", "1s");
    Default("etcdlab::ApiServer::Duration", "0s");
    Build(1);
    const auto members = InstallMembers();
    auto server = ApiServerHelper(members).Install(clients.Get(0));
    server.Start(ns3::Seconds(7));
    Duration began{0};
    server.Get(0)->TraceConnectWithoutContext("Began",
                                              ns3::Callback<void>([&began] { began = Now(); }));
    const auto result = Simulate(members);
    EXPECT_GT(began, 8s);
    ASSERT_EQ(result.kubernetes->releases.size(), 1U);
    EXPECT_EQ(result.kubernetes->releases[0].start, began);
    EXPECT_EQ(result.kubernetes->releases[0].error, "");

    const auto halfway = (began + result.kubernetes->releases[0].end) / 2;
    Build(1);
    const auto again = InstallMembers();
    ApiServerHelper(again).Install(clients.Get(0)).Start(ns3::Seconds(7));
    EXPECT_TRUE(Warns(Simulate(again, ToSeconds(halfway)), "release-failed"));
}

TEST_F(OwnNetwork, AnInvalidAttributeIsNamed)
{
    const std::vector<std::array<std::string, 3>> cases = {
        {"EtcdMember::ElectionTimeout", "200ms", "below 5 heartbeat intervals"},
        {"EtcdMember::DiskProfile", "sdd", "did you mean"},
        {"EtcdMember::Version", "2.3", "2.3"},
        {"EtcdMember::DiskBandwidth", "1XB", "such as \"4Gbps\""},
        {"KvClient::ValueSize", "10000", "found \"10000\""},
        {"TcpProxy::TargetPort", "4000", "2379"},
        {"KvClient::Retry", "always", "clientv3"},
        {"KvClient::Arrivals", "poison", "poisson"},
        {"KvClient::Endpoints", "local", "on the node of n3"},
        {"TcpProxy::Targets", "e7", "e7"},
        {"TcpProxy::ListenAddress", "lb", "no effect"}};
    runThrows = true;
    for (const auto& [attribute, value, reason] : cases)
    {
        ns3::Config::Reset();
        Default("etcdlab::" + attribute, value);
        Build();
        const auto message = WhatIsThrown<InputError>([this] {
            const auto members = InstallMembers();
            TcpProxyHelper(members).Install(clients.Get(1));
            InstallClient(members);
            Simulate(members);
        });
        EXPECT_TRUE(message.starts_with("etcdlab::" + attribute + ": ")) << message;
        EXPECT_NE(message.find(reason), std::string::npos) << message;
    }
}

TEST_F(OwnNetwork, MisuseIsRefused)
{
    Build();
    const auto members = InstallMembers();
    EXPECT_THROW(InstallMembers(), InputError);
    EXPECT_THROW(EtcdClusterHelper().Install(ns3::NodeContainer(1)), InputError); // no TCP
    const auto client = InstallClient(members);
    EXPECT_THROW(InstallClient(client), InputError);
    EXPECT_THROW(ApiServerHelper(members).Install(clients.Get(1)), InputError);
    Simulate(members);
    EXPECT_THROW(InstallClient(members), InputError);
}

/// The helpers of 0.5.0, with a member and a client at an RTT of 20 ms.
class OwnWan : public OwnNetwork
{
  protected:
    void SetUp() override
    {
        wan.AddNode("api");
        wan.AddNode("e1");
    }

    /// The latency of a put through a proxy, which starts at 5 s.
    Duration PutLatency(
        const std::function<void(const std::vector<ns3::Ptr<EtcdMember>>&)>& before = {})
    {
        cluster.SetConfig("e1", IdealMember());
        const auto members = cluster.Install(wan, {"e1"});
        TcpProxyHelper proxies(network, {}, cluster.GetEndpoints());
        proxies.Install(wan, "api");
        KvClientHelper helper(network, {}, {.count = 1, .warmup = 0});
        const auto client = helper.Install(wan, "api", {proxies.GetEndpoint(wan, "api")});
        if (before)
        {
            before(members);
        }
        RunAt(5s, [client] { client->Begin(nullptr); });
        ns3::Simulator::Stop(ns3::Seconds(20));
        ns3::Simulator::Run();
        return client->Records().at(0).end - client->Records().at(0).start;
    }

    WanBuilder wan;
    TcpNetwork network;
    EtcdClusterHelper cluster{network};
};

TEST_F(OwnWan, ChangedDefaultsAndQueueDiscsApply)
{
    Default("etcdlab::TcpProxy::Delay", "50ms");
    wan.AddLink("api", "e1", {.delay = 10ms});
    wan.Install();
    ns3::TrafficControlHelper queues;
    queues.SetRootQueueDisc("ns3::FqCoDelQueueDisc");
    for (const auto& device : wan.GetLink("api", "e1").devices)
    {
        queues.Install(device);
    }
    EXPECT_NEAR(Milliseconds(PutLatency()), 20 + 2 * 50, WITHIN_MS);
}

TEST_F(OwnWan, APartitionWorksOnDevicesOfTheProgram)
{
    ns3::InternetStackHelper().InstallAll();
    ns3::Ipv4AddressHelper("10.0.0.0", "255.255.255.0")
        .Assign(ns3::PointToPointHelper().Install(wan.GetNode("api"), wan.GetNode("e1")));
    std::optional<FaultInjector> faults;
    const auto latency = PutLatency([&](const auto& members) {
        faults.emplace(wan, members);
        faults->Add(
            {4900ms, {"partition", {{"groups", NodeGroups{{"e1"}}}, {"for", Duration(3s)}}}});
        faults->Start();
    });
    EXPECT_GT(latency, 2900ms);
}

TEST(Ns3Attributes, AllTypesAreInOneGroup)
{
    int found = 0;
    for (std::uint16_t i = 0; i < ns3::TypeId::GetRegisteredN(); ++i)
    {
        const auto type = ns3::TypeId::GetRegistered(i);
        if (type.GetName().starts_with("etcdlab::"))
        {
            EXPECT_EQ(type.GetGroupName(), "etcdlab") << type.GetName();
            ++found;
        }
    }
    EXPECT_GE(found, 4);
}

TEST(Ns3Attributes, TheManualListsThem)
{
    EXPECT_EQ(AttributeReference(),
              ReadFile(ETCDLAB_SOURCE_DIR "/docs/reference/ns3-attributes.md"))
        << "test/renew.sh regenerates it";
}

} // namespace

} // namespace etcdlab
