// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/swarm/random-world.h"

#include "helper/ideal-member.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/from-chars.h"
#include "model/fault/random-faults.h"

#include <algorithm>
#include <random>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// The number of requests of all clients, and their rate. Together they give the run's length.
constexpr std::uint64_t REQUESTS = 800;
constexpr double WORLD_RATE = 25;
/// Faults start when clients have seen the cluster work, and before they have finished.
constexpr Duration FIRST_FAULT = 5s;
constexpr Duration LAST_FAULT = 32s;

class WorldMaker
{
  public:
    explicit WorldMaker(std::uint64_t seed)
        : m_random(seed)
    {
        m_scenario.name = "swarm-" + std::to_string(seed);
        m_scenario.seed = seed;
    }

    Scenario Make()
    {
        MakeTopology();
        MakeSites();
        MakeMembers();
        MakeProxy();
        MakeLoad();
        MakeFaults();
        m_scenario.Complete(); // as one that was read from a file
        return std::move(m_scenario);
    }

  private:
    /// Almost uniform. It is more important that every machine draws the same numbers.
    std::uint64_t Below(std::uint64_t n)
    {
        return m_random() % n;
    }

    bool OneIn(std::uint64_t n)
    {
        return Below(n) == 0;
    }

    Duration Between(Duration low, Duration high)
    {
        const auto range = static_cast<std::uint64_t>((high - low).count());
        return low + Duration(static_cast<std::int64_t>(range == 0 ? 0 : Below(range)));
    }

    /// Rounded to microseconds, for readers of the scenario.
    Duration Short(Duration low, Duration high)
    {
        return Between(low, high) / 1us * 1us;
    }

    const std::string& AnyMember()
    {
        const auto& members = m_scenario.topology.members;
        return members[Below(members.size())];
    }

    LinkConfig Link(Duration longest)
    {
        LinkConfig link;
        link.delay = Short(100us, longest);
        link.jitter = OneIn(2) ? 0ms : Short(0ms, 3ms);
        link.loss = Share{OneIn(3) ? 0.01 : 0};
        return link;
    }

    void MakeTopology()
    {
        auto& scenario = m_scenario;
        scenario.topology.members = NumberedMembers(3 + 2 * Below(2));
        scenario.topology.apiServers = NumberedApiServers(1 + Below(3));
        scenario.defaultLink = Link(10ms);
        for (auto far = Below(3); far > 0; --far)
        {
            const auto a = AnyMember();
            const auto b = AnyMember();
            if (a != b)
            {
                scenario.links[MakeNodePair(a, b)] = Link(40ms);
            }
        }
    }

    /// Spread the nodes over three sites in every fourth world.
    void MakeSites()
    {
        if (m_scenario.seed % 4 != 2)
        {
            return;
        }
        static const std::vector<std::string> SITES{"north", "south", "west"};
        auto& topology = m_scenario.topology;
        for (const auto* nodes : {&topology.members, &topology.apiServers})
        {
            for (std::size_t i = 0; i < nodes->size(); ++i)
            {
                topology.sites[SITES[i % SITES.size()]].push_back((*nodes)[i]);
            }
        }
    }

    void MakeMember(MemberConfig& member)
    {
        // Half of the members have etcd 3.4, the oldest.
        member = IdealMember();
        const auto version = Below(2 * (ETCD_VERSIONS.size() - 1));
        member.version = ETCD_VERSIONS[version % 2 == 0 ? 0 : (version + 1) / 2].name;
        member.disk.syncMin = Short(0ms, 3ms);
        member.disk.syncMax = member.disk.syncMin + Short(0ms, OneIn(4) ? 60ms : 10ms);
        if (OneIn(4))
        {
            member.cpu.apply = Short(10us, 500us);
            member.cpu.request = Short(10us, 500us);
        }
    }

    void MakeMembers()
    {
        auto& scenario = m_scenario;
        auto& common = scenario.member;
        MakeMember(common);
        // All members have the same timers, as etcd's documentation recommends.
        common.electionTimeout = OneIn(3) ? 500ms : 1000ms;
        common.heartbeatInterval = common.electionTimeout / 10;
        if (OneIn(4))
        {
            common.preVote = OneIn(2);
        }
        if (OneIn(3))
        {
            const auto& name = AnyMember();
            auto own = common;
            MakeMember(own);
            scenario.memberOverrides[name] = own;
        }
    }

