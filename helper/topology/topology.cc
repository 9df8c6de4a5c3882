// SPDX-License-Identifier: GPL-2.0-only
#include "helper/topology/topology.h"

#include "model/base/contains.h"

namespace etcdlab
{

std::map<std::string, std::vector<std::string>>
TopologyConfig::FailureDomains() const
{
    auto domains = sites;
    for (const auto& [region, inRegion] : regions)
    {
        std::vector<std::string> nodes;
        for (const auto& site : inRegion)
        {
            nodes.insert(nodes.end(), sites.at(site).begin(), sites.at(site).end());
        }
        domains[region] = nodes;
    }
    return domains;
}

std::string
TopologyConfig::SiteOf(const std::string& node) const
{
    for (const auto& [site, nodes] : sites)
    {
        if (Contains(nodes, node))
        {
            return site;
        }
    }
    return "";
}

namespace
{

std::vector<std::string>
NumberedNames(const std::string& prefix, std::uint64_t count)
{
    std::vector<std::string> names;
    for (std::uint64_t i = 1; i <= count; ++i)
    {
        names.push_back(prefix + std::to_string(i));
    }
    return names;
}

} // namespace

std::vector<std::string>
NumberedMembers(std::uint64_t count)
{
    return NumberedNames("e", count);
}

std::vector<std::string>
NumberedApiServers(std::uint64_t count)
{
    return count == 1 ? std::vector<std::string>{"api"} : NumberedNames("api", count);
}

std::string
WorkersNode(const std::string& site)
{
    return site + "-workers";
}

std::vector<std::string>
NumberedRouters(std::uint64_t count)
{
    return NumberedNames("r", count);
}

} // namespace etcdlab
