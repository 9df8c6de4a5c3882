// SPDX-License-Identifier: GPL-2.0-only
// The results of a run as plain data. The simulation fills them; summary.h writes them to files.
#pragma once

#include "analysis/results/client-view.h"
#include "analysis/results/conditions.h"
#include "analysis/results/harm.h"
#include "analysis/results/line-use.h"
#include "analysis/results/outcomes.h"
#include "analysis/results/reading.h"
#include "analysis/results/run-course.h"
#include "analysis/results/timelines.h"
#include "analysis/results/traffic.h"
#include "helper/scenario/scenario.h"
#include "model/base/units.h"
#include "model/base/warning.h"
#include "model/etcd/expired-lease.h"
#include "model/kubernetes/api/cluster-history.h"
#include "model/kubernetes/api/request-log.h"
#include "model/kubernetes/profile/pod-counts.h"
#include "model/kubernetes/profile/release-result.h"
#include "model/monitoring/exposition/scrape.h"
#include "model/raft/quorum-rule.h"
#include "model/workload/request-record.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// A time in which a member heard from a leader, but was more than an election timeout behind.
struct CatchUp
{
    Duration length{0};
    std::uint64_t snapshots = 0; //!< That it received.
    bool finished = false;
    bool losingGround =
        false; //!< Whether it was no closer after its last progress than after its first.
    bool operator==(const CatchUp&) const = default;
};

/// Counters of a member over the whole run, with the warm-up.
struct MemberResult
{
    std::string name;
    std::uint64_t walBytes = 0;  //!< written to the log, with the heads of segments
    std::uint64_t walFsyncs = 0; //!< fdatasync calls on the log
    std::uint64_t appliedIndex = 0;
    std::uint64_t revision = 0; //!< of the key-value store
    // Client traffic. etcd counts the first two in
    // etcd_network_client_grpc_{received,sent}_bytes_total.
    std::uint64_t clientReceivedBytes = 0;     //!< protobuf messages
    std::uint64_t clientSentBytes = 0;         //!< protobuf messages
    std::uint64_t clientReceivedWireBytes = 0; //!< TCP payload, with gRPC and HTTP/2 framing
    std::uint64_t clientSentWireBytes = 0;     //!< likewise
    std::string site = {};                     //!< where it stands; empty: not known
    std::optional<CatchUp> catchUp = {};       //!< The one that has not ended, or else the longest.
    bool operator==(const MemberResult&) const = default;
};

/// A member's state at a moment of simulated time.
struct MemberSample
{
    Duration time{0};
    std::string member;
    bool up = true;             //!< whether its process runs
    std::uint64_t term = 0;     //!< of Raft
    std::string leader;         //!< the leader it knows; empty: none
    std::uint64_t walBytes = 0; //!< so far, like the next two; see MemberResult
    std::uint64_t clientReceivedBytes = 0;
    std::uint64_t clientSentBytes = 0;
    std::optional<std::uint64_t> dbBytes = {};      //!< the store's file; 0.1.0 did not record it
    std::optional<std::uint64_t> dbInUseBytes = {}; //!< of it, what is not free
};

/// The traffic from one member to another.
struct PeerTraffic
{
    std::string from;
    std::string to;
    std::uint64_t messages = 0;      //!< Raft messages and link heartbeats
    std::uint64_t protobufBytes = 0; //!< as in etcd_network_peer_sent_bytes_total
    std::uint64_t wireBytes = 0;     //!< TCP payload, with stream framing and HTTP chunks
    bool operator==(const PeerTraffic&) const = default;
};

/// The traffic over a link in one direction, at IP level. Includes lost packets.
struct LinkTraffic
{
    std::string from;
    std::string to;
    std::uint64_t packets = 0;
    std::uint64_t ipBytes = 0; //!< with IP and TCP headers, without the link layer's
    bool operator==(const LinkTraffic&) const = default;
};

