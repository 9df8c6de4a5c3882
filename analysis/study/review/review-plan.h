// SPDX-License-Identifier: GPL-2.0-only
// Which runs a review needs.
#pragma once

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/review/failure-run.h"
#include "analysis/study/review/objectives.h"

namespace etcdlab::study
{

struct ReviewInput
{
    std::string file; //!< For commands.
    ScenarioReader read;
    std::vector<std::string> settings;
    std::string name = {}; //!< For its column. If it is empty, its members and sites describe it.
};

struct ReviewOptions
{
    std::vector<std::string> objectives = {};
    std::vector<std::string> failureRates = {}; //!< KIND=PER_YEAR,REPAIR
    std::string pairs = "survived"; //!< The double failures to simulate, or "none" or "all".
    std::size_t replications = 1;
    std::optional<FailureKind::Id> only = {}; //!< The one kind of failure to simulate.
};

/// For how long a link or a site is cut before the recovery is measured. TCP's back-off grows with it.
inline constexpr std::chrono::seconds CUT_BEFORE_REPAIR{60};

/// One run.
struct ReviewTrial
{
    std::size_t replication = 0;
    FailureSet failures; //!< Empty for the healthy cluster.
    std::string leader;
    std::vector<std::string>
        settings;            //!< For ReviewInput::read. They say everything except the length.
    std::string options;     //!< The same for `etcdlab run`.
    Duration window{0};      //!< See RunUntilSettled.
    bool isRepaired = false; //!< Whether its cut ends after CUT_BEFORE_REPAIR. No case has it then.
    FailureEffect effect = {}; //!< The caller sets it once it has simulated the trial.
};

/// A failure or a pair of them, at particular targets.
struct FailureCase
{
    FailureSet failures;
    bool keepsQuorum = true;
    /// Indices in ReviewedLayout::trials, for each leader, lease holder and seed. Symmetric cases share
    /// their trials. It is empty if the quorum rule alone decides the case.
    std::vector<std::size_t> trials = {};
};

struct ReviewedLayout
{
    ReviewInput input;
    Scenario written;  //!< As the user gave it.
    Scenario scenario; //!< Without its own faults, and with the review's load and failure rates.
    LayoutFailures failures;
    std::vector<ReviewTrial> trials = {};
    FailureCase healthy = {};
    std::vector<std::vector<FailureCase>> cases = {}; //!< For each of FailureKinds.
    /// For each kind of single failure, the trials that repeat its failovers with further seeds.
    std::array<std::vector<std::size_t>, FailureKind::SINGLES> repetitions = {};

    /// The trials of a kind of single failure that is survived after a failover, with their repetitions.
    std::vector<std::size_t> FailoversOf(std::size_t kind) const;

    /// Plan further runs of those failovers, each in turn.
    void RepeatFailovers(std::size_t kind, std::size_t runs);

    /// Whether the quorum remains, and every run ended with a leader. After a single failure, some API
    /// server must also reach that leader. Double failures are only about etcd.
    bool Survives(const FailureCase& failure) const;
};

struct Review
{
    std::vector<ReviewedLayout> layouts;
    std::vector<Objective> objectives;
    std::size_t replications = 1;
    bool judges = false; //!< Whether an objective needs the checks after each run. See RunWatch.
};

/// Each has a letter and a colour.
inline constexpr std::size_t MOST_LAYOUTS = 8;

/// @throws InputError
Review PlanReview(const std::vector<ReviewInput>& inputs, const ReviewOptions& options);

/// Whether a metric of the table is measured without a failure, instead of in the single failures.
bool IsOfHealthyCluster(const MetricInfo& metric);

} // namespace etcdlab::study
