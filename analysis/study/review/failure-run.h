// SPDX-License-Identifier: GPL-2.0-only
// Simulates a failure that is not repaired, for as long as the cluster needs to settle.
#pragma once

#include "analysis/study/batch/simulation.h"
#include "analysis/study/metrics/readings.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(
    Reading, value, below, above, isRandom, unbounded, severity, lasting)

} // namespace etcdlab

namespace etcdlab::study
{

/// When to inject a failure. Clients that have a choice of members need some seconds to find the leader.
Duration FailureTime(const Scenario& scenario);

struct FailureRun
{
    Summary summary;
    Duration length{0}; //!< What --duration must be to repeat it.
};

/// @param scenario with an open loop or Kubernetes, and with its faults at FailureTime, if it has any
/// @param window for how long the settled cluster is measured, at least. With 0, the run ends as soon
/// as its outages are known
FailureRun RunUntilSettled(Scenario scenario, Duration window, const Simulation& simulate);

/// What a review keeps of a run. It travels as JSON from a worker process, or through the web app.
struct FailureEffect
{
    /// From the mildest to the worst. Those after OUTAGE last until the repair.
    enum Outcome
    {
        NONE,
        OUTAGE,
        PARTLY_CUT_OFF, //!< Only some connections of an API server lead to the leader.
        CUT_OFF,
        UNSTABLE,
        OVERLOADED, //!< What is left of the cluster cannot serve the load.
        NO_API_SERVER,
        NO_LEADER,
        NO_QUORUM,
    };

    Outcome outcome = NONE;
    std::vector<std::string> cutOff; //!< The API servers that the outcome is about.
    bool anyPartlyCutOff = false;    //!< Even if the outcome is a worse one.
    std::size_t running = 0;         //!< API servers at the end.
    double outageMs = 0;             //!< In which no write could succeed.
    double impairedMs = 0; //!< Until the last API server that recovers can use all its connections.
    double disruptedS = 0; //!< Of Kubernetes.
    double noCommitShare = 0; //!< Of the time, in a run without a failure.
    std::string leader;       //!< At the end.
    std::string transport;
    std::int64_t seconds = 0;                    //!< FailureRun::length
    std::map<std::string, Reading> readings;     //!< By path.
    std::map<std::string, std::string> warnings; //!< By code.

    bool HasLeader() const
    {
        return outcome < NO_LEADER;
    }

    /// Whether commits stopped and resumed, which takes a random time.
    bool HadFailover() const;

    /// For ordering: the worst effect has the largest.
    auto Severity() const
    {
        return std::tuple(outcome, cutOff.size(), outageMs + impairedMs, disruptedS);
    }
};

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FailureEffect,
                                   outcome,
                                   cutOff,
                                   anyPartlyCutOff,
                                   running,
                                   outageMs,
                                   impairedMs,
                                   disruptedS,
                                   noCommitShare,
                                   leader,
                                   transport,
                                   seconds,
                                   readings,
                                   warnings)

FailureEffect EffectOf(const FailureRun& run);

} // namespace etcdlab::study
