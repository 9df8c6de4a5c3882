// SPDX-License-Identifier: GPL-2.0-only
// External etcd: the members have their own nodes, apart from the API servers.
#include "helper/topology/topology.h"

namespace etcdlab
{

namespace
{

class External : public Topology
{
  public:
    std::vector<std::string> ClientNodes(const TopologyConfig& config) const override
    {
        return config.apiServers;
    }

    bool MembersAreLocal() const override
    {
        return false;
    }
};

const bool externalRegistered =
    TopologyRegistry::Add("external",
                          "members run on dedicated nodes, and each API server uses all of them",
                          [] { return std::make_unique<External>(); });

} // namespace

} // namespace etcdlab
