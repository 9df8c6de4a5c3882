// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/simulator/watch-silences.h"

#include "analysis/study/advise/spurious-elections.h"
#include "helper/world.h"
#include "model/simulator/clock.h"
#include "model/transport/message/message-wan.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <numeric>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

constexpr double WATCHED_LOSS = 0.1;
constexpr Duration LOADED = 60s;
constexpr double MOST_REQUESTS = 20'000;   //!< of a watch with load, so that it takes a second
constexpr Duration LONGEST_ELECTION = 50s; // etcd accepts no more (embed/config.go: Validate)

/// A follower, and the packets that it may miss.
class WatchedLink
{
  public:
    WatchedLink(EtcdMember& member, const MessagePath& path, Duration heartbeat)
        : m_path(path),
          m_shortest(ShortestThatMatters(heartbeat)),
          m_heartbeat(heartbeat)
    {
        for (const auto& [link, direction] : path.hops)
        {
            const double loss = link->config.loss.value;
            m_losses.push_back(loss);
            if (loss > 0 && loss < WATCHED_LOSS)
            {
                link->SetLoss(direction, WATCHED_LOSS);
            }
            m_delay += link->Delay(direction);
            watch.roundTrip += link->Delay(0) + link->Delay(1);
        }
        // A lost request or response is sent again after a retransmission timeout.
        const double losses = 2 * std::accumulate(m_losses.begin(), m_losses.end(), 0.0);
        watch.roundTrip +=
            std::chrono::round<Duration>(losses * (TcpConfig().minRto + watch.roundTrip));
        member.TraceConnectWithoutContext(
            "Heard", ns3::Callback<void, ns3::Time>([this](const ns3::Time& silence) {
                Heard(ToDuration(silence));
            }));
        Sample();
    }

    WatchedLink(const WatchedLink&) = delete;
    WatchedLink& operator=(const WatchedLink&) = delete;

    SilenceWatch watch;

  private:
    void Heard(Duration silence)
    {
        const auto now = Now();
        if (silence >= m_shortest && silence < now) // the first message ends no silence
        {
            watch.silences.push_back({silence, std::exp(LogWeight() - m_before)});
        }
        // This message was sent a delay ago. What was lost since then may cause the next silence.
        while (m_samples.size() > 1 && m_samples[1].first <= now - m_delay)
        {
            m_samples.pop_front();
        }
        // A sender that has timed out may stall again without a further loss, until it gets an acknowledgement.
        // So the losses before a late message, and before those that come with it, still count.
        if (m_heartbeat / 2 < silence && silence < m_heartbeat + TcpConfig().minRto)
        {
            m_before = m_samples.front().second;
        }
    }

    void Sample()
    {
        m_samples.emplace_back(Now(), LogWeight());
        ns3::Simulator::Schedule(ToTime(m_heartbeat / 4), &WatchedLink::Sample, this);
    }

    /// The logarithm of how much likelier all losses so far are with the true loss.
    double LogWeight() const
    {
        double weight = 0;
        for (std::size_t i = 0; i < m_losses.size(); ++i)
        {
            const auto& [link, direction] = m_path.hops[i];
            const double loss = m_losses[i];
            if (loss > 0 && loss < WATCHED_LOSS)
            {
                const auto lost = static_cast<double>(link->LostByChance(direction));
                const auto all = static_cast<double>(link->GetCount(direction).packets);
                weight += lost * std::log(loss / WATCHED_LOSS) +
                          (all - lost) * std::log((1 - loss) / (1 - WATCHED_LOSS));
            }
        }
        return weight;
    }

    const MessagePath& m_path;
    Duration m_shortest; //!< silences that no timers turn into elections are shorter
    Duration m_heartbeat;
    Duration m_delay{0};
    std::vector<double> m_losses;                      //!< by hop
    std::deque<std::pair<Duration, double>> m_samples; //!< of LogWeight
    double m_before = 0; //!< LogWeight when the leader sent the last message that was on time
};

/// The transport "message", without background traffic and traces. Queue disciplines then matter little.
void
UseQuietNetwork(Scenario& scenario)
{
    const auto quiet = [](LinkConfig& link) {
        link.queueDiscipline = DROP_TAIL;
        link.trace.clear();
    };
    for (auto& [ends, link] : scenario.links)
    {
        quiet(link);
    }
    if (scenario.defaultLink)
    {
        quiet(*scenario.defaultLink);
    }
    for (auto& [node, interface] : scenario.interfaces)
    {
        interface.queueDiscipline = DROP_TAIL;
    }
    scenario.background.clear();
    scenario.transport = "message";
}

