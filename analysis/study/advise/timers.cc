// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/timers.h"

#include "analysis/output/text.h"
#include "analysis/study/advise/cluster.h"
#include "analysis/study/batch/batch.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/precondition.h"
#include "model/etcd/store/kv-store.h"
#include "model/storage/sync-times.h"
#include "model/workload/workload.h"

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <tuple>
#include <variant>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration WATCHED = 5000s;
constexpr Duration LONGEST_TRIED = 10s; // half a minute without a leader is too long for anyone
constexpr int LEAST_TICKS = 5;          // etcd accepts no less (embed/config.go: Validate)
constexpr double GIVEN_UP = 30;         //!< seconds after which RunLeaderLoss gives up

nlohmann::ordered_json
ToJson(const std::vector<SilenceWatch>& watches)
{
    auto json = nlohmann::ordered_json::array();
    for (const auto& watch : watches)
    {
        auto silences = nlohmann::ordered_json::array();
        for (const auto& [length, weight] : watch.silences)
        {
            silences.push_back({length.count(), weight});
        }
        json.push_back({watch.observed.count(), silences, watch.roundTrip.count()});
    }
    return json;
}

std::vector<SilenceWatch>
FromJson(const nlohmann::ordered_json& json)
{
    std::vector<SilenceWatch> watches;
    for (const auto& each : json)
    {
        SilenceWatch watch{
            Duration(each[0].get<std::int64_t>()), {}, Duration(each[2].get<std::int64_t>())};
        for (const auto& silence : each[1])
        {
            watch.silences.push_back(
                {Duration(silence[0].get<std::int64_t>()), silence[1].get<double>()});
        }
        watches.push_back(std::move(watch));
    }
    return watches;
}

std::vector<Duration>
Heartbeats(const Scenario& scenario)
{
    const auto guide = TimersOf(scenario).heartbeat;
    // etcd's flag takes whole milliseconds.
    const Duration half = std::chrono::ceil<std::chrono::milliseconds>(guide / 2);
    const std::set<Duration> all = {half, guide, 2 * guide, scenario.member.heartbeatInterval};
    return {all.begin(), all.end()};
}

std::vector<TimerChoice>
Choices(const Scenario& scenario)
{
    std::vector<TimerChoice> choices;
    for (const auto heartbeat : Heartbeats(scenario))
    {
        std::set<Duration> elections;
        for (const int ticks : {LEAST_TICKS, 7, 10, 15, 20, 30, 50})
        {
            elections.insert(ticks * heartbeat);
        }
        if (heartbeat == scenario.member.heartbeatInterval)
        {
            elections.insert(scenario.member.electionTimeout);
        }
        for (const auto election : elections)
        {
            if (election <= std::max(LONGEST_TRIED, scenario.member.electionTimeout))
            {
                choices.push_back({heartbeat, election, {}, {}});
            }
        }
    }
    return choices;
}

bool
HasLossOrJitter(const Scenario& scenario)
{
    const auto links = scenario.AllLinks();
    return std::any_of(links.begin(), links.end(), [](const auto& link) {
        return link.second.loss.value > 0 || link.second.jitter > Duration{0};
    });
}

/// What is simulated, as numbered tasks, and what becomes of it.
class TimerTasks
{
  public:
    TimerTasks(Scenario scenario, std::size_t trials, const Simulator& simulator)
        : m_simulator(simulator),
          m_scenario(std::move(scenario)),
          m_trials(trials),
          m_leaders(m_scenario.topology.members),
          m_heartbeats(Heartbeats(m_scenario)),
          m_links(HasLossOrJitter(m_scenario) ? m_heartbeats.size() * m_leaders.size() : 0),
          m_choices(Choices(m_scenario)),
          m_watches(m_heartbeats.size() * m_leaders.size(),
                    {std::vector<SilenceWatch>(m_leaders.size() - 1, {WATCHED, {}}), {}})
    {
    }

    std::size_t Count() const
    {
        return m_links + m_leaders.size() + m_choices.size() * m_trials;
    }

    nlohmann::ordered_json Do(std::size_t task) const
    {
        auto scenario = m_scenario;
        if (task < m_links)
        {
            scenario.leader = m_leaders[task % m_leaders.size()];
            SetTimers(
                scenario, m_heartbeats[task / m_leaders.size()], scenario.member.electionTimeout);
            return ToJson(m_simulator.watchLinks(scenario, WATCHED));
        }
        task -= m_links;
        if (task < m_leaders.size())
        {
            scenario.leader = m_leaders[task];
            SetTimers(scenario, m_heartbeats.front(), scenario.member.electionTimeout);
            return ToJson({m_simulator.watchLeader(scenario)});
        }
        task -= m_leaders.size();
        return SecondsWithoutLeader(m_choices[task / m_trials], task % m_trials);
    }

