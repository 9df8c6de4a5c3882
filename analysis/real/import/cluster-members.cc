// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/cluster-members.h"

namespace etcdlab
{

namespace
{

const std::string ACTIVE = "etcd_network_active_peers";
const std::string PROBED = "etcd_network_peer_round_trip_time_seconds_count";
const std::string RECEIVED = "etcd_network_peer_received_bytes_total";

/// A leader sends more than anyone else: the others only answer.
std::string
LoudestPeer(const ScrapedPage& page)
{
    std::string loudest;
    double most = 0;
    for (const auto& id : page.Labelled(RECEIVED, "From"))
    {
        if (const double bytes = page.Sum(RECEIVED, {{"From", id}}); id != "0" && bytes > most)
        {
            most = bytes;
            loudest = id;
        }
    }
    return loudest;
}

} // namespace

ClusterMembers
FindMembers(const std::vector<ClusterEvidence::Member>& pages)
{
    ClusterMembers members;
    for (const auto& page : pages)
    {
        members.names[page.now.Label("etcd_server_id", "server_id")] = page.name;
        members.leader = page.now.Sum("etcd_server_is_leader") > 0 ? page.name : members.leader;
    }
    std::map<std::string, bool> others; // whether anyone has a connection to them
    for (const auto& page : pages)
    {
        for (const auto& id : page.now.Labelled(ACTIVE, "Remote"))
        {
            others[id] |= page.now.Sum(ACTIVE, {{"Remote", id}}) > 0;
        }
        for (const auto& id : page.now.Labelled(PROBED, "To"))
        {
            others[id] |= !page.now.Has(ACTIVE);
        }
    }
    for (const auto& [id, connected] : others)
    {
        if (!members.names.contains(id))
        {
            (connected ? members.missing : members.silent).push_back(id);
        }
    }
    for (const auto& id : members.missing)
    {
        members.names[id] = id;
    }
    if (members.leader.empty() && !members.missing.empty())
    {
        const auto loudest = members.names.find(LoudestPeer(pages.front().during));
        members.leader = loudest == members.names.end() ? "" : loudest->second;
    }
    return members;
}

} // namespace etcdlab