/// A load that all members can carry out in their ordinary time, and links that keep nothing back.
void
MakeOrdinary(Scenario& scenario)
{
    const auto calm = [](LinkConfig& link) {
        link.loss = {};
        link.jitter = Duration{0};
    };
    for (auto& [ends, link] : scenario.links)
    {
        calm(link);
    }
    if (scenario.defaultLink)
    {
        calm(*scenario.defaultLink);
    }
    const auto even = [](MemberConfig& member) {
        auto& disk = member.walDisk ? *member.walDisk : member.disk;
        disk.syncMin = disk.syncMax = FsyncTimeOf(disk, 0.5);
        disk.syncTimes.clear();
    };
    even(scenario.member);
    for (auto& [name, member] : scenario.memberOverrides)
    {
        even(member);
    }
    const double rate = scenario.workload.rate;
    const auto clients = static_cast<double>(scenario.ClientNodes().size());
    scenario.workload.duration = {};
    scenario.workload.warmup = 0;
    scenario.workload.count = static_cast<std::uint64_t>(
        std::ceil(std::min(rate * ToSeconds(LOADED), MOST_REQUESTS / clients)));
    scenario.client = {};
    scenario.client.endpoints = "all";
}

/// What a member's disk has synced so far. Members on the same machine wait for each other.
FsyncRates
FsyncsOf(const World& world, const std::string& name)
{
    const auto& config = world.GetScenario().Member(name);
    const auto& machine = config.machine;
    const bool sharesDisk = !machine.empty() && !config.walDisk;
    FsyncRates syncs;
    for (const auto& member : world.GetMembers())
    {
        const bool itself = member->GetName() == name;
        if (itself || (sharesDisk && member->GetConfig().machine == machine))
        {
            const auto log = static_cast<double>(itself ? member->GetWalSyncs() : 0);
            syncs.log += log;
            const auto& disk = member->GetDisk(itself ? DiskRole::WAL : DiskRole::DATA);
            syncs.others += static_cast<double>(disk.Syncs()) - log;
        }
    }
    return syncs;
}

/// Followers' silences from a load's begin on.
class LoadedFollower
{
  public:
    LoadedFollower(EtcdMember& member, const World& world, Duration shortest)
        : m_world(world),
          m_shortest(shortest)
    {
        member.TraceConnectWithoutContext(
            "Heard", ns3::Callback<void, ns3::Time>([this](const ns3::Time& silence) {
                Heard(ToDuration(silence));
            }));
    }

    LoadedFollower(const LoadedFollower&) = delete;
    LoadedFollower& operator=(const LoadedFollower&) = delete;

    std::vector<LeaderSilence> silences;

  private:
    void Heard(Duration silence)
    {
        if (silence >= m_shortest && m_world.GetLoadBegin() &&
            Now() - silence >= *m_world.GetLoadBegin())
        {
            silences.push_back({silence});
        }
    }

    const World& m_world;
    Duration m_shortest;
};

} // namespace

std::vector<SilenceWatch>
WatchLinks(Scenario scenario, Duration time)
{
    const auto heartbeat = scenario.member.heartbeatInterval;
    UseQuietNetwork(scenario);
    SetTimers(scenario, heartbeat, LONGEST_ELECTION);
    World world(scenario);
    const auto& wan = dynamic_cast<const MessageWan&>(world.GetWan());
    std::deque<WatchedLink> followers;
    for (const auto& member : world.GetMembers())
    {
        if (member->GetName() != scenario.leader)
        {
            followers.emplace_back(
                *member,
                *wan.FindPath(wan.GetNode(scenario.leader), wan.GetNode(member->GetName())),
                heartbeat);
        }
    }
    world.RunOn(time);
    std::vector<SilenceWatch> watches;
    for (auto& follower : followers)
    {
        follower.watch.observed = time;
        watches.push_back(std::move(follower.watch));
    }
    return watches;
}

SilenceWatch
WatchLeader(Scenario scenario)
{
    const auto disk = scenario.Member(scenario.leader).WalDisk();
    const auto shortest = ShortestThatMatters(scenario.member.heartbeatInterval);
    UseQuietNetwork(scenario);
    SetTimers(scenario, scenario.member.heartbeatInterval, LONGEST_ELECTION);
    MakeOrdinary(scenario);
    World world(scenario);
    std::deque<LoadedFollower> followers;
    for (const auto& member : world.GetMembers())
    {
        if (member->GetName() != scenario.leader)
        {
            followers.emplace_back(*member, world, shortest);
        }
    }
    FsyncRates before;
    world.OnLoad([&] { before = FsyncsOf(world, scenario.leader); });
    world.Run();
    const double seconds = ToSeconds(world.GetEnd() - *world.GetLoadBegin());
    const auto after = FsyncsOf(world, scenario.leader);
    auto watch = SilencesOfDisk(
        disk,
        {(after.log - before.log) / seconds, (after.others - before.others) / seconds},
        shortest);
    // A leader that is silent is so to all.
    const auto& least =
        *std::min_element(followers.begin(), followers.end(), [](const auto& a, const auto& b) {
            return a.silences.size() < b.silences.size();
        });
    for (const auto& silence : least.silences)
    {
        watch.silences.push_back({silence.length, ToSeconds(watch.observed) / seconds});
    }
    return watch;
}

} // namespace etcdlab::study
