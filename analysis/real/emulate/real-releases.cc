// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-releases.h"

namespace etcdlab
{

RealReleases::RealReleases(const Scenario& scenario,
                           const std::map<std::string, std::unique_ptr<Host>>& hosts)
    : m_scenario(scenario),
      m_hosts(hosts)
{
}

void
RealReleases::Begin(const std::function<void(KubernetesResult)>& done)
{
    KubernetesResult result;
    result.begin = Now();
    const auto& config = m_scenario.kubernetes;
    if (!config || !config->profile)
    {
        done(result);
        return;
    }
    m_run = std::make_unique<kube::WorkloadRun>(
        std::make_shared<const kube::Profile>(*config->profile));
    const auto nodes = m_scenario.ClientNodes();
    for (const auto& release : config->releases)
    {
        // In turn as in KubernetesHelper, where the kubelets have taken the first.
        const auto& host = *m_hosts.at(nodes[(m_users.size() + 1) % nodes.size()]);
        m_users.push_back(std::make_unique<RealApiClient>(host, m_log));
        m_run->Add(*m_users.back(), release);
    }
    m_run->Begin([this, begun = result, done] {
        auto ended = begun;
        ended.releases = m_run->Results();
        ended.api = m_log.ApiRequests();
        done(std::move(ended));
    });
}

} // namespace etcdlab
