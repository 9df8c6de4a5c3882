// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/diagnosis.h"

#include "analysis/real/import/fsync-histogram.h"
#include "analysis/real/import/identify-members.h"
#include "analysis/study/advise/spurious-elections.h"
#include "model/base/errors.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <set>

namespace etcdlab::real
{

namespace
{

using namespace std::chrono_literals;

/// A cause explains the elections if it accounts for this share of them.
constexpr double EXPLAINED_SHARE = 0.5;
constexpr Duration LINKS_WATCHED = 2000s;

Duration
DurationOf(double seconds)
{
    constexpr double LONGEST = 3e8; // Ten years.
    return std::chrono::round<Duration>(std::chrono::duration<double>(std::min(seconds, LONGEST)));
}

/// @param expect the number of elections with an election timeout
Duration
ShortestCure(Duration current, double few, const std::function<double(Duration)>& expect)
{
    for (const Duration timeout : {1500ms, 2000ms, 3000ms, 4000ms, 5000ms, 7500ms, 10'000ms})
    {
        if (timeout > current && expect(timeout) < few)
        {
            return timeout;
        }
    }
    return Duration{0};
}

/// A leader sends nothing during an fsync of its WAL. The time is arbitrary, because the stalls are counts.
double
ElectionsFromStalls(std::vector<study::LeaderSilence> stalls, study::ElectionRules rules)
{
    rules.within = 24h;
    std::erase_if(stalls, [&rules](const auto& stall) {
        return stall.weight <= 0 || stall.length < rules.election - rules.heartbeat;
    });
    const std::vector<study::SilenceWatch> links(rules.members - 1, {rules.within, {}});
    return study::ExpectSpuriousElections({links, {rules.within, std::move(stalls)}}, rules)
        .expected;
}

/// The fsyncs of each bucket are spread evenly over its logarithmic width.
std::vector<study::LeaderSilence>
StallsIn(const ScrapedHistogram& histogram, double leading)
{
    constexpr int PARTS = 8;
    std::vector<study::LeaderSilence> stalls;
    double lower = 0;
    for (const auto& [bound, count] : histogram.buckets)
    {
        const double ratio = std::isinf(bound) ? 2 : bound / lower;
        for (int part = 0; part < PARTS && lower > 0 && count > 0; ++part)
        {
            stalls.push_back({DurationOf(lower * std::pow(ratio, (part + 0.5) / PARTS)),
                              leading * count / PARTS});
        }
        lower = bound;
    }
    return stalls;
}

class Diagnostician
{
  public:
    Diagnostician(const ClusterEvidence& evidence, const Scenario& scenario)
        : m_evidence(evidence),
          m_scenario(scenario),
          m_rules{scenario.member.heartbeatInterval,
                  scenario.member.electionTimeout,
                  scenario.member.PreVote(),
                  std::max<std::size_t>(scenario.topology.members.size(), 3)}
    {
    }

    Diagnosis Diagnose(const study::Simulator& simulator)
    {
        m_result.heartbeat = m_rules.heartbeat;
        m_result.election = m_rules.election;
        m_result.logged =
            FindElections(m_evidence.logs, m_rules.heartbeat, m_rules.election, m_rules.members);
        Count();
        ForecastDisks();
        ForecastLinks(simulator);
        const auto& logged = m_result.logged;
        if (!logged.won.empty() || m_result.isAboutFailed)
        {
            JudgeByLogs(logged.won.empty() ? logged.failed : logged.won);
        }
        else if (m_result.Elections() > 0)
        {
            const bool mayBeDisk = m_result.membersWithoutFsyncs > 0 ||
                                   m_result.disks.value_or(ElectionForecast()).atMost >=
                                       EXPLAINED_SHARE * m_result.Elections();
            m_result.verdict = mayBeDisk ? Verdict::TOO_LITTLE_EVIDENCE : Verdict::NOT_EXPLAINED;
        }
        else if (logged.leaderless.empty() && (m_result.counted.ofCluster || HasWholeLog()))
        {
            m_result.verdict = Verdict::NO_ELECTIONS;
        }
        if (m_result.verdict != Verdict::EXPLAINED && m_result.Elections() > 0 &&
            !m_result.isAboutFailed)
        {
            JudgeByCounts();
        }
        return std::move(m_result);
    }

  private:
    using Verdict = Diagnosis::Verdict;

    /// Only a log with Raft's messages can show that there was no election. Others may be filtered.
    bool HasWholeLog() const
    {
        return std::ranges::any_of(m_evidence.logs, [](const ImportedLog& log) {
            return std::ranges::count(log.events, LogEvent::Kind::NEW_LEADER, &LogEvent::kind) > 0;
        });
    }

    void Count()
    {
        m_result.counted = CountLeaderChanges(m_evidence.members);
        for (const auto& log : m_evidence.logs)
        {
            m_result.seconds = std::max(m_result.seconds, log.seconds);
        }
        const auto& logged = m_result.logged;
        const double counted = m_result.counted.ofCluster.value_or(0);
        m_result.isAboutFailed = logged.won.empty() && !logged.failed.empty() &&
                                 counted <= static_cast<double>(logged.failed.size());
        m_byCounter = logged.won.empty() && !m_result.isAboutFailed &&
                      (counted > 0 || m_evidence.logs.empty());
        m_result.seconds = m_byCounter ? m_result.counted.seconds : m_result.seconds;
    }

    /// Uses the logs or the histograms, whichever cover the same time as the elections.
    void ForecastDisks()
    {
        std::vector<study::LeaderSilence> stalls;
        std::set<std::string> seen;
        ElectionForecast forecast;
        double most = 0;
        const bool usesLogs = !m_byCounter && !m_evidence.logs.empty();
        for (const auto& member : usesLogs ? NO_MEMBERS : m_evidence.members)
        {
            const auto histogram = member.during.Histogram(WAL_FSYNCS);
            const auto own = StallsIn(histogram, 1.0 / static_cast<double>(m_rules.members));
            seen.insert(histogram.buckets.empty() ? "" : member.name);
            std::ranges::copy(own, std::back_inserter(stalls));
            if (const double elections = ElectionsFromStalls(own, m_rules); elections > most)
            {
                most = elections;
                forecast.culprit = LabelOf(member);
            }
        }
        std::map<Duration, double> logged; // By length, to the next 10 ms.
        for (const auto& [seconds, leading] : m_result.logged.slowFsyncs)
        {
            logged[DurationOf(std::ceil(seconds * 100) / 100)] += usesLogs ? leading : 0;
        }
        for (const auto& [length, weight] : logged)
        {
            stalls.push_back({length, weight});
        }
        for (const auto& log : m_evidence.logs)
        {
            const bool isPlaced = log.id != 0 || m_result.logged.won.empty();
            seen.insert(usesLogs && isPlaced && log.hasOtherLines ? log.name : "");
            m_result.hasUnassignedFsyncs =
                m_result.hasUnassignedFsyncs ||
                (!isPlaced &&
                 std::ranges::count(log.events, LogEvent::Kind::SLOW_FSYNC, &LogEvent::kind) > 0);
        }
        seen.erase("");
        const auto members = m_scenario.topology.members.size();
        m_result.membersWithoutFsyncs = members - std::min(members, seen.size());
        if (!seen.empty() || usesLogs)
        {
            forecast.elections = ElectionsFromStalls(stalls, m_rules);
            auto all = stalls;
            for (auto& stall : all)
            {
                stall.weight *= usesLogs ? 1 : static_cast<double>(m_rules.members);
            }
            forecast.atMost = std::max(forecast.elections, ElectionsFromStalls(all, m_rules));
            // Any member may lead next time.
            const auto longest =
                std::ranges::max_element(stalls, {}, &study::LeaderSilence::length);
            forecast.cure = ShortestCure(m_rules.election, 1, [&](Duration timeout) {
                return longest != stalls.end() && longest->length > timeout * 9 / 10 ? 1 : 0;
            });
            m_result.disks = forecast;
        }
    }

    /// Simulates the measured packet loss, with each member as the leader.
    void ForecastLinks(const study::Simulator& simulator)
    {
        auto scenario = m_scenario;
        scenario.kubernetes.reset();
        const auto& members = m_scenario.topology.members;
        ElectionForecast forecast{.isMonthly = m_result.seconds == 0};
        double worst = 0;
        for (const auto& [ends, link] : scenario.AllLinks())
        {
            if (link.loss.value > worst && ends.first != "api" && ends.second != "api")
            {
                worst = link.loss.value;
                forecast.culprit = ends.first + "-" + ends.second;
            }
        }
        std::vector<study::WatchedLeader> watches;
        try
        {
            for (std::size_t i = 0; i < members.size() && worst > 0 && members.size() >= 3; ++i)
            {
                scenario.leader = members[i];
                watches.push_back(
                    {simulator.watchLinks(scenario, LINKS_WATCHED), {LINKS_WATCHED, {}}});
            }
        }
        catch (const RunError&)
        {
            return; // The cluster does not even start on these links.
        }
        auto rules = m_rules;
        rules.within = forecast.isMonthly ? rules.within : DurationOf(m_result.seconds);
        const auto expect = [&](Duration timeout) {
            rules.election = timeout;
            double sum = 0;
            for (const auto& watch : watches)
            {
                sum += study::ExpectSpuriousElections(watch, rules).expected;
            }
            return sum / static_cast<double>(watches.size());
        };
        if (!watches.empty())
        {
            constexpr double FEW = 0.1;
            forecast.elections = expect(m_rules.election);
            forecast.cure = ShortestCure(m_rules.election, FEW, expect);
            m_result.links = forecast;
        }
    }

    void JudgeByLogs(const std::vector<LoggedElection>& all)
    {
        const auto count = [&all](ElectionCause cause) {
            return static_cast<double>(std::ranges::count(all, cause, &LoggedElection::cause));
        };
        const auto total = static_cast<double>(all.size());
        const double unplanned = total - count(ElectionCause::TRANSFER);
        const auto top = std::ranges::max(std::array{ElectionCause::STALL,
                                                     ElectionCause::DISK,
                                                     ElectionCause::NETWORK,
                                                     ElectionCause::RESTART,
                                                     ElectionCause::REMOVED,
                                                     ElectionCause::HIGHER_TERM,
                                                     ElectionCause::LOST_QUORUM},
                                          {},
                                          count);
        // Planned transfers must not hide another cause, however many there are.
        const bool isPlanned = count(top) == 0 && unplanned <= EXPLAINED_SHARE * total;
        m_result.cause = isPlanned        ? ElectionCause::TRANSFER
                         : count(top) > 0 ? top
                                          : ElectionCause::UNKNOWN;
        std::ranges::copy_if(
            all, std::back_inserter(m_result.attributed), [this](const auto& each) {
                return each.cause == m_result.cause && each.cause != ElectionCause::UNKNOWN;
            });
        const bool suffices = count(top) >= EXPLAINED_SHARE * unplanned;
        const auto shown = std::ranges::count(all, true, &LoggedElection::hasLeadersLog);
        const bool clearsDisks =
            m_result.membersWithoutFsyncs == 0 && !m_result.hasUnassignedFsyncs &&
            (m_result.isAboutFailed || static_cast<double>(shown) > EXPLAINED_SHARE * total) &&
            m_result.disks.value_or(ElectionForecast()).elections < EXPLAINED_SHARE * total;
        m_result.verdict = isPlanned || (suffices && top != ElectionCause::STALL)
                               ? Verdict::EXPLAINED
                           : suffices || clearsDisks ? Verdict::NOT_EXPLAINED
                                                     : Verdict::TOO_LITTLE_EVIDENCE;
    }

    /// Without times, a cause explains the elections if the model expects enough of them from it. Logs
    /// have times, so their slow fsyncs do not count here.
    void JudgeByCounts()
    {
        const auto suffices = [this](const std::optional<ElectionForecast>& forecast) {
            return forecast && !forecast->isMonthly &&
                   forecast->elections >= EXPLAINED_SHARE * m_result.Elections();
        };
        const bool disks = m_byCounter && suffices(m_result.disks);
        const bool isOpen =
            m_result.cause == ElectionCause::UNKNOWN || m_result.cause == ElectionCause::NETWORK;
        if (disks != (isOpen && suffices(m_result.links)))
        {
            m_result.verdict = Verdict::EXPLAINED;
            m_result.cause = disks ? ElectionCause::DISK : ElectionCause::NETWORK;
            m_result.attributed.clear();
        }
    }

    inline static const std::vector<ClusterEvidence::Member> NO_MEMBERS;

    const ClusterEvidence& m_evidence;
    const Scenario& m_scenario;
    study::ElectionRules m_rules;
    bool m_byCounter =
        false; //!< Whether the elections are known from a counter instead of the logs.
    Diagnosis m_result;
};

} // namespace

Diagnosis
Diagnose(const ClusterEvidence& evidence,
         const Scenario& scenario,
         const study::Simulator& simulator)
{
    return Diagnostician(evidence, scenario).Diagnose(simulator);
}

} // namespace etcdlab::real
