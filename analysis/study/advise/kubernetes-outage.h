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
    Duration stall{0};        //!< See StallAfterLoss.
};

/**
 * The mean time until the API responds normally, and the controllers and the scheduler run.
 *
 * If the leases keep their holders, that is etcd's outage or the stall. Otherwise it is
 *
 *     lease duration + retry period + max(3/4 of etcd's outage, stall).
 *
 * With a retry period R, the last renewal was R/2 before the loss. A standby polls every R to 2.2 R,
 * so it sees that renewal 0.84 R late, and the expiry 0.84 R late: 1.2 R in all, or about R for the
 * faster of two standbys and the slower of the two components. A standby that had not seen the last
 * renewal before the loss (11 of 16) starts to count only when etcd is back. In 3 of 4 losses, that
 * is true of both standbys of at least one component.
 *
 * An API server has an etcd connection for each resource. The new holder's first requests use some
 * that were idle and still include the lost member, so they stall too.
 *
 * A holder elsewhere loses its lease if the outage or the stall lasts for the renew deadline. That
 * is pessimistic, because a renewal can succeed during a stall.
 */
Duration KubernetesOutage(const ControlPlaneLoss& loss, const kube::LeaseTimers& timers);

/// The mean over the simulated losses of a site, in seconds, with kubeadm's timers. A site with an
/// API server is assumed to hold the leases. Empty if writes stop, the loss was not simulated, or
/// its stall is unknown.
std::optional<double> KubernetesOutage(const Choice& choice, const LossFigures& loss);

} // namespace etcdlab::study
