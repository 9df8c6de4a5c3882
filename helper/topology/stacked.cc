// SPDX-License-Identifier: GPL-2.0-only
// Stacked etcd: API servers stand on members' nodes, and each uses the member beside it. Members
// without an API server only vote and keep the log: an arbiter, or k3s' and rke2's etcd-only nodes.
#include "helper/topology/topology.h"

namespace etcdlab
{

namespace
{

class Stacked : public Topology
{
  public:
    std::vector<std::string> ClientNodes(const TopologyConfig& config) const override
    {
        return config.apiServers.empty() ? config.members : config.apiServers;
    }

    bool MembersAreLocal() const override
    {
        return true;
    }
};

const bool stackedRegistered =
    TopologyRegistry::Add("stacked",
                          "API servers run on the members' nodes, and each uses its local member",
                          [] { return std::make_unique<Stacked>(); });

} // namespace

} // namespace etcdlab
