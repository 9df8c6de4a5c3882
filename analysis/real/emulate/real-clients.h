// SPDX-License-Identifier: GPL-2.0-only
// The processes that put a scenario's load on real members.
#pragma once

#include "analysis/real/emulate/real-cluster.h"
#include "analysis/real/emulate/real-requests.h"
#include "model/base/progress-line.h"

#include <cstdio>
#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// The nodes that a client connects to, with the ports (World::EndpointsOf).
std::vector<std::pair<std::string, std::uint64_t>> EndpointsOf(const Scenario& scenario,
                                                               const std::string& client);

/// An etcdlab-client on each client's node. Each function waits for all of them.
class RealClients
{
  public:
    /// Start them. They connect to the endpoints that the scenario's clients have.
    /// @param program RealPrograms::client
    /// @param directory has the effective scenario, and takes their log
    /// @param progress shows the requests of the first one
    RealClients(const Scenario& scenario,
                const std::map<std::string, std::unique_ptr<Host>>& hosts,
                const std::string& program,
                const std::string& certificate,
                const std::filesystem::path& directory,
                ProgressLine& progress);
    ~RealClients();
    RealClients(const RealClients&) = delete;
    RealClients& operator=(const RealClients&) = delete;

    void WaitForConnections();

    /// Let them begin. @return when each has made the first request that counts
    void Begin();

    /// The requests of each, when all are done. @throws RunError if a client has died
    std::vector<std::vector<RequestReport>> Requests();

  private:
    struct Client
    {
        Subprocess process;
        FILE* output;
    };

    bool ReadLine(const Client& client, std::string& line);
    void Expect(const std::string& wanted);
    [[noreturn]] void Complain() const;

    std::uint64_t m_total; //!< of requests that each makes
    std::filesystem::path m_log;
    ProgressLine& m_progress;
    std::vector<Client> m_clients;
    char* m_line = nullptr; //!< getline's
    std::size_t m_size = 0;
};

} // namespace etcdlab::real
