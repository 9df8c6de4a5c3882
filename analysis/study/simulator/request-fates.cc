// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/simulator/request-fates.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// About one for each pixel of a time line.
constexpr std::size_t MOST_OUTSIDE_WINDOW = 1000;

/// Which requests are told. See RequestFates.
std::vector<bool>
ToldRequests(const std::vector<const RequestRecord*>& all, const Window& window)
{
    std::vector<bool> told(all.size(), true);
    std::vector<std::size_t> outside;
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        if (all[i]->start > window.end || all[i]->end < window.start)
        {
            outside.push_back(i);
        }
    }
    if (outside.size() <= MOST_OUTSIDE_WINDOW)
    {
        return told;
    }
    const auto took = [&all](std::size_t i) { return all[i]->end - all[i]->start; };
    const auto stretch = 2 * outside.size() / MOST_OUTSIDE_WINDOW + 1;
    for (std::size_t first = 0; first < outside.size(); first += stretch)
    {
        auto slowest = outside[first];
        auto other = outside[first];
        for (auto at = first; at < std::min(first + stretch, outside.size()); ++at)
        {
            const auto i = outside[at];
            told[i] = false;
            slowest = took(i) >= took(slowest) ? i : slowest;
            other = all[i]->outcome != "ok" ? i : other;
        }
        told[slowest] = true;
        told[other] = true;
    }
    return told;
}

} // namespace

RequestFates::RequestFates(const RunLog& log, const std::vector<RequestRecord>& ended)
    : m_limited(log.limit.has_value())
{
    Choose(log, ended);
    FollowCalls(log);
    FindEntries(log);
}

void
RequestFates::Choose(const RunLog& log, const std::vector<RequestRecord>& ended)
{
    std::vector<const RequestRecord*> all;
    for (const auto& record : ended)
    {
        all.push_back(&record);
    }
    auto waiting = log.waiting;
    for (auto& record : waiting)
    {
        record.end = log.course.until;
        record.outcome = OUTCOME_WAITS;
        all.push_back(&record);
    }
    std::inplace_merge(all.begin(),
                       all.begin() + std::ssize(ended),
                       all.end(),
                       [](auto* a, auto* b) { return a->start < b->start; });
    const auto told = ToldRequests(all, log.course.window);
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        if (told[i])
        {
            m_byCall[all[i]->call].push_back(m_fates.size());
            m_fates.push_back({*all[i]});
            m_fates.back().record.number = i + 1;
        }
    }
}

RequestFate*
RequestFates::Find(const Message* body, Duration sent)
{
    const auto known = m_byCall.find(body);
    if (body == nullptr || known == m_byCall.end())
    {
        return nullptr;
    }
    // A call's memory may be reused after it. So the last request with this address counts.
    const auto& places = known->second;
    const auto after = std::partition_point(places.begin(), places.end(), [&](auto place) {
        return m_fates[place].record.start <= sent;
    });
    if (after == places.begin())
    {
        return nullptr;
    }
    // If that one had ended, the call may be of a request that is not told.
    auto& fate = m_fates[*(after - 1)];
    return !m_limited || sent < fate.record.end || sent == fate.record.start ? &fate : nullptr;
}

void
RequestFates::FollowCalls(const RunLog& log)
{
    for (const auto& call : log.calls)
    {
        if (auto* fate = call.taken ? Find(call.body, call.sent) : nullptr)
        {
            fate->taken.push_back(call);
        }
    }
}

void
RequestFates::FindEntries(const RunLog& log)
{
    std::unordered_map<std::uint64_t, RequestFate*> byId;
    for (auto& fate : m_fates)
    {
        for (const auto& call : fate.taken)
        {
            byId[call.id] = &fate;
        }
    }
    for (const auto& [id, index] : log.entries)
    {
        if (const auto found = byId.find(id); found != byId.end())
        {
            found->second->entry = index;
        }
    }
}

std::vector<RequestFate>
RequestFates::Take()
{
    m_byCall.clear();
    return std::exchange(m_fates, {});
}

} // namespace etcdlab
