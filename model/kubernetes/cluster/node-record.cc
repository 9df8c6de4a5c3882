// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/cluster/node-record.h"

#include "model/kubernetes/cluster/controller.h"

namespace etcdlab::kube
{

NodeRecord::NodeRecord(Informer& nodes, Informer& pods)
    : m_nodes(nodes),
      m_pods(pods)
{
    nodes.OnChange([this](const ObjectPtr& node) { NodeChanged(*node); });
    const auto added = [this](const ObjectPtr& pod) {
        const auto* owner = ControllerOf(*pod);
        if (owner != nullptr && m_missing.contains(owner->uid))
        {
            m_replacements.insert(pod->uid);
        }
    };
    pods.AddHandlers(
        {added,
         [this](const ObjectPtr& old, const ObjectPtr& pod) { PodChanged(*old, *pod); },
         nullptr});
}

void
NodeRecord::AddTo(ClusterHistory& history) const
{
    history.notReady = m_outages;
    history.evictions = m_evictions;
    for (const auto& [key, pod] : m_pods.Items())
    {
        history.strandedPods += IsEvictable(*pod) && IsNotReady(NodeOf(*pod)) ? 1 : 0;
    }
}

void
NodeRecord::NodeChanged(const Object& node)
{
    const auto& name = node.key.name;
    if (std::get<NodeBody>(node.body).ready)
    {
        if (const auto open = m_open.extract(name))
        {
            m_outages[open.mapped()].end = Now();
        }
    }
    else if (m_open.emplace(name, m_outages.size()).second)
    {
        m_outages.push_back({name, ZoneOf(node), Now()});
    }
}

void
NodeRecord::PodChanged(const Object& old, const Object& pod)
{
    const auto* owner = ControllerOf(pod);
    if (pod.deletionTimestamp && IsEvictable(old))
    {
        const auto node = m_nodes.Get({"", NodeOf(pod)});
        // A replacement that never ran stands for an eviction that is already recorded.
        if (node && std::get<NodeBody>(node->body).unreachable &&
            m_replacements.erase(pod.uid) == 0)
        {
            if (owner != nullptr)
            {
                m_missing[owner->uid].push_back(m_evictions.size());
            }
            m_evictions.push_back({pod.key.nameSpace + "/" + pod.key.name, NodeOf(pod), Now()});
        }
    }
    else if (PodOf(pod).status.ready && m_replacements.erase(pod.uid) > 0 && owner != nullptr)
    {
        if (auto& missing = m_missing[owner->uid]; !missing.empty())
        {
            m_evictions[missing.front()].replaced = Now();
            m_evictions[missing.front()].newNode = NodeOf(pod);
            missing.pop_front();
        }
    }
}

} // namespace etcdlab::kube
