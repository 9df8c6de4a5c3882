// SPDX-License-Identifier: GPL-2.0-only
// Estimates the time from the loss of a site until Kubernetes' control plane works again.
#pragma once

#include "analysis/study/advise/advice.h"
#include "model/kubernetes/control-plane-config.h"

namespace etcdlab::study
{

/// What the loss of a site does to a control plane that keeps its quorum and an API server.
struct ControlPlaneLoss
{
    Duration etcdOutage{0};
    bool takesLeases = false; //!< kube-controller-manager and kube-scheduler were active there.
    Duration stall{0};        //!< See LossFigures::stall.
};

/**
 * The mean time until the API responds normally, and the controllers and the scheduler run.
 *
 * If the leases keep their holders, that is etcd's outage or the stall, whichever is longer.
 * Otherwise, a standby takes over after
 *
 *     lease duration + retry period + 3/4 of etcd's outage.
 *
 * With a retry period R, the last renewal was R/2 before the loss. A standby polls every R to 2.2 R,
 * so it sees that renewal 0.84 R later, and the expiry 0.84 R late: 1.2 R in all. The faster of two
 * standbys needs less, and the slower of the two components more. A standby that had not seen the
 * last renewal before the loss (11 of 16) starts to count only when etcd is back, and in 3 of 4
 * losses that is true of both standbys of a component.
 *
 * A holder elsewhere also loses its lease if etcd's outage exceeds the renew deadline.
 */
Duration KubernetesOutage(const ControlPlaneLoss& loss, const kube::LeaseTimers& timers);

/// The mean over the simulated losses of a site, in seconds, with kubeadm's timers. A site with an
/// API server is assumed to hold the leases. Empty if writes stop, or the loss was not simulated.
std::optional<double> KubernetesOutage(const Choice& choice, const LossFigures& loss);

} // namespace etcdlab::study
