// SPDX-License-Identifier: GPL-2.0-only
// What happens on a network besides the cluster: background flows, and links that follow a trace.
#pragma once

#include "model/fault/fault-site.h"
#include "model/transport/byte-stream.h"
#include "model/transport/flow-config.h"
#include "model/transport/wan.h"

#include <functional>
#include <map>
#include <string>

namespace etcdlab
{

/// Starts a bulk flow to a port of its receiver. @return what ends it
using BulkStarter = std::function<Undo(const FlowConfig& flow, std::uint16_t port)>;

/// For simulated hosts. The network must outlive the flows.
BulkStarter SimulatedBulk(Network& network, const Wan& wan);

/// It must live as long as the simulation.
class NetworkConditions
{
  public:
    /// Links whose trace has a row for time 0 begin with that row.
    NetworkConditions(Wan& wan,
                      const std::map<std::string, FlowConfig>& flows,
                      BulkStarter startBulk);

    NetworkConditions(const NetworkConditions&) = delete;
    NetworkConditions& operator=(const NetworkConditions&) = delete;

    /// Start the flows that have no `at`.
    void BeginWarmUp();

    /// The times of the other flows and of traces count from now. So do the meters of the lines.
    void BeginLoad();

    /// End all flows, and give the links their own settings back.
    void End();

  private:
    void Start(const FlowConfig& flow, std::uint16_t port);
    void Stop(std::uint16_t port);
    Undo StartUdp(const FlowConfig& flow, std::uint16_t port);
    void Play(const NodePair& ends, const LinkTrace& trace, std::size_t step);
    void Apply(const NodePair& ends, const LinkChange& change);

    Wan& m_wan;
    std::map<std::uint16_t, FlowConfig> m_flows; //!< By port.
    BulkStarter m_startBulk;
    std::map<std::uint16_t, Undo> m_running;
    std::map<NodePair, const LinkTrace*> m_traces; //!< Of links and lines.
    Duration m_loadBegin{0};
    bool m_ended = false;
};

} // namespace etcdlab
