// SPDX-License-Identifier: GPL-2.0-only
// The clusters to choose from, ranked by what they survive and then by latency.
#pragma once

#include "analysis/study/metrics/verdict.h"
#include "analysis/study/topology/placements.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// The latency while one member leads.
struct LeaderFigures
{
    std::string leader;      //!< the member's site, or its name if it has none
    double mean = 0;         //!< ms
    double weight = 1;       //!< how many members stand there, any of which may be elected
    std::string member = {}; //!< the one that stands for them
    std::map<std::string, double> from = {}; //!< by the API server's site; ms, by formula
};

/// What the loss of a site does.
struct LossFigures
{
    std::string site;
    /// What is gone with it, so that writes stop: "2 of 3 members", "all API servers". Empty: writes
    /// go on, and `runs` show how.
    std::string takes = {};
    Runs runs = {};           //!< A review's trials in which the site has the leader, if it can.
    Runs withKubernetes = {}; //!< The same with a control plane whose leases the site holds.
    std::vector<LeaderFigures> leaders = {}; //!< those that may lead then, by formula
    bool takesQuorum = false;                //!< Whether too few members are left.

    /// The longest outage of any API server elsewhere, in seconds: the mean over the runs.
    double Pause() const;
    /// The longest such outage in any run.
    double LongestPause() const;
    /// The mean latency after that, ms. @param operation whose kind counts: writes or reads
    std::optional<double> Mean(const std::string& operation) const;
    /// The mean time until the control plane works again, in seconds, if that was simulated.
    std::optional<double> KubernetesOutage() const;
};

/// The timers that etcd's tuning guide asks for, and the longest round trip that they have to suit.
struct TimerFacts
{
    Duration heartbeat{0};
    Duration election{0};
    Duration longestRtt{0};
    std::string between; //!< "fra and ams"
};

/// A site with members or API servers.
struct SiteFacts
{
    std::string name;       //!< as in the table
    std::string inScenario; //!< see SiteNamesInScenarios
    std::vector<std::string> members = {};
    std::vector<std::string> apiServers = {}; //!< their nodes
    Duration toNext{0}; //!< the round trip from its first node to the nearest other member
};

/// The round trip between the members of two sites.
struct SiteTrip
{
    std::string first;
    std::string second;
    Duration rtt{0};
};

/// A possible cluster and its results.
struct Choice
{
    std::string name;
    std::vector<LeaderFigures> leaders; //!< those that were tried; at least one
    std::vector<LossFigures> losses;
    TimerFacts timers;
    std::vector<std::string> freeOfCharge; //!< "disks", "processors": what took no time
    std::string endpoints = {};            //!< whom API servers use: see Scenario::Endpoints
    std::string failure;                   //!< why there is no result; empty: there is one
    bool violated = false;             //!< whether the reason is a broken promise of Raft or etcd
    bool simulated = false;            //!< false: all figures are those of the formula
    std::vector<SiteFacts> sites = {}; //!< in the order of the members
    std::vector<SiteTrip> trips = {};
    std::optional<double> dollarsPerMillion = {}; //!< see PriceOfWrites
    std::size_t alternative = 0;                  //!< its place among those that were judged
    MetricInfo metric = {};                       //!< The latency that decides.
    /// The repetitions, as `compare` has them. Until it is simulated, one has the formula's value.
    Runs runs = {};
    bool triedKubernetes = false;

    /// How many members may lead.
    double Voters() const;
    /// Over the leaders and the repetitions, ms; 0 if the choice failed.
    double Mean() const;
    const LeaderFigures& FastestLeader() const;
    const LeaderFigures& SlowestLeader() const;
    /// How many losses stop writes.
    std::size_t Fatal() const;
    /// Whether each loss after which writes go on has been simulated.
    bool HasPauses() const;
};

/// So many choices are always simulated in full.
inline constexpr std::size_t BEST_FEW = 3;

/// How often each loss is simulated: an election takes its time at random.
inline constexpr std::size_t LOSSES_SIMULATED = 10;

struct AdviceQuestion
{
    std::string operation = "put"; //!< the operation whose latency counts
    std::string unit = "site";     //!< what is lost: "site", or "member" where there are no sites
    std::size_t sites = 0;         //!< how many there are to build at; 0: not known
    std::size_t keep = 10;         //!< how many choices to show
    std::size_t replications = 3;
    std::string with = {}; //!< the site that must have a member; empty: none
    bool priced = false;   //!< whether traffic between sites has a price
    bool all = false;      //!< simulate all of each choice that is shown; else see NextSteps
    std::vector<std::string> also = {}; //!< the names of choices to simulate in any case
    bool showsRunnersUp = true; //!< the losses of the BEST_FEW, and not only those of the best
};

/// What the closed form and quorum arithmetic say of a choice, before it is simulated.
struct Estimate
{
    std::size_t fatal = 0;      //!< how many losses stop writes
    std::optional<double> mean; //!< latency, ms; empty if there is no closed form for it
};

/// Choose the clusters to simulate: those that survive most, then those with the smallest closed
/// forms, and as many without one. Of equal ones the earlier are taken. @return ascending indices
std::vector<std::size_t> Shortlist(const std::vector<Estimate>& estimates, std::size_t keep);

/// Sort choices: those with the fewest fatal losses first, then by latency. Failed ones come last.
/// Latencies count as they are shown, to 0.01 ms, so that mirrored choices keep their order.
void Rank(std::vector<Choice>& choices);

/// The one comparison of a choice's latency with that of the best one.
Contrast ContrastWithBest(const Choice& choice, const Choice& best);

/// Whether a choice survives as much as the best one, and is not slower by an amount that matters.
bool IsAsGood(const Choice& choice, const Choice& best);

/// What it costs that etcd moves the leader, ms; 0 if that is too little to matter.
double GainOfMoving(const Choice& choice);

} // namespace etcdlab::study
