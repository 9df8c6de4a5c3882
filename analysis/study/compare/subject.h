// SPDX-License-Identifier: GPL-2.0-only
// The requests that a sentence speaks of: writes, reads, or all.
#pragma once

#include "analysis/results/summary.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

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

} // namespace etcdlab::study
