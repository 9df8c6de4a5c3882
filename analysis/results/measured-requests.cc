// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/measured-requests.h"

#include "model/etcd/store/errors.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace etcdlab
{

RequestList
MeasuredRequests(const std::vector<RequestRecord>& requests)
{
    RequestList measured;
    for (const auto& request : requests)
    {
        if (!request.warmup)
        {
            measured.push_back(&request);
        }
    }
    return measured;
}

std::vector<RequestList>
GroupedBy(const RequestList& requests, Symbol RequestRecord::*field)
{
    std::map<Symbol, RequestList> byName;
    for (const auto* request : requests)
    {
        byName[request->*field].push_back(request);
    }
    std::vector<RequestList> groups;
    groups.reserve(byName.size());
    for (auto& [name, own] : byName)
    {
        groups.push_back(std::move(own));
    }
    return groups;
}

std::vector<RequestList>
MeasuredByClient(const std::vector<RequestRecord>& requests)
{
    return GroupedBy(MeasuredRequests(requests), &RequestRecord::client);
}

Window
ArrivalWindow(const std::vector<RequestRecord>& requests)
{
    Window window{Duration::max(), Duration::min()};
    for (const auto& request : requests)
    {
        if (!request.warmup)
        {
            window = {std::min(window.start, request.start), std::max(window.end, request.start)};
        }
    }
    return window.start > window.end ? Window{} : window;
}

double
MeanLatencyMs(std::span<const RequestRecord* const> requests)
{
    double sum = 0;
    for (const auto* request : requests)
    {
        sum += Succeeded(request) ? LatencyMs(request) : 0;
    }
    return sum > 0 ? sum / static_cast<double>(std::ranges::count_if(requests, Succeeded)) : 0;
}

bool
HasSettled(const RequestList& requests)
{
    // The overall mean is then within 5 % of the later one, which is the precision of a run's mean.
    constexpr double ALIKE = 0.1;
    const double earlier = MeanLatencyMs(std::span(requests).first(requests.size() / 2));
    const double later = MeanLatencyMs(std::span(requests).last(requests.size() / 2));
    return std::abs(later - earlier) <= ALIKE * later;
}

std::optional<Duration>
DatabaseFullAt(const std::vector<RequestRecord>& requests)
{
    const Symbol noSpace = ERROR_NO_SPACE;
    std::optional<Duration> first;
    for (const auto& request : requests)
    {
        if (request.outcome == noSpace)
        {
            first = std::min(first.value_or(request.end), request.end);
        }
    }
    return first;
}

Duration
UnloadedLatency(const std::vector<RequestRecord>& requests)
{
    std::map<Symbol, Duration> shortest;
    for (const auto& request : requests)
    {
        if (Succeeded(&request))
        {
            auto& own = shortest.try_emplace(request.client, Duration::max()).first->second;
            own = std::min(own, request.end - request.start);
        }
    }
    Duration longest{0};
    for (const auto& [client, latency] : shortest)
    {
        longest = std::max(longest, latency);
    }
    return longest;
}

} // namespace etcdlab
