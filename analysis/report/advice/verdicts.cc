// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/verdicts.h"

#include "analysis/output/text.h"
#include "model/kubernetes/control-plane-config.h"

namespace etcdlab::report
{

namespace
{

/// The network RTT that Red Hat allows with a heartbeat interval of 100 ms (OpenShift 4.20 manual,
/// "Measuring network jitter between control plane nodes").
constexpr Duration OPENSHIFT_LIMIT = std::chrono::milliseconds(66);

std::string
TripInWords(Duration rtt)
{
    return output::MsText(rtt, 1);
}

/// The sites whose loss stops writes: "dc1 or dc2".
std::string
VitalSites(const study::Choice& choice)
{
    return output::Join(choice.losses, " or ", [](const study::LossFigures& loss) {
        return loss.takes.empty() ? "" : loss.site;
    });
}

std::string
WhySlower(const study::Choice& choice, const study::Choice& best)
{
    const auto& sites = choice.sites;
    const bool sameSites =
        std::equal(sites.begin(),
                   sites.end(),
                   best.sites.begin(),
                   best.sites.end(),
                   [](const auto& a, const auto& b) { return a.name == b.name; });
    const auto& slowest = choice.SlowestLeader();
    if (sameSites && slowest.weight > 1)
    {
        return fmt::format(
            "{} members in {} can become leader", FixedNumber(slowest.weight, 0), slowest.leader);
    }
    if (sameSites || sites.empty())
    {
        return output::LatencyText(choice.Mean() - best.Mean()) + " slower";
    }
    const auto far = std::max_element(sites.begin(), sites.end(), [](const auto& a, const auto& b) {
        return a.toNext < b.toNext;
    });
    return fmt::format(
        "{} is {} from the nearest other member", far->name, TripInWords(far->toNext));
}

} // namespace

std::string
ReasonOfRank(const study::Choice& choice, const study::Choice& best)
{
    const bool asGood = study::IsAsGood(choice, best);
    if (const auto vital = VitalSites(choice);
        !vital.empty() && (asGood || vital != VitalSites(best)))
    {
        return "cannot lose " + vital;
    }
    return choice.name == best.name ? "best" : asGood ? "equally good" : WhySlower(choice, best);
}

std::vector<PassedLimit>
LimitsPassedBy(const study::Choice& choice)
{
    std::vector<PassedLimit> limits;
    for (const auto& trip : choice.trips)
    {
        if (trip.rtt >= OPENSHIFT_LIMIT)
        {
            const auto shorter = std::find_if(limits.begin(), limits.end(), [&](const auto& each) {
                return each.trip.rtt < trip.rtt;
            });
            limits.insert(shorter,
                          {trip,
                           "Between OpenShift's control-plane nodes, Red Hat recommends an RTT "
                           "below 33 ms and allows less than " +
                               TripInWords(OPENSHIFT_LIMIT) +
                               " with the default heartbeat interval. Its limit of 100 ms applies "
                               "to etcd's peer RTT metric."});
        }
    }
    return limits;
}

bool
AreDefaults(const study::TimerFacts& timers)
{
    return timers.heartbeat == study::GuideHeartbeat({}) &&
           timers.election == 10 * timers.heartbeat;
}

std::string
LongestPathText(const study::TimerFacts& timers)
{
    return timers.between.empty()
               ? "a single member"
               : "an RTT of " + TripInWords(timers.longestRtt) + " between " + timers.between;
}

std::string
KubernetesRemark(const study::Choice& choice, const std::string& unit)
{
    const auto outageOf = [](const study::LossFigures& loss) {
        return loss.KubernetesOutage().value_or(0);
    };
    double longest = 0;
    for (const auto& loss : choice.losses)
    {
        longest = std::max(longest, outageOf(loss));
    }
    if (longest < ToSeconds(kube::LeaderElectionConfig().Timers().leaseDuration))
    {
        return "";
    }
    const auto isLong = [&](const study::LossFigures& loss) {
        constexpr double ALIKE = 0.85;
        return outageOf(loss) >= ALIKE * longest;
    };
    const auto lost = std::ranges::all_of(choice.losses, isLong)
                          ? "a " + unit
                          : output::Join(choice.losses, " or ", [&](const auto& loss) {
                                return isLong(loss) ? loss.site : "";
                            });
    return fmt::format(
        "Kubernetes works again about {} s after {} is lost. This assumes kubeadm's "
        "timers, and that standbys must take over from kube-controller-manager and "
        "kube-scheduler. Pods on lost workers are replaced after about 6 minutes at the "
        "earliest.",
        FixedNumber(longest, 0),
        lost);
}

std::string
RecoveryAdvice(const study::Choice& choice, const study::LossFigures& loss)
{
    const auto begin = "If " + loss.site + " is lost permanently, an operator ";
    if (!loss.takesQuorum)
    {
        return begin + "starts an API server elsewhere. No write is lost.";
    }
    const bool left = std::any_of(choice.sites.begin(), choice.sites.end(), [&](const auto& site) {
        return site.name != loss.site && !site.members.empty();
    });
    return left ? fmt::format("{}starts a new cluster from the surviving member with the highest "
                              "Raft index. Writes that only {} had are lost.",
                              begin,
                              loss.site)
                : begin + "restores a backup. All writes since the backup are lost.";
}

} // namespace etcdlab::report
