// SPDX-License-Identifier: GPL-2.0-only
#include "helper/program/fault-helper.h"

#include "helper/program/installation.h"
#include "model/base/contains.h"
#include "model/simulator/clock.h"

namespace etcdlab
{

namespace
{

std::vector<std::string>
NamesOfNodes(const ns3::NodeContainer& nodes)
{
    std::vector<std::string> names;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        names.push_back(Installation::Get().NameOf(*node));
    }
    return names;
}

} // namespace

FaultHelper::FaultHelper(ns3::ApplicationContainer members)
    : m_members(std::move(members))
{
}

void
FaultHelper::Crash(const ns3::Ptr<ns3::Node>& node,
                   const ns3::Time& at,
                   const ns3::Time& duration) const
{
    Schedule({"crash", {{"target", Installation::Get().NameOf(node)}}}, at, duration);
}

void
FaultHelper::CrashLeader(const ns3::Time& at, const ns3::Time& duration) const
{
    Schedule({"crash", {{"target", std::string(LEADER_TARGET)}}}, at, duration);
}

void
FaultHelper::SlowDisk(const ns3::Ptr<ns3::Node>& node,
                      const ns3::Time& latency,
                      const ns3::Time& at,
                      const ns3::Time& duration) const
{
    Schedule({"slow-disk",
              {{"target", Installation::Get().NameOf(node)}, {"latency", ToDuration(latency)}}},
             at,
             duration);
}

void
FaultHelper::Isolate(const ns3::NodeContainer& nodes,
                     const ns3::Time& at,
                     const ns3::Time& duration) const
{
    Schedule({"partition", {{"groups", NodeGroups{NamesOfNodes(nodes)}}}}, at, duration);
}

void
FaultHelper::Partition(const ns3::NodeContainer& one,
                       const ns3::NodeContainer& other,
                       const ns3::Time& at,
                       const ns3::Time& duration) const
{
    Schedule({"partition", {{"groups", NodeGroups{NamesOfNodes(one), NamesOfNodes(other)}}}},
             at,
             duration);
}

void
FaultHelper::Add(const std::string& fault, const ns3::Time& at) const
{
    try
    {
        const auto type = ParsePolicy("fault", fault);
        const auto& entry = EntryOf("fault", type.name);
        if (entry.Find("link") != nullptr ||
            HasEffect(type.name, {FaultEffect::CUTS_POWER, FaultEffect::ADDS_MEMBER}))
        {
            throw std::invalid_argument(
                type.name +
                " needs the topology of a scenario. In a program, crash a node's member or proxy, "
                "or change your own devices to fail a link");
        }
        Schedule(type, at, {});
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError("FaultHelper::Add", error.what());
    }
}

void
FaultHelper::Schedule(PolicyConfig type, const ns3::Time& at, const ns3::Time& duration) const
{
    if (at.IsStrictlyNegative() || duration.IsStrictlyNegative())
    {
        throw InputError("FaultHelper", Mismatch("a time of 0s or more", "a negative one"));
    }
    if (!duration.IsZero())
    {
        type.settings.Set("for", ToDuration(duration));
    }
    Installation::Get().WorldOf(m_members)->AddFault({ToDuration(at), std::move(type)});
}

} // namespace etcdlab
