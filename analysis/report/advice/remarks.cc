// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/remarks.h"

#include "analysis/output/text.h"
#include "analysis/report/advice/verdicts.h"
#include "analysis/report/warning-words.h"
#include "analysis/study/metrics/metric-table.h"
#include "model/base/precondition.h"
#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <cmath>
#include <span>

namespace etcdlab::report
{

namespace
{

/// Latencies that differ by this factor have no mean that says anything.
constexpr double FAR_APART = 2;

bool
IsFaster(const study::LeaderFigures& a, const study::LeaderFigures& b)
{
    return a.mean < b.mean;
}

/// "3.0 ms with the leader at dc1 or dc2 (2 of 3"
std::string
LatencyWhileLeading(const std::vector<study::LeaderFigures>& leaders, double elections)
{
    const auto [fastest, slowest] = std::minmax_element(leaders.begin(), leaders.end(), IsFaster);
    const auto least = FixedNumber(fastest->mean, 1);
    const auto most = FixedNumber(slowest->mean, 1);
    double won = 0;
    for (const auto& leader : leaders)
    {
        won += leader.weight;
    }
    return fmt::format("{} ms with the leader at {} ({} of {}",
                       output::SpanText(least, most),
                       output::Join(leaders, " or ", &study::LeaderFigures::leader),
                       FixedNumber(won, 0),
                       FixedNumber(elections, 0));
}

/// An example, as in test/system/program-advise-test.cc: a region on the same continent.
constexpr Duration WITNESS_AWAY = std::chrono::milliseconds(40);

std::string
TableWithWitness(const RttMatrix& matrix, Duration away)
{
    std::string witness = "witness";
    while (matrix.SiteCalled(witness) < matrix.sites.size())
    {
        witness += "-2";
    }
    auto table = matrix;
    table.sites.push_back(witness);
    for (auto& row : table.rtt)
    {
        row.push_back(away);
    }
    table.rtt.push_back({away, away, SAME_SITE_RTT});
    return RttTableText(table);
}

/// Which members API servers are taken to use, and how to say the other. Nothing for a plan, whose
/// scenario says it.
std::string
ApiServersText(const std::vector<study::Choice>& choices, const study::AdviceQuestion& question)
{
    const auto& best = choices.front();
    if (question.sites == 0 || best.endpoints == "proxy")
    {
        return "";
    }
    if (std::ranges::any_of(choices, [&best](const auto& each) {
            return each.failure.empty() && each.endpoints != best.endpoints;
        }))
    {
        return fmt::format("API servers: a variant is stacked if most of its members share a site "
                           "with one, and otherwise has external etcd. The best variant is {}. To "
                           "rank only one kind, pass --topology.\n",
                           best.endpoints == "local" ? "stacked" : "external");
    }
    return best.endpoints == "local"
               ? "API servers: each uses its co-located member, as in kubeadm, k3s and rke2. For "
                 "external etcd, where each uses all members, pass --topology external.\n"
               : "API servers: each uses all members, as with external etcd. For stacked nodes "
                 "(kubeadm, k3s, rke2), where each uses its own member, pass --topology stacked.\n";
}

/// @param heartbeat that of the cluster at two sites
std::string
ThirdSiteText(Duration heartbeat)
{
    return "A third site fixes that. It needs one member and no API server, and its RTT can be up "
           "to " +
           output::MsText(heartbeat, 0) +
           " with the same heartbeat interval and election timeout. While the other two sites are "
           "up and one of them has the leader, no write waits for it.";
}

/// "writes continue when any one site is lost", or when which one is and when not.
std::string
Survival(const study::Choice& choice, const std::string& unit)
{
    if (choice.Fatal() == 0)
    {
        return "writes continue when any one " + unit + " is lost";
    }
    return output::Join(choice.losses, "; ", [&](const auto& loss) {
        return !loss.takes.empty() ? fmt::format("writes stop if {} is lost, because it has {}",
                                                 loss.site,
                                                 loss.takes)
                                   : "";
    });
}

/// Whether too few members are left without one of the sites.
bool
CanLoseQuorum(const study::Choice& choice)
{
    return std::any_of(choice.losses.begin(), choice.losses.end(), [](const auto& loss) {
        return loss.takesQuorum;
    });
}

/// How to write again if the majority never comes back.
std::string
NewClusterRecovery(const study::Choice& best)
{
    std::string text;
    for (const auto& loss : best.losses)
    {
        text += loss.takesQuorum ? RecoveryAdvice(best, loss) + "\n" : "";
    }
    return text.empty() ? "" : text + "Try it: etcdlab run two-sites\n";
}

/// What would survive the loss of any site, if too few members are left without one of them.
std::string
RecoverySteps(const study::Choice& best, const study::AdviceQuestion& question)
{
    if (!CanLoseQuorum(best) || question.sites == 0)
    {
        return "";
    }
    if (question.sites > 2)
    {
        return "Three members at three sites survive the loss of any one.\n";
    }
    return fmt::format("With {}, no placement survives the loss of every site: losing one of "
                       "them leaves too few members for a quorum.\n{}\n",
                       question.sites == 1 ? "one site" : "two sites",
                       ThirdSiteText(best.timers.heartbeat));
}

std::string
Ties(const std::vector<study::Choice>& choices)
{
    std::vector<std::string> ties;
    std::vector<std::string> unresolved;
    const auto& best = choices.front();
    for (const auto& other : std::span(choices).subspan(1))
    {
        if (study::IsAsGood(other, best))
        {
            ties.push_back(other.name);
        }
        else if (other.failure.empty() && other.Fatal() == best.Fatal() &&
                 !study::ContrastWithBest(other, best).IsClear())
        {
            unresolved.push_back(other.name);
        }
    }
    const auto within = FixedNumber(100 * best.metric.least.share, 0);
    return (ties.empty() ? ""
                         : fmt::format("Equally good, within {} %: {}.\n",
                                       within,
                                       output::Join(ties, " | "))) +
           (unresolved.empty()
                ? ""
                : fmt::format("Not clearly slower: {}.\n", output::Join(unresolved, " | ")));
}

std::string
FreeText(const study::Choice& best)
{
    if (best.freeOfCharge.empty())
    {
        return "";
    }
    const bool both = best.freeOfCharge.size() > 1;
    const bool disks = both || best.freeOfCharge.front() == "disks";
    return fmt::format("{} To change that, pass{}{}.\n",
                       IdealPartsSentence(best.freeOfCharge),
                       disks ? " --set member.disk=ssd" : "",
                       both || !disks ? " --set member.cpu=server" : "");
}

std::string
LeaderText(const study::Choice& best)
{
    const auto& fastest = best.FastestLeader();
    const auto& slowest = best.SlowestLeader();
    const double gain = study::GainOfMoving(best);
    return gain == 0
               ? ""
               : fmt::format("Leader: etcd can elect any member, and a restart can change it. "
                             "Latency is {} with the "
                             "leader at {} and {} at {}, so etcdctl move-leader saves up to {}.\n",
                             output::LatencyText(fastest.mean),
                             fastest.leader,
                             output::LatencyText(slowest.mean),
                             slowest.leader,
                             output::LatencyText(gain));
}

std::string
TimersText(const study::Choice& best, bool details)
{
    const auto& timers = best.timers;
    std::string text = fmt::format("Timeouts: --heartbeat-interval {} --election-timeout {}",
                                   TrimmedNumber(Milliseconds(timers.heartbeat), 0),
                                   TrimmedNumber(Milliseconds(timers.election), 0));
    text += (AreDefaults(timers) ? " (etcd's defaults) suit " : " suit ") +
            LongestPathText(timers) +
            (!details ? ".\n"
                      : ". etcd's tuning guide recommends one RTT for the heartbeat interval and "
                        "ten for the "
                        "election timeout, where that is more than the defaults.\n");
    if (const auto limits = LimitsPassedBy(best); !limits.empty())
    {
        text += "A published limit is exceeded: " + limits.front().says + "\n";
    }
    return text;
}

} // namespace

std::string
LatencyByLeader(const study::Choice& best)
{
    auto sorted = best.leaders;
    std::stable_sort(sorted.begin(), sorted.end(), IsFaster);
    const auto last =
        std::adjacent_find(sorted.begin(), sorted.end(), [](const auto& a, const auto& b) {
            return b.mean > FAR_APART * a.mean;
        });
    if (last == sorted.end())
    {
        return output::LatencyText(best.Mean());
    }
    auto fast = best.leaders;
    const auto slow = std::stable_partition(
        fast.begin(), fast.end(), [&](const auto& leader) { return !IsFaster(*last, leader); });
    const std::vector<study::LeaderFigures> others(slow, fast.end());
    fast.erase(slow, fast.end());
    return fmt::format("{} elections) or {})",
                       LatencyWhileLeading(fast, best.Voters()),
                       LatencyWhileLeading(others, best.Voters()));
}

std::string
LatencyAfter(const study::LossFigures& loss, const std::string& operation)
{
    auto sorted = loss.leaders;
    std::stable_sort(sorted.begin(), sorted.end(), IsFaster);
    if (sorted.empty() ||
        sorted.back().mean <=
            (1 + study::MetricNamed("write_mean_ms").least.share) * sorted.front().mean)
    {
        const auto mean = loss.Mean(operation);
        return mean ? FixedNumber(*mean, 2) : "-";
    }
    return fmt::format("{} with leader {}, {}{} with {}",
                       FixedNumber(sorted.front().mean, 2),
                       sorted.front().leader,
                       sorted.size() > 2 ? "up to " : "",
                       FixedNumber(sorted.back().mean, 2),
                       sorted.back().leader);
}

nlohmann::ordered_json
ThirdSiteJson(const RttMatrix& matrix, std::size_t members)
{
    Precondition(matrix.sites.size() == 2, "there are two sites");
    const auto within = study::GuideHeartbeat(matrix.rtt[0][1]);
    const auto away = std::max(WITNESS_AWAY, matrix.rtt[0][1]);
    std::vector<std::string> masters;
    for (const auto& site : matrix.sites)
    {
        masters.insert(
            masters.end(), std::max<std::size_t>(1, QuorumRule().Tolerated(members)), site);
    }
    return {{"table", TableWithWitness(matrix, away)},
            {"api_servers", masters},
            {"within_ms", Milliseconds(within)},
            {"assumed_ms", Milliseconds(away)},
            {"says", ThirdSiteText(within)}};
}

std::string
AdviceAnswer(const study::Choice& best, const study::AdviceQuestion& question)
{
    return fmt::format("{}{}: mean {} latency is {}, and {}.",
                       question.with.empty() ? "The best variant is "
                                             : "With " + question.with + ", the best variant is ",
                       best.name,
                       study::NounOfOperation(question.operation),
                       LatencyByLeader(best),
                       Survival(best, question.unit));
}

std::string
AdviceRemarks(const std::vector<study::Choice>& choices,
              const study::AdviceQuestion& question,
              bool details)
{
    Precondition(!choices.empty() && choices.front().failure.empty(), "there is a best variant");
    const auto& best = choices.front();
    const auto kubernetes = KubernetesRemark(best, question.unit);
    return RecoverySteps(best, question) + (details ? NewClusterRecovery(best) : "") +
           (kubernetes.empty() ? "" : kubernetes + "\n") + Ties(choices) +
           ApiServersText(choices, question) + FreeText(best) + (details ? LeaderText(best) : "") +
           TimersText(best, details);
}

} // namespace etcdlab::report
