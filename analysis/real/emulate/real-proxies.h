// SPDX-License-Identifier: GPL-2.0-only
// HAProxy on the nodes where a scenario has a proxy.
#pragma once

#include "analysis/real/emulate/host.h"
#include "helper/scenario/scenario.h"

#include <filesystem>
#include <map>
#include <memory>
#include <string>

namespace etcdlab
{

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

} // namespace etcdlab
