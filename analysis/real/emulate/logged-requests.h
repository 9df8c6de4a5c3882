// SPDX-License-Identifier: GPL-2.0-only
// From the calls that real members have logged to the records that a simulated API server keeps.
#pragma once

#include "analysis/real/emulate/member-log.h"
#include "model/kubernetes/api/request-log.h"

#include <vector>

namespace etcdlab
{

/**
 * What an API server has asked for. Its origin is "client" if one of these requests to the API server
 * was about its key at that time, else "control plane".
 *
 * @param start of the call at the member, in the run's time
 * @param trip from the API server to the member and back. The member does not see it, so it is added
 */
kube::EtcdRequest EtcdRequestOf(const AnsweredCall& call,
                                Duration start,
                                Duration trip,
                                const std::vector<kube::ApiRequest>& asked);

} // namespace etcdlab
