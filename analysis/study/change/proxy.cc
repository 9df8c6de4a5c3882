// SPDX-License-Identifier: GPL-2.0-only
// Puts a proxy between API servers and members, moves it, or takes it away.
#include "analysis/study/change/links.h"
#include "analysis/study/change/rules.h"
#include "model/base/contains.h"

namespace etcdlab::study
{

namespace
{

/// The nodes that are there only for a proxy.
std::vector<std::string>
ProxiesOwnNodes(Scenario scenario)
{
    auto nodes = scenario.ProxyNodes();
    scenario.proxy.reset();
    std::erase_if(nodes,
                  [others = scenario.Nodes()](const auto& node) { return Contains(others, node); });
    return nodes;
}

/// Make the written proxy follow the leader, and the API servers use it.
void
FollowLeaderByProxy(nlohmann::json& written, const Scenario& before, bool beside)
{
    const auto config = before.proxy.value_or(ProxyConfig{});
    auto& proxy = written["proxy"];
    proxy["target_policy"] = "leader";
    for (const auto& [key, value] : config.targetPolicy.settings.All())
    {
        if (config.targetPolicy.name != "leader")
        {
            proxy.erase(key);
        }
    }
    if (config.targets.size() < before.topology.members.size())
    {
        proxy.erase("targets");
    }
    const auto port = before.Member(before.topology.members.front()).clientPort;
    if (port != config.targetPort)
    {
        proxy["target_port"] = port;
    }
    if (beside && port == config.listenPort &&
        TopologyRegistry::Make(before.topology.type)->MembersAreLocal())
    {
        proxy["listen_port"] = ProxyConfig::PORT_BESIDE_MEMBER;
    }
    if (before.client.endpoints != "proxy")
    {
        EraseKey(written, "/client", "endpoints");
    }
    for (const auto& [key, member] : MembersNamedBy("balancer", before.client.balancer))
    {
        EraseKey(written, "/client", key);
    }
}

/// Put the proxy at a new place. It keeps its settings, and the faults that strike every proxy.
void
MoveProxy(ScenarioDraft& draft, const ChangeRequest& change, bool beside)
{
    const auto before = draft.Written();
    RemoveProxies(draft);
    const auto without = draft.Read();
    auto& written = draft.Edit();
    auto& proxy = written["proxy"] = before.value("proxy", nlohmann::json::object());
    proxy.erase("listen_address");
    if (!beside)
    {
        proxy["listen_address"] = AddProxyNode(written, without, change);
    }
    for (const auto& fault : WrittenAt(before, "/faults"))
    {
        if (fault.value("target", "") == PROXY_TARGET)
        {
            written["faults"].push_back(fault);
        }
    }
}

} // namespace

void
RemoveProxies(ScenarioDraft& draft)
{
    for (const auto& node : ProxiesOwnNodes(draft.Read()))
    {
        RemoveNode(draft, ChangeRequest({{"do", "remove"}, {"node", node}}));
    }
    auto& written = draft.Edit();
    written.erase("proxy");
    if (WrittenAt(written, "/client/endpoints") == "proxy")
    {
        EraseKey(written, "/client", "endpoints");
    }
    auto& faults = written["faults"];
    for (auto i = faults.size(); i-- > 0;)
    {
        if (IsProxyTarget(faults[i].value("target", "")))
        {
            faults.erase(i);
        }
    }
}

void
PlaceProxy(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto where = change.OneOf("where", "place", {"nowhere", "beside", "apart"});
    if (where == "nowhere")
    {
        RemoveProxies(draft);
        return;
    }
    const auto before = draft.Read();
    const bool beside = where == "beside";
    const auto own = ProxiesOwnNodes(before);
    if (!before.proxy || (beside ? !before.proxy->OnApiServers() : own.empty()))
    {
        MoveProxy(draft, change, beside);
    }
    else if (!beside)
    {
        for (const auto& peer : before.Nodes())
        {
            if (const auto rtt = change.RttTo(peer); rtt && !Contains(own, peer))
            {
                WriteRtt(draft.Edit(), before.topology, MakeNodePair(own[0], peer), *rtt);
            }
        }
    }
    FollowLeaderByProxy(draft.Edit(), before, beside);
}

} // namespace etcdlab::study
