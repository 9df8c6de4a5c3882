// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/finding-words.h"

#include "analysis/output/text.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/report/run/run-clock.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/results/phases.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/study/compare/figures.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

std::string
GroupedCount(std::uint64_t count, const std::string& noun)
{
    return output::Grouped(SpokenCount(count, noun));
}

/// "for 1.6 s", "twice, for 6.4 s in total (longest 5 s)" or "from 10 s on"
std::string
DurationPhrase(const RunFinding& finding, Duration zero)
{
    auto ended = finding.times;
    ended.resize(ended.size() - (finding.downAtEnd ? 1 : 0));
    const auto total =
        (finding.subjects.size() > 1 ? "up to " : "") + SpokenTime(TotalLength(ended));
    const auto times = ended.size() == 2 ? "twice" : SpokenCount(ended.size(), "time");
    const auto before = ended.empty()       ? ""
                        : ended.size() == 1 ? "for " + total
                                            : fmt::format("{}, for {} in total (longest {})",
                                                          times,
                                                          total,
                                                          SpokenTime(LongestLength(ended)));
    const auto last =
        fmt::format("from {} on", output::SecondsText(finding.times.back().start - zero, 1));
    return output::Join(std::vector{before, finding.downAtEnd ? last : ""}, ", and again ");
}

/// "the API server a1", "the kubelets in a and b"
std::string
SubjectsPhrase(const RunFinding& finding)
{
    const auto& subjects = finding.subjects;
    if (finding.isOfKubelets)
    {
        return subjects == std::vector<std::string>{UNPLACED_KUBELETS}
                   ? "the kubelets"
                   : "the kubelets in " + SpokenList(subjects);
    }
    return (subjects.size() > 1 ? "the API servers " : "the API server ") + SpokenList(subjects);
}

std::string
ReleasesClause(const KubernetesSummary& cluster)
{
    std::vector<std::string> failed;
    for (const auto& release : cluster.releases)
    {
        if (!release.error.empty())
        {
            failed.push_back(release.release);
        }
    }
    const auto count = cluster.releases.size();
    const auto running = cluster.pods.find("running");
    const auto of = count > 1                       ? " of " + SpokenCount(count, "release")
                    : running != cluster.pods.end() ? " with " + SpokenCount(running->second, "pod")
                                                    : "";
    return study::ReleasesNoun(cluster) + (!failed.empty() ? " of " + SpokenList(failed) + " failed"
                                           : cluster.wall
                                               ? of + " took " + SpokenTime(*cluster.wall)
                                               : " did not finish");
}

std::string
ExpiredLeasesClause(const std::vector<ExpiredLease>& leases)
{
    std::uint64_t keys = 0;
    for (const auto& lease : leases)
    {
        keys += lease.keys;
    }
    return fmt::format("{} expired, which deleted {}",
                       SpokenCount(leases.size(), "etcd lease"),
                       SpokenCount(keys, "key"));
}

std::string
FailedClause(const Summary& run,
             const std::vector<RequestRecord>& requests,
             const std::string& noun)
{
    std::vector<Duration> latencies;
    for (const auto& request : requests)
    {
        if (!request.warmup && request.outcome != "ok")
        {
            latencies.push_back(request.end - request.start);
        }
    }
    const auto waits = MakeStatistics(std::move(latencies));
    const bool alike =
        waits.count > 1 && waits.min > 0 && SpokenMs(waits.min) == SpokenMs(waits.max);
    return fmt::format("{} of {} failed{}",
                       output::Grouped(std::to_string(run.failed)),
                       GroupedCount(run.ok + run.failed, noun),
                       alike ? ", each after " + SpokenMs(waits.max) : "");
}

/// With faults or a full database, a run's own throughput and utilization do not show its bottleneck.
std::string
OverloadClause(const Summary& run, const std::string& noun)
{
    const auto& facts = run.facts;
    const auto rate = output::Grouped(ThreeDigits(facts.offeredPerSecond.value_or(0)));
    const auto offered = fmt::format("{} {}s per second", rate, noun);
    const bool hadFaults = !facts.faults.empty();
    if (!hadFaults && std::ranges::count(facts.warnings, "full-database", &Warning::code) == 0)
    {
        if (!run.watchDelay.empty()) // The backlog may consist of their events alone.
        {
            return fmt::format("the cluster cannot keep up with {} and their watch events, and "
                               "the bottleneck is {}",
                               offered,
                               BottleneckTextOf(facts));
        }
        const auto completed = output::Grouped(ThreeDigits(run.throughputPerSecond));
        return fmt::format("the cluster {} {}, and the bottleneck is {}",
                           completed == rate ? "slowly falls behind with"
                                             : "completed " + completed + " of",
                           offered,
                           BottleneckTextOf(facts));
    }
    if (!facts.hadControlRun)
    {
        return fmt::format("the cluster did not keep up with {}, even before {}",
                           offered,
                           hadFaults ? "the first fault" : "its database was full");
    }
    return fmt::format(
        "the cluster cannot keep up with {} even without {}, and the bottleneck is {}",
        offered,
        hadFaults ? "faults" : "a database quota",
        BottleneckTextOf(facts));
}

} // namespace

