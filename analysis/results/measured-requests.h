// SPDX-License-Identifier: GPL-2.0-only
// What the analyses of a run ask about its requests.
#pragma once

#include "analysis/results/numbers/statistics.h"
#include "analysis/results/outcomes.h"

#include <optional>
#include <span>
#include <vector>

namespace etcdlab
{

using RequestList = std::vector<const RequestRecord*>;

inline bool
Succeeded(const RequestRecord* request)
{
    return request->outcome == OUTCOME_OK;
}

inline double
LatencyMs(const RequestRecord* request)
{
    return Milliseconds(request->end - request->start);
}

/// All but the warm-up.
RequestList MeasuredRequests(const std::vector<RequestRecord>& requests);

/// The requests of each client, member or operation, in their order.
std::vector<RequestList> GroupedBy(const RequestList& requests, Symbol RequestRecord::*field);

/// The measured requests of each client, in their order.
std::vector<RequestList> MeasuredByClient(const std::vector<RequestRecord>& requests);

/// From the first start of a measured request to the last.
Window ArrivalWindow(const std::vector<RequestRecord>& requests);

/// Of the successful requests, or 0 if there are none.
double MeanLatencyMs(std::span<const RequestRecord* const> requests);

/// Whether the two halves of these requests have about the same mean latency.
bool HasSettled(const RequestList& requests);

/// When etcd first rejected a request because the database had reached its quota.
std::optional<Duration> DatabaseFullAt(const std::vector<RequestRecord>& requests);

/// The longest of the clients' shortest latencies, with the warm-up: about an RTT to a quorum.
Duration UnloadedLatency(const std::vector<RequestRecord>& requests);

} // namespace etcdlab
