// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/kubernetes-outage.h"

namespace etcdlab::study
{

Duration
KubernetesOutage(const ControlPlaneLoss& loss, const kube::LeaseTimers& timers)
{
    const auto apiOutage = std::max(loss.etcdOutage, loss.stall);
    if (!loss.takesLeases && apiOutage < timers.renewDeadline)
    {
        return apiOutage;
    }
    const auto delay = std::max(loss.etcdOutage * 3 / 4, loss.stall);
    return std::max(apiOutage, timers.leaseDuration + timers.retryPeriod + delay);
}

std::optional<double>
KubernetesOutage(const Choice& choice, const LossFigures& loss)
{
    if (!loss.takes.empty() || loss.pauses.empty() || !loss.stall)
    {
        return std::nullopt;
    }
    const bool takesLeases = std::ranges::any_of(choice.sites, [&loss](const SiteFacts& site) {
        return site.name == loss.site && !site.apiServers.empty();
    });
    Duration sum{0};
    for (const double pause : loss.pauses)
    {
        const auto outage = std::chrono::round<Duration>(std::chrono::duration<double>(pause));
        sum += KubernetesOutage({outage, takesLeases, *loss.stall},
                                kube::LeaderElectionConfig().Timers());
    }
    return ToSeconds(sum) / static_cast<double>(loss.pauses.size());
}

} // namespace etcdlab::study
