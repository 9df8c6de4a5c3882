// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/check/judgement.h"

#include <algorithm>

namespace etcdlab::check
{

Judgement
Judge(const History& history,
      const std::vector<MemberStore>& stores,
      const std::vector<WatchLog>& watches,
      const DurabilityOptions& options)
{
    Judgement judgement;
    // An unknown write could explain any response.
    const auto order =
        options.everyWriteRecorded ? CheckLinearizability(history) : LinearizabilityResult();
    if (order.verdict == Verdict::VIOLATION)
    {
        judgement.violations.push_back({"linearizability", Describe(order.violation)});
    }
    judgement.undecided = order.unknown;
    judgement.durability = CheckDurability(history, stores, options);
    for (const auto& violation : judgement.durability.violations)
    {
        judgement.violations.push_back({"durability", violation});
    }
    const auto* furthest = Furthest(stores);
    for (const auto& watch : watches)
    {
        const auto truth = furthest == nullptr ? MemberStore{} : *furthest;
        for (const auto& violation : CheckWatch(watch, truth.changes, truth.compacted))
        {
            judgement.violations.push_back({"watch", violation.watcher + ": " + violation.what});
        }
    }
    return judgement;
}

} // namespace etcdlab::check
