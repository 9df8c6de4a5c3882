// SPDX-License-Identifier: GPL-2.0-only
// A network as a user's ns-3 program builds it.
#pragma once

#include "analysis/run/result-helper.h"
#include "helper/etcd-cluster-helper.h"
#include "helper/kv-client-helper.h"
#include "model/simulator/event-loop.h"

#include <ns3/config.h>
#include <ns3/internet-stack-helper.h>
#include <ns3/ipv4-address-helper.h>
#include <ns3/ipv4-global-routing-helper.h>
#include <ns3/ipv6-address-helper.h>
#include <ns3/names.h>
#include <ns3/point-to-point-helper.h>
#include <ns3/rng-seed-manager.h>
#include <ns3/simulator.h>
#include <ns3/string.h>

#include <gtest/gtest.h>

namespace etcdlab
{

/// A star. The RTT between any two spokes is 20 ms, and disks and CPUs cost no time. So a write
/// takes 40 ms at the leader and 60 ms at a follower, or 53.3 ms with round robin.
class OwnNetwork : public testing::Test
{
  protected:
    static constexpr double AT_LEADER_MS = 40;
    static constexpr double AT_FOLLOWER_MS = 60;
    static constexpr double ROUND_ROBIN_MS = (AT_LEADER_MS + 2 * AT_FOLLOWER_MS) / 3;
    static constexpr double WITHIN_MS = 0.2; //!< For sending a few packets at 1 Gbit/s.

    void SetUp() override
    {
        ns3::RngSeedManager::SetRun(1);
        Default("etcdlab::EtcdMember::DiskProfile", "ideal");
        Default("etcdlab::EtcdMember::CpuProfile", "ideal");
        Default("etcdlab::KvClient::Count", "30");
        Default("etcdlab::KvClient::Warmup", "3");
    }

    void TearDown() override
    {
        ns3::Simulator::Destroy();
        ns3::Names::Clear();
        ns3::Config::Reset();
    }

    static void Default(const std::string& attribute, const std::string& value)
    {
        ns3::Config::SetDefault(attribute, ns3::StringValue(value));
    }

    /// Make `etcd` and `clients`, after the end of an earlier simulation.
    void Build(std::uint32_t members = 3, bool ipv6 = false, const std::string& rate = "1Gbps")
    {
        ns3::Simulator::Destroy();
        if (runThrows)
        {
            EventLoop::Install(); // ns-3's own loop leaks an event that throws
        }
        etcd = ns3::NodeContainer(members);
        clients = ns3::NodeContainer(2);
        const ns3::NodeContainer spokes(etcd, clients);
        const auto hub = ns3::CreateObject<ns3::Node>();
        ns3::InternetStackHelper().InstallAll();
        ns3::PointToPointHelper link;
        link.SetDeviceAttribute("DataRate", ns3::StringValue(rate));
        link.SetChannelAttribute("Delay", ns3::StringValue("5ms"));
        ns3::Ipv4AddressHelper addresses("10.0.0.0", "255.255.255.0");
        ns3::Ipv6AddressHelper addresses6("2001:1::", ns3::Ipv6Prefix(64));
        for (auto spoke = spokes.Begin(); spoke != spokes.End(); ++spoke)
        {
            const auto devices = link.Install(hub, *spoke);
            if (ipv6)
            {
                auto interfaces = addresses6.Assign(devices);
                interfaces.SetForwarding(0, true);
                interfaces.SetDefaultRouteInAllNodes(0);
                addresses6.NewNetwork();
                continue;
            }
            addresses.Assign(devices);
            addresses.NewNetwork();
        }
        ns3::Ipv4GlobalRoutingHelper::PopulateRoutingTables();
    }

    /// A cluster that e1 leads.
    ns3::ApplicationContainer InstallMembers() const
    {
        EtcdClusterHelper helper;
        helper.SetLeader(etcd.Get(0));
        return helper.Install(etcd);
    }

    /// A client that starts at 3 s.
    ns3::ApplicationContainer InstallClient(const ns3::ApplicationContainer& servers) const
    {
        auto client = KvClientHelper(servers).Install(clients.Get(0));
        client.Start(ns3::Seconds(3));
        return client;
    }

    /// Run until the load ends, or until a time.
    static RunResult Simulate(const ns3::ApplicationContainer& members, double seconds = 200)
    {
        ResultHelper results(members);
        results.StopSimulatorAfterLoad();
        ns3::Simulator::Stop(ns3::Seconds(seconds));
        ns3::Simulator::Run();
        return results.GetResult();
    }

    static double MeanMs(const RunResult& result)
    {
        return MakeSummary(result).latency.at("put").at(ALL_MEMBERS).mean;
    }

    static bool Warns(const RunResult& result, const std::string& code)
    {
        return std::ranges::count(result.facts.warnings, code, &Warning::code) > 0;
    }

    bool runThrows = false;
    ns3::NodeContainer etcd;
    ns3::NodeContainer clients;
};

} // namespace etcdlab
