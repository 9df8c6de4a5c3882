// SPDX-License-Identifier: GPL-2.0-only
// A bulk TCP flow shares the bottleneck of a dumbbell with etcd's traffic. The client and the leader
// are on the left, and both followers on the right, so every write crosses the bottleneck. Compare
// --qdisc=ns3::FifoQueueDisc with the default, FQ-CoDel, and with --bulk=false.
#include <ns3/applications-module.h>
#include <ns3/core-module.h>
#include <ns3/etcdlab-module.h>
#include <ns3/flow-monitor-module.h>
#include <ns3/internet-module.h>
#include <ns3/point-to-point-layout-module.h>
#include <ns3/point-to-point-module.h>
#include <ns3/traffic-control-module.h>

#include <iostream>

using namespace ns3;

int
main(int argc, char* argv[])
{
    // The bulk flow needs a window that can fill the queue.
    Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(1448));
    Config::SetDefault("ns3::TcpSocket::SndBufSize", UintegerValue(4 << 20));
    Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(4 << 20));
    Config::SetDefault("ns3::FifoQueueDisc::MaxSize", StringValue("100p"));
    Config::SetDefault("etcdlab::KvClient::Balancer", StringValue("pinned[PinnedEndpoint=e1]"));
    Config::SetDefault("etcdlab::KvClient::Duration", TimeValue(Seconds(15)));

    std::string qdisc = "ns3::FqCoDelQueueDisc";
    bool bulk = true;
    std::string results = "results/dumbbell";
    CommandLine cmd(__FILE__);
    cmd.AddValue("qdisc", "The queue discipline at the bottleneck", qdisc);
    cmd.AddValue("bulk", "Run a bulk TCP flow from left to right", bulk);
    cmd.AddValue("results", "The directory for the result files", results);
    cmd.Parse(argc, argv);

    PointToPointHelper access;
    access.SetDeviceAttribute("DataRate", StringValue("1Gbps"));
    access.SetChannelAttribute("Delay", StringValue("50us"));
    PointToPointHelper bottleneck;
    bottleneck.SetDeviceAttribute("DataRate", StringValue("10Mbps"));
    bottleneck.SetChannelAttribute("Delay", StringValue("10ms"));
    bottleneck.SetQueue(
        "ns3::DropTailQueue", "MaxSize", StringValue("1p")); // packets wait in the qdisc
    PointToPointDumbbellHelper dumbbell(3, access, 3, access, bottleneck);
    dumbbell.InstallStack(InternetStackHelper());
    TrafficControlHelper queues;
    queues.SetRootQueueDisc(qdisc);
    queues.Install({dumbbell.GetLeft()->GetDevice(0), dumbbell.GetRight()->GetDevice(0)});
    dumbbell.AssignIpv4Addresses({"10.1.0.0", "255.255.255.0"},
                                 {"10.2.0.0", "255.255.255.0"},
                                 {"10.3.0.0", "255.255.255.0"});
    Ipv4GlobalRoutingHelper::PopulateRoutingTables();

    const std::uint16_t bulkPort = 5001;
    if (bulk)
    {
        const InetSocketAddress sink(dumbbell.GetRightIpv4Address(2), bulkPort);
        PacketSinkHelper("ns3::TcpSocketFactory", sink).Install(dumbbell.GetRight(2));
        BulkSendHelper("ns3::TcpSocketFactory", sink)
            .Install(dumbbell.GetLeft(2))
            .Start(Seconds(1));
    }

    etcdlab::EtcdClusterHelper cluster;
    cluster.SetLeader(dumbbell.GetLeft(0));
    const auto members =
        cluster.Install({dumbbell.GetLeft(0), dumbbell.GetRight(0), dumbbell.GetRight(1)});
    etcdlab::KvClientHelper(members).Install(dumbbell.GetLeft(1)).Start(Seconds(3));
    etcdlab::ResultHelper recorder(members);
    recorder.StopSimulatorAfterLoad();
    FlowMonitorHelper flows;
    const auto monitor = flows.InstallAll();

    Simulator::Stop(Minutes(5));
    Simulator::Run();
    for (const auto& [operation, latency] : recorder.Write(results).latency)
    {
        std::cout << "mean " << operation << " latency: " << latency.at("all").mean << " ms\n";
    }
    const auto classifier = DynamicCast<Ipv4FlowClassifier>(flows.GetClassifier());
    for (const auto& [id, stats] : monitor->GetFlowStats())
    {
        const auto flow = classifier->FindFlow(id);
        if (stats.rxBytes > 100'000)
        {
            std::cout << flow.sourceAddress << ":" << flow.sourcePort << " -> "
                      << flow.destinationAddress << ":" << flow.destinationPort << ": "
                      << stats.rxBytes / 1000 << " kB, mean delay "
                      << 1000 * stats.delaySum.GetSeconds() / stats.rxPackets << " ms\n";
        }
    }
    Simulator::Destroy();
}
