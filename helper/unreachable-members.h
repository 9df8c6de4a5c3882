// SPDX-License-Identifier: GPL-2.0-only
// Members that are too far apart to connect to each other.
#pragma once

#include "model/base/routes.h"
#include "model/etcd/member/etcd-member.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// Whether the RTT between two members is at least the dial timeout of both. Then every TCP
/// handshake between them times out, and they never exchange a message.
bool CannotConnect(const Routes& routes,
                   const std::string& a,
                   const MemberConfig& ofA,
                   const std::string& b,
                   const MemberConfig& ofB);

/// The members that cannot begin to serve clients, because they cannot connect to the leader.
struct UnreachableMembers
{
    std::string leader = {};
    std::vector<std::string> members = {};
};

/// The result is empty until a leader serves clients.
UnreachableMembers FindUnreachable(const Routes& routes,
                                   const std::vector<ns3::Ptr<EtcdMember>>& members);

} // namespace etcdlab
