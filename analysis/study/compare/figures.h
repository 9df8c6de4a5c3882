// SPDX-License-Identifier: GPL-2.0-only
// The latencies in a summary, by the kind of request, by operation and by member.
#pragma once

#include "analysis/results/summary.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// The requests that a figure is about.
struct Subject
{
    enum Kind
    {
        WRITES,
        READS,
        REQUESTS
    };

    Kind kind = REQUESTS;

    /// "write", "read" or "request"
    std::string Noun() const;

    bool Has(const std::string& operation) const;

    /// The mean latency of those that were answered, in ms. Nothing if none was.
    std::optional<double> Mean(const Summary& run, const std::string& member = ALL_MEMBERS) const;

    /// The same with those that waited in vain.
    std::optional<double> WholeMean(const Summary& run) const;
};

/// Writes if every run has some, else reads if every run has some, else requests.
Subject MainSubject(const std::vector<Summary>& runs);

/// The narrowest subject that has all these requests.
Subject SubjectOf(const std::vector<RequestRecord>& requests);

/// The latencies of the answered requests of an operation. nullptr if there are none.
const LatencyStatistics* AnsweredLatency(const Summary& run,
                                         const std::string& operation,
                                         const std::string& member);

/// The latencies of an operation with the requests that timed out. nullptr if none did.
const LatencyStatistics* TimeoutsOf(const Summary& run, const std::string& operation);

/// All operations in the results, those of OperationNames() first.
std::vector<std::string> OperationsOf(const std::vector<Summary>& summaries);

/// The members that answered an operation: "all" first, then in the scenarios' order.
std::vector<std::string> MembersOf(const std::vector<Summary>& summaries,
                                   const std::string& operation);

/// What a run's releases do: "the install", or "the work" if no phase speaks of one.
std::string ReleasesNoun(const KubernetesSummary& cluster);

} // namespace etcdlab::study
