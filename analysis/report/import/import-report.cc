// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/import/import-report.h"

#include "analysis/output/text.h"
#include "analysis/real/import/identify-members.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

std::string
WholeNumber(double count)
{
    return output::Grouped(TrimmedNumber(count, 0));
}

/// "3 on m1, 1 on m2 (up to 2.5 s)". @param extra is added to each event's length
std::string
EventsByMember(const real::ClusterEvidence& evidence, real::LogEvent::Kind kind, double extra = 0)
{
    double longest = 0;
    const auto counts = output::Join(evidence.logs, ", ", [&](const real::ImportedLog& log) {
        double count = 0;
        for (const auto& event : log.events)
        {
            count += event.kind == kind ? 1 : 0;
            longest = event.kind == kind ? std::max(longest, event.seconds + extra) : longest;
        }
        return count == 0 ? "" : WholeNumber(count) + (log.id == 0 ? " in " : " on ") + log.name;
    });
    const auto* end =
        kind == real::LogEvent::Kind::LATE_HEARTBEAT ? " after the previous one)" : ")";
    return counts + (longest > 0 ? " (up to " + SpokenMs(1000 * longest) + end : "");
}

std::string
ByTheMetrics(const std::string& counts)
{
    return counts.empty() ? "" : "by the metrics, " + counts;
}

std::string
CounterByMember(const real::ClusterEvidence& evidence, const std::string& metric)
{
    return ByTheMetrics(output::Join(evidence.members, ", ", [&metric](const auto& member) {
        const double count = member.during.Sum(metric);
        return count > 0 ? WholeNumber(count) + " on " + real::LabelOf(member) : "";
    }));
}

/// "by the metrics, 2 in the cluster, 23 on pi alone"
std::string
CountedElections(const real::CountedLeaderChanges& counted)
{
    std::vector<std::string> counts;
    if (const double changes = counted.ofCluster.value_or(0); changes > 0)
    {
        counts.push_back(WholeNumber(changes) + " in the cluster");
    }
    for (const auto& surplus : counted.surpluses)
    {
        counts.push_back(WholeNumber(surplus.changes) + " on " + surplus.member + " alone");
    }
    return ByTheMetrics(output::Join(counts, ", "));
}

Part
ObservedPart(const real::ClusterEvidence& evidence, const real::Diagnosis& diagnosis)
{
    using Kind = real::LogEvent::Kind;
    const auto both = [](const std::string& logged, const std::string& counted) {
        return output::Join(std::vector{logged, counted}, "; ");
    };
    const auto inLogs = [](std::size_t count) {
        return count == 0 ? "" : WholeNumber(static_cast<double>(count)) + " in the logs";
    };
    const auto& perf = evidence.perf;
    return FieldsPart(
        {{"Elections",
          both(inLogs(diagnosis.logged.won.size()), CountedElections(diagnosis.counted))},
         {"Failed elections", inLogs(diagnosis.logged.failed.size())},
         {"Raft term", evidence.status.term > 0 ? std::to_string(evidence.status.term) : ""},
         {"Slow fsyncs", EventsByMember(evidence, Kind::SLOW_FSYNC)},
         {"Late heartbeats",
          both(EventsByMember(evidence, Kind::LATE_HEARTBEAT, 2 * ToSeconds(diagnosis.heartbeat)),
               CounterByMember(evidence, "etcd_server_heartbeat_send_failures_total"))},
         {"Slow requests",
          both(inLogs(evidence.slowApplies),
               CounterByMember(evidence, "etcd_server_slow_apply_total"))},
         {"check perf",
          perf ? fmt::format("{}/s of {}/s offered",
                             WholeNumber(perf->throughput),
                             WholeNumber(perf->limit))
               : ""},
         {"Peer refusals", EventsByMember(evidence, Kind::PEER_DOWN)},
         {"Other peer errors", EventsByMember(evidence, Kind::PEER_ERROR)}});
}

Part
ListPart(const std::string& label, const std::vector<std::string>& lines)
{
    std::vector<Field> fields;
    for (const auto& line : lines)
    {
        fields.push_back({fields.empty() ? label : "", line});
    }
    return FieldsPart(std::move(fields));
}

Headline
ClusterHeadline(const real::ClusterEvidence& evidence,
                const real::ImportedCluster& imported,
                const std::string& file)
{
    if (!evidence.isTopologyAssumed)
    {
        return {file + ": " + imported.answer + "."};
    }
    return {.sentence = fmt::format("{} has an assumed topology, because no input states it: {}.",
                                    file,
                                    imported.answer),
            .why = "Before you simulate failures, add the output of `etcdctl member list` to the "
                   "inputs, or correct the scenario's topology."};
}

} // namespace

Document
ImportDocument(const real::ClusterEvidence& evidence,
               const real::ImportedCluster& imported,
               const real::Diagnosis& diagnosis,
               const std::string& file)
{
    const auto cluster = ClusterHeadline(evidence, imported, file);
    const auto elections = ElectionVerdict(evidence, diagnosis);
    const auto disks = DiskVerdict(evidence, diagnosis);
    const bool hasDump = std::ranges::any_of(
        evidence.members, [](const auto& member) { return member.now.Has("etcd_server_id"); });
    auto results = !evidence.logs.empty() || diagnosis.Elections() > 0 ||
                           diagnosis.counted.HasOwnProblem() || evidence.status.lacksLeader ||
                           evidence.status.leaders > 1
                       ? std::vector{elections, disks, cluster}
                   : hasDump ? std::vector{cluster, elections, disks}
                             : std::vector{disks, elections, cluster};
    if (diagnosis.Elections() == 0 &&
        diagnosis.verdict == real::Diagnosis::Verdict::TOO_LITTLE_EVIDENCE &&
        !diagnosis.logged.slowFsyncs.empty())
    {
        results = {disks, elections, cluster};
    }
    std::erase_if(results, [](const Headline& result) { return result.sentence.empty(); });
    Document document{.headline = results.front()};
    for (auto result = results.begin() + 1; result != results.end(); ++result)
    {
        document.Add({TextPart(result->sentence + (result->why.empty() ? "" : " ") + result->why)});
    }
    std::vector<std::string> read;
    std::vector<std::string> skipped;
    for (const auto& input : evidence.inputs)
    {
        read.push_back(input.origin + ": " +
                       (input.took.empty() ? "nothing" : output::Join(input.took, "; ")));
        for (const auto& what : input.skipped)
        {
            skipped.push_back(input.origin + ": " + what);
        }
    }
    document.Add({ObservedPart(evidence, diagnosis),
                  ListPart("Read", read),
                  ListPart("Skipped", skipped),
                  ListPart("Measured", imported.taken),
                  ListPart("Assumed", imported.assumed)});
    return document;
}

} // namespace etcdlab::report
