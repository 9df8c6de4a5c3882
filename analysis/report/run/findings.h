// SPDX-License-Identifier: GPL-2.0-only
// What happened in a run, as data. run-headline.cc has one template for each kind.
#pragma once

#include "analysis/results/summary.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// In the order of importance, except that those from NO_COMMIT to LOST_LEASE are ordered by duration.
enum class FindingKind
{
    LOST_WRITES,
    TWO_CLUSTERS,
    NO_QUORUM,
    OVERLOAD,
    NOTHING_SUCCEEDED,

    NO_COMMIT,
    NO_SPACE,
    NO_API_SERVER,
    CUT_OFF,        //!< No connection of the subjects led to the leader, although it could commit.
    PARTLY_CUT_OFF, //!< Some did not, for longer than the deadline.
    DISRUPTION,     //!< Of Kubernetes' control plane, if a fault cost a lease.
    API_OUTAGE,     //!< As the probe saw it.
    LOST_LEASE,     //!< The subject is a component.

    REFUSED, //!< etcd refused an operation on the subjects.
    RELEASES,
    NOT_READY,
    EVICTIONS,
    BAD_SECONDS,
    TIGHT_DEADLINE, //!< Requests missed it before any fault, or in a run without them.
    API_SERVER_DOWN,
    EXPIRED_LEASES,
    FAILED,
    ELECTIONS,    //!< Without a fault.
    NO_OUTAGE,    //!< In spite of faults.
    NO_TOLERANCE, //!< One more failure would cost the quorum.
};

bool IsOrderedByDuration(FindingKind kind);

/// Numbers that the summary has only once, such as that of the failed requests, stay there.
struct RunFinding
{
    FindingKind kind;
    std::vector<std::string> subjects =
        {};                    //!< API servers, unless the kind or `isOfKubelets` says otherwise.
    bool isOfKubelets = false; //!< Whether the subjects are groups of kubelets.
    std::vector<Window> times = {}; //!< In simulated time. Of several subjects, the worst one's.
    bool downAtEnd = false;         //!< Whether the last of the times did not end.
    double weight =
        1; //!< The share of the connections that it affected, which scales its duration.
    std::string operation = {}; //!< Of REFUSED.
    /// The faults in effect when it began. All of the run's if the model does not record its start.
    std::vector<LoggedFault> faults = {};
};

/// The most important first. A healthy run without faults has none.
std::vector<RunFinding> FindingsOf(const Summary& run);

} // namespace etcdlab::report
