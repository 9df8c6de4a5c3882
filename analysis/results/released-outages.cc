// SPDX-License-Identifier: GPL-2.0-only
// Public functions that etcdlab itself does not need. They stay for the programs that call them.
#include "analysis/results/fault-warnings.h"
#include "analysis/results/load-coverage.h"
#include "analysis/results/request-gaps.h"

namespace etcdlab
{

Unavailability
FindUnavailability(const std::vector<RequestRecord>& requests,
                   const std::function<bool(const RequestRecord&)>& counts)
{
    return FindGaps(requests, counts, DEFAULT_DEADLINE);
}

Unavailability
FindOutages(const std::vector<RequestRecord>& requests,
            const std::function<bool(const RequestRecord&)>& counts,
            const std::vector<Window>& /*leaderless*/,
            const std::vector<Window>& /*faults*/,
            std::optional<Duration> /*thinkTime*/)
{
    return FindUnavailability(requests, counts);
}

std::optional<Duration>
ThinkTime(const Scenario& scenario)
{
    const auto& load = scenario.workload;
    const bool closed = load.type.name == "replay"
                            ? load.type.settings.Find<std::string>("loop") == "closed"
                            : load.rate == 0;
    return closed && !scenario.kubernetes ? std::optional(load.thinkTime) : std::nullopt;
}

Coverage
CoverageOf(const Scenario& /*scenario*/,
           const RunFacts& facts,
           const RequestList& /*requests*/,
           const RequestList& /*counted*/,
           const Unavailability& outages)
{
    return {{{Duration{0}, facts.simulatedTime}}, outages.StaysDown()};
}

void
ClipOutages(Unavailability& outages, const RequestList& /*counted*/, const Coverage& coverage)
{
    outages.windows = Intersection(outages.windows, coverage.times);
}

Duration
LongestCoveredGap(const RequestList& counted, const Coverage& /*coverage*/, Duration /*threshold*/)
{
    std::vector<RequestRecord> requests;
    for (const auto* request : counted)
    {
        requests.push_back(*request);
    }
    return requests.empty() ? Duration{0} : FindSilences(requests).begin()->second.all;
}

std::optional<Warning>
SparseRequestsWarning(const Scenario& /*scenario*/, const RunResult& /*result*/)
{
    return std::nullopt;
}

} // namespace etcdlab
