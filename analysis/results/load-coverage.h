// SPDX-License-Identifier: GPL-2.0-only
// Which part of a run the load covers. This header stays only for programs that include it: outages
// come from the timelines, which cover the whole run.
#pragma once

#include "analysis/results/measured-requests.h"
#include "analysis/results/run-result.h"

namespace etcdlab
{

struct Coverage
{
    /// The load ran, or no request could have succeeded anyway. In order.
    std::vector<Window> times;
    /// Whether the run shows that a longer load would not have ended an outage at its end.
    bool staysDown = true;
};

/// The time from a response to the next request. Empty unless the load is a closed loop.
std::optional<Duration> ThinkTime(const Scenario& scenario);

/// @param requests of one API server, by start
/// @param counted those of them in which `outages` were found
Coverage CoverageOf(const Scenario& scenario,
                    const RunFacts& facts,
                    const RequestList& requests,
                    const RequestList& counted,
                    const Unavailability& outages);

/// Keep the covered parts of the outages.
void ClipOutages(Unavailability& outages, const RequestList& counted, const Coverage& coverage);

/// The longest gap between an API server's responses.
Duration LongestCoveredGap(const RequestList& counted,
                           const Coverage& coverage,
                           Duration threshold);

} // namespace etcdlab
