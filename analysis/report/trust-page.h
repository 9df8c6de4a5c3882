// SPDX-License-Identifier: GPL-2.0-only
// Writes the page "Validation data" (docs/explanation/validation-data.md).
#pragma once

#include "analysis/report/parts.h"
#include "analysis/stored/reference.h"
#include "analysis/study/trust/observe.h"

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab::report
{

/// The versions of etcd that the page compares.
inline const std::vector<std::string> TRUST_VERSIONS = {"3.4", "3.5"};

/// The round-trip times for which the page shows whether a leader lasts.
const std::vector<Duration>& TrustRoundTrips();

/**
 * Rows with the distributions of both times in the trials, in seconds: for all trials, for those in
 * which the first candidate won, and for the others.
 */
Part LeaderLossTable(const std::vector<study::LeaderLoss>& trials);

/// A row for each round-trip time. Each cell has the minimum and the maximum over the seeds.
Part LeadershipTable(const std::vector<std::pair<Duration, std::vector<study::Leadership>>>& byRtt);

/// How many values are within 5 % of their measurement, and the largest error: a row each for all,
/// the predicted and the fitted ones. Figures that are compared with a distribution do not count.
Rows ValidationSummary(const std::vector<Reference>& references, const Observer& observe);

/// Functions that make the page's tables. These contain all simulated numbers.
struct TrustTables
{
    std::function<Part(const ReferenceGroup&)> reference;
    std::function<Part(const std::string& version)> leaderLoss;
    std::function<Part(const std::string& version)> leadership;
    Rows summary = {}; //!< From ValidationSummary.
};

Document TrustPage(const std::vector<Reference>& references, const TrustTables& tables);

/// The page "Validation data", for the built-in reference files.
Document ObservedTrustPage(study::Observatory observatory);

} // namespace etcdlab::report
