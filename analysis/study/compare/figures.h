// SPDX-License-Identifier: GPL-2.0-only
// The figures by which runs are compared, and their means over several seeds.
#pragma once

#include "analysis/results/mean-interval.h"
#include "analysis/results/summary.h"

#include <functional>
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

/// Whether requests of an operation timed out in any run.
bool HasTimeouts(const std::vector<Summary>& runs, const std::string& operation);

/// The mean latency of an operation in ms, with requests that timed out. Empty without such requests.
std::optional<double> MeanWithTimeouts(const Summary& run, const std::string& operation);

/// All operations in the results, those of OperationNames() first.
std::vector<std::string> OperationsOf(const std::vector<Summary>& summaries);

/// The members that answered an operation: "all" first, then in the scenarios' order.
std::vector<std::string> MembersOf(const std::vector<Summary>& summaries,
                                   const std::string& operation);

/// What a run's releases do: "the install", or "the work" if no phase speaks of one.
std::string ReleasesNoun(const KubernetesSummary& cluster);

/// The confidence level of a comparison's intervals.
inline constexpr double COMPARISON_CONFIDENCE = 0.95;

/// A figure of a run; nothing if the run does not have it.
using RunFigure = std::function<std::optional<double>(const Summary&)>;

/// The mean over the seeds. Like the next two nothing if a run lacks the figure.
std::optional<MeanInterval> MeanOf(const std::vector<Summary>& runs, const RunFigure& figure);

/// The mean difference between pairs.
std::optional<MeanInterval> DifferenceOf(const std::vector<Summary>& one,
                                         const std::vector<Summary>& other,
                                         const RunFigure& figure);

/// The mean ratio of pairs. Nothing also if `other` has a 0.
std::optional<MeanInterval> RatioOf(const std::vector<Summary>& one,
                                    const std::vector<Summary>& other,
                                    const RunFigure& figure);

/// What happened in a run besides its latencies: failures, outages, leader changes, traffic.
struct EventFigure
{
    std::string name;       //!< with its unit: "writes interrupted, s"
    RunFigure of;           //!< nothing if the results lack it
    bool isTrouble = false; //!< whether a difference is worth a sentence
};

/// The figures that are known, and not 0, in one of these runs.
std::vector<EventFigure> EventFiguresOf(const std::vector<Summary>& runs);

} // namespace etcdlab::study