    void MakeProxy()
    {
        auto& scenario = m_scenario;
        static const std::vector<std::string> BALANCERS{"round-robin",
                                                        "pick-first",
                                                        "pinned",
                                                        "nearest",
                                                        "leader-aware",
                                                        "leader-aware-responses"};
        scenario.client.balancer = BALANCERS[OneIn(2) ? 0 : Below(BALANCERS.size())];
        if (scenario.client.balancer.name == "pinned")
        {
            scenario.client.balancer.settings.Set("pinned_endpoint", AnyMember());
        }
        if (OneIn(4))
        {
            ProxyConfig proxy;
            static const std::vector<std::string> POLICIES{"leader", "round-robin"};
            proxy.targetPolicy = POLICIES[Below(POLICIES.size())];
            proxy.onLeaderChange = OneIn(2) ? "close" : "keep";
            scenario.proxy = proxy;
            scenario.client.balancer = "round-robin"; // over one endpoint
        }
    }

    void MakeLoad()
    {
        auto& workload = m_scenario.workload;
        const auto clients = m_scenario.topology.apiServers.size();
        const auto weigh = [&workload](const char* operation, double weight) {
            workload.type.settings.Set(operation, weight);
        };
        weigh("linearizable_range", OneIn(3) ? 3 : 1);
        weigh("serializable_range", 0.3);
        weigh("delete_range", OneIn(3) ? 0 : 0.3);
        weigh("txn", OneIn(4) ? 0 : 1);
        workload.keys = 5 + Below(10);
        workload.valueSize = ByteSize{OneIn(5) ? 20000U : 100U};
        workload.rate = WORLD_RATE / static_cast<double>(clients);
        workload.count = REQUESTS / clients;
        workload.warmup = 0;
        workload.tied =
            true; // So that `run` repeats it, and every API server goes on meeting the faults.
        workload.watchers = m_scenario.seed % 2 == 0 ? 3 : 0;
    }

    void Add(PolicyConfig type, Duration at, Duration until)
    {
        type.settings.Set("for", until - at);
        m_scenario.faults.push_back({at, std::move(type)});
    }

    void Crash(const std::string& member, Duration at, Duration until)
    {
        Add({"crash", {{"target", member}}}, at, until);
    }

    /// Messages from the first group to the second are lost, and without `oneWay` also in the other
    /// direction. Clients are in neither group, so they can report what both sides answer.
    void Partition(const NodeGroups& groups, bool oneWay, Duration at, Duration until)
    {
        Add({"partition", {{"groups", groups}, {"one_way", oneWay}}}, at, until);
    }

    std::vector<std::string> AllBut(const std::string& name) const
    {
        auto others = m_scenario.topology.members;
        std::erase(others, name);
        return others;
    }

    void CrashAll(Duration start, Duration end)
    {
        for (const auto& member : m_scenario.topology.members)
        {
            Crash(member, start, end + Short(0ms, 2s));
        }
    }

    /// Crash a member repeatedly, so briefly that the others may not notice. It must not forget
    /// what it voted for or acknowledged just before.
    void CrashOften(Duration start)
    {
        for (auto again = 2 + Below(5); again > 0; --again)
        {
            const auto back = start + Short(1ms, 400ms);
            Crash(AnyMember(), start, back);
            start += Short(1ms, 1500ms);
        }
    }

    /// Separate two members, and stop each of the others for a moment now and then. A member that
    /// has voted for one of the two must not then vote for the other.
    void Apart(Duration start, Duration end)
    {
        auto members = m_scenario.topology.members;
        std::swap(members[0], members[Below(members.size())]);
        std::swap(members[1], members[1 + Below(members.size() - 1)]);
        Partition({{members[0]}, {members[1]}}, false, start, end);
        for (auto when = start + Short(0ms, 2s); when < end; when += Short(100ms, 1s))
        {
            const auto back = when + Short(1ms, 50ms);
            for (std::size_t i = 2; i < members.size(); ++i)
            {
                Crash(members[i], when, back);
            }
        }
    }

    /// Freeze one leader after the other for longer than an election takes. Each comes back with
    /// messages of its old term on the way.
    void Overtake(Duration start, Duration end)
    {
        while (start < end)
        {
            const auto back = start + Short(1s, 4s);
            Add({"pause", {{"target", "leader"}}}, start, back);
            start = back + Short(2s, 4s);
        }
    }

