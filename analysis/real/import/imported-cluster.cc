// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/imported-cluster.h"

#include "analysis/output/text.h"
#include "analysis/real/import/cpu-speed.h"
#include "analysis/real/import/fsync-histogram.h"
#include "analysis/real/import/imported-kubernetes.h"
#include "analysis/real/import/imported-links.h"
#include "analysis/real/import/imported-load.h"
#include "analysis/real/import/measured-values.h"
#include "analysis/real/import/peer-links.h"
#include "helper/scenario/distribution.h"
#include "helper/scenario/modelled-versions.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"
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

/// The scenario's quota for etcd's value. In etcd, 0 selects the default, and a negative value disables
/// the quota (server/storage/quota.go). In a scenario, 0 disables it.
std::uint64_t
QuotaBytes(double ofEtcd)
{
    return ofEtcd == 0 ? DEFAULT_QUOTA_BYTES : static_cast<std::uint64_t>(std::max(ofEtcd, 0.0));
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

/// Describes the release of etcd that a scenario gets if no input shows one.
std::string
AssumedRelease(const EtcdSettings& settings)
{
    const auto preset =
        DefaultsOfDistribution(settings.distribution).value("member", nlohmann::json());
    if (preset.contains("version"))
    {
        return fmt::format("etcd {}, the default of {}",
                           preset["version"].get<std::string>(),
                           settings.distribution);
    }
    if (settings.HasControlPlane() || !settings.kubernetes.empty())
    {
        return "the release of etcd that upstream Kubernetes pairs with its version";
    }
    return "etcd " + MemberConfig().version;
}

class Importer
{
  public:
    Importer(const ClusterEvidence& evidence, const std::string& name)
        : m_evidence(evidence),
          m_name(name),
          m_members(FindMembers(evidence))
    {
    }

    ImportedCluster Import()
    {
        m_scenario["description"] = "imported";
        m_result.assumed = m_evidence.assumed;
        AddMembers();
        AddVersion();
        AddFlags();
        AddLinks(m_evidence, m_members, m_result);
        AddDisks();
        double rate = 0;
        if (!m_members.names.empty())
        {
            rate = AddLoad(m_evidence, m_members, m_result);
            AddCpus();
        }
        AddKubernetes(m_evidence, m_result);
        if (!m_members.names.empty() && !m_scenario.contains("workload") &&
            !m_scenario.contains("kubernetes"))
        {
            m_result.assumed.emplace_back(
                "etcdlab's default workload, because no input shows a request rate");
        }
        RestoreSnapshotCount();
        m_result.measured = MeasuredValues(m_evidence, rate, m_name);
        return std::move(m_result);
    }

  private:
    void AddMembers()
    {
        const auto& pages = m_evidence.members;
        if (m_members.names.empty())
        {
            const auto names = PlannedMembers(m_evidence.links);
            m_scenario["topology"] = {{"members", names}};
            m_result.answer = output::CountText(static_cast<double>(names.size()), "member");
            m_result.assumed.push_back("members " + Joined(names) + " and an API server \"api\"");
            m_result.assumed.emplace_back(
                "the default disk, CPU and workload, unless they are listed as measured");
            return;
        }
        std::vector<std::string> names;
        std::set<std::string> learners;
        for (const auto& page : pages)
        {
            names.push_back(page.name);
            learners.insert(page.now.Sum("etcd_server_is_learner") > 0 ? page.name : "");
        }
        for (const auto& listed : m_evidence.listed)
        {
            learners.insert(listed.isLearner ? listed.name : "");
        }
        learners.erase("");
        for (const auto& name : learners)
        {
            m_result.assumed.push_back("member " + name +
                                       " is a voting member, although the real one is a learner");
        }
        std::ranges::copy(m_members.missing, std::back_inserter(names));
        for (const auto& name : pages.empty() ? std::vector<std::string>() : m_members.missing)
        {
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
        if (names.size() < 3)
        {
            m_result.assumed.emplace_back(
                "there are no further members, because no input names any");
        }
        m_scenario["topology"] = {{"members", names}};
        m_result.answer = output::CountText(static_cast<double>(names.size()), "member");
        if (!m_members.leader.empty())
        {
            m_scenario["leader"] = m_members.leader;
        }
    }

    void AddVersion()
    {
        auto release = m_evidence.settings.release;
        for (const auto& page : m_evidence.members)
        {
            const auto own = page.now.Label("etcd_server_version", "server_version");
            release = release.empty() ? own : release;
        }
        const auto version = ModelledEtcd(release);
        const bool hasLeader = !m_members.leader.empty();
        if (version)
        {
            m_scenario["member"]["version"] = version->name;
            m_result.answer += " running etcd " + FindEtcdVersion(version->name).name;
            m_result.taken.push_back((hasLeader ? "the members, the leader and " : "") +
                                     ("the etcd version " + release));
        }
        else if (m_evidence.settings.hasTextLog)
        {
            m_scenario["member"]["version"] = "3.4";
            m_result.assumed.emplace_back("etcd 3.4, the last version with this log format");
        }
        else
        {
            m_result.assumed.push_back(AssumedRelease(m_evidence.settings));
        }
        m_result.answer += hasLeader ? ", " + m_members.leader + " is the leader" : "";
        if (version && !version->note.empty())
        {
            m_result.assumed.push_back(version->note);
        }
    }

    void AddFlags()
    {
        const auto& settings = m_evidence.settings;
        std::vector<std::string> keys;
        const auto set = [&](const char* key, const OrderedJson& value, bool isAssumed = false) {
            m_scenario["member"][key] = value;
            if (!isAssumed)
            {
                keys.push_back(
                    fmt::format("{} {}",
                                key,
                                value.is_string() ? value.get<std::string>() : EncodeJson(value)));
            }
        };
        if (settings.heartbeat)
        {
            set("heartbeat_interval", Format(*settings.heartbeat), settings.isHeartbeatAssumed);
        }
        if (settings.election)
        {
            set("election_timeout", Format(*settings.election), settings.isElectionAssumed);
        }
        else
        {
            m_result.assumed.emplace_back(
                "etcd's default election timeout of 1 s (add its flags if yours differs)");
        }
        if (settings.preVote)
        {
            set("pre_vote", *settings.preVote);
        }
        if (settings.snapshotCount > 0U)
        {
            set("snapshot_count", *settings.snapshotCount);
        }
        if (!keys.empty())
        {
            m_result.taken.push_back(SpokenList(keys));
        }
        const auto& pages = m_evidence.members;
        const double shown =
            pages.empty() ? 0 : pages[0].now.Sum("etcd_server_quota_backend_bytes");
        const auto given = shown != 0 ? std::optional(shown) : settings.quota;
        const auto quota = QuotaBytes(given.value_or(0));
        if (given)
        {
            m_scenario["member"]["quota_backend_bytes"] = Format(ByteSize{quota});
        }
        AddDatabase(quota);
    }

    /// --snapshot-count=0 means the default of etcd's version, even if the distribution has another.
    void RestoreSnapshotCount()
    {
        if (m_evidence.settings.snapshotCount == 0U && !m_evidence.settings.distribution.empty())
        {
            const auto member = ReadScenarioText(EncodeJson(m_scenario), m_name).member;
            m_scenario["member"]["snapshot_count"] = member.Version().snapshotCount;
        }
    }

    /// A nearly full database would raise the alarm in any run, because a workload does not compact.
    void AddDatabase(std::uint64_t quota)
    {
        auto bytes = static_cast<double>(m_evidence.databaseBytes);
        for (const auto& member : m_evidence.members)
        {
            bytes = std::max(bytes, member.now.Sum("etcd_mvcc_db_total_size_in_bytes"));
        }
        const auto size = ThreeDigits(bytes / 1e6) + " MB";
        if (quota > 0 && 2 * bytes > static_cast<double>(quota))
        {
            m_result.assumed.push_back(
                "an empty database, although the real one has " + size +
                "; set member.database_size and a larger quota_backend_bytes");
        }
        else if (bytes > 0)
        {
            m_scenario["member"]["database_size"] =
                Format(ByteSize{static_cast<std::uint64_t>(bytes)});
            m_result.taken.push_back("a database of " + size);
        }
    }

    /// All members are taken to be like the busiest one.
    void AddCpus()
    {
        const auto busiest =
            std::ranges::max_element(m_evidence.members, {}, [](const auto& member) {
                return member.during.Sum("process_cpu_seconds_total");
            });
        const bool hasMetrics = busiest != m_evidence.members.end();
        const double cores = hasMetrics ? busiest->now.Sum("go_sched_gomaxprocs_threads") : 0;
        if (cores >= 1)
        {
            m_scenario["member"]["cpu"]["cores"] = static_cast<int>(std::min(cores, 1024.0));
            m_result.taken.push_back(output::CountText(cores, "CPU core") + ", from GOMAXPROCS");
        }
        const bool sharesProcess = RunsInKubernetesProcess(m_evidence);
        const auto factor = hasMetrics && !sharesProcess
                                ? CpuTimeFactor(*busiest, m_scenario["topology"]["members"].size())
                                : std::nullopt;
        if (factor)
        {
            m_scenario["member"]["cpu"]["time_factor"] = std::round(100 * *factor) / 100;
            m_scenario["client"]["tls"] = false;
            m_result.taken.push_back(fmt::format(
                "{:.2f} times the CPU time of a typical server, from the CPU seconds of {}",
                *factor,
                busiest->name));
        }
        else if (sharesProcess)
        {
            m_result.assumed.emplace_back("the CPU of a typical server, because the CPU seconds of "
                                          "k3s include all of its Kubernetes components");
        }
        else
        {
            m_result.assumed.push_back(
                fmt::format("the CPU of a typical server, because no input shows the CPU seconds "
                            "at {} writes per second or more",
                            FEWEST_WRITES_TO_CALIBRATE));
        }
        m_result.assumed.push_back(fmt::format(
            "each member has {} to itself (see member.machine), and {}",
            output::CountText(cores >= 1 ? cores : static_cast<double>(CpuConfig().cores), "core"),
            factor ? "that CPU time already includes any TLS, so client.tls is off"
                   : "clients use TLS (see client.tls)"));
    }

    void AddDisks()
    {
        if (const auto& jobs = m_evidence.fio; !jobs.empty())
        {
            const auto& slowest = *std::ranges::max_element(jobs, {}, &FioJob::P99);
            m_scenario["member"]["disk"] = {{"sync_times", SyncTimesText(slowest.quantiles)}};
            m_result.taken.push_back("fsync latency, from fio");
            if (jobs.size() > 1)
            {
                m_result.assumed.push_back(fmt::format(
                    "all disks are like the slowest of the {} fio jobs, with a p99 of {}",
                    jobs.size(),
                    SpokenTime(slowest.P99())));
            }
            return;
        }
        if (m_evidence.members.empty() && !m_members.names.empty())
        {
            m_result.assumed.emplace_back("a typical SSD for each member, because no input shows "
                                          "the distribution of fsync latency");
        }
        auto& overrides = m_scenario["member_overrides"];
        for (const auto& member : m_evidence.members)
        {
            const auto syncs = member.during.Histogram(WAL_FSYNCS);
            if (const auto text = syncs.count > 0 ? FsyncTimesOf(syncs) : ""; !text.empty())
            {
                overrides[member.name] = {{"disk", {{"sync_times", text}}}};
                NoteSlowestFsyncs(member.name, syncs);
            }
            else
            {
                m_result.assumed.push_back(
                    "a typical SSD for " + member.name +
                    ", because its metrics have no complete histogram of fsyncs");
            }
        }
        if (overrides.is_null())
        {
            m_scenario.erase("member_overrides");
            return;
        }
        const auto first = overrides.front();
        for (const auto& name : m_members.missing)
        {
            overrides[name] = first;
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

    const ClusterEvidence& m_evidence;
    std::string m_name;
    ImportedCluster m_result;
    OrderedJson& m_scenario = m_result.scenario;
    ClusterMembers m_members;
};

} // namespace

ImportedCluster
ImportCluster(const ClusterEvidence& evidence, const std::string& name)
{
    return Importer(evidence, name).Import();
}

} // namespace etcdlab::real
