// SPDX-License-Identifier: GPL-2.0-only
// What the inputs of `etcdlab import` show of a real or a planned cluster, as plain data.
#pragma once

#include "analysis/input/ping-output.h"
#include "analysis/real/import/scraped-page.h"
#include "model/base/units.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// The name of an input that is no file.
inline constexpr const char* PASTE = "paste";

/// A line of etcd's log output that bears on elections. Member IDs are 0 if they are unknown.
struct LogEvent
{
    enum class Kind
    {
        SLOW_FSYNC,     //!< It ended at `time`, and took `seconds`.
        LATE_HEARTBEAT, //!< It was `seconds` later than two heartbeat intervals.
        RESTART,        //!< The process started or received a signal to stop.
        TRANSFER,       //!< Of leadership.
        CAMPAIGN,
        VOTE_REQUEST, //!< To `other`.
        LOST_LEADER,  //!< `former`
        LOST_QUORUM,  //!< The leader stepped down.
        HEARS_LEADER, //!< It refused `other` its vote, with `seconds` ticks of the lease left.
        NEW_LEADER,   //!< `other`, after `former`
        REMOVED,      //!< `other` was removed from the cluster.
        HIGHER_TERM,  //!< `other` replied to this leader with `term`.
        PEER_DOWN,    //!< `other` refused a connection.
        PEER_ERROR    //!< Any other failure to reach a peer.
    };

    Kind kind = Kind::PEER_ERROR;
    double time = 0;      //!< In seconds, by the member's own clock.
    double precision = 0; //!< Of `time`: 1 for whole seconds, and negative without a timestamp.
    double seconds = 0;
    std::uint64_t term = 0;
    std::uint64_t other = 0;
    std::uint64_t former = 0;

    bool operator==(const LogEvent&) const = default;
};

struct ImportedLog
{
    std::uint64_t id = 0;
    std::string name;             //!< Of the member, or else of the input.
    std::vector<LogEvent> events; //!< In order of time.
    double seconds = 0;           //!< From its first line to its last.
    std::string input = name;     //!< The stem of its file, or the prefix of its lines.
    /// Whether it has other lines than Raft's. Otherwise a filter has probably removed slow fsyncs.
    bool hasOtherLines = false;
};

/// A member that etcdctl, a flag or a log names.
struct ListedMember
{
    std::string id = {}; //!< Hexadecimal. It may be empty while inputs are being read.
    std::string name = {};
    std::string host = {};
    bool isLeader = false;
    bool isLearner = false;
    std::uint64_t term = 0;
};

/// What `etcdctl endpoint status` shows of elections.
struct ReportedStatus
{
    std::uint64_t term = 0;     //!< The highest.
    std::uint64_t termRise = 0; //!< Between two runs of the command.
    std::size_t silent = 0;     //!< Endpoints that did not respond.
    bool lacksLeader = false;
    std::size_t leaders =
        0; //!< Members that called themselves the leader when they were first listed.
};

struct EtcdSettings
{
    std::optional<Duration> heartbeat = {};
    std::optional<Duration> election = {};
    std::optional<bool> preVote = {};
    std::optional<double> quota = {}; //!< In bytes. 0 is etcd's default, and less is no quota.
    std::optional<std::uint64_t> snapshotCount = {}; //!< 0 is etcd's default.
    std::string release = {};
    std::vector<ListedMember> initialCluster = {};
    std::vector<ListedMember> declaredMembers = {}; //!< In the file of an installer.
    bool hasTextLog = false;                        //!< etcd 3.5 removed that format.
    bool timersChanged = false; //!< Whether the logs show different ones. The last are kept.
    bool isHeartbeatAssumed = false;
    bool isElectionAssumed = false;
    std::set<std::uint64_t> voters = {}; //!< The last configuration in the logs.
    double votersSince = 0;

    /// Of several signs of a distribution, the most specific one counts.
    std::string distribution = {};
    int distributionRank = -1;
    /// The tool whose file describes the control plane. That file decides the distribution.
    std::string installer = {};
    bool isExternal = false;     //!< Whether a Kubernetes configuration lists etcd's endpoints.
    std::string kubernetes = {}; //!< Its release.
    std::map<std::string, nlohmann::json> further =
        {}; //!< Values for the scenario, by JSON pointer.

    /// Whether the inputs show how Kubernetes is installed.
    bool HasControlPlane() const
    {
        return !distribution.empty() || !installer.empty();
    }
};

struct FioJob
{
    std::string origin;
    std::vector<std::pair<double, Duration>> quantiles; //!< From the median to at least p99.

    /// The first quantile at or above p99.
    Duration P99() const;
};

/// A run of `etcdctl check perf`.
struct PerfCheck
{
    double throughput = 0; //!< Writes per second.
    double limit = 0;      //!< The rate that it offered.
    int clients = 0;
    bool passed = false;
};

struct ClusterEvidence
{
    /// A member with metrics.
    struct Member
    {
        std::string name;
        ScrapedPage now;
        ScrapedPage during;        //!< counters of the last `seconds`
        double seconds = 0;        //!< 0: unknown
        bool isByFileDate = false; //!< whether `seconds` end with the date of the page's file
        bool isAtLeast = false;    //!< or with the last garbage collection before the page
        bool isDifference = false; //!< of two scrapes
        std::string id = now.Label("etcd_server_id", "server_id");
        std::string host = {};
        /// Only set if nothing shows which member it is, so that `name` is a guess.
        std::string origin = {};
    };

    std::vector<Member> members;
    std::vector<FioJob> fio = {};
    std::map<std::string, PingResult> links = {}; //!< by "a-b"
    std::vector<PingResult> pings = {};           //!< Those that --ping did not assign to a link.
    std::vector<ListedMember> listed = {};        //!< Each has an ID and a name of its own.
    std::vector<ImportedLog> logs = {};
    /// The cluster's ID by the member's ID, where a log shows both.
    std::map<std::uint64_t, std::uint64_t> clusterOf = {};
    EtcdSettings settings = {};
    std::optional<PerfCheck> perf = {};
    std::uint64_t slowApplies = 0; //!< In the logs.
    std::uint64_t databaseBytes = 0;
    ReportedStatus status = {};
    std::vector<InputReport> inputs = {};
    std::vector<std::string> assumed = {}; //!< While the inputs were put together.
    bool isTopologyAssumed = false;        //!< Whether no input shows how many members there are.
};

} // namespace etcdlab::real
