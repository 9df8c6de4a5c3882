// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/reach.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Random picks leave a gap of this many times their mean gap with a probability of e^-14, which is one
/// in a million. After a longer gap, the balancer has stopped making them.
constexpr int IMPLAUSIBLE_GAPS = 14;

/// @param first, last consecutive samples, at least one
void
AverageSamples(ReachHistory::iterator first, ReachHistory::iterator last)
{
    const Window observed{first->first, std::prev(last)->second.sampledAt.value()};
    std::optional<Window> affected;
    double lostSeconds = 0;
    Duration inGaps{0};
    int gaps = 0;
    for (auto each = first; each != last && each->first <= observed.end;)
    {
        const auto& [start, reach] = *each++;
        if (reach.share == 1)
        {
            continue;
        }
        const auto end = each == last ? observed.end : std::min(each->first, observed.end);
        lostSeconds += (1 - reach.share) * ToSeconds(end - start);
        if (affected && affected->end < start)
        {
            inGaps += start - affected->end;
            ++gaps;
        }
        affected = Window{affected ? affected->start : start, end};
    }
    if (!affected || gaps == 0)
    {
        return;
    }
    const auto longestGap = IMPLAUSIBLE_GAPS * inGaps / gaps;
    const bool hasStopped = observed.end - affected->end > longestGap;
    const Window partial{affected->start - observed.start > longestGap ? affected->start
                                                                       : observed.start,
                         hasStopped ? affected->end : observed.end};
    for (auto each = first; each != last; ++each)
    {
        if (each->first >= partial.start && !(hasStopped && each->first >= partial.end))
        {
            each->second.share = 1 - lostSeconds / ToSeconds(partial.Length());
        }
    }
}

} // namespace

Reach
Reach::MeanOf(const std::vector<Reach>& parts)
{
    Reach mean{.share = 0};
    for (const auto& part : parts)
    {
        mean.share += part.share;
        mean.reason =
            part.share < 1 || part.sampledAt ? std::max(mean.reason, part.reason) : mean.reason;
        mean.mayRecover = mean.mayRecover || part.mayRecover;
        mean.isStalled = mean.isStalled || part.isStalled;
        mean.sampledAt = std::max(mean.sampledAt, part.sampledAt);
    }
    mean.share /= static_cast<double>(parts.size());
    return mean;
}

ReachHistory
WithSamplesAveraged(ReachHistory history)
{
    const auto isSample = [](const auto& each) { return each.second.sampledAt.has_value(); };
    for (auto first = std::ranges::find_if(history, isSample); first != history.end();)
    {
        const auto last = std::find_if_not(first, history.end(), isSample);
        AverageSamples(first, last);
        first = std::find_if(last, history.end(), isSample);
    }
    return history;
}

} // namespace etcdlab
