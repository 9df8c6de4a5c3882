// SPDX-License-Identifier: GPL-2.0-only
// All that a study may ask of the simulator.
#pragma once

#include "analysis/check/judgement.h"
#include "analysis/study/batch/simulation.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// What the death of a leader cost. Both times count from the kill.
struct LeaderLoss
{
    Duration toLeader{0}; //!< until a survivor won an election
    Duration toWrite{0};  //!< until the first write through a survivor succeeded
    /// Whether the survivor that first missed the leader won its first election. If not, votes were
    /// ignored or split, and some member had to wait for another election timeout.
    bool firstTry = false;
};

/// Statistics of a cluster's reigns (analysis/results/outcomes.h).
struct Leadership
{
    Duration observed{0};
    Duration led{0};     //!< how long the cluster had a leader
    Duration longest{0}; //!< the longest time with the same leader without interruption
    Duration first{0};   //!< when there first was a leader; `observed` if never
    /// How often the cluster found its leader again, or a new one, after the first.
    std::uint64_t changes = 0;
    std::uint64_t elections = 0; //!< that were won, the first included
    bool ledAtEnd = false;
};

/// A time in which a follower heard nothing of its leader.
struct LeaderSilence
{
    Duration length{0};
    /// How often it happens for each time that it was seen. Less than 1 if what causes it was more
    /// frequent than in reality, so that rare silences could be seen at all.
    double weight = 1;
};

/// The silences of some time.
struct SilenceWatch
{
    Duration observed{0};                //!< simulated time
    std::vector<LeaderSilence> silences; //!< those that may matter
    Duration roundTrip{0}; //!< the mean of the link that caused them, with retransmissions
};

/// What the checkers found in one random scenario.
struct SwarmResult
{
    std::uint64_t seed = 0;
    std::vector<check::Finding> violations;
    std::vector<std::string> undecided; //!< keys without a verdict
    std::string broken;                 //!< why the run did not finish; empty if it did
    std::string faults;                 //!< a table of the world's faults; empty if it has passed
    double simulatedSeconds = 0;
    std::map<std::string, std::uint64_t>
        coverage; //!< how often each event happened, and each "fault: TYPE"

    bool Passed() const
    {
        return violations.empty() && undecided.empty() && broken.empty();
    }

    bool operator==(const SwarmResult&) const = default;
};

/**
 * Studies do not link ns-3, so a command gives them this. Ns3Simulator has all of it, and documents
 * the details. The web app and tests set only what their study calls.
 *
 * Each function throws RunError if the scenario comes to no result, and Violation if it violates an
 * invariant.
 */
struct Simulator
{
    Simulation run = {};
    /// The same, and also sample the members for members.csv.
    Simulation runWithSamples = {};
    std::function<LeaderLoss(const Scenario&, std::uint64_t seed)> killLeader = {};
    std::function<Leadership(const Scenario&, Duration)> watchLeadership = {};
    std::function<std::vector<SilenceWatch>(const Scenario&, Duration)> watchLinks = {};
    std::function<SilenceWatch(const Scenario&)> watchLeader = {};
    /// Simulate the random scenario of a seed and check it. The result contains any failure.
    std::function<SwarmResult(const Scenario&)> checkRandomScenario = {};
};

} // namespace etcdlab::study