/// What real members ran on, if they were not simulated, and how well ns-3 kept time.
struct EmulationFacts
{
    std::string etcd;              //!< its version
    std::string kernel;            //!< Linux's release
    std::string congestionControl; //!< of TCP, on every host
    std::uint64_t packets = 0;     //!< that arrived
    Duration lateP99{0}; //!< 99 of 100 packets arrived no later than this after their time
    Duration lateLongest{0};
    std::string kubernetes = {}; //!< the version of real API servers; empty: there were none
    double stalled = 0;          //!< the share of the load's time in which the machine stood still
    bool operator==(const EmulationFacts&) const = default;

    /// Whether the machine kept time. A request needs several packets, so its error is a few of these.
    bool OnTime() const
    {
        return lateP99 <= std::chrono::milliseconds(2) && stalled <= 0.01;
    }
};

/// What came of a scenario's `until`.
struct UntilFacts
{
    std::string metric;
    double within = 0;
    bool met = false;
    std::uint64_t requests = 0; //!< measured ones of each client
    bool operator==(const UntilFacts&) const = default;
};

/// A 95 % confidence interval.
struct Bounds
{
    double low = 0;
    double high = 0;
    bool operator==(const Bounds&) const = default;
};

/// In milliseconds.
struct LatencyBounds
{
    Bounds mean;
    Bounds p99;
    bool operator==(const LatencyBounds&) const = default;
};

/// Where a much longer run would find the statistics of this one.
struct Intervals
{
    Bounds throughput;
    std::map<std::string, LatencyBounds> latency; //!< By operation, over all members.
    /// As in Summary::phases.
    std::map<std::string, std::map<std::string, LatencyBounds>> phases = {};
    bool operator==(const Intervals&) const = default;
};

/// A resource that is busier is saturated. This is our own convention.
inline constexpr double SATURATED = 0.85;

/// How busy a part of the cluster was.
struct Utilization
{
    static constexpr const char* CPU = "cpu";
    static constexpr const char* DISK = "disk";
    static constexpr const char* LINK = "link";
    static constexpr const char* LINE = "line";
    /// Of a link, as a share of what TCP achieves with it.
    static constexpr const char* LOSS = "loss";
    static constexpr const char* WINDOW = "window";   //!< Of flow control: without place and share.
    static constexpr const char* NETWORK = "network"; //!< Likewise, of a user's ns-3 program.

    std::string resource;
    std::string at;   //!< A node, the direction of a link ("api to e1"), or LineUse::Name.
    double share = 0; //!< Of its capacity.
    bool operator==(const Utilization&) const = default;
};

/// Facts about the whole run.
struct RunFacts
{
    std::string scenario;    //!< its name
    std::string version;     //!< etcdlab's
    std::string commit = {}; //!< see BuildCommit
    std::uint64_t seed = 0;
    Accounting accounting = Accounting::ETCD;
    std::string transport = "tcp";
    Duration simulatedTime{0};
    std::string leader;                         //!< at the end of the run; empty: none
    std::vector<std::string> freeOfCharge = {}; //!< "disks", "processors": cost members no time
    /// When the first measured request was made, if that was another one.
    std::optional<std::string> firstLeader = {};
    std::vector<MemberResult> members; //!< in the scenario's order
    std::vector<PeerTraffic> peers;    //!< by `from`, then `to`, in the scenario's order
    std::vector<LinkTraffic> links;    //!< both directions of each link, by `from`, then `to`
    std::optional<Outcomes> outcomes;  //!< older results without faults have none
    std::optional<EmulationFacts> emulation = {}; //!< only of real members
    std::vector<LoggedFault> faults = {};         //!< by start
    std::string defaults = {}; //!< the release whose defaults the scenario names, if any
    std::optional<UntilFacts> until = {};
    std::optional<double> offeredPerSecond = {}; //!< By all API servers, if there is a rate.
    std::optional<Intervals> intervals = {};     //!< Older results have none.
    std::optional<Utilization> bottleneck = {};  //!< Only if the cluster was overloaded.
    std::vector<Warning> warnings = {};
    std::map<std::string, LineUse> lines = {}; //!< Those that carried traffic, by LineUse::Name.
    std::string congestedLine = {};            //!< See CongestedLine.
    std::vector<ExpiredLease> expiredLeases = {};
    // Results before 0.7.0 lack the rest.
    std::optional<Duration> loadBegin = {};  //!< The time from which faults count.
    std::optional<Timelines> timelines = {}; //!< Not of real members or users' networks.
    std::optional<ClientView> clients = {};
    std::optional<Conditions> conditions = {};
    bool hadControlRun = false;            //!< Whether `bottleneck` is that of a control run.
    std::optional<Settling> settling = {}; //!< Only if the run went on until it had settled.
    std::optional<HealthyHarm> withoutFaults = {}; //!< If a control run found any.
    /// If the scenario was run with several leaders: all of them, beginning with this run's.
    std::vector<LeaderReadings> leaders = {};
    bool operator==(const RunFacts&) const = default;
};

