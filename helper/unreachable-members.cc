// SPDX-License-Identifier: GPL-2.0-only
#include "helper/unreachable-members.h"

#include <algorithm>

namespace etcdlab
{

bool
CannotConnect(const Routes& routes,
              const std::string& a,
              const MemberConfig& ofA,
              const std::string& b,
              const MemberConfig& ofB)
{
    const auto oneWay = routes.Delay(a, b);
    return oneWay && 2 * *oneWay >= std::max(ofA.PeerDialTimeout(), ofB.PeerDialTimeout());
}

UnreachableMembers
FindUnreachable(const Routes& routes, const std::vector<ns3::Ptr<EtcdMember>>& members)
{
    const auto found = std::ranges::find_if(members, [](const auto& member) {
        return member->IsReady() && member->GetLeader() == member->GetName();
    });
    if (found == members.end())
    {
        return {};
    }
    const auto& leader = **found;
    UnreachableMembers unreachable{leader.GetName()};
    for (const auto& member : members)
    {
        if (!member->IsReady() && CannotConnect(routes,
                                                leader.GetName(),
                                                leader.GetConfig(),
                                                member->GetName(),
                                                member->GetConfig()))
        {
            unreachable.members.push_back(member->GetName());
        }
    }
    return unreachable;
}

} // namespace etcdlab
