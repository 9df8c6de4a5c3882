// SPDX-License-Identifier: GPL-2.0-only
// What ns-3's own AnimationInterface writes of a small cluster: the measure of etcdlab's files for NetAnim, and the proof
// that it knows the model's links. A program of its own, because that library draws in a third of ns-3.
#include "helper/etcd-cluster-helper.h"
#include "model/transport/tcp/tcp-network.h"
#include "model/transport/tcp/wan-link.h"

#include <ns3/netanim-module.h>
#include <ns3/simulator.h>

using namespace etcdlab;

int
main(int, char** arguments)
{
    WanBuilder wan;
    wan.AddNode("e1");
    wan.AddNode("e2");
    wan.AddLink("e1", "e2", {.delay = std::chrono::milliseconds(5)});
    wan.Install();
    TcpNetwork network;
    EtcdClusterHelper etcd(network);
    etcd.Install(wan, {"e1", "e2"});

    ns3::AnimationInterface animation(arguments[1]);
    animation.EnablePacketMetadata();
    for (const char* name : {"e1", "e2"})
    {
        const auto node = wan.GetNode(name);
        animation.SetConstantPosition(node, node->GetId(), 0);
        animation.UpdateNodeDescription(node, name);
        animation.UpdateNodeSize(node->GetId(), 24, 24);
        animation.UpdateNodeColor(node, 24, 90, 157);
    }
    ns3::Simulator::Stop(ns3::Seconds(3));
    ns3::Simulator::Run();
    ns3::Simulator::Destroy();
}
