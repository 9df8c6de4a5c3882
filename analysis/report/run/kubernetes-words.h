// SPDX-License-Identifier: GPL-2.0-only
// The templates of the findings about a Kubernetes cluster's availability.
#pragma once

#include "analysis/results/summary.h"

namespace etcdlab::report
{

/// "the Kubernetes control plane was disrupted for 17.2 s"
std::string DisruptionClause(const Summary& run);

/// "no controller ran for 17.2 s, until the standby on e2 took over"
std::string LostLeaseClause(const Summary& run, const std::string& component);

/// "the API was unavailable for 1.5 s (some requests failed or stalled for 11 s)"
std::string ApiOutageClause(const Summary& run);

/// "20 of 60 workers became NotReady"
std::string NotReadyClause(const Summary& run);

/// "40 pods were evicted 355 s after the fault, and all ran again 358 s after the fault"
std::string EvictionsClause(const Summary& run);

/// A sentence on API servers that failed /readyz, unless the probe saw an outage. It may be empty.
std::string MarkedDownSentence(const Summary& run);

/// A sentence on API Priority and Fairness, if it held requests back noticeably. It may be empty.
std::string QueueingSentence(const Summary& run);

/// Whether some probes succeeded in a period of `api.degraded`, for more than a moment.
bool IsPartlyAvailable(const Window& degraded, const ApiOutages& api);

/// In ascending order, for those that were replaced.
std::vector<Duration> ReplacementTimes(const std::vector<kube::Eviction>& evictions);

/// The simulated time from which the times of `availability` count.
Duration KubernetesBegin(const Summary& run);

} // namespace etcdlab::report
