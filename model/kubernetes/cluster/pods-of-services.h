// SPDX-License-Identifier: GPL-2.0-only
// The pods behind a service, for the controllers of endpoints and of endpoint slices.
#pragma once

#include "model/kubernetes/cluster/informer.h"

#include <functional>

namespace etcdlab::kube
{

/// @param timed whether slices are annotated with the time of the change: that of a service, or of
///        a pod's condition Ready (endpointslice trigger_time_tracker.go)
using ServiceChanged = std::function<void(const ObjectKey& service, bool timed)>;

/// Call `changed` for each service that is added, changed or deleted, and for each one whose pods
/// come, go, or change their address, readiness or labels
/// (pkg/controller/util/endpoint/controller_utils.go).
void WatchServicesAndPods(Informer& services, Informer& pods, const ServiceChanged& changed);

/// The pods with an address that a service selects, by name. Finished and dying pods are left out.
EndpointsBody EndpointsOf(const Informer& pods, const Object& service);

} // namespace etcdlab::kube
