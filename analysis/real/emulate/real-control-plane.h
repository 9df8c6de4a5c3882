// SPDX-License-Identifier: GPL-2.0-only
// Kubernetes' real API servers, controller manager and scheduler on hosts.
#pragma once

#include "analysis/real/emulate/real-cluster.h"

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab::real
{

/**
 * A kube-apiserver on each client's node, which allows everything to one token. Beside each, HAProxy
 * takes plain HTTP at API_GATEWAY_PORT, and adds TLS and the token. The other components use the first
 * API server, as the simulated ones do. Nothing can be reached from outside the hosts.
 */
class RealControlPlane
{
  public:
    /// @param directory for keys, configurations and logs
    RealControlPlane(const Scenario& scenario,
                     const std::map<std::string, std::unique_ptr<Host>>& hosts,
                     const RealPrograms& programs,
                     std::filesystem::path directory);

    /// Start the API servers, wait until they are ready, and start the other components.
    /// @param certificate the members'; empty: they have no TLS
    /// @throws RunError with its last words, if a program ends or does not get ready
    void Start(const std::string& certificate);

    /// @throws RunError likewise, if one of them has ended
    void CheckThatAllRun();

  private:
    void WriteFiles() const;
    std::vector<std::string> ApiServerCommand(const std::string& node,
                                              const std::string& certificate) const;
    void Launch(const std::string& node, const std::vector<std::string>& command);
    bool IsReady(const std::string& node) const;
    std::string FileCalled(const std::string& name) const;

    const Scenario& m_scenario;
    const std::map<std::string, std::unique_ptr<Host>>& m_hosts;
    const RealPrograms& m_programs;
    std::filesystem::path m_directory;
    std::map<std::string, Subprocess> m_processes; //!< by "kube-apiserver on NODE" and the like
};

} // namespace etcdlab::real
