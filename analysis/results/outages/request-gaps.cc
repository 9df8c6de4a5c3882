// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outages/request-gaps.h"

#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/statistics.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// The first start, the end of each success, and the last end. @param requests not empty
std::vector<Duration>
SuccessTimes(const RequestList& requests)
{
    std::vector times = {std::ranges::min(requests, {}, &RequestRecord::start)->start,
                         std::ranges::max(requests, {}, &RequestRecord::end)->end};
    for (const auto* request : requests)
    {
        if (Succeeded(request))
        {
            times.push_back(request->end);
        }
    }
    SortSamples(times);
    return times;
}

Duration
LongestGap(const RequestList& requests, Duration end)
{
    const auto times = requests.empty() ? std::vector<Duration>() : SuccessTimes(requests);
    Duration longest{0};
    for (std::size_t i = 1; i < times.size(); ++i)
    {
        longest = std::max(longest, std::min(times[i], end) - times[i - 1]);
    }
    return longest;
}

} // namespace

Unavailability
FindGaps(const std::vector<RequestRecord>& requests,
         const std::function<bool(const RequestRecord&)>& counts,
         Duration deadline)
{
    RequestList counted;
    for (const auto& request : requests)
    {
        if (counts(request))
        {
            counted.push_back(&request);
        }
    }
    Unavailability outages{deadline, {}};
    if (counted.empty())
    {
        return outages;
    }
    std::ranges::sort(counted, {}, &RequestRecord::start);
    const auto times = SuccessTimes(counted);
    for (std::size_t i = 1; i < times.size(); ++i)
    {
        const auto first =
            std::ranges::lower_bound(counted, times[i - 1], {}, &RequestRecord::start);
        if (first != counted.end() && times[i] - (*first)->start > deadline)
        {
            outages.windows.push_back({(*first)->start, times[i]});
            // If a success comes last, its end is in `times` twice.
            outages.recovered = i + 1 < times.size();
        }
    }
    outages.lowerBound = !outages.recovered;
    return outages;
}

std::map<std::string, Silence>
FindSilences(const std::vector<RequestRecord>& requests)
{
    return SilencesUntil(requests, Duration::max());
}

std::map<std::string, Silence>
SilencesUntil(const std::vector<RequestRecord>& requests, Duration end)
{
    std::map<Symbol, std::pair<RequestList, RequestList>> byClient; // all, and the writes
    for (const auto& request : requests)
    {
        auto& [all, writes] = byClient[request.client];
        all.push_back(&request);
        if (IsWrite(request))
        {
            writes.push_back(&request);
        }
    }
    std::map<std::string, Silence> silences;
    for (const auto& [client, made] : byClient)
    {
        const auto& [all, writes] = made;
        const auto ofAll = LongestGap(all, end);
        silences[client] = {ofAll, writes.size() == all.size() ? ofAll : LongestGap(writes, end)};
    }
    return silences;
}

} // namespace etcdlab
