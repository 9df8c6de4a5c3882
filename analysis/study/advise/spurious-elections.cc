// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/spurious-elections.h"

#include "model/raft/quorum-rule.h"
#include "model/storage/disk.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <random>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

constexpr double ONE_SIDED = 1.645; //!< standard errors to the end of a one-sided 95 % interval

/// What silences lead to.
struct Reactions
{
    /// How often a second one lasts until a timeout is over, by timeout: the first is the shortest.
    std::vector<double> rates;
    double silent = 0; //!< the share of the time in which one has lasted for an election timeout
    double longSilent = 0; //!< likewise, for two
};

/// @param errors how many standard errors to be on the safe side
Reactions
ReactionsTo(const SilenceWatch& watch, const ElectionRules& rules, double errors)
{
    const double observed = ToSeconds(watch.observed);
    const auto ticks = static_cast<std::size_t>(rules.election / rules.heartbeat);
    // None in so long means fewer than three, and they weigh no more than the longest that was seen.
    const auto longest =
        std::max_element(watch.silences.begin(),
                         watch.silences.end(),
                         [](const auto& a, const auto& b) { return a.length < b.length; });
    const double unseen =
        errors > 0 && longest != watch.silences.end() ? 3 * longest->weight / observed : 0;
    const auto canvass = rules.preVote ? watch.roundTrip : Duration{0};
    Reactions reactions;
    for (auto timeout = ticks; timeout < 2 * ticks; ++timeout)
    {
        double rate = 0;
        double variance = 0;
        for (const auto& [length, weight] : watch.silences)
        {
            // A silence of x intervals has x ticks, as the mean over their phase.
            const double heard = ToSeconds(length - canvass) / ToSeconds(rules.heartbeat);
            const double chance =
                std::clamp(heard - static_cast<double>(timeout) + 1, 0.0, 1.0) * weight / observed;
            rate += chance;
            variance += chance * chance;
        }
        reactions.rates.push_back(rate > 0 ? rate + errors * std::sqrt(variance) : unseen);
    }
    for (const auto& [length, weight] : watch.silences)
    {
        const double rate = weight / observed;
        reactions.silent += std::max(0.0, ToSeconds(length - rules.election)) * rate;
        reactions.longSilent += std::max(0.0, ToSeconds(length - 2 * rules.election)) * rate;
    }
    if (reactions.silent == 0)
    {
        reactions.silent = unseen * ToSeconds(rules.election); // as if they lasted twice as long
    }
    return reactions;
}

/// The chance that at least `wanted` of the followers are silent. @param silent the chance of each
double
ProbabilityOfSilence(const std::vector<double>& silent, std::size_t wanted)
{
    std::vector<double> chances = {1}; // that so many are
    for (const double chance : silent)
    {
        chances.push_back(0);
        for (std::size_t n = chances.size(); n-- > 0;)
        {
            chances[n] = chances[n] * (1 - chance) + (n > 0 ? chances[n - 1] * chance : 0);
        }
    }
    return std::accumulate(chances.begin() +
                               static_cast<std::ptrdiff_t>(std::min(wanted, chances.size())),
                           chances.end(),
                           0.0);
}

/// The chance that a leader hears no majority, although not all who are silent are deaf: those would
/// stand for election themselves. A link loses answers as often as heartbeats.
double
ProbabilityOfLostResponses(const std::vector<double>& deaf, std::size_t majority)
{
    auto unheard = deaf;
    for (double& chance : unheard)
    {
        chance = std::min(1.0, 2 * chance);
    }
    const auto wanted = deaf.size() + 1 - std::min(majority, deaf.size());
    return ProbabilityOfSilence(unheard, wanted) - ProbabilityOfSilence(deaf, wanted);
}

/// Plays the followers' timeouts through.
class Play
{
  public:
    Play(const WatchedLeader& watch, const ElectionRules& rules, double errors)
        : m_within(ToSeconds(rules.within)),
          m_leader(ReactionsTo(watch.leader, rules, errors).rates)
    {
        std::vector<double> deaf;
        std::vector<double> longDeaf;
        for (const auto& link : watch.links)
        {
            m_followers.push_back(ReactionsTo(link, rules, errors));
            deaf.push_back(m_followers.back().silent);
            longDeaf.push_back(m_followers.back().longSilent);
        }
        const auto majority = rules.quorum.Others(rules.members);
        const auto votes = rules.quorum.ToElect(rules.members) - 1;
        for (std::size_t i = 0; i < deaf.size(); ++i)
        {
            auto others = deaf;
            others.erase(others.begin() + static_cast<std::ptrdiff_t>(i));
            m_won.push_back(rules.preVote ? ProbabilityOfSilence(others, votes) : 1);
        }
        // It looks once in an election timeout, and steps down the first time.
        m_stepsDown = (ProbabilityOfLostResponses(deaf, majority) -
                       ProbabilityOfLostResponses(longDeaf, majority)) /
                      ToSeconds(rules.election);
        m_timeouts.resize(m_followers.size());
    }

    /// The mean number of elections. Long games differ less, so fewer of them are enough.
    double Elections()
    {
        constexpr int GAMES = 400;
        constexpr int STEPS = 100'000;
        double all = 0;
        int games = 0;
        for (; games < GAMES && m_steps < STEPS; ++games)
        {
            all += Once();
        }
        return all / games;
    }

