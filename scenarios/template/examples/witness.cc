// SPDX-License-Identifier: GPL-2.0-only
// A topology with a witness, which is a voting member without an API server.
#include "helper/topology/topology.h"

namespace etcdlab
{
namespace
{

class Witness : public Topology
{
  public:
    std::vector<std::string> ClientNodes(const TopologyConfig& config) const override
    {
        return {config.members.begin(), config.members.end() - 1};
    }

    bool MembersAreLocal() const override
    {
        return true;
    }
};

const bool witnessRegistered =
    TopologyRegistry::Add("witness", "as stacked, but the last member has no API server", [] {
        return std::make_unique<Witness>();
    });

} // namespace
} // namespace etcdlab
