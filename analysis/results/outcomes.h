// SPDX-License-Identifier: GPL-2.0-only
// What clients and leaders went through in a run: failures, interruptions, and who led when.
#pragma once

#include "analysis/results/stale-reads.h"
#include "model/base/units.h"
#include "model/raft/types.h"
#include "model/workload/request-record.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// A span of simulated time.
struct Window
{
    Duration start{0};
    Duration end{0};
    bool operator==(const Window&) const = default;

    Duration Length() const
    {
        return end - start;
    }
};

/// In order, and joined wherever they are at most `gap` apart.
std::vector<Window> JoinedWindows(std::vector<Window> windows, Duration gap = {});

/// The times that are in both lists. Each must be in order.
std::vector<Window> Intersection(const std::vector<Window>& one, const std::vector<Window>& other);

Duration TotalLength(const std::vector<Window>& windows);
Duration LongestLength(const std::vector<Window>& windows);

/// The outages of a cluster.
struct Unavailability
{
    Duration threshold{0}; //!< The deadline.
    std::vector<Window> windows;
    bool recovered = true;   //!< False if the last outage did not end.
    bool lowerBound = false; //!< The load ended during an outage, which may have lasted longer.
    bool operator==(const Unavailability&) const = default;

    Duration Longest() const; //!< 0 without outages
    Duration Total() const;

    bool StaysDown() const
    {
        return !windows.empty() && !recovered;
    }
};

/// Whether a request is a put, a deletion or a transaction (also Kubernetes' "Txn-create" etc.).
bool IsWrite(const RequestRecord& request);

/// Whether a request waited until its deadline, or until etcd's own limit.
bool IsTimeout(const std::string& outcome);

/// The longest times in which a client had no answer, whether it asked or not. They count from its
/// first request to the end of its last one.
struct Silence
{
    Duration all{0};
    Duration writes{0}; //!< without an answered write; 0 if it made none
    bool operator==(const Silence&) const = default;
};

/// By client. @param requests in any order
std::map<std::string, Silence> FindSilences(const std::vector<RequestRecord>& requests);

/// A member became leader.
struct Election
{
    Duration time{0};
    std::string leader;
    raft::Term term = 0;
    bool operator==(const Election&) const = default;
};

/// A time in which a majority of the members, with the leader, knew the same leader. If they gave it
/// up because it was silent, the time ends when a majority last heard from it.
struct Reign
{
    std::string leader;
    Window time;
    bool operator==(const Reign&) const = default;
};

/// Who led at this moment; empty: nobody.
std::string LeaderAt(const std::vector<Reign>& reigns, Duration time);

/// How long no leader was followed by a majority, within a window. @param reigns ordered by time
Duration LeaderlessTime(const std::vector<Reign>& reigns, Window within);

/// The spans that LeaderlessTime adds up.
std::vector<Window> LeaderlessWindows(const std::vector<Reign>& reigns, Window within);

/// A time in which an API server ran, and could not reach the leader.
struct Outage
{
    // The values of `reason`.
    static constexpr const char* NO_LEADER = "no-leader";
    static constexpr const char* CLIENT_TIMEOUT =
        "client-timeout";                                       //!< Only in results before 0.7.0.
    static constexpr const char* ETCD_TIMEOUT = "etcd-timeout"; //!< Likewise.
    static constexpr const char* DEAD_ENDPOINT = "dead-endpoint";
    static constexpr const char* PARTITION = "partition";
    static constexpr const char* OTHER = "other";

    Window time;
    bool recovered = true;   //!< False if it did not end.
    Duration leaderless{0};  //!< How much of it the cluster had no leader.
    std::string reason = {}; //!< One of the values above.
    bool lowerBound = false; //!< The load ended during this outage or a later one.
    bool operator==(const Outage&) const = default;

    bool StaysDown() const
    {
        return !recovered;
    }

    /// An outage that never ends is worse than any that does.
    bool IsWorseThan(const Outage& other) const
    {
        return StaysDown() == other.StaysDown() ? time.Length() > other.time.Length() : StaysDown();
    }
};

/// What the measured requests of one API server went through.
struct ApiServerOutcome
{
    std::uint64_t ok = 0;
    std::uint64_t failed = 0;
    std::optional<Outage> longestOutage = {};
    Duration totalOutage{0};
    std::vector<Window> down = {}; //!< It had no power or was restarting, and sent nothing.
    bool operator==(const ApiServerOutcome&) const = default;
};

/// A requested change of the cluster's members, and its result.
struct MemberChange
{
    std::string change; //!< the fault's type: "add-member", ...
    std::string member;
    Duration start{0};
    std::optional<Duration> end; //!< when it was made or given up; empty: not before the run's end
    std::string result;          //!< "ok", or etcd's last error; empty: none yet
    bool operator==(const MemberChange&) const = default;
};

struct Outcomes
{
    std::uint64_t failed = 0;    //!< requests certainly without effect
    std::uint64_t ambiguous = 0; //!< requests without an answer: they may have had an effect
    Unavailability all;
    Unavailability writes;
    std::map<std::string, Silence> silences; //!< by client
    std::vector<Election> elections;         //!< that were won, from the start of the run
    std::vector<Reign> reigns;               //!< from the start of the run to its last request
    Duration leaderless{0};                  //!< from the first request to the last
    /// How often a leader was followed again, or another one, after the first request.
    std::uint64_t leaderChanges = 0;
    std::map<std::string, Staleness> serializable; //!< reads by member, and of ALL_MEMBERS

    // What follows is only of runs with faults, which are judged.
    std::string verdict; //!< of the checks: "ok" or "undecided"; empty: not judged. A violation
                         //!< leaves no results
    std::vector<std::string> undecided; //!< keys for which the check gave up
    /// Whether writes were followed to the stores. Otherwise the next four are 0.
    bool followed = false;
    std::uint64_t surfaced = 0; //!< ambiguous puts that had an effect
    std::uint64_t acknowledged = 0;
    std::uint64_t lost = 0;                  //!< acknowledged writes that are missing
    std::uint64_t duplicated = 0;            //!< writes that took effect more than once
    std::vector<MemberChange> memberChanges; //!< ordered by start

    // Older results lack these.
    std::optional<Window> failover = {}; //!< The longest time without a leader.
    std::map<std::string, ApiServerOutcome> apiServers = {};
    bool operator==(const Outcomes&) const = default;

    /// Of any API server, or of the whole cluster.
    Duration LongestOutage() const;
};

} // namespace etcdlab
