// SPDX-License-Identifier: GPL-2.0-only
// A comparison of scenarios: its sides, the settings in which they differ, and which one is best.
#pragma once

#include "analysis/study/compare/figures.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A scenario's results. All sides of a comparison have as many, and if several, of the same seeds.
struct Side
{
    std::optional<Scenario> scenario;
    std::vector<Summary> seeds;
    std::string variant = {}; //!< "topology.members=5", if all sides are variants of one scenario
};

/// A seed that is not compared, because some scenario's run with it has no result.
struct MissingSeed
{
    std::uint64_t seed = 0;
    std::string why; //!< "optimised: the process took too long"
    bool operator==(const MissingSeed&) const = default;
};

struct Comparison
{
    std::vector<Side> sides; //!< Empty if no seed has a result on all sides.
    std::vector<MissingSeed> missing = {};
};

/// A row for each setting that differs: its path, then its value on each side. A whole block is
/// "none" or "set". Empty if a scenario is unknown.
std::vector<std::vector<std::string>> DifferentSettings(const std::vector<Side>& sides);

/// Whether there are two sides, and `side` differs from `other` only in having a proxy.
bool OnlyAddsProxy(const std::vector<Side>& sides, std::size_t side, std::size_t other);

/// What sides are compared by. Less is better.
struct Criterion
{
    enum class Kind
    {
        LOST,            //!< answered writes that are missing
        RELEASES,        //!< ms until the last release was done
        OUTAGE,          //!< total ms in which all API servers, or the worst one, stood still
        FAILED,          //!< per cent of the requests
        LATENCY,         //!< the mean in ms, with requests that waited in vain
        KUBERNETES_TIME, //!< ms. The noun names the whole metric: "the API's total outage"
        KUBERNETES_COUNT //!< Likewise: "the number of evicted pods"
    };

    Kind kind = Kind::LATENCY;
    std::string noun; //!< "write", "the install"
    RunFigure figure;
    Subject subject = {Subject::WRITES}; //!< The requests that a chart of it shows.
    bool ofOneServer = false;            //!< Whether an outage is that of the worst API server.

    /// Whether it is a time that every run has, rather than a kind of trouble.
    bool IsSpeed() const
    {
        return kind == Kind::RELEASES || kind == Kind::LATENCY;
    }
};

/// If the criterion is an outage that never ends, with every seed: its mean start, in whole seconds after
/// the first fault. Its length only shows how long the run went on. It is worse than any that ends.
std::optional<Duration> DownSince(const Criterion& criterion, const Side& side);

/// Whether the criterion is an outage that could have lasted longer, with some seed.
bool IsLowerBound(const Criterion& criterion, const Side& side);

struct Ranking
{
    /// The most important first, without troubles that no side had. The last one is a speed.
    std::vector<Criterion> criteria;
    /// The first criterion by which the sides differ; of a single side, simply the first.
    std::optional<std::size_t> decisive = {};
    std::size_t best = 0; //!< A side, by the main criterion.
    std::size_t worst = 0;

    const Criterion& Main() const
    {
        return decisive ? criteria[*decisive] : criteria.back();
    }
};

/// With several seeds a difference counts if its interval does not contain 0.
Ranking RankSides(const std::vector<Side>& sides);

} // namespace etcdlab::study
