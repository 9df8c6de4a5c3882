// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advice-remarks.h"

#include "analysis/results/mean-interval.h"
#include "analysis/results/text.h"
#include "analysis/study/advise/leader-remarks.h"
#include "analysis/study/advise/ready-to-type.h"
#include "analysis/study/advise/third-site.h"
#include "analysis/study/advise/verdicts.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

std::string
Ms(double value)
{
    return FixedNumber(value, 1) + " ms";
}

/// Whether pairs of runs show that one choice is slower than the other.
bool
ToldApart(const Choice& slower, const Choice& faster)
{
    auto differences = slower.Means();
    const auto means = faster.Means();
    for (std::size_t i = 0; i < differences.size(); ++i)
    {
        differences[i] -= means[i];
    }
    const auto interval = IntervalOfMean(differences, ADVICE_CONFIDENCE);
    return interval.mean > interval.halfWidth;
}

/// "writes go on when any one site is lost", or when which one is and when not.
std::string
Survival(const Choice& choice, const std::string& unit)
{
    if (choice.Fatal() == 0)
    {
        return "writes go on when any one " + unit + " is lost";
    }
    std::string text;
    for (const auto& loss : choice.losses)
    {
        if (!loss.takes.empty())
        {
            text += (text.empty() ? "" : "; ") + std::string("writes stop while ") + loss.site +
                    " is lost, which has " + loss.takes;
        }
    }
    return text;
}

/// Whether too few members are left without one of the sites.
bool
CanLoseMajority(const Choice& choice)
{
    return std::any_of(choice.losses.begin(), choice.losses.end(), [](const auto& loss) {
        return loss.takesQuorum;
    });
}

/// How to write again if the majority never comes back.
std::string
BeginningAnew(const Choice& best)
{
    std::string text;
    for (const auto& loss : best.losses)
    {
        text += loss.takesQuorum ? WayOutOf(best, loss) + "\n" : "";
    }
    return text.empty() ? "" : text + "Try it: etcdlab run two-sites\n";
}

/// What would survive the loss of any site, if too few members are left without one of them.
std::string
WayOut(const Choice& best, const AdviceQuestion& question)
{
    if (!CanLoseMajority(best) || question.sites == 0)
    {
        return "";
    }
    if (question.sites > 2)
    {
        return "Three members at three sites survive the loss of any one.\n";
    }
    return std::string("At ") + (question.sites == 1 ? "one site" : "two sites") +
           " no placement survives the loss of any: too few members are left without one of "
           "them.\n" +
           ThirdSiteText(best.timers.heartbeat) + "\n";
}

std::string
Ties(const std::vector<Choice>& choices, const AdviceQuestion& question)
{
    std::string ties;
    std::string unsure;
    const auto& best = choices.front();
    for (std::size_t i = 1; i < choices.size(); ++i)
    {
        const auto& other = choices[i];
        if (IsAsGood(other, best))
        {
            ties += (ties.empty() ? "" : " | ") + other.name;
        }
        else if (other.simulated && other.failure.empty() && other.Fatal() == best.Fatal() &&
                 !ToldApart(other, best))
        {
            unsure += (unsure.empty() ? "" : " | ") + other.name;
        }
    }
    const auto within = FixedNumber(100 * AS_GOOD_WITHIN, 0);
    const auto doubt = question.replications == 1
                           ? "With one run each, differences of latency may be chance.\n"
                           : "Slower, but with " + std::to_string(question.replications) +
                                 " runs that may be chance: " + unsure + ".\n";
    return (ties.empty() ? "" : "As good, within " + within + " %: " + ties + ".\n") +
           (unsure.empty() ? "" : doubt);
}

std::string
FreeText(const Choice& best)
{
    if (best.freeOfCharge.empty())
    {
        return "";
    }
    const bool both = best.freeOfCharge.size() > 1;
    const bool disks = both || best.freeOfCharge.front() == "disks";
    return std::string(both    ? "Disks and processors"
                       : disks ? "Disks"
                               : "Processors") +
           " take no time here. They do with" + (disks ? " --set member.disk=ssd" : "") +
           (both || !disks ? " --set member.cpu=server" : "") + ".\n";
}

std::string
LeaderText(const Choice& best)
{
    const auto& fastest = best.FastestLeader();
    const auto& slowest = best.SlowestLeader();
    const double gain = GainOfMoving(best);
    return gain == 0 ? ""
                     : "Leader: whoever etcd elects, anew at every restart. " + Ms(fastest.Mean()) +
                           " if it is at " + fastest.leader + ", " + Ms(slowest.Mean()) + " at " +
                           slowest.leader + ": etcdctl move-leader gains up to " + Ms(gain) + ".\n";
}

std::string
TimersText(const Choice& best)
{
    const auto& timers = best.timers;
    std::string text = "Timers: --heartbeat-interval " +
                       TrimmedNumber(Milliseconds(timers.heartbeat), 0) + " --election-timeout " +
                       TrimmedNumber(Milliseconds(timers.election), 0);
    text += (AreDefaults(timers) ? ", etcd's defaults, suit " : ", because of ") +
            LongestWayText(timers) + " (etcd's tuning guide: one round trip, and ten).\n";
    if (const auto limits = LimitsPassedBy(best); !limits.empty())
    {
        text += "Beyond a published limit: " + limits.front().says + "\n";
    }
    return text;
}

} // namespace

std::string
AdviceAnswer(const Choice& best, const AdviceQuestion& question)
{
    return (question.with.empty() ? "Best is " : "With " + question.with + ", best is ") +
           best.name + ": a " + question.operation + " takes " + LatencyByLeader(best) + ", and " +
           Survival(best, question.unit) + ".";
}

std::string
AdviceRemarks(const std::vector<Choice>& choices, const AdviceQuestion& question)
{
    const auto& best = choices.front();
    return WayOut(best, question) + BeginningAnew(best) + Ties(choices, question) +
           ApiServersText(best, question) + FreeText(best) + LeaderText(best) + TimersText(best);
}

std::string
AdviceToType(const Choice& best)
{
    const bool alone = best.timers.between.empty();
    return alone || !best.failure.empty()
               ? ""
               : ReadyToType(best.timers.heartbeat,
                             best.timers.election,
                             GainOfMoving(best) == 0 ? "" : best.FastestLeader().leader);
}

} // namespace etcdlab
