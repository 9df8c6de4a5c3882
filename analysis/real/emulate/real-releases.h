// SPDX-License-Identifier: GPL-2.0-only
// The load on real API servers: a scenario's releases, and the probe that measures availability.
#pragma once

#include "analysis/real/emulate/real-api-client.h"
#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"
#include "model/kubernetes/release/release-run.h"

#include <functional>
#include <memory>
#include <vector>

namespace etcdlab::real
{

/// The steps are those of a simulation, and only the clients are real. Call it in ns-3's thread.
class RealReleases
{
  public:
    /// @param host has the gateways. It and the scenario must outlive this object
    RealReleases(const Scenario& scenario, const Host& host);

    /// @param done called with what the clients have seen, when all releases have ended and
    /// kubernetes.duration has passed
    void Begin(std::function<void(KubernetesResult)> done);

    /// How many requests have ended.
    std::size_t Requests() const
    {
        return m_log.ApiRequests().size();
    }

  private:
    void Probe();
    void EndPart();

    const Scenario& m_scenario;
    const Host& m_host;
    kube::RequestLog m_log;
    RealApiClient m_probe;
    std::vector<std::unique_ptr<RealApiClient>> m_users; //!< One for each release.
    std::unique_ptr<kube::WorkloadRun> m_run;
    Duration m_begin{0};
    int m_partsOpen = 0; //!< Of the releases and the duration.
    std::function<void(KubernetesResult)> m_done;
};

} // namespace etcdlab::real