    void Take(std::size_t task, const nlohmann::ordered_json& figures)
    {
        if (task < m_links)
        {
            m_watches[task].links = FromJson(figures);
            return;
        }
        task -= m_links;
        if (task < m_leaders.size())
        {
            for (std::size_t i = task; i < m_watches.size(); i += m_leaders.size())
            {
                m_watches[i].leader = FromJson(figures).front();
            }
            return;
        }
        task -= m_leaders.size();
        m_choices[task / m_trials].leaderless.push_back(figures.get<double>());
    }

    /// When all tasks are done.
    std::vector<TimerChoice> Result()
    {
        for (auto& choice : m_choices)
        {
            const auto heartbeat = static_cast<std::size_t>(
                std::find(m_heartbeats.begin(), m_heartbeats.end(), choice.heartbeat) -
                m_heartbeats.begin());
            for (std::size_t leader = 0; leader < m_leaders.size(); ++leader)
            {
                const auto expected =
                    ExpectSpuriousElections(m_watches[heartbeat * m_leaders.size() + leader],
                                            {.heartbeat = choice.heartbeat,
                                             .election = choice.election,
                                             .preVote = m_scenario.member.PreVote(),
                                             .members = m_leaders.size(),
                                             .quorum = m_scenario.Quorum()});
                const auto share = 1.0 / static_cast<double>(m_leaders.size());
                choice.spuriousElections.expected += expected.expected * share;
                choice.spuriousElections.atMost += expected.atMost * share;
                choice.spuriousElections.atFirst += expected.atFirst * share;
            }
        }
        return std::move(m_choices);
    }

  private:
    double SecondsWithoutLeader(const TimerChoice& choice, std::size_t trial) const
    {
        auto scenario = m_scenario;
        scenario.transport = scenario.FirstTransport();
        scenario.leader = m_leaders[trial % m_leaders.size()];
        SetTimers(scenario, choice.heartbeat, choice.election);
        try
        {
            return ToSeconds(m_simulator.killLeader(scenario, trial + 1).toLeader);
        }
        catch (const RunError&)
        {
            return GIVEN_UP; // elections hardly ever succeed
        }
    }

    const Simulator& m_simulator;
    Scenario m_scenario;
    std::size_t m_trials;
    std::vector<std::string> m_leaders; //!< all members, in turn
    std::vector<Duration> m_heartbeats; //!< ascending
    std::size_t m_links;                //!< how many of the tasks watch links
    std::vector<TimerChoice> m_choices;
    std::vector<WatchedLeader> m_watches; //!< by heartbeat interval, then leader
};

/// Of all clients together, a second; nothing if the scenario does not say how many requests there are.
std::optional<double>
WritesOf(const Scenario& scenario)
{
    const auto& config = scenario.workload;
    std::mt19937 random;
    const auto workload = WorkloadRegistry::Make(
        config.type, {config, 0, [&random] { return random() / 4294967296.0; }});
    if (config.rate == 0 || workload->GetScript() != nullptr)
    {
        return std::nullopt;
    }
    constexpr int DRAWN = 1000;
    int writes = 0;
    KvStore store; // what the workload asks for depends on the answers
    for (std::uint64_t i = 0; i < config.keys + DRAWN; ++i)
    {
        const auto request = workload->Next().request;
        workload->OnResponse(request, store.Apply(request));
        writes += i < config.keys || std::holds_alternative<RangeRequest>(request) ? 0 : 1;
    }
    return config.rate * static_cast<double>(scenario.ClientNodes().size()) * writes / DRAWN;
}

std::vector<TimerChoice>
SimulateTimers(Scenario scenario, std::size_t trials, std::size_t jobs, const Simulator& simulator)
{
    scenario.proxy.reset();
    scenario.kubernetes.reset();
    scenario.prometheus.reset();
    scenario.faults.clear();
    scenario.randomFaults.reset();
    TimerTasks tasks(std::move(scenario), trials, simulator);
    RunBatch(
        tasks.Count(),
        {.jobs = jobs},
        [&](std::size_t task) { return tasks.Do(task); },
        [&](std::size_t task, const TaskOutcome& run) {
            run.ThrowFailure("timers");
            tasks.Take(task, run.value);
            return true;
        });
    return tasks.Result();
}

