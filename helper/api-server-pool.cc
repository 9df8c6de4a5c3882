// SPDX-License-Identifier: GPL-2.0-only
#include "helper/api-server-pool.h"

#include "helper/scenario/control-plane.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

constexpr Duration POOL_POLL = std::chrono::milliseconds(100);

} // namespace

ApiServerPool::ApiServerPool(const Scenario& scenario, Actions actions)
    : m_scenario(scenario),
      m_actions(std::move(actions))
{
    for (const auto& node : scenario.AllApiServers())
    {
        m_absences[node].resize(Contains(scenario.topology.joining, node) ? 1 : 0);
    }
}

bool
ApiServerPool::Has(const std::string& node) const
{
    const auto found = m_absences.find(node);
    return found == m_absences.end() || found->second.empty() || found->second.back().end;
}

bool
ApiServerPool::WasAbsent(const std::string& node, Duration start, Duration end) const
{
    return m_absences.contains(node) &&
           std::ranges::any_of(m_absences.at(node), [=](const Absence& absence) {
               return absence.start <= start && end <= absence.end.value_or(end);
           });
}

void
ApiServerPool::OnJoined(const ns3::Ptr<EtcdMember>& member)
{
    if (!Has(member->GetName()))
    {
        AwaitVote(member);
    }
}

void
ApiServerPool::AwaitVote(const ns3::Ptr<EtcdMember>& member)
{
    RunAt(Now() + POOL_POLL, m_life.Guard([this, member] {
        if (member->IsReady() && !member->IsLearner())
        {
            Start(member->GetName());
        }
        else if (!member->IsRemoved())
        {
            AwaitVote(member);
        }
    }));
}

void
ApiServerPool::Start(const std::string& node)
{
    m_starting.insert(node);
    m_actions.start(node);
    AwaitReadiness(node);
}

void
ApiServerPool::AwaitReadiness(const std::string& node)
{
    RunAt(Now() + POOL_POLL, m_life.Guard([this, node] {
        if (!m_actions.isReady(node))
        {
            AwaitReadiness(node);
            return;
        }
        m_starting.erase(node);
        m_absences[node].back().end = Now();
        m_actions.admit(node);
    }));
}

void
ApiServerPool::OnFault(const FaultRecord& fault)
{
    const auto& node = fault.target;
    if (!HasEffect(fault.type, {FaultEffect::REMOVES_MEMBER}) ||
        !LeavesWithItsMember(m_scenario, node))
    {
        return;
    }
    const auto isOther = [&](const auto& each) { return each.first != node && Has(each.first); };
    if (!fault.end && Has(node) && std::ranges::any_of(m_absences, isOther))
    {
        m_leaving.insert(node);
        m_absences[node].push_back({Now()});
        m_actions.withdraw(node);
    }
    else if (fault.end && m_leaving.erase(node) > 0 && fault.result != "ok")
    {
        Start(node);
    }
}

} // namespace etcdlab
