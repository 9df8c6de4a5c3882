// SPDX-License-Identifier: GPL-2.0-only
// A client of a real kube-apiserver, with the interface that the simulated components have.
#pragma once

#include "analysis/real/emulate/host.h"
#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"
#include "model/kubernetes/api/api-client.h"
#include "model/kubernetes/api/request-log.h"
#include "model/kubernetes/release/release-run.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// Where a host's API server is reached in plain HTTP, on its loopback.
inline constexpr std::uint16_t API_GATEWAY_PORT = 8001;

/**
 * Knows config maps and secrets, and all verbs but PATCH. It is called by ns-3's thread and answers
 * there; each request waits in a thread of its own. It must outlive the simulation's run.
 */
class RealApiClient : public kube::ApiClient
{
  public:
    /// @param log takes its requests. It and the host must outlive this object
    RealApiClient(const Host& host, kube::RequestLog& log);
    ~RealApiClient() override;
    RealApiClient(const RealApiClient&) = delete;
    RealApiClient& operator=(const RealApiClient&) = delete;

    const kube::ResourceTypes& Types() const override
    {
        return m_types;
    }

    void Send(kube::ApiCall call, Done done) override;
    kube::ApiWatchPtr Watch(const kube::ResourceType& type,
                            const std::string& nameSpace,
                            Revision after,
                            kube::WatchHandlers handlers) override;

  private:
    class Exchange;
    class OpenWatch;

    struct Asked
    {
        std::string method;
        std::string target;
        std::string body;
        /// Called with each line of the answer as it comes; may be empty.
        std::function<void(const std::string&)> line;
        /// Called with the status, or 0, and what `line` has not got.
        std::function<void(int, const std::string&)> ended;
    };

    /// @return its key in m_exchanges. Nothing is called after it has been erased
    std::uint64_t Ask(Asked asked);

    const Host& m_host;
    kube::RequestLog& m_log;
    kube::ResourceTypes m_types;
    std::map<std::uint64_t, std::unique_ptr<Exchange>> m_exchanges;
    std::uint64_t m_next = 0;
};

/// Their steps are those of a simulation: only their clients are real. It is called by ns-3's thread.
class RealReleases
{
  public:
    /// Both must outlive this object.
    RealReleases(const Scenario& scenario,
                 const std::map<std::string, std::unique_ptr<Host>>& hosts);

    /// @param done called when all have ended, with what their clients have seen
    void Begin(const std::function<void(KubernetesResult)>& done);

    /// How many of their requests have ended.
    std::size_t Requests() const
    {
        return m_log.ApiRequests().size();
    }

  private:
    const Scenario& m_scenario;
    const std::map<std::string, std::unique_ptr<Host>>& m_hosts;
    kube::RequestLog m_log;
    std::vector<std::unique_ptr<RealApiClient>> m_users; //!< one for each release
    std::unique_ptr<kube::WorkloadRun> m_run;
};

} // namespace etcdlab::real