std::optional<KnownFsyncs>
KnownFsyncsOf(const Scenario& scenario)
{
    std::optional<KnownFsyncs> least;
    Duration longest{0};
    for (const auto& member : scenario.topology.members)
    {
        const auto& disk = scenario.Member(member).WalDisk();
        const double share = disk.syncTimes.empty() ? 0 : SyncTimes(disk.syncTimes).KnownShare();
        const auto most = LongestFsync(disk);
        longest = std::max(longest, most);
        if (most > Duration{0} && (!least || share < least->share))
        {
            least = {member, share, FsyncTimeOf(disk, share)};
        }
    }
    if (least)
    {
        least->longest = longest;
    }
    return least;
}

} // namespace

MeanInterval
TimerChoice::FailoverTime() const
{
    return IntervalOfMean(leaderless, CONFIDENCE_LEVEL);
}

bool
HasOpenTail(const TimerQuestion& question)
{
    return question.fsyncs &&
           question.fsyncs->LeavesTailOpen(question.writes.value_or(ASSUMED_WRITES));
}

bool
NothingSilences(const std::vector<TimerChoice>& choices)
{
    return std::all_of(choices.begin(), choices.end(), [](const TimerChoice& choice) {
        return choice.spuriousElections.atMost == 0;
    });
}

const TimerChoice&
BestTimers(const std::vector<TimerChoice>& choices, const TimerQuestion& question)
{
    Precondition(!choices.empty(), "some timers were tried");
    const auto guide = std::find_if(choices.begin(), choices.end(), [&](const TimerChoice& choice) {
        return choice.heartbeat == question.guideHeartbeat &&
               choice.election == question.guideElection;
    });
    if (guide != choices.end() && NothingSilences(choices))
    {
        return *guide;
    }
    const auto rank = [&](const TimerChoice& choice) {
        const bool bold = (!question.counted.links || HasOpenTail(question)) &&
                          (choice.heartbeat < question.guideHeartbeat ||
                           choice.election < question.guideElection);
        return std::make_tuple(
            std::max(0.0, choice.spuriousElections.atMost - question.spuriousElections),
            bold,
            choice.FailoverTime().mean);
    };
    const auto& best = *std::min_element(
        choices.begin(), choices.end(), [&](const TimerChoice& a, const TimerChoice& b) {
            return rank(a) < rank(b);
        });
    // Of heartbeats between which the trials see no difference, the guide's.
    const auto usual = std::find_if(choices.begin(), choices.end(), [&](const TimerChoice& choice) {
        const auto leaderless = choice.FailoverTime();
        return choice.heartbeat == question.guideHeartbeat && choice.election == best.election &&
               std::get<0>(rank(choice)) <= std::get<0>(rank(best)) &&
               leaderless.mean - leaderless.halfWidth < best.FailoverTime().mean;
    });
    return usual == choices.end() ? best : *usual;
}

TimerAdvice
AdviseTimers(const std::string& name,
             const Scenario& scenario,
             const TimersOptions& options,
             std::size_t jobs,
             const Simulator& simulator)
{
    const auto members = scenario.topology.members.size();
    if (members < 3)
    {
        throw InputError(fmt::format("{}: /topology/members: expected at least 3 members, so that "
                                     "a failover is possible, found {}",
                                     name,
                                     members));
    }
    if (std::ranges::any_of(scenario.AllLines(),
                            [](const auto& line) { return !line.link.trace.empty(); }))
    {
        throw InputError(name,
                         "expected no link with a trace, because the forecast of elections assumes "
                         "links that do not change. To play the trace with several timeouts, use "
                         "`etcdlab compare --vary member.election_timeout=1s,5s`");
    }
    const auto guide = TimersOf(scenario);
    const auto writes = WritesOf(scenario);
    const auto free = scenario.FreeOfCharge();
    const TimerQuestion question{.spuriousElections = options.spuriousElections,
                                 .heartbeat = scenario.member.heartbeatInterval,
                                 .election = scenario.member.electionTimeout,
                                 .name = name,
                                 .guideHeartbeat = guide.heartbeat,
                                 .guideElection = guide.election,
                                 .writes = writes,
                                 .writeBytes = scenario.workload.keySize.bytes +
                                               scenario.workload.valueSize.bytes,
                                 .catchUpEntries = scenario.member.snapshotCatchUpEntries,
                                 .counted = {.links = HasLossOrJitter(scenario),
                                             .disks = !Contains(free, "disks"),
                                             .processors = !Contains(free, "processors")},
                                 .omitsCompetition = !scenario.background.empty(),
                                 .fsyncs = KnownFsyncsOf(scenario)};
    auto loaded = scenario;
    if (!writes)
    {
        loaded.workload = {};
        loaded.workload.rate = ASSUMED_WRITES / static_cast<double>(scenario.ClientNodes().size());
    }
    return {SimulateTimers(loaded, options.trials, jobs, simulator), question};
}

} // namespace etcdlab::study
