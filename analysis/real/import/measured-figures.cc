// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/measured-figures.h"

#include "analysis/results/text.h"

namespace etcdlab
{

namespace
{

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

} // namespace

nlohmann::ordered_json
MeasuredFigures(const std::vector<ClusterEvidence::Member>& members,
                double rate,
                const std::string& scenario)
{
    auto figures = nlohmann::ordered_json::array();
    constexpr int ALLOWED = 20;
    if (rate > 0)
    {
        figures.push_back({{"shows", "requests a second"},
                           {"metric", "throughput_per_s"},
                           {"measured", rate},
                           {"unit", "/s"},
                           {"tolerance_percent", ALLOWED}});
    }
    for (const auto& member : members)
    {
        const double entries = AppliedEntries(member);
        const double syncs = member.during.Sum("etcd_disk_wal_fsync_duration_seconds_count");
        if (entries > 0 && syncs > 0)
        {
            figures.push_back({{"shows", "syncs of the log per entry, " + member.name},
                               {"metric", "members." + member.name + ".wal_fsyncs"},
                               {"per", "members." + member.name + ".applied_index"},
                               {"measured", syncs / entries},
                               {"unit", ""},
                               {"tolerance_percent", ALLOWED}});
        }
    }
    if (figures.empty())
    {
        return nullptr;
    }
    return {{"description", "What the members' pages showed."},
            {"groups",
             {{{"title", "The pages, and the simulation"},
               {"text", "From " + TrimmedNumber(members.front().seconds, 1) + " s."},
               {"scenario", scenario},
               {"figures", figures}}}}};
}

} // namespace etcdlab
