// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-releases.h"

#include "analysis/real/emulate/api-proxies.h"
#include "analysis/results/availability.h"
#include "helper/scenario/control-plane.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::real
{

RealReleases::RealReleases(const Scenario& scenario, const Host& host)
    : m_scenario(scenario),
      m_host(host),
      m_probe(host, PROBE_PORT, kube::PROBE_COMPONENT, m_log)
{
}

void
RealReleases::Begin(std::function<void(KubernetesResult)> done)
{
    const auto& config = *m_scenario.kubernetes;
    m_begin = Now();
    m_done = std::move(done);
    m_partsOpen = 1;
    if (ProbesApi(m_scenario))
    {
        Probe();
    }
    if (config.profile)
    {
        ++m_partsOpen;
        m_run = std::make_unique<kube::WorkloadRun>(
            std::make_shared<const kube::Profile>(*config.profile));
        const auto servers = m_scenario.ClientNodes().size();
        for (const auto& release : config.releases)
        {
            const auto port = UserPort(m_users.size() % servers); // As in KubernetesHelper.
            m_users.push_back(std::make_unique<RealApiClient>(m_host, port, "client", m_log));
            m_run->Add(*m_users.back(), release);
        }
        m_run->Begin([this] { EndPart(); });
    }
    RunAt(m_begin + config.duration, [this] { EndPart(); });
}

void
RealReleases::Probe()
{
    if (m_partsOpen == 0)
    {
        return;
    }
    kube::ApiCall get{"GET", &m_probe.Types().Get("configmaps"), {"default", "probe"}};
    get.timeout = kube::PROBE_DEADLINE;
    m_probe.Send(std::move(get), [](const kube::ApiResult&) {});
    ns3::Simulator::Schedule(ToTime(kube::PROBE_INTERVAL), &RealReleases::Probe, this);
}

void
RealReleases::EndPart()
{
    if (--m_partsOpen > 0)
    {
        return;
    }
    KubernetesResult result;
    result.begin = m_begin;
    result.end = Now();
    result.probed = ProbesApi(m_scenario);
    result.api = m_log.ApiRequests();
    result.probes = ProbesAmong(result.api);
    if (m_run)
    {
        result.releases = m_run->Results();
    }
    m_done(std::move(result));
}

} // namespace etcdlab::real
