// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/leader-remarks.h"

#include "analysis/results/text.h"
#include "analysis/study/advise/verdicts.h"

#include <algorithm>
#include <vector>

namespace etcdlab
{

namespace
{

/// Latencies that differ by this factor have no mean that says anything.
constexpr double FAR_APART = 2;

bool
IsFaster(const LeaderFigures& a, const LeaderFigures& b)
{
    return a.Mean() < b.Mean();
}

/// "3.0 ms while dc1 or dc2 leads (2 of 3"
std::string
WhileTheyLead(const std::vector<LeaderFigures>& leaders, double elections)
{
    const auto [fastest, slowest] = std::minmax_element(leaders.begin(), leaders.end(), IsFaster);
    const auto least = FixedNumber(fastest->Mean(), 1);
    const auto most = FixedNumber(slowest->Mean(), 1);
    std::string names;
    double won = 0;
    for (const auto& leader : leaders)
    {
        names += (names.empty() ? "" : " or ") + leader.leader;
        won += leader.weight;
    }
    return (least == most ? "" : least + " to ") + most + " ms while " + names + " leads (" +
           FixedNumber(won, 0) + " of " + FixedNumber(elections, 0);
}

} // namespace

std::string
LatencyByLeader(const Choice& best)
{
    auto sorted = best.leaders;
    std::stable_sort(sorted.begin(), sorted.end(), IsFaster);
    const auto last =
        std::adjacent_find(sorted.begin(), sorted.end(), [](const auto& a, const auto& b) {
            return b.Mean() > FAR_APART * a.Mean();
        });
    if (last == sorted.end())
    {
        return FixedNumber(best.Mean(), 1) + " ms";
    }
    auto fast = best.leaders;
    const auto slow = std::stable_partition(
        fast.begin(), fast.end(), [&](const auto& leader) { return !IsFaster(*last, leader); });
    const std::vector<LeaderFigures> others(slow, fast.end());
    fast.erase(slow, fast.end());
    return WhileTheyLead(fast, best.Voters()) + " elections), " +
           WhileTheyLead(others, best.Voters()) + ")";
}

std::string
LatencyAfter(const LossFigures& loss)
{
    auto sorted = loss.leaders;
    std::stable_sort(sorted.begin(), sorted.end(), IsFaster);
    if (sorted.empty() || sorted.back().Mean() <= (1 + AS_GOOD_WITHIN) * sorted.front().Mean())
    {
        return FixedNumber(loss.Mean(), 2);
    }
    return FixedNumber(sorted.front().Mean(), 2) + " if " + sorted.front().leader + " leads, " +
           (sorted.size() > 2 ? "up to " : "") + FixedNumber(sorted.back().Mean(), 2) + " if " +
           sorted.back().leader;
}

double
GainOfMoving(const Choice& choice)
{
    const double fastest = choice.FastestLeader().Mean();
    const double gain = choice.SlowestLeader().Mean() - fastest;
    return gain < 0.01 * fastest ? 0 : gain;
}

std::string
ApiServersText(const Choice& best, const AdviceQuestion& question)
{
    if (question.sites == 0 || best.endpoints == "proxy")
    {
        return "";
    }
    return best.endpoints == "local"
               ? "API servers: each uses the member beside it, as kubeadm, k3s and rke2 set them "
                 "up. With external etcd each uses all members: --topology external.\n"
               : "API servers: each uses all members, as with external etcd. On members' nodes "
                 "(kubeadm, k3s, rke2) each uses its own: --topology stacked.\n";
}

} // namespace etcdlab
