// SPDX-License-Identifier: GPL-2.0-only
// Which API servers belong to a stacked cluster, whose members bring them when they join and take them away.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/base/lifetime.h"
#include "model/etcd/member/etcd-member.h"
#include "model/fault/fault-record.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * It acts as a careful operator does. The API server of a joining node starts when its member votes, and
 * gets requests once it is ready. That of a leaving node is taken out before its member is removed, unless
 * it is the last one, and it returns if etcd refuses the removal.
 */
class ApiServerPool
{
  public:
    /// What it does to the API server on a node.
    struct Actions
    {
        std::function<void(const std::string& node)> start;
        std::function<bool(const std::string& node)> isReady;
        std::function<void(const std::string& node)> admit;
        /// Send it no more requests, and stop it.
        std::function<void(const std::string& node)> withdraw;
    };

    /// The scenario must outlive it.
    ApiServerPool(const Scenario& scenario, Actions actions);

    void OnJoined(const ns3::Ptr<EtcdMember>& member);
    void OnFault(const FaultRecord& fault);

    /// Whether an API server is meant to get requests now.
    bool Has(const std::string& node) const;

    /// Whether one has started, and is not ready yet.
    bool IsAnyStarting() const
    {
        return !m_starting.empty();
    }

    /// Whether an API server was outside the pool for all the time between these two.
    bool WasAbsent(const std::string& node, Duration start, Duration end) const;

  private:
    struct Absence
    {
        Duration start{0};
        std::optional<Duration> end = {};
    };

    void AwaitVote(const ns3::Ptr<EtcdMember>& member);
    void Start(const std::string& node);
    void AwaitReadiness(const std::string& node);

    const Scenario& m_scenario;
    Actions m_actions;
    std::map<std::string, std::vector<Absence>> m_absences; //!< Each API server has an entry.
    std::set<std::string> m_starting;
    std::set<std::string> m_leaving; //!< Withdrawn, while etcd has not answered.
    Lifetime m_life;
};

} // namespace etcdlab