  private:
    double Once()
    {
        constexpr int ENOUGH = 1000; // then they go on at the same pace
        DrawAll();
        double elections = 0;
        double time = 0;
        for (int step = 0; step < ENOUGH; ++step, ++m_steps)
        {
            // Of a leader that is silent to all, the follower with the shortest timeout takes over.
            const double certain =
                m_stepsDown + m_leader[*std::min_element(m_timeouts.begin(), m_timeouts.end())];
            double rate = certain;
            for (std::size_t i = 0; i < m_timeouts.size(); ++i)
            {
                rate += RateOf(i);
            }
            time += rate > 0 ? -std::log1p(-Random()) / rate : m_within;
            if (time >= m_within)
            {
                return elections;
            }
            double place = Random() * rate - certain;
            std::size_t candidate = 0;
            while (place >= 0 && candidate + 1 < m_timeouts.size() && place >= RateOf(candidate))
            {
                place -= RateOf(candidate++);
            }
            const double won = place < 0 ? 1 : m_won[candidate];
            elections += won;
            Random() < won ? DrawAll() : Draw(candidate);
        }
        return elections * m_within / time;
    }

    double RateOf(std::size_t follower) const
    {
        return m_followers[follower].rates[m_timeouts[follower]];
    }

    void Draw(std::size_t follower)
    {
        m_timeouts[follower] = m_random() % m_leader.size();
    }

    void DrawAll()
    {
        for (std::size_t i = 0; i < m_timeouts.size(); ++i)
        {
            Draw(i);
        }
    }

    double Random()
    {
        return m_random() / 4294967296.0;
    }

    double m_within;              //!< seconds
    std::vector<double> m_leader; //!< Reactions::rates to the leader's own silences
    std::vector<Reactions> m_followers;
    std::vector<double> m_won;           //!< the chance that a candidate is elected
    double m_stepsDown = 0;              //!< how often a second the leader hears no majority
    std::vector<std::size_t> m_timeouts; //!< that were drawn, by follower: 0 is the shortest
    int m_steps = 0;                     //!< of all games
    std::mt19937 m_random;               //!< the same numbers for all timers
};

/// A disk's syncs by their length, each with its share. The longer they are, the finer the shares, down to one
/// in a hundred million.
std::vector<std::pair<Duration, double>>
SharesOf(const DiskConfig& disk)
{
    constexpr int TO_A_TENTH = 20;
    constexpr int TENTHS = 8;
    std::vector<std::pair<Duration, double>> shares;
    double above = 1;
    for (int i = 1; i <= TENTHS * TO_A_TENTH; ++i)
    {
        const double next =
            i == TENTHS * TO_A_TENTH ? 0 : std::pow(0.1, static_cast<double>(i) / TO_A_TENTH);
        shares.emplace_back(FsyncTimeOf(disk, 1 - (above + next) / 2), above - next);
        above = next;
    }
    return shares;
}

} // namespace

SpuriousElections
ExpectSpuriousElections(const WatchedLeader& watch, const ElectionRules& rules)
{
    auto first = rules;
    first.within = std::min<Duration>(rules.within, std::chrono::hours(1));
    const double expected = Play(watch, rules, 0).Elections();
    // Both are played, so chance may turn them round where elections are rare.
    return {expected,
            std::max(expected, Play(watch, rules, ONE_SIDED).Elections()),
            Play(watch, first, 0).Elections()};
}

void
SetTimers(Scenario& scenario, Duration heartbeat, Duration election)
{
    const auto set = [&](MemberConfig& member) {
        member.heartbeatInterval = heartbeat;
        member.electionTimeout = election;
    };
    set(scenario.member);
    for (auto& [name, member] : scenario.memberOverrides)
    {
        set(member);
    }
}

Duration
FsyncTimeOf(const DiskConfig& disk, double share)
{
    return Disk(disk, [share] { return share; }).Write(0ns, 0, true);
}

SilenceWatch
SilencesOfDisk(const DiskConfig& disk, const FsyncRates& syncs, Duration shortest)
{
    constexpr Duration STEP = 1ms;
    std::map<Duration, double> rates; // a second, by length
    const auto add = [&](Duration length, double rate) {
        if (length >= shortest)
        {
            rates[length / STEP * STEP] += rate;
        }
    };
    const auto shares = SharesOf(disk);
    for (const auto& [own, share] : shares)
    {
        add(own, syncs.log * share);
    }
    const auto longest = shares.back().first;
    for (const auto& [other, share] : shares)
    {
        if (syncs.log == 0 || other + longest < shortest)
        {
            continue;
        }
        // Writes come evenly spaced: the next one after any part of the time between two.
        constexpr int PARTS = 8;
        for (int part = 0; part < PARTS; ++part)
        {
            const Duration wait(std::llround(1e9 / syncs.log * (part + 0.5) / PARTS));
            for (const auto& [own, ownShare] : shares)
            {
                if (wait < other)
                {
                    add(other - wait + own, syncs.others * share * ownShare / PARTS);
                }
            }
        }
    }
    SilenceWatch watch{1s, {}};
    for (const auto& [length, rate] : rates)
    {
        watch.silences.push_back({length, rate});
    }
    return watch;
}

} // namespace etcdlab::study
