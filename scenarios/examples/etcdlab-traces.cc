// SPDX-License-Identifier: GPL-2.0-only
// Follows a failover through trace sources. The leader is cut off at 10 s, and the partition heals
// at 15 s. With --ipv6, the nodes have only IPv6 addresses.
#include <ns3/core-module.h>
#include <ns3/etcdlab-module.h>
#include <ns3/internet-module.h>
#include <ns3/point-to-point-layout-module.h>

#include <iostream>

using namespace ns3;

namespace
{

// NOLINTBEGIN(performance-unnecessary-value-param): ns-3 passes contexts and names by value

void
LeaderChanged(std::string context, std::string leader)
{
    std::cout << Simulator::Now().As(Time::S) << " " << context << " "
              << (leader.empty() ? "none" : leader) << "\n";
}

void
RequestEnded(std::string context, const etcdlab::RequestRecord& request)
{
    const double ms = etcdlab::Milliseconds(request.end - request.start);
    if (request.outcome != "ok" || ms > 500)
    {
        std::cout << Simulator::Now().As(Time::S) << " " << context << " " << request.outcome
                  << " after " << ms << " ms via " << request.member << "\n";
    }
}

// NOLINTEND(performance-unnecessary-value-param)

} // namespace

int
main(int argc, char* argv[])
{
    Config::SetDefault("etcdlab::KvClient::Timeout", TimeValue(Seconds(2)));
    Config::SetDefault("etcdlab::KvClient::Duration", TimeValue(Seconds(15)));

    bool ipv6 = false;
    std::string results = "results/traces";
    CommandLine cmd(__FILE__);
    cmd.AddValue("ipv6", "Use IPv6 instead of IPv4", ipv6);
    cmd.AddValue("results", "The directory for the result files", results);
    cmd.Parse(argc, argv);

    PointToPointHelper spoke;
    spoke.SetDeviceAttribute("DataRate", StringValue("100Mbps"));
    spoke.SetChannelAttribute("Delay", StringValue("5ms"));
    PointToPointStarHelper star(4, spoke);
    star.InstallStack(InternetStackHelper());
    if (ipv6)
    {
        star.AssignIpv6Addresses("2001:1::", Ipv6Prefix(64));
        star.GetHub()->GetObject<Ipv6>()->SetAttribute("IpForward", BooleanValue(true));
        for (std::uint32_t i = 0; i < star.SpokeCount(); ++i)
        {
            Ipv6StaticRoutingHelper()
                .GetStaticRouting(star.GetSpokeNode(i)->GetObject<Ipv6>())
                ->SetDefaultRoute(star.GetHubIpv6Address(i), 1);
        }
    }
    else
    {
        star.AssignIpv4Addresses({"10.0.0.0", "255.255.255.0"});
        Ipv4GlobalRoutingHelper::PopulateRoutingTables();
    }

    etcdlab::EtcdClusterHelper cluster;
    cluster.SetLeader(star.GetSpokeNode(0));
    const auto members =
        cluster.Install({star.GetSpokeNode(0), star.GetSpokeNode(1), star.GetSpokeNode(2)});
    etcdlab::KvClientHelper(members).Install(star.GetSpokeNode(3)).Start(Seconds(5));
    etcdlab::FaultHelper(members).Isolate(star.GetSpokeNode(0), Seconds(10), Seconds(5));
    etcdlab::ResultHelper recorder(members);
    recorder.StopSimulatorAfterLoad();

    const std::string leader = "/NodeList/*/ApplicationList/*/$etcdlab::EtcdMember/Leader";
    Config::Connect(leader, MakeCallback(&LeaderChanged));
    Config::Connect("/NodeList/*/ApplicationList/*/$etcdlab::KvClient/Request",
                    MakeCallback(&RequestEnded));

    Simulator::Stop(Minutes(5));
    Simulator::Run();
    const auto summary = recorder.Write(results);
    std::cout << summary.ok << " requests succeeded, and " << summary.failed << " failed\n";
    Config::Disconnect(leader, MakeCallback(&LeaderChanged)); // the members are about to stop
    Simulator::Destroy();
}
