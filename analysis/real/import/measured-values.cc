// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/measured-values.h"

#include "analysis/output/text.h"

namespace etcdlab::real
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

constexpr int ALLOWED_PERCENT = 20; // The error on a LAN (docs/explanation/validation.md).

/// The entries that a member applied meanwhile; 0 if its pages do not tell. What etcd calls a total is
/// the applied index, which begins with the cluster. A single page tells something only if the process
/// has made nearly all of them itself.
double
AppliedEntries(const ClusterEvidence::Member& member)
{
    const char* const index = "etcd_server_proposals_applied_total";
    const double entries = member.during.Sum(index);
    const double changes =
        member.now.Sum("etcd_mvcc_put_total") + member.now.Sum("etcd_mvcc_delete_total");
    constexpr double NEARLY_ALL = 0.8; // leases and compactions are entries, too
    const bool sinceAnEarlierPage = entries != member.now.Sum(index);
    return sinceAnEarlierPage || changes > NEARLY_ALL * entries ? entries : 0;
}

/// `check perf` writes keys of 256 B with values of 1 KiB. If it falls short of its rate, all its
/// clients are busy, which is a closed loop.
OrderedJson
PerfFigure(const PerfCheck& perf)
{
    return {{"shows", "throughput of etcdctl check perf"},
            {"settings",
             {"workload=null",
              "client=null",
              perf.passed ? fmt::format("workload.rate={}/s", perf.limit)
                          : fmt::format("workload.concurrency={}", perf.clients),
              fmt::format("workload.count={}", 20 * perf.clients),
              "workload.key_size=256B",
              "workload.value_size=1KiB",
              "workload.arrivals=even"}},
            {"metric", "throughput_per_s"},
            {"measured", perf.throughput},
            {"unit", "/s"},
            {"tolerance_percent", ALLOWED_PERCENT}};
}

} // namespace

OrderedJson
MeasuredValues(const ClusterEvidence& evidence, double rate, const std::string& scenario)
{
    auto figures = OrderedJson::array();
    if (rate > 0)
    {
        figures.push_back({{"shows", "throughput"},
                           {"metric", "throughput_per_s"},
                           {"measured", rate},
                           {"unit", "/s"},
                           {"tolerance_percent", ALLOWED_PERCENT}});
    }
    for (const auto& member : evidence.members)
    {
        const double entries = AppliedEntries(member);
        const double syncs = member.during.Sum("etcd_disk_wal_fsync_duration_seconds_count");
        if (entries > 0 && syncs > 0)
        {
            figures.push_back({{"shows", "WAL fsyncs per entry, " + member.name},
                               {"metric", "members." + member.name + ".wal_fsyncs"},
                               {"per", "members." + member.name + ".applied_index"},
                               {"measured", syncs / entries},
                               {"unit", ""},
                               {"tolerance_percent", ALLOWED_PERCENT}});
        }
    }
    if (evidence.perf)
    {
        figures.push_back(PerfFigure(*evidence.perf));
    }
    if (figures.empty())
    {
        return nullptr;
    }
    const double seconds = evidence.members.empty() ? 0 : evidence.members.front().seconds;
    return {
        {"description", "Values measured on the cluster."},
        {"groups",
         {{{"title", "Measured and simulated values"},
           {"text",
            seconds > 0 ? "Measured over " + TrimmedNumber(seconds, 1) + " s."
                        : "The scenario's disks and CPUs are assumed, unless an input shows them."},
           {"scenario", scenario},
           {"figures", figures}}}}};
}

} // namespace etcdlab::real
