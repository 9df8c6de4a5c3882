// SPDX-License-Identifier: GPL-2.0-only
// Whether a real cluster's disks meet the guidance in etcd's FAQ.
#include "analysis/output/text.h"
#include "analysis/real/import/fsync-histogram.h"
#include "analysis/real/import/identify-members.h"
#include "analysis/report/import/import-report.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

constexpr double WAL_GUIDANCE = 0.010; // Seconds, at p99.
constexpr double BACKEND_GUIDANCE = 0.025;
constexpr double FEWEST_FSYNCS = 100; // For a p99.
constexpr double STALL_BUCKET = 1.024;

/// From the best to the worst.
enum class DiskGrade
{
    MEETS,
    UNSURE,
    FAILS
};

struct DiskFinding
{
    DiskGrade grade;
    std::string sentence;
};

std::string
BoundText(double seconds)
{
    return TrimmedNumber(seconds * 1000, 1);
}

void
AddHistogram(const real::ClusterEvidence::Member& member,
             bool isWal,
             std::vector<DiskFinding>& findings)
{
    auto histogram = member.during.Histogram(isWal ? real::WAL_FSYNCS : real::BACKEND_COMMITS);
    histogram.buckets = histogram.buckets.empty() ? histogram.cutOff : histogram.buckets;
    const double count = real::CountAbove(histogram, 0);
    const auto on = "On " + real::LabelOf(member) + ", ";
    if (count < FEWEST_FSYNCS)
    {
        if (isWal && member.now.Has(std::string(real::WAL_FSYNCS) + "_bucket"))
        {
            findings.push_back(
                {DiskGrade::UNSURE,
                 on + (histogram.buckets.empty() ? "the histogram is cut off."
                                                 : "there are too few fsyncs for a p99.")});
        }
        return;
    }
    const auto [lower, upper] = real::BucketAt(histogram, 0.99);
    const double limit = isWal ? WAL_GUIDANCE : BACKEND_GUIDANCE;
    const auto grade = upper <= limit   ? DiskGrade::MEETS
                       : lower >= limit ? DiskGrade::FAILS
                                        : DiskGrade::UNSURE;
    const double stalls = real::CountAbove(histogram, STALL_BUCKET);
    if (isWal || grade != DiskGrade::MEETS || findings.empty())
    {
        findings.push_back(
            {grade,
             fmt::format("{}{} p99 is {} ms{}.",
                         on,
                         isWal ? "WAL fsync" : "backend commit",
                         lower == 0 ? "below " + BoundText(upper)
                         : std::isinf(upper)
                             ? "above " + BoundText(lower)
                             : "between " + BoundText(lower) + " and " + BoundText(upper),
                         !isWal       ? ", and should be below 25 ms"
                         : stalls > 0 ? fmt::format(", and {} of {} fsyncs took more than 1.024 s",
                                                    output::Grouped(TrimmedNumber(stalls, 0)),
                                                    output::Grouped(TrimmedNumber(count, 0)))
                                      : "")});
    }
}

} // namespace

Headline
DiskVerdict(const real::ClusterEvidence& evidence, const real::Diagnosis& diagnosis)
{
    std::vector<DiskFinding> findings;
    bool stalls = !diagnosis.logged.slowFsyncs.empty();
    for (const auto& member : evidence.members)
    {
        AddHistogram(member, true, findings);
        AddHistogram(member, false, findings);
        stalls =
            stalls || real::CountAbove(member.during.Histogram(real::WAL_FSYNCS), STALL_BUCKET) > 0;
    }
    for (const auto& job : evidence.fio)
    {
        findings.push_back(
            {ToSeconds(job.P99()) < WAL_GUIDANCE ? DiskGrade::MEETS : DiskGrade::FAILS,
             fmt::format("The fio job in {} has a p99 of {}.", job.origin, SpokenTime(job.P99()))});
    }
    if (const auto& perf = evidence.perf; findings.empty() && perf)
    {
        return {fmt::format("`check perf` {} {} of the {} writes per second that it offered.",
                            perf->passed ? "reached" : "failed with only",
                            output::Grouped(TrimmedNumber(perf->throughput, 0)),
                            output::Grouped(TrimmedNumber(perf->limit, 0))),
                "Throughput also depends on the CPU and the network. To check the disk, add the "
                "lines of /metrics that contain wal_fsync."};
    }
    if (const auto& slow = diagnosis.logged.slowFsyncs; findings.empty() && !slow.empty())
    {
        // An attempt to renew a lease gets half of the deadline (resourcelock/interface.go).
        const auto renewal = kube::LeaderElectionConfig().Timers().renewDeadline / 2;
        const double longest = std::ranges::max(slow).first;
        return {fmt::format("{} fsync took {}{}{}.",
                            slow.size() == 1 ? "One" : "The slowest",
                            SpokenMs(1000 * longest),
                            longest >= ToSeconds(diagnosis.election)
                                ? ", which on the leader is enough for an election"
                                : "",
                            longest >= ToSeconds(renewal)
                                ? ", and can cost Kubernetes a leader-election lease"
                                : ""),
                "etcd recommends a WAL fsync p99 below 10 ms. A log shows only fsyncs above 1 s, "
                "so for the p99, add the lines of /metrics that contain wal_fsync."};
    }
    if (findings.empty())
    {
        return {evidence.logs.empty() ? ""
                                      : "A log shows only fsyncs above 1 s, so it cannot tell "
                                        "whether the disk meets etcd's guidance. To find out, add "
                                        "the lines of /metrics that contain wal_fsync."};
    }
    const auto worst = std::ranges::max(findings, {}, &DiskFinding::grade).grade;
    Headline verdict{
        worst == DiskGrade::FAILS ? "A disk does not meet etcd's guidance."
        : worst == DiskGrade::UNSURE
            ? "The evidence cannot tell whether the disk meets etcd's guidance."
        : stalls
            ? "The measured disk latency meets etcd's guidance, but some fsyncs take more than 1 s."
            : "The measured disk latency meets etcd's guidance."};

    for (const auto& finding : findings)
    {
        verdict.Add(finding.sentence);
    }
    verdict.Add(std::string("etcd recommends a WAL fsync p99 below 10 ms") +
                (worst == DiskGrade::UNSURE ? ", which fio can check." : "."));
    return verdict;
}

} // namespace etcdlab::report
