// SPDX-License-Identifier: GPL-2.0-only
// Transports "tcp" and "tcp-bbr": packets of ns-3's TCP.
#include "model/transport/tcp/direct-ip.h"
#include "model/transport/tcp/tcp-network.h"
#include "model/transport/tcp/wan-link.h"
#include "model/transport/transport.h"

namespace etcdlab
{

namespace
{

/// Spares packets ns-3's IP layer. Programs that watch that layer (FlowMonitor) use a WanBuilder.
class DirectWan : public WanBuilder
{
  public:
    void Install() override
    {
        InstallStacks();
        for (const auto& name : Nodes())
        {
            DirectIp::Install(GetNode(name), GetAddress(name));
            if (IsRouter(name))
            {
                GetNode(name)->GetObject<DirectIp>()->ForwardDirectly();
            }
        }
    }
};

std::unique_ptr<Transport>
Make(bool bbr)
{
    TcpConfig config;
    config.bbr = bbr;
    auto transport = std::make_unique<Transport>();
    transport->wan = std::make_unique<DirectWan>();
    transport->network = std::make_unique<TcpNetwork>(config);
    return transport;
}

const bool transportTcpRegistered = TransportRegistry::Add(
    "tcp", "simulates every packet with ns-3's TCP/IP stack and CUBIC, the Linux default", [] {
        return Make(false);
    });
// RunScenario chooses before it builds a world. Any other world gets packets, which are always right.
const bool transportAutoRegistered = TransportRegistry::Add(
    "auto",
    "message, unless the scenario needs packets, has heavy packet loss, or congests a link",
    [] { return Make(false); });
const bool transportTcpBbrRegistered =
    TransportRegistry::Add("tcp-bbr",
                           "like tcp, but with BBR congestion control, which many cloud images use",
                           [] { return Make(true); });

} // namespace

} // namespace etcdlab