std::string
FindingClause(const RunFinding& finding,
              const Summary& run,
              const std::vector<RequestRecord>& requests)
{
    const auto& facts = run.facts;
    const auto noun = study::SubjectOf(requests).Noun();
    const auto when =
        finding.times.empty() ? "" : DurationPhrase(finding, ClockZero(facts, requests));
    const auto subjects = SubjectsPhrase(finding);
    const auto* were = finding.isOfKubelets || finding.subjects.size() > 1 ? "were" : "was";
    switch (finding.kind)
    {
    case FindingKind::LOST_WRITES:
        return GroupedCount(facts.outcomes->lost, "acknowledged write") +
               (facts.outcomes->lost == 1 ? " was lost" : " were lost");
    case FindingKind::TWO_CLUSTERS:
        return "two separate clusters could commit writes " + when;
    case FindingKind::NO_QUORUM:
        return "the cluster had no quorum " + when;
    case FindingKind::OVERLOAD:
        return "overloaded: " + OverloadClause(run, noun);
    case FindingKind::NOTHING_SUCCEEDED:
        return run.failed == 0   ? "no request was sent"
               : run.failed == 1 ? "the only " + noun + " failed"
                                 : "all " + GroupedCount(run.failed, noun) + " failed";
    case FindingKind::NO_COMMIT:
        return "the cluster could not commit writes " + when;
    case FindingKind::NO_SPACE:
        return "etcd's NOSPACE alarm rejected writes " + when;
    case FindingKind::NO_API_SERVER:
        return "no API server was running " + when;
    case FindingKind::CUT_OFF:
        return fmt::format("{} {} cut off from the leader {}", subjects, were, when);
    case FindingKind::PARTLY_CUT_OFF:
        return fmt::format("{} {} partly cut off from the leader {}", subjects, were, when);
    case FindingKind::DISRUPTION:
        return DisruptionClause(run);
    case FindingKind::API_OUTAGE:
        return ApiOutageClause(run);
    case FindingKind::LOST_LEASE:
        return LostLeaseClause(run, finding.subjects.front());
    case FindingKind::REFUSED:
        return fmt::format(
            "etcd refused {} of {}", finding.operation, SpokenList(finding.subjects));
    case FindingKind::RELEASES:
        return ReleasesClause(*run.kubernetes);
    case FindingKind::NOT_READY:
        return NotReadyClause(run);
    case FindingKind::EVICTIONS:
        return EvictionsClause(run);
    case FindingKind::BAD_SECONDS:
        if (HarmToClients(facts).lastingShare >
            0) // The number of requests would depend on the run's length.
        {
            return BadSecondsText(facts) + ", because requests fail or take over " +
                   SpokenTime(facts.clients->deadline);
        }
        return fmt::format("{} did not succeed within {} ({})",
                           GroupedCount(facts.clients->bad, "request"),
                           SpokenTime(facts.clients->deadline),
                           BadSecondsText(facts));
    case FindingKind::TIGHT_DEADLINE:
        if (facts.withoutFaults)
        {
            return "even without faults, " + ThreeDigits(100 * facts.withoutFaults->bad) +
                   " % of the load is bad";
        }
        return fmt::format(
            "even before any fault, {} did not succeed within the scenario's `deadline`",
            GroupedCount(facts.clients->badWhileHealthy, "request"));
    case FindingKind::API_SERVER_DOWN:
        return fmt::format("{} {} down {}", subjects, were, when);
    case FindingKind::EXPIRED_LEASES:
        return ExpiredLeasesClause(facts.expiredLeases);
    case FindingKind::FAILED:
        return FailedClause(run, requests, noun);
    case FindingKind::ELECTIONS:
        return "the cluster had " + SpokenCount(facts.outcomes->leaderChanges, "leader change");
    case FindingKind::NO_OUTAGE:
        // Timelines do not show a cluster that is too slow to be of use.
        return facts.clients && !facts.timelines->isInferred &&
                       facts.clients->bad > facts.clients->badWhileHealthy
                   ? "the leader kept its quorum"
                   : "there was no outage";
    case FindingKind::NO_TOLERANCE:
        return "the cluster tolerates no further failure";
    }
    return "";
}

std::string
FindingSentence(const RunFinding& finding,
                const Summary& run,
                const std::vector<RequestRecord>& requests)
{
    const auto clause = FindingClause(finding, run, requests) + ".";
    // The names of programs keep their spelling.
    return clause.starts_with("etcd") || clause.starts_with("kube-") ? clause : Capitalized(clause);
}

std::string
BadSecondsText(const RunFacts& facts)
{
    const auto harm = HarmToClients(facts);
    if (harm.lastingShare > 0)
    {
        return fmt::format("{} % of the load is bad from {} on",
                           TrimmedNumber(100 * harm.lastingShare, harm.lastingShare < 0.1 ? 1 : 0),
                           output::SecondsText(harm.since - ClockZero(facts, {}), 0));
    }
    const auto seconds = output::Grouped(ThreeDigits(ToSeconds(facts.clients.value().badTime)));
    return seconds + (seconds == "1" ? " bad second" : " bad seconds");
}

} // namespace etcdlab::report
