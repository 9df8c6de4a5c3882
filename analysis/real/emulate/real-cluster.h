// SPDX-License-Identifier: GPL-2.0-only
// Real etcd members on hosts.
#pragma once

#include "analysis/real/emulate/host.h"
#include "analysis/real/emulate/member-log.h"
#include "analysis/real/emulate/real-programs.h"
#include "analysis/real/import/scraped-page.h"
#include "analysis/results/outcomes.h"
#include "helper/scenario/scenario.h"

#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace etcdlab::real
{

/**
 * The members of a scenario as real processes, with its flags. All functions may be called by any
 * thread.
 */
class RealCluster
{
  public:
    /// @param directory for data, logs and certificates
    RealCluster(const Scenario& scenario,
                const std::map<std::string, std::unique_ptr<Host>>& hosts,
                RealPrograms programs,
                std::filesystem::path directory);

    /// Start the initial members, and wait until all serve clients. Then the scenario's leader leads.
    /// @throws RunError with the member's last error, if one does not
    void Start();

    /// Start a member's process.
    /// @param existing for one that joins: the cluster, as `etcdctl member add` prints it
    void StartMember(const std::string& name, const std::string& existing = "");
    /// Send a signal to the member's process. After SIGKILL its death has been waited for.
    void Signal(const std::string& name, int signal);
    bool Runs(const std::string& name) const;
    /// Whether the member was ever started.
    bool Has(const std::string& name) const;

    /// Who leads in the highest term; empty: nobody.
    std::string Leader() const;

    /// Run etcdctl on a member's host, with it as the endpoint.
    /// @throws RunError if etcdctl cannot be started
    ProgramResult Ask(const std::string& member, const std::vector<std::string>& command) const;

    /// The member's /metrics. @throws HttpError
    ScrapedPage Metrics(const std::string& name) const;

    std::string PeerUrl(const std::string& name) const;

    /// A member's id in hexadecimal digits, as etcdctl takes it; empty: it has never run.
    std::string IdOf(const std::string& name) const;

    /// The name of a member by its id; empty: unknown.
    std::string NameOf(std::uint64_t id) const;

    struct Leaders
    {
        std::vector<Election> elections;
        std::vector<Reign> reigns;
    };

    /// Who has led. @param begin when the run's time began  @param end in the run's time
    Leaders History(std::chrono::system_clock::time_point begin, Duration end) const;

    /// The calls that members have logged, by member.
    std::map<std::string, std::vector<AnsweredCall>> Calls() const;

    /// The file of the certificate that all members have; empty without TLS.
    std::string Certificate() const;

  private:
    struct Member
    {
        Subprocess process;
        MemberLog log;
        std::ifstream lines;
        std::string rest; //!< of a line that is not complete
    };

    const Host& HostOf(const std::string& name) const;
    std::string ClientUrl(const std::string& name) const;
    std::vector<std::string> Command(const std::string& name, const std::string& existing) const;
    void MakeCertificate() const;
    void ReadLogs() const;

    const Scenario& m_scenario;
    const std::map<std::string, std::unique_ptr<Host>>& m_hosts;
    RealPrograms m_programs;
    std::filesystem::path m_directory;
    mutable std::mutex m_mutex;
    mutable std::map<std::string, Member> m_members;
};

} // namespace etcdlab::real
