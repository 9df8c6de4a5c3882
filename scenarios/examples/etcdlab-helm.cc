// SPDX-License-Identifier: GPL-2.0-only
// A Kubernetes cluster installs the Helm chart kube-prometheus-stack. Its API server and three etcd
// members are on the spokes of a star.
#include <ns3/core-module.h>
#include <ns3/etcdlab-module.h>
#include <ns3/internet-module.h>
#include <ns3/point-to-point-layout-module.h>

#include <iostream>

using namespace ns3;

int
main(int argc, char* argv[])
{
    Config::SetDefault("etcdlab::ApiServer::Profile", StringValue("kube-prometheus-stack"));
    Config::SetDefault("etcdlab::ApiServer::Duration",
                       TimeValue(Seconds(0))); // end with the install

    Time rtt = MilliSeconds(20);
    std::string results = "results/helm";
    CommandLine cmd(__FILE__);
    cmd.AddValue("rtt", "The RTT between any two nodes", rtt);
    cmd.AddValue("results", "The directory for the result files", results);
    cmd.Parse(argc, argv);

    PointToPointHelper spoke;
    spoke.SetDeviceAttribute("DataRate", StringValue("1Gbps"));
    spoke.SetChannelAttribute("Delay", TimeValue(rtt / 4));
    PointToPointStarHelper star(4, spoke);
    star.InstallStack(InternetStackHelper());
    star.AssignIpv4Addresses({"10.0.0.0", "255.255.255.0"});
    Ipv4GlobalRoutingHelper::PopulateRoutingTables();

    const NodeContainer etcd(star.GetSpokeNode(0), star.GetSpokeNode(1), star.GetSpokeNode(2));
    const ApplicationContainer members = etcdlab::EtcdClusterHelper().Install(etcd);
    etcdlab::ApiServerHelper(members).Install(star.GetSpokeNode(3)).Start(Seconds(5));
    etcdlab::ResultHelper recorder(members);
    recorder.StopSimulatorAfterLoad();

    Simulator::Stop(Hours(1));
    Simulator::Run();
    recorder.Write(results);
    for (const auto& release : recorder.GetResult().kubernetes.value().releases)
    {
        std::cout << release.release
                  << (release.error.empty() ? ": installed in " : ": failed after ")
                  << etcdlab::ToSeconds(release.end - release.start) << " s\n";
    }
    Simulator::Destroy();
}
