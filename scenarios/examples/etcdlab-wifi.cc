// SPDX-License-Identifier: GPL-2.0-only
// Three members and a client in an ad hoc Wi-Fi network, as at an edge site.
#include <ns3/core-module.h>
#include <ns3/etcdlab-module.h>
#include <ns3/internet-module.h>
#include <ns3/mobility-module.h>
#include <ns3/wifi-module.h>

#include <iostream>

using namespace ns3;

int
main(int argc, char* argv[])
{
    double distance = 10;
    std::string results = "results/wifi";
    CommandLine cmd(__FILE__);
    cmd.AddValue("distance", "The distance between neighbours on a square, in metres", distance);
    cmd.AddValue("results", "The directory for the result files", results);
    cmd.Parse(argc, argv);

    const NodeContainer etcd(3);
    const NodeContainer client(1);
    const NodeContainer all(etcd, client);
    MobilityHelper mobility;
    mobility.SetPositionAllocator("ns3::GridPositionAllocator",
                                  "DeltaX",
                                  DoubleValue(distance),
                                  "DeltaY",
                                  DoubleValue(distance),
                                  "GridWidth",
                                  UintegerValue(2));
    mobility.Install(all);

    WifiHelper wifi;
    wifi.SetStandard(WIFI_STANDARD_80211a);
    wifi.SetRemoteStationManager(
        "ns3::ConstantRateWifiManager", "DataMode", StringValue("OfdmRate24Mbps"));
    YansWifiPhyHelper phy;
    phy.SetChannel(YansWifiChannelHelper::Default().Create());
    WifiMacHelper mac;
    mac.SetType("ns3::AdhocWifiMac");
    const auto devices = wifi.Install(phy, mac, all);
    InternetStackHelper().Install(all);
    Ipv4AddressHelper("10.0.0.0", "255.255.255.0").Assign(devices);

    // All members start at 0 s, so their ARP requests can collide. Wi-Fi does not repeat broadcasts,
    // and after three failed retries ns-3 treats the address as dead for 100 s. Filling the caches
    // avoids that. So does giving each member its own start time.
    NeighborCacheHelper().PopulateNeighborCache();

    const ApplicationContainer members = etcdlab::EtcdClusterHelper().Install(etcd);
    etcdlab::KvClientHelper(members).Install(client).Start(Seconds(5));
    etcdlab::ResultHelper recorder(members);
    recorder.StopSimulatorAfterLoad();

    Simulator::Stop(Minutes(5));
    Simulator::Run();
    for (const auto& [operation, latency] : recorder.Write(results).latency)
    {
        std::cout << "mean " << operation << " latency: " << latency.at("all").mean << " ms\n";
    }
    Simulator::Destroy();
}
