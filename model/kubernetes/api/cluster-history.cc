// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api/cluster-history.h"

#include <algorithm>

namespace etcdlab::kube
{

std::vector<LostLock>
GapsBetween(const std::vector<LeaseTerm>& terms, Duration now)
{
    std::vector<LostLock> gaps;
    for (auto term = terms.begin(); term != terms.end(); ++term)
    {
        const auto& end = term->end;
        if (!end)
        {
            continue;
        }
        LostLock gap{term->component, *end, now, false, term->node, "", term->renewalFailed};
        const auto next = std::find_if(std::next(term), terms.end(), [&term](const auto& later) {
            return later.component == term->component;
        });
        if (next != terms.end() && (next->working || next->end))
        {
            gap.end = std::max(*end, next->working.value_or(next->end.value_or(now)));
            gap.regained = true;
            gap.successor = next->node;
        }
        gaps.push_back(std::move(gap));
    }
    std::stable_sort(
        gaps.begin(), gaps.end(), [](const auto& a, const auto& b) { return a.start < b.start; });
    return gaps;
}

} // namespace etcdlab::kube
