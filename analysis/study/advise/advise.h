// SPDX-License-Identifier: GPL-2.0-only
// Finds the best of several clusters: first by formula, then by simulation.
//
// Choices that keep a quorum and an API server after more site losses rank first, and the latency formula
// ranks these. Of a large table, about 1,000 candidates are preselected by RTT. The best few are simulated
// with every leader and three seeds, and tie unless their difference matters. The loss of each site of the
// best is then simulated as in a review, and once more with a Kubernetes control plane whose leases the
// lost site holds.
#pragma once

#include "analysis/study/advise/alternatives.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/compare/clients.h"
#include "analysis/study/sweep/plan.h"

#include <algorithm>
#include <string>
#include <string_view>

namespace etcdlab::study
{

/**
 * Read a plan:
 *
 *     {
 *       "description": "…",
 *       "scenario": "../baseline.json",
 *       "settings": { "workload.count": 100 },
 *       "axes": [{ "grid": { "leader": ["e1", "e2"] } }, { "variants": { "$route": { "direct": {}, "proxy": { … } } } }],
 *       "derived": { … }, "where": "…"
 *     }
 *
 * The choices are all combinations, as in a sweep: see ReadSweepPlan.
 *
 * @param label the file's name, for messages
 * @throws InputError
 */
SweepPlan ReadAdvicePlan(std::string_view text, const std::string& label);

struct AdviseOptions : AdviceInput
{
    Duration proxyRestart = PROXY_RESTART;
    std::size_t jobs = DefaultJobs();
    bool comparesClients = true; //!< Whether to find Advice::clients.
};

/// The input's table of round-trip times, if it is one. @throws InputError
std::optional<RttMatrix> TableToAdviseOn(const AdviseOptions& options);

struct Advice
{
    Alternatives alternatives;
    Finalists finalists;
    std::vector<Choice> choices; //!< Those of the finalists.

    // SimulateAdvice ranks the choices, and finds out the rest about the best one.
    Scenario scenario = {};
    std::vector<ClientFigures> clients = {}; //!< With its best leader.
    std::string warning = {};                //!< See MessageOrderWarning.

    /// @throws Violation or RunError if a choice has no result
    void ThrowFailures() const;
};

/// Completes `options` with what follows from the input. @param matrix none for a plan
/// @throws InputError
Advice AdviseByFormula(AdviseOptions& options, const std::optional<RttMatrix>& matrix);

/// The best choice by formula. @param advice not yet simulated @return none if no choice has a formula
std::optional<Choice> AnswerByFormula(const Advice& advice);

void SimulateAdvice(Advice& advice, const AdviseOptions& options, const Simulator& simulator);

/// The cluster whose timers are asked for: a scenario, or the best of a table by the closed form.
Alternative ClusterForTimers(AdviseOptions& options, const std::optional<RttMatrix>& matrix);

/**
 * A warning if members have EtcdVersion::reversesMessages and writes take longer for it: the mean of
 * two short simulations, with and without. They have the scenario's load, if that shows it, else 16
 * writes at once.
 *
 * @return empty if there is nothing to warn of. Without such members, or on a LAN, nothing is
 *         simulated
 */
std::string MessageOrderWarning(const Scenario& scenario, const Simulator& simulator);

} // namespace etcdlab::study
