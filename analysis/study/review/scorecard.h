// SPDX-License-Identifier: GPL-2.0-only
// The results of a review: the worst case in each cell of the failure matrix, and in each score. In place of the
// worst failover there is the 90th percentile.
#pragma once

#include "analysis/study/metrics/verdict.h"
#include "analysis/study/review/expected-downtime.h"
#include "analysis/study/review/percentile.h"

namespace etcdlab::study
{

struct MatrixCell
{
    SurvivalCount count = {};
    std::size_t withoutQuorum = 0;
    std::size_t runs = 0;
    std::optional<std::size_t> worst = {}; //!< An index in ReviewedLayout::trials.
    double podsEvicted = 0;                //!< In the run with the most.
};

struct ScoreValue
{
    std::optional<Reading> worst = {}; //!< Unset if no run has the metric.
    /// Of the healthy cluster: the value with the best leader, and the one that `run` gives.
    std::optional<double> best = {};
    std::optional<Reading> mean = {};
    std::optional<Percentile> failovers = {}; //!< Of the worst kind, if any decides the metric.
    std::optional<std::size_t> trial = {};
    bool ifSurvived = false; //!< Whether it leaves out failures that are not survived.
};

/// A row of the scorecard.
struct Score
{
    MetricInfo metric;
    std::optional<Objective> objective = {};
    std::vector<ScoreValue> values = {}; //!< By layout.

    /// An objective without a value is missed.
    bool IsMissedBy(std::size_t layout) const;
};

struct LayoutResults
{
    std::vector<MatrixCell> cells;            //!< For each of FailureKinds.
    std::optional<ExpectedDowntime> downtime; //!< Of the API.
    std::optional<ExpectedDowntime> etcdDowntime;
    Runs scores; //!< For the one comparison.
};

struct Scorecard
{
    std::vector<Score> scores;
    std::vector<LayoutResults> layouts;

    /// @param review with the effects of all its trials
    explicit Scorecard(const Review& review);

    bool MeetsObjectives(std::size_t layout) const;

    /// Its contrasts are in the order of the scores.
    Verdict Compare(std::size_t baseline, std::size_t variant) const;

    /// Whether a layout is clearly better than another one in a score, and clearly worse than none.
    bool IsBest(std::size_t layout, std::size_t score) const;
};

/// Plan the further runs of failovers that the scores need. Simulate them, and call it again until it adds none.
/// @param review with the effects of all its trials  @return whether it added any
bool AddRepetitions(Review& review);

} // namespace etcdlab::study
