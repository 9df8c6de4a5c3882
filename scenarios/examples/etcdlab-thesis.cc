// SPDX-License-Identifier: GPL-2.0-only
// The thesis' comparison on ns-3's point-to-point links. A write takes 450 ms with round robin, and
// 210 ms with --proxy, through a TCP proxy to the Raft leader.
#include <ns3/core-module.h>
#include <ns3/etcdlab-module.h>
#include <ns3/internet-module.h>
#include <ns3/point-to-point-module.h>

#include <iostream>

using namespace ns3;

int
main(int argc, char* argv[])
{
    // As in the thesis' arithmetic, only the links cost time. They need a longer election timeout.
    Config::SetDefault("etcdlab::EtcdMember::DiskProfile", StringValue("ideal"));
    Config::SetDefault("etcdlab::EtcdMember::CpuProfile", StringValue("ideal"));
    Config::SetDefault("etcdlab::EtcdMember::ElectionTimeout", TimeValue(Seconds(2)));

    bool proxy = false;
    std::string results = "results/thesis";
    CommandLine cmd(__FILE__);
    cmd.AddValue("proxy", "Send all requests through a proxy to the leader", proxy);
    cmd.AddValue("results", "The directory for the result files", results);
    cmd.Parse(argc, argv);

    const NodeContainer api(1);
    const NodeContainer etcd(3);
    InternetStackHelper().InstallAll();
    Ipv4AddressHelper addresses("10.0.0.0", "255.255.255.0");
    const auto link = [&addresses](const Ptr<Node>& a, const Ptr<Node>& b, int rttMs) {
        PointToPointHelper wan;
        wan.SetDeviceAttribute("DataRate", StringValue("1Gbps"));
        wan.SetChannelAttribute("Delay", TimeValue(MilliSeconds(rttMs) / 2));
        addresses.Assign(wan.Install(a, b));
        addresses.NewNetwork();
    };
    link(api.Get(0), etcd.Get(0), 250);
    link(api.Get(0), etcd.Get(1), 50);
    link(api.Get(0), etcd.Get(2), 110);
    link(etcd.Get(0), etcd.Get(1), 300);
    link(etcd.Get(1), etcd.Get(2), 160);
    Ipv4GlobalRoutingHelper::PopulateRoutingTables();

    etcdlab::EtcdClusterHelper cluster;
    cluster.SetLeader(etcd.Get(1));
    const ApplicationContainer members = cluster.Install(etcd);
    const ApplicationContainer servers =
        proxy ? etcdlab::TcpProxyHelper(members).Install(api) : members;
    etcdlab::KvClientHelper(servers).Install(api).Start(Seconds(10));
    etcdlab::ResultHelper recorder(members);
    recorder.StopSimulatorAfterLoad();

    Simulator::Stop(Hours(1));
    Simulator::Run();
    for (const auto& [operation, latency] : recorder.Write(results).latency)
    {
        std::cout << "mean " << operation << " latency: " << latency.at("all").mean << " ms\n";
    }
    Simulator::Destroy();
}
