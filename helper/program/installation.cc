// SPDX-License-Identifier: GPL-2.0-only
#include "helper/program/installation.h"

#include "model/base/contains.h"
#include "model/simulator/clock.h"
#include "model/transport/tcp/firewall.h"

#include <ns3/names.h>
#include <ns3/node-list.h>
#include <ns3/tcp-l4-protocol.h>

namespace etcdlab
{

/// The nodes of a network that the program has built. Its links are unknown.
class Installation::NamedNodes : public Wan
{
  public:
    using Wan::NameNode;

    void Install() override {}

    void Block(const std::string& from, const std::string& to) override
    {
        Firewall::Of(GetNode(from)).Block(*GetNode(to));
    }

    void Unblock(const std::string& from, const std::string& to) override
    {
        Firewall::Of(GetNode(from)).Unblock(*GetNode(to));
    }

    void Capture(const std::filesystem::path& /*directory*/) override
    {
        throw std::invalid_argument("use EnablePcap of the helper that made the devices");
    }

  private:
    std::unique_ptr<Link> MakeLink(const NodePair& /*ends*/, const LinkConfig& /*config*/) override
    {
        throw std::invalid_argument("the program builds its own links");
    }
};

Installation&
Installation::Get()
{
    // Not ns3::SimulationSingleton, whose header in ns-3 3.37 is not valid C++20.
    static Installation* installation = nullptr;
    if (installation == nullptr)
    {
        installation = new Installation();
        ns3::Simulator::ScheduleDestroy(+[] { delete std::exchange(installation, nullptr); });
    }
    if (installation->m_started || Now() > Duration{0})
    {
        throw InputError("etcdlab's helpers must be used before Simulator::Run: to start an "
                         "application later, use ApplicationContainer::Start");
    }
    if (ns3::Time::GetResolution() != ns3::Time::NS)
    {
        throw InputError("etcdlab needs ns-3's default time resolution, Time::NS");
    }
    return *installation;
}

Installation::Installation()
    : m_nodes(std::make_unique<NamedNodes>()),
      m_network(TcpConfigOfDefaults())
{
    // Simulator::Destroy disposes of the node list first if it was created first. Its applications
    // use what this object owns.
    ns3::NodeList::GetNNodes();
    // An application's start is an event that its node schedules at time 0, and so follows this one.
    ns3::Simulator::ScheduleNow([this] {
        m_started = true;
        for (const auto& world : m_worlds)
        {
            world->Prepare();
        }
    });
}

Installation::~Installation() = default;

std::string
Installation::Name(const ns3::Ptr<ns3::Node>& node, const std::string& fallback)
{
    const auto id = node->GetId();
    if (m_names.contains(id))
    {
        return m_names.at(id);
    }
    const auto place = "node " + std::to_string(id);
    if (!node->GetObject<ns3::TcpL4Protocol>())
    {
        throw InputError(place, "it has no TCP: call InternetStackHelper::Install first");
    }
    auto name = ns3::Names::FindName(node);
    name = name.empty() ? fallback : name;
    if (Contains(m_nodes->Nodes(), name))
    {
        throw InputError(place, "another node is called " + name + ": rename one with Names::Add");
    }
    m_nodes->NameNode(name, node);
    return m_names[id] = name;
}

std::string
Installation::NameOf(const ns3::Ptr<ns3::Node>& node)
{
    return Name(node, "n" + std::to_string(node->GetId()));
}

std::vector<std::string>
Installation::NameMembers(const ns3::NodeContainer& nodes)
{
    if (nodes.GetN() == 0)
    {
        throw InputError("EtcdClusterHelper::Install", Mismatch("at least one node", "none"));
    }
    std::vector<std::string> names;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        names.push_back(Name(*node, "e" + std::to_string(m_members.size() + 1)));
        if (Contains(m_members, names.back()))
        {
            throw InputError("node " + std::to_string((*node)->GetId()),
                             "it has the member " + names.back() + " already");
        }
        m_members.push_back(names.back());
    }
    return names;
}

std::int64_t
Installation::TakeStreams(std::int64_t block, std::int64_t stride)
{
    return block + stride * m_streams[block]++;
}

ProgramWorld&
Installation::AddWorld(Network* network, Accounting accounting)
{
    return *m_worlds.emplace_back(std::make_shared<ProgramWorld>(
        *m_nodes, network != nullptr ? *network : m_network, accounting));
}

std::shared_ptr<ProgramWorld>
Installation::WorldOf(const ns3::ApplicationContainer& servers) const
{
    for (const auto& world : m_worlds)
    {
        const auto serves = [&world](const auto& server) { return world->HasServer(server); };
        if (servers.GetN() > 0 && std::all_of(servers.Begin(), servers.End(), serves))
        {
            return world;
        }
    }
    throw InputError(
        Mismatch("members or proxies of one cluster, as Install(NodeContainer) returns them",
                 servers.GetN() == 0 ? "none" : "other applications"));
}

} // namespace etcdlab