/// How long events took from the first member's apply of a change to a client's watches.
struct WatchDelays
{
    std::string client;
    std::vector<Duration> delays;
};

/// What a Prometheus server recorded.
struct MonitoringResult
{
    std::vector<TargetStatus> targets; //!< at the end of the run
    std::string openMetrics;           //!< RecordedSeries::OpenMetrics
};

/// Records of a Kubernetes cluster, in simulated time.
struct KubernetesResult
{
    Duration begin{0}; //!< when the run and its releases began
    std::vector<kube::EtcdRequest> etcd;
    std::vector<kube::ApiRequest> api;
    std::vector<kube::ReleaseResult> releases; //!< in the scenario's order
    std::vector<kube::PodCounts> pods;
    std::vector<std::pair<std::string, std::uint64_t>> connections; //!< to each member at the end
    std::uint64_t watches = 0; //!< of etcd, by all API servers at the end
    std::vector<kube::LostLock> lostLocks = {};
    kube::ClusterHistory history = {};
    Duration end{0};
    /// Whether the probe ran from `begin` to `end`.
    bool probed = false;
    Duration deadline = DEFAULT_DEADLINE; //!< The scenario's.
    /// Those that ended until `end`. The other requests above are only the measured ones.
    std::vector<kube::ApiRequest> probes = {};
    Duration harmEnd = Duration::max(); //!< See HarmEnd.
};

/// The values of a metric, e.g. by node or by member.
using MetricValues = std::map<std::string, double>;

struct RunResult
{
    RunFacts facts;
    std::vector<WatchDelays> watchDelays;       //!< of clients with watches, in their order
    std::optional<MonitoringResult> monitoring; //!< only with a Prometheus server
    std::vector<MemberSample> samples;          //!< by time; empty unless requested
    std::vector<RequestRecord> requests;        //!< in the order for requests.csv
    std::vector<LinkLoad> load;                 //!< by link
    std::optional<KubernetesResult> kubernetes;
    std::map<std::string, MetricValues> metrics; //!< by the metric's name
    std::optional<double> throughput = {}; //!< In the steady state, if there is one. See Summary.
    std::vector<Utilization> utilization = {}; //!< Only if the workload has a rate.
    /// An apply loop, or a disk with fsyncs longer than an RTT, that was busy nearly all the time.
    /// With batching that can happen before it limits anything, so it is not in `utilization`.
    std::optional<Utilization> fsyncBound = {};
    std::vector<LineSample> lineSamples = {}; //!< By line, class of traffic, and time.
    /// A link that carries about as much as TCP can with its packet loss.
    std::optional<Utilization> lossBound = {};
    QuorumRule quorum = {};
    /// Such as "e1-e2", if the transport `message` dropped packets at the queue of a link.
    std::string overflowedLink = {};
};

} // namespace etcdlab
