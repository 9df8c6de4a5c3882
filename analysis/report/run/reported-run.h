// SPDX-License-Identifier: GPL-2.0-only
// What a report knows of a run.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/stored/reference.h"
#include "analysis/study/compare/comparison.h"
#include "analysis/study/compare/figures.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::report
{

/// The contents of a result directory. Only the summary must exist.
struct ReportedRun
{
    Summary summary;
    std::vector<Summary> replications;   //!< the same scenario with other seeds
    std::optional<Scenario> scenario;    //!< with all defaults spelled out
    std::string source;                  //!< names the scenario in a shell's command
    std::vector<RequestRecord> requests; //!< by number
    std::vector<kube::PodCounts> pods;   //!< times count from the first request
    Part targets;                        //!< Prometheus' table
    std::vector<MemberSample> samples;   //!< by time
    std::vector<LineSample> lines;
    std::vector<ReferenceGroup> references; //!< measurements of this scenario on real systems
    std::vector<Section> replays;   //!< film and ladder, from whoever simulated it once more
    std::string unknownPolicy = {}; //!< See SavedScenario.

    /// Why this program cannot simulate it again. Empty if it can.
    std::string WhyNotRepeatable() const;

    /// When the first request started. Pods and releases count their time from there.
    Duration Begin() const;

    /// The simulated time that its report shows as 0.
    Duration Zero() const;
};

/// @param result a directory, or its summary.json @throws InputError, FileError
ReportedRun ReadReportedRun(const std::filesystem::path& result);

/// The same for a run that has just been simulated. @param source see ReportedRun
ReportedRun ReportedRunOf(const Scenario& scenario, RunResult result, const std::string& source);

/// Puts runs of one scenario that differ only in their seeds together: the first one keeps the others as its replications.
/// Each scenario must have run once with the same seeds. Otherwise the runs come back as they are.
std::vector<ReportedRun> JoinReplications(const std::vector<ReportedRun>& runs);

/// With the seeds that all runs have, if these are several. Otherwise each with its own.
std::vector<study::Side> SidesOf(const std::vector<ReportedRun>& runs);

/// Reports are passed on, so they name a path outside the working directory, or an absolute one, only by its last part.
std::filesystem::path PathForOthers(const std::filesystem::path& path);

} // namespace etcdlab::report
