// SPDX-License-Identifier: GPL-2.0-only
// Outages of a run that has no timelines, because its members are real or its network is the user's.
#pragma once

#include "analysis/results/outcomes.h"

namespace etcdlab
{

/**
 * An outage lasts from the start of a request to the next success of any request, if that is longer
 * than the deadline. The last one may instead last until the last request has ended, and is then a lower
 * bound.
 *
 * @param requests in any order
 * @param counts which of them to consider
 */
Unavailability FindGaps(const std::vector<RequestRecord>& requests,
                        const std::function<bool(const RequestRecord&)>& counts,
                        Duration deadline);

/// Like FindSilences, but the wait for the last timeouts after the end of the load does not count.
std::map<std::string, Silence> SilencesUntil(const std::vector<RequestRecord>& requests,
                                             Duration end);

} // namespace etcdlab
