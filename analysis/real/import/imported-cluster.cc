// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/imported-cluster.h"

#include "analysis/output/text.h"
#include "analysis/real/import/peer-links.h"
#include "analysis/real/import/tool-output.h"
#include "model/etcd/versions.h"
#include "model/fault/fault-type.h"
#include "model/storage/sync-times.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace etcdlab::real
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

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

/// @param rate requests a second
/// @param scenario the file of the imported scenario
/// @return a reference file (results/reference.h); null: the pages show nothing of that kind
nlohmann::ordered_json
MeasuredValues(const std::vector<ClusterEvidence::Member>& members,
               double rate,
               const std::string& scenario)
{
    auto figures = nlohmann::ordered_json::array();
    constexpr int ALLOWED = 20;
    if (rate > 0)
    {
        figures.push_back({{"shows", "throughput"},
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
            figures.push_back({{"shows", "WAL fsyncs per entry, " + member.name},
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
    return {{"description", "Values measured from the members' metrics."},
            {"groups",
             {{{"title", "Measured and simulated values"},
               {"text", "Measured over " + TrimmedNumber(members.front().seconds, 1) + " s."},
               {"scenario", scenario},
               {"figures", figures}}}}};
}

/// "41.7 s", or "166.3 hours".
std::string
Span(double seconds)
{
    constexpr double HOUR = 3600;
    return seconds < 2 * HOUR ? TrimmedNumber(seconds, 1) + " s"
                              : TrimmedNumber(seconds / HOUR, 1) + " hours";
}

/// The members that links with ping are between; three if they have etcdlab's own names.
std::vector<std::string>
PlannedMembers(const std::map<std::string, PingResult>& links)
{
    std::set<std::string> names = {"e1", "e2", "e3"};
    std::set<std::string> pinged;
    for (const auto& [link, ping] : links)
    {
        const auto dash = link.find('-');
        if (dash != link.npos &&
            link.find('-', dash + 1) == link.npos) // else the ends are not sure
        {
            pinged.insert({link.substr(0, dash), link.substr(dash + 1)});
        }
    }
    pinged.erase("api");
    if (!std::includes(names.begin(), names.end(), pinged.begin(), pinged.end()))
    {
        names = pinged;
    }
    return {names.begin(), names.end()};
}

class Importer
{
  public:
    Importer(const ClusterEvidence& evidence, const std::string& name)
        : m_evidence(evidence),
          m_name(name),
          m_members(FindMembers(evidence.members))
    {
    }

    ImportedCluster Import()
    {
        m_scenario["description"] = "imported";
        AddMembers();
        AddLinks();
        AddDisks();
        if (!m_evidence.members.empty())
        {
            AddLoad();
            m_result.assumed.push_back(
                "the CPU of a typical server with 4 cores per member, because the metrics show CPU "
                "utilization but not the CPU time per request");
            m_result.measured = MeasuredValues(m_evidence.members, m_rate, m_name);
        }
        m_result.scenario = std::move(m_scenario);
        return std::move(m_result);
    }

  private:
    /// How often a second, of all members together.
    double Rate(const std::string& metric, const ScrapedPage::Labels& labels = {}) const
    {
        double rate = 0;
        for (const auto& member : m_evidence.members)
        {
            rate += member.during.Sum(metric, labels) / member.seconds;
        }
        return rate;
    }

    void AddMembers()
    {
        const auto& pages = m_evidence.members;
        if (pages.empty())
        {
            const auto names = PlannedMembers(m_evidence.links);
            m_scenario["topology"] = {{"members", names}};
            m_result.answer = "a planned cluster";
            m_result.assumed.push_back("members " + Joined(names) + " and an API server \"api\"");
            return;
        }
        const auto release = pages.front().now.Label("etcd_server_version", "server_version");
        const auto version = NearestEtcdVersion(release).value_or("3.4");
        auto names = OrderedJson::array();
        for (const auto& page : pages)
        {
            names.push_back(page.name);
            if (page.now.Sum("etcd_server_is_learner") > 0)
            {
                m_result.assumed.push_back(
                    "member " + page.name +
                    " is a voting member, although the real one is a learner");
            }
        }
        for (const auto& name : m_members.missing)
        {
            names.push_back(name);
            m_result.assumed.push_back(
                fmt::format("member {} is like {}, because its metrics dump is missing",
                            name,
                            pages.front().name));
        }
        for (const auto& id : m_members.silent)
        {
            m_result.assumed.push_back(
                "member " + id +
                " is left out, because no member is connected to it and it has no metrics dump");
        }
        m_scenario["topology"] = {{"members", names}};
        if (!m_members.leader.empty())
        {
            m_scenario["leader"] = m_members.leader;
        }
        m_scenario["member"]["version"] = version;
        m_result.taken.push_back("the members, the leader and the etcd version " + release);
        if (!(release + ".").starts_with(version + ".") && !release.starts_with(version + "-"))
        {
            m_result.assumed.push_back(
                fmt::format("the model of etcd {} for etcd {}{}",
                            version,
                            release,
                            FindEtcdVersion(version).reversesMessages
                                ? "; it reverses Raft messages, which is unconfirmed for your "
                                  "release, so also simulate member.version 3.6"
                                : ""));
        }
        m_result.answer =
            output::CountText(static_cast<double>(names.size()), "member") + " running etcd " +
            FindEtcdVersion(version).name +
            (m_members.leader.empty() ? "" : ", " + m_members.leader + " is the leader");
        if (const double quota = pages.front().now.Sum("etcd_server_quota_backend_bytes");
            quota > 0)
        {
            m_scenario["member"]["quota_backend_bytes"] =
                Format(ByteSize{static_cast<std::uint64_t>(quota)});
        }
    }

    void AddLinks()
    {
        m_scenario["default_link"] = {{"rtt", "0.2ms"}};
        const auto members = std::ssize(m_scenario["topology"]["members"]);
        const auto& links = m_evidence.links;
        const auto ofServer = std::count_if(links.begin(), links.end(), [](const auto& link) {
            return link.first.starts_with("api-") || link.first.ends_with("-api");
        });
        if (ofServer < members)
        {
            m_result.assumed.push_back(std::string("RTT 0.2 ms between the API server and ") +
                                       (ofServer == 0 ? "each member" : "the other members") +
                                       " (measure it with `ping`)");
        }
        const bool planned = m_evidence.members.empty();
        if (planned && std::ssize(links) - ofServer < members * (members - 1) / 2)
        {
            m_result.assumed.push_back(std::string("RTT 0.2 ms between ") +
                                       (std::ssize(links) == ofServer ? "" : "the other ") +
                                       "members (measure it with `ping`)");
        }
        const auto measured = MeasuredPeerLinks(m_evidence.members, m_members);
        for (const auto& [link, seconds] : measured.seconds)
        {
            m_scenario["links"][link] = {{"rtt", RoundedTime(seconds)}};
        }
        if (!measured.seconds.empty())
        {
            m_result.taken.push_back("RTTs between members, from etcd's peer probes");
        }
        else if (m_members.names.size() > 1)
        {
            m_result.assumed.push_back(
                "RTT 0.2 ms between members, because etcd's peer probes have no samples yet");
        }
        m_result.assumed.insert(
            m_result.assumed.end(), measured.assumed.begin(), measured.assumed.end());
        for (const auto& [link, ping] : m_evidence.links)
        {
            m_scenario["links"][link] = LinkOfPing(ping);
            m_result.taken.push_back("link " + link + ", from ping");
            if (!ping.loss)
            {
                m_result.assumed.push_back("no packet loss on link " + link +
                                           ", because ping's line about packet loss is missing");
            }
        }
    }

    void AddDisks()
    {
        if (!m_evidence.syncTimes.empty())
        {
            m_scenario["member"]["disk"] = {{"sync_times", m_evidence.syncTimes}};
            m_result.taken.push_back("fsync latency, from fio");
            return;
        }
        auto& overrides = m_scenario["member_overrides"];
        for (const auto& member : m_evidence.members)
        {
            const auto syncs = member.during.Histogram("etcd_disk_wal_fsync_duration_seconds");
            if (const auto text = syncs.count > 0 ? FsyncTimesOf(syncs) : ""; !text.empty())
            {
                overrides[member.name] = {{"disk", {{"sync_times", text}}}};
                NoteSlowestFsyncs(member.name, syncs);
            }
            else
            {
                m_result.assumed.push_back("a typical SSD for " + member.name +
                                           ", because its metrics dump has no fsync latencies");
            }
        }
        if (overrides.is_null())
        {
            m_scenario.erase("member_overrides");
            return;
        }
        for (const auto& name : m_members.missing)
        {
            overrides[name] = overrides.front();
        }
        m_result.taken.push_back("fsync latency, from the members' WAL fsync histograms");
        m_result.assumed.push_back("a dedicated disk with a bandwidth of 500 MB/s for each member");
    }

    void NoteSlowestFsyncs(const std::string& member, const ScrapedHistogram& syncs)
    {
        if (const auto& [bound, count] = syncs.buckets.back(); std::isinf(bound) && count > 0)
        {
            const auto last = std::next(syncs.buckets.rbegin())->first;
            m_result.assumed.push_back(fmt::format(
                "at most {} s for the {} of {} above the histogram's last bucket ({} s)",
                TrimmedNumber(2 * last, 3),
                output::CountText(count, "fsync"),
                member,
                TrimmedNumber(last, 3)));
        }
    }

    void AddLoad()
    {
        const auto handled = [this](const char* method) {
            return Rate("grpc_server_handled_total",
                        {{"grpc_code", "OK"},
                         {"grpc_service", "etcdserverpb.KV"},
                         {"grpc_method", method}});
        };
        const std::vector<std::pair<std::string, double>> mix = {
            {"put", handled("Put")},
            {"txn", handled("Txn")},
            {"delete_range", handled("DeleteRange")},
            {"linearizable_range", handled("Range") + handled("RangeStream")}};
        for (const auto& [operation, rate] : mix)
        {
            m_rate += rate;
        }
        auto& load = m_scenario["workload"];
        if (m_rate == 0)
        {
            m_result.answer += ", no client requests";
            m_result.assumed.push_back(
                "etcdlab's default workload, because the metrics show no requests");
            return;
        }
        for (const auto& [operation, rate] : mix)
        {
            if (rate > 0 || operation == "put") // whose default is not zero
            {
                load[operation] =
                    std::max(std::round(rate / m_rate * 1000) / 1000, rate > 0 ? 0.001 : 0);
            }
        }
        load["rate"] = (m_rate < 0.1 ? ThreeDigits(m_rate)
                                     : TrimmedNumber(m_rate,
                                                     m_rate < 10    ? 3
                                                     : m_rate < 100 ? 1
                                                                    : 0)) +
                       "/s"; // 0/s would mean full speed
        constexpr double SPAN = 60;
        load["count"] = static_cast<std::uint64_t>(std::clamp(m_rate * SPAN, 100.0, 20'000.0));
        const auto& first = m_evidence.members.front();
        const double puts = first.during.Sum("etcd_mvcc_put_total");
        const double bytes = first.during.Sum("etcd_debugging_mvcc_total_put_size_in_bytes");
        constexpr double KEY = 40;
        if (puts > 0 && bytes > 0)
        {
            load["value_size"] =
                Format(ByteSize{static_cast<std::uint64_t>(std::max(bytes / puts - KEY, 1.0))});
        }
        m_result.answer += ", " + output::CountText(m_rate, "request") + " per second";
        m_result.taken.push_back("the workload's rate, mix and sizes, from " + Span(first.seconds) +
                                 " of requests");
        for (const auto& member : m_evidence.members)
        {
            if (member.isByFileDate)
            {
                m_result.assumed.push_back(
                    fmt::format("an uptime of {1} for {0}, up to the modification time of its "
                                "metrics dump; if that file is a copy, use --seconds",
                                member.name,
                                Span(member.seconds)));
            }
            if (member.isAtLeast)
            {
                m_result.assumed.push_back(fmt::format(
                    "an uptime of {1} for {0}, up to its last garbage collection; it can be up to "
                    "two minutes longer, which would lower the rate, so use --seconds",
                    member.name,
                    Span(member.seconds)));
            }
        }
        m_result.assumed.push_back(
            "linearizable reads and evenly spread requests, because the metrics show neither");
        if (!m_members.missing.empty())
        {
            m_result.assumed.push_back("the members whose metrics dumps are missing added nothing "
                                       "to the total request rate");
            return;
        }
        PinClient();
    }

    /// Nearly all requests may go to one member.
    void PinClient()
    {
        const ScrapedPage::Labels requests = {{"grpc_service", "etcdserverpb.KV"}};
        const std::string metric = "grpc_server_handled_total";
        for (const auto& member : m_evidence.members)
        {
            constexpr double MOST = 0.9;
            if (member.during.Sum(metric, requests) / member.seconds >
                MOST * Rate(metric, requests))
            {
                m_scenario["client"] = {{"balancer", "pinned"}, {"pinned_endpoint", member.name}};
            }
        }
    }

    const ClusterEvidence& m_evidence;
    std::string m_name;
    ImportedCluster m_result;
    OrderedJson m_scenario = OrderedJson::object();
    ClusterMembers m_members;
    double m_rate = 0; //!< requests a second
};

} // namespace

std::string
FsyncTimesOf(const ScrapedHistogram& histogram)
{
    constexpr double NS = 1e9;
    double total = 0;
    for (const auto& bucket : histogram.buckets)
    {
        total += bucket.second;
    }
    if (total <= 0 || !(histogram.buckets.front().first > 0) ||
        std::isinf(histogram.buckets.front().first))
    {
        return ""; // no syncs, or a page without the buckets' bounds
    }
    std::vector<std::pair<double, Duration>> quantiles;
    const auto at = [](double seconds) { return Duration(std::llround(seconds * NS)); };
    double counted = 0;
    double afterGap = 0; // the lower bound of a bucket that follows an empty one
    for (const auto& [bound, count] : histogram.buckets)
    {
        // Stalls lie far from the other fsyncs, and need a quantile where they begin.
        const double begin = 1 - 0.9 * (1 - counted / total);
        counted += count;
        const double below = counted / total;
        if (afterGap > 0 && !quantiles.empty() && begin < below)
        {
            quantiles.emplace_back(begin, at(afterGap));
        }
        afterGap = count == 0 ? bound : 0;
        const double last = quantiles.empty() ? 0 : quantiles.back().first;
        // The rarest syncs are the longest, and decide about elections: every bucket of the tail stays.
        constexpr double LEAST = 0.001;
        const bool isFurther = below > last + LEAST || 1 - below < 0.9 * (1 - last);
        if (isFurther && counted < total)
        {
            quantiles.emplace_back(below, at(bound));
        }
    }
    const double quick = histogram.buckets.front().first;
    const double share = histogram.buckets.front().second / total;
    constexpr double MANY = 0.1;
    if (share < MANY)
    {
        return quantiles.empty() ? "" : SyncTimesText(quantiles);
    }
    double low = quick / 100;
    double high = quick;
    quantiles.insert(quantiles.begin(), {share / 2, at(quick)});
    for (int step = 0; step < 20; ++step)
    {
        const double median = std::sqrt(low * high);
        quantiles.front().second = at(median);
        const SyncTimes times(SyncTimesText(quantiles));
        double sum = 0;
        constexpr int SAMPLES = 1000;
        for (int i = 0; i < SAMPLES; ++i)
        {
            sum += static_cast<double>(times.At((i + 0.5) / SAMPLES).count()) / NS;
        }
        (sum / SAMPLES > histogram.sum / histogram.count ? high : low) = median;
    }
    quantiles.front().second = ParseDuration(RoundedTime(high));
    return SyncTimesText(quantiles);
}

ImportedCluster
ImportCluster(const ClusterEvidence& evidence, const std::string& name)
{
    return Importer(evidence, name).Import();
}

} // namespace etcdlab::real