    /// Add a fault of a kind that has revealed mistakes in protocols.
    void MakeFault(Duration when, Duration over)
    {
        const auto victim = AnyMember();
        switch (Below(9))
        {
        case 0:
            CrashAll(when, over);
            break;
        case 1:
        case 2:
            Crash(victim, when, over);
            break;
        case 3:
            CrashOften(when);
            break;
        case 4:
            Partition({AllBut(victim), {victim}}, true, when, over); // it hears nobody
            break;
        case 5:
            Apart(when, over + 4s);
            break;
        case 6:
            Partition({{victim}, AllBut(victim)}, true, when, over); // nobody hears it
            break;
        case 7:
            Overtake(when, over + 8s);
            break;
        default:
            Partition({{victim}, AllBut(victim)}, false, when, over);
            break;
        }
    }

    /// Cut the power of a site, or cut the site off from the others.
    void StrikeSite(Duration when, Duration over)
    {
        std::vector<std::string> others;
        for (const auto& [site, nodes] : m_scenario.topology.sites)
        {
            others.push_back(site);
        }
        const auto victim = others[Below(others.size())];
        std::erase(others, victim);
        if (OneIn(2))
        {
            Add({"site-loss", {{"target", victim}}}, when, over);
        }
        else
        {
            Partition({{victim}, others}, false, when, over);
        }
    }

    /// Add random faults of all kinds. Half of the worlds have them.
    void MakeOtherFaults()
    {
        RandomFaultsConfig config;
        config.every = 4s;
        config.forMin = 100ms;
        config.forMax = 6s;
        config.from = FIRST_FAULT;
        config.until = LAST_FAULT;
        const auto more = DrawFaults(config, m_scenario.Faultable(), [this] {
            return static_cast<double>(Below(1U << 30U)) / (1U << 30U);
        });
        m_scenario.faults.insert(m_scenario.faults.end(), more.begin(), more.end());
    }

    void MakeFaults()
    {
        const bool others = OneIn(2);
        for (auto when = FIRST_FAULT; when < LAST_FAULT; when += Short(1s, others ? 15s : 6s))
        {
            MakeFault(when, when + Short(100ms, 8s));
        }
        if (others)
        {
            MakeOtherFaults();
        }
        if (!m_scenario.topology.sites.empty())
        {
            const auto when = Short(FIRST_FAULT, LAST_FAULT);
            StrikeSite(when, when + Short(100ms, 8s));
        }
        std::stable_sort(m_scenario.faults.begin(),
                         m_scenario.faults.end(),
                         [](const auto& a, const auto& b) { return a.at < b.at; });
    }

    std::mt19937_64 m_random;
    Scenario m_scenario;
};

/// @throws std::invalid_argument
std::uint64_t
ParseSeed(std::string_view text, std::string_view all)
{
    const auto seed = NumberFromText<std::uint64_t>(text);
    if (!seed)
    {
        throw std::invalid_argument(
            "expected a seed or a range of seeds, such as 17 or 1-500, found \"" +
            std::string(all) + "\"");
    }
    return *seed;
}

} // namespace

Scenario
RandomScenario(std::uint64_t seed, const std::vector<std::string>& settings)
{
    auto scenario = WorldMaker(seed).Make();
    if (settings.empty())
    {
        return scenario;
    }
    // Remove what would contradict the settings, or hide their effect.
    for (const auto& setting : settings)
    {
        if (SetsBelow(setting, {"client", "balancer"}) || SetsBelow(setting, {"proxy"}))
        {
            scenario.client.balancer = ClientConfig().balancer;
            scenario.proxy.reset();
        }
        else if (SetsBelow(setting, {"workload", "type"}))
        {
            scenario.workload.type = WorkloadConfig().type;
        }
        else if (SetsBelow(setting, {"quorum"}))
        {
            std::erase_if(scenario.faults, [](const FaultConfig& fault) {
                return FaultRegistry::Make(fault.type.name)->ChangesMembers();
            });
        }
    }
    return ReadScenarioText(EffectiveScenario(scenario), scenario.name, settings);
}

std::pair<std::uint64_t, std::uint64_t>
ParseSeeds(std::string_view text)
{
    const auto dash = text.find('-');
    const auto first = ParseSeed(text.substr(0, dash), text);
    const auto last =
        dash == std::string_view::npos ? first : ParseSeed(text.substr(dash + 1), text);
    if (last < first)
    {
        throw std::invalid_argument("expected an ascending range of seeds, found \"" +
                                    std::string(text) + "\"");
    }
    return {first, last};
}

} // namespace etcdlab::study
