// SPDX-License-Identifier: GPL-2.0-only
// A scenario's releases at work against real API servers.
#pragma once

#include "analysis/real/emulate/real-api-client.h"
#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"
#include "model/kubernetes/release/release-run.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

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

} // namespace etcdlab
