// SPDX-License-Identifier: GPL-2.0-only
// A cluster's own figures beside the model's, and what follows from them.
#pragma once

#include "analysis/results/headline.h"
#include "analysis/results/reference.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab::study
{

struct MeasuredPair
{
    ReferenceFigure figure;
    ComparedFigure compared;

    /// The size of the error, as a share. Of several measured values: 0 if they are met, else 1.
    double Miss() const;

    /// "For syncs per entry, your cluster has 1.2 and the model 1.25."
    std::string Sentence() const;
};

struct MeasuredCluster
{
    Reference reference;
    std::map<Observation, nlohmann::json> observed = {}; //!< all that its figures need

    /// @throws std::out_of_range as CompareFigure
    std::vector<MeasuredPair> Pairs(const ReferenceGroup& group) const;

    /// All pairs: those that are not met, then predictions, then fitted ones; each the worst first.
    std::vector<MeasuredPair> Ranked() const;
};

/// A figure that was fitted counts only if the model misses it. There must be a figure.
Headline MeasuredHeadline(const MeasuredCluster& cluster);

/// The headline, and a table for each group.
std::string MeasuredClusterText(const MeasuredCluster& cluster);

} // namespace etcdlab::study
