// SPDX-License-Identifier: GPL-2.0-only
// A member counts each time that it learns of a leader, after having had another one or none
// (etcdserver/raft.go). So the members' counters differ for two reasons. A counter restarts with its
// process, which makes it too low. And a member that loses the leader and finds it again counts that
// too, which makes it too high. The cluster's count is therefore the lowest among the members that
// have counted longest. If the metrics do not show which those are, it is the count that a majority
// reaches. What a member counts beyond that happened to it alone.
#include "analysis/real/import/leader-changes.h"

#include "analysis/real/import/identify-members.h"

#include <algorithm>
#include <functional>

namespace etcdlab::real
{

namespace
{

// These three are our own conventions.

/// The share of the longest period that a counter must cover to be compared with the others.
constexpr double MIN_COVERED_SHARE = 0.8;
/// Seconds between the starts of two processes that are too few for an election and a restart.
constexpr double MAX_START_GAP_S = 2;
/// The ratio of two counts that a rolling restart of five members does not reach.
constexpr double FAR_MORE_RATIO = 5;

struct LeaderCounter
{
    std::string member;
    double changes = 0;
    double seconds = 0; //!< That it covers.
    /// The Unix time at which its process started, or 0 if that was before the first of two scrapes.
    /// Unset if the metrics do not show it.
    std::optional<double> start = {};
};

std::vector<LeaderCounter>
LeaderCountersOf(const std::vector<ClusterEvidence::Member>& members)
{
    const std::string metric = "etcd_server_leader_changes_seen_total";
    const std::string started = "process_start_time_seconds";
    std::vector<LeaderCounter> counters;
    for (const auto& member : members)
    {
        if (!member.now.Has(metric))
        {
            continue;
        }
        LeaderCounter counter{LabelOf(member), member.during.Sum(metric), member.seconds};
        const bool isFromZero = counter.changes == member.now.Sum(metric);
        if (isFromZero && counter.changes > 0)
        {
            --counter.changes; // The first leader that a process sees is not a change.
        }
        if (member.now.Has(started))
        {
            counter.start = isFromZero ? member.now.Sum(started) : 0;
        }
        counters.push_back(counter);
    }
    return counters;
}

bool
IsFarMore(double changes, double others)
{
    return changes >= FAR_MORE_RATIO * (others + 1);
}

/// @param counters at least one, which all cover about the same period
double
ChangesOfCluster(std::vector<LeaderCounter> counters)
{
    std::ranges::sort(counters, std::greater(), &LeaderCounter::changes);
    if (!std::ranges::all_of(counters, [](const auto& each) { return each.start.has_value(); }))
    {
        return counters[counters.size() / 2].changes;
    }
    // A member with a problem of its own may happen to be the one that started first.
    if (counters.size() > 1 && IsFarMore(counters[0].changes, counters[1].changes))
    {
        counters.erase(counters.begin());
    }
    const double first = std::ranges::min(counters, {}, &LeaderCounter::start).start.value_or(0);
    std::erase_if(counters,
                  [first](const auto& each) { return each.start > first + MAX_START_GAP_S; });
    return counters.back().changes;
}

} // namespace

bool
CountedLeaderChanges::HasOwnProblem() const
{
    return std::ranges::any_of(surpluses, &Surplus::isOwnProblem);
}

CountedLeaderChanges
CountLeaderChanges(const std::vector<ClusterEvidence::Member>& members)
{
    const auto counters = LeaderCountersOf(members);
    if (counters.empty())
    {
        return {};
    }
    const double seconds = std::ranges::max(counters, {}, &LeaderCounter::seconds).seconds;
    auto longest = counters;
    std::erase_if(longest, [seconds](const auto& each) {
        return each.seconds < MIN_COVERED_SHARE * seconds;
    });
    const double changes = ChangesOfCluster(longest);

    CountedLeaderChanges counted{changes, seconds};
    const auto reachesCount = [changes](const auto& each) { return each.changes >= changes; };
    if (counters.size() > 1 && longest.size() == 1 &&
        std::ranges::count_if(counters, reachesCount) == 1)
    {
        counted.unconfirmed = longest.front().member;
    }
    for (const auto& counter : counters)
    {
        if (counter.changes > changes)
        {
            counted.surpluses.push_back(
                {counter.member, counter.changes - changes, IsFarMore(counter.changes, changes)});
        }
    }
    return counted;
}

} // namespace etcdlab::real
