// SPDX-License-Identifier: GPL-2.0-only
// Schedules faults for a cluster on the nodes of a user's ns-3 program.
#pragma once

#include "model/base/errors.h"
#include "model/fault/fault-config.h"

#include <ns3/application-container.h>
#include <ns3/node-container.h>
#include <ns3/nstime.h>

#include <string>

namespace etcdlab
{

/**
 * Call its functions before Simulator::Run. It need not outlive them. `at` is a simulation time, and
 * a `duration` of zero lasts to the end. The functions throw InputError for an invalid fault, or else
 * Simulator::Run does at once.
 */
class FaultHelper
{
  public:
    /// @param members as EtcdClusterHelper::Install has returned them
    explicit FaultHelper(ns3::ApplicationContainer members);

    /// Kill the member on a node, and restart it from its disk after `duration`.
    void Crash(const ns3::Ptr<ns3::Node>& node,
               const ns3::Time& at,
               const ns3::Time& duration = {}) const;

    /// The same for the member that leads at that time.
    void CrashLeader(const ns3::Time& at, const ns3::Time& duration = {}) const;

    /// Add `latency` to each fsync of the member on a node.
    void SlowDisk(const ns3::Ptr<ns3::Node>& node,
                  const ns3::Time& latency,
                  const ns3::Time& at,
                  const ns3::Time& duration = {}) const;

    /// Drop the TCP segments between these nodes and all others that have an etcdlab application.
    void Isolate(const ns3::NodeContainer& nodes,
                 const ns3::Time& at,
                 const ns3::Time& duration = {}) const;

    /// Drop the TCP segments between two groups of nodes.
    void Partition(const ns3::NodeContainer& one,
                   const ns3::NodeContainer& other,
                   const ns3::Time& at,
                   const ns3::Time& duration = {}) const;

    /// Any fault of scenarios that needs no link, site or new member: "pause[Target=leader|For=2s]".
    void Add(const std::string& fault, const ns3::Time& at) const;

  private:
    void Schedule(PolicyConfig type, const ns3::Time& at, const ns3::Time& duration) const;

    ns3::ApplicationContainer m_members;
};

} // namespace etcdlab
