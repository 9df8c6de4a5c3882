// SPDX-License-Identifier: GPL-2.0-only
// Kubernetes' real API servers, controller managers and schedulers on hosts.
#pragma once

#include "analysis/real/emulate/component-log.h"
#include "analysis/real/emulate/real-cluster.h"

#include <filesystem>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab::real
{

/**
 * Each control-plane node runs a kube-apiserver, which authorizes every request, and the components,
 * which use that API server. The outside host runs the gateway and the load balancer of
 * api-proxies.h. Nothing can be reached from outside the hosts.
 *
 * Another thread calls Start and CheckThatAllRun. After that, only ns-3's thread may use it.
 */
class RealControlPlane
{
  public:
    /// @param directory for keys, configurations and logs
    RealControlPlane(const Scenario& scenario,
                     const std::map<std::string, std::unique_ptr<Host>>& hosts,
                     const Host& outside,
                     const RealPrograms& programs,
                     std::filesystem::path directory);

    /// Start the API servers, the load balancer and the components, each when the former are ready.
    /// @param certificate that of the members; empty: they have no TLS
    /// @param nodes all control-plane nodes. The others wait until the first one holds the leases
    /// @throws RunError with its last line of output, if a program exits or does not become ready
    void Start(const std::string& certificate, const std::vector<std::string>& nodes);

    /// @throws RunError likewise, if a program has exited
    void CheckThatAllRun();

    /// Send a signal to a node's programs, if it has any. Calls may overlap.
    /// @return a function that starts them again
    Undo Stop(const std::string& node, int signal);

    /// Restart the programs that have exited by themselves, as a kubelet would. Call it regularly.
    void RestartExited();

    /// The instances that have held a lease so far, in order of time.
    /// @param epoch the Unix time at which the emulation started
    std::vector<kube::LeaseTerm> LeaseTerms(Duration epoch) const;

  private:
    /// One process of a program.
    struct Instance : ComponentProcess
    {
        const Host* host;
        std::vector<std::string> command;
        std::string log;
        Subprocess process;
        bool replaced = false; //!< By a later instance.
    };

    void WriteFiles() const;
    std::vector<std::string> ApiServerCommand(const std::string& node,
                                              const std::string& certificate) const;
    std::vector<std::string> ComponentCommand(const std::string& program) const;
    void StartComponents(const std::vector<std::string>& nodes);
    void Launch(const Host& host, const std::vector<std::string>& command);
    void Replace(Instance& instance);
    bool IsReady(std::uint16_t port) const;
    void WaitUntil(const std::function<bool()>& condition, const std::string& failure);
    std::string FileCalled(const std::string& name) const;

    const Scenario& m_scenario;
    const std::map<std::string, std::unique_ptr<Host>>& m_hosts;
    const Host& m_outside;
    const RealPrograms& m_programs;
    std::filesystem::path m_directory;
    std::list<Instance> m_instances;
    std::map<std::string, int> m_stops; //!< The open calls of Stop, by node.
};

} // namespace etcdlab::real
