// SPDX-License-Identifier: GPL-2.0-only
// The leader proxy as a configuration of HAProxy, and HAProxy on the nodes that have a proxy.
#pragma once

#include "analysis/real/emulate/host.h"
#include "helper/scenario/scenario.h"

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace etcdlab::real
{

/**
 * A configuration for HAProxy 2.2 or newer that does what the scenario's proxy does. Policy "leader"
 * becomes a health check that only the leader passes. It asks for the member's status, 0.3 kB in two round
 * trips. /metrics, which also says who leads, has 146 kB.
 *
 * @param bind the address it listens on
 * @param address of a member, as the proxy reaches it
 */
std::string HaproxyConfig(const Scenario& scenario,
                          const std::string& bind,
                          const std::function<std::string(const std::string&)>& address);

/// HAProxy on the nodes where a scenario has a proxy.
class RealProxies
{
  public:
    /// @param directory for configurations and logs
    RealProxies(const Scenario& scenario,
                const std::map<std::string, std::unique_ptr<Host>>& hosts,
                std::filesystem::path directory);

    /// Start all of them, and wait until each has found the leader.
    /// @throws RunError if one does not
    void Start();

    void StartOn(const std::string& node);

    Subprocess& On(const std::string& node)
    {
        return m_processes.at(node);
    }

  private:
    void WaitForLeader(const std::string& node);
    std::filesystem::path LogOf(const std::string& node) const;

    const Scenario& m_scenario;
    const std::map<std::string, std::unique_ptr<Host>>& m_hosts;
    std::filesystem::path m_directory;
    std::map<std::string, Subprocess> m_processes; //!< by node
};

} // namespace etcdlab::real
