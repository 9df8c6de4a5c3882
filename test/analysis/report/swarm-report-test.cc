// SPDX-License-Identifier: GPL-2.0-only
// The swarm's worlds and their report.
#include "analysis/report/swarm-report.h"
#include "analysis/study/swarm/random-world.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/printed.h"

#include <gtest/gtest.h>

#include <set>

namespace etcdlab::study
{

namespace
{

TEST(RandomScenario, IsTheSameForTheSameSeed)
{
    EXPECT_EQ(RandomScenario(17), RandomScenario(17));
    EXPECT_NE(EffectiveScenario(RandomScenario(17)), EffectiveScenario(RandomScenario(18)));
}

TEST(RandomScenario, CanBeWrittenAndReadBack)
{
    for (std::uint64_t seed = 1; seed <= 100; ++seed)
    {
        const auto text = EffectiveScenario(RandomScenario(seed));
        EXPECT_EQ(EffectiveScenario(ReadScenarioText(text, "swarm.json")), text) << "seed " << seed;
    }
}

TEST(RandomScenario, HasEverythingThereIsSomewhere)
{
    std::set<std::string> faults;
    std::set<std::size_t> members;
    std::set<std::size_t> sites;
    std::set<bool> proxies;
    for (std::uint64_t seed = 1; seed <= 100; ++seed)
    {
        const auto scenario = RandomScenario(seed);
        EXPECT_FALSE(scenario.faults.empty()) << "seed " << seed;
        members.insert(scenario.topology.members.size());
        sites.insert(scenario.topology.sites.size());
        proxies.insert(scenario.proxy.has_value());
        for (const auto& fault : scenario.faults)
        {
            faults.insert(fault.type.name);
        }
    }
    EXPECT_EQ(members, (std::set<std::size_t>{3, 5}));
    EXPECT_EQ(proxies.size(), 2U);
    // But for changes of members: whoever joins behind a leader it has not heard of may not catch up.
    const auto names = FaultRegistry::Names();
    std::set<std::string> types(names.begin(), names.end());
    // Nor what an operator does for a full store, a lost majority, other endpoints or a new version.
    std::erase_if(types, [](const auto& type) {
        return type.ends_with("-member") || type.ends_with("-snapshot") || type == "compact" ||
               type == "disarm-alarm" || type == "force-new-cluster" ||
               type == "restart-api-server" || type == "upgrade";
    });
    // To members, these two are the same as site-loss and graceful-stop.
    types.erase("power-off");
    types.erase("reboot");
    EXPECT_EQ(faults, types);
    EXPECT_EQ(sites, (std::set<std::size_t>{0, 3}));
}

SwarmResult
Bad()
{
    SwarmResult result;
    result.seed = 17;
    result.violations = {{"linearizability", "A read was stale\nclient  saw\n"}};
    result.undecided = {"/3"};
    result.faults = "fault  target\ncrash  e1\n";
    result.simulatedSeconds = 40;
    result.coverage = {{"fault: crash", 3}, {"writes acknowledged", 9}};
    return result;
}

TEST(SwarmReport, SaysWhatWasFoundInWhichFaultsAndHowToRepeatIt)
{
    EXPECT_EQ(Printed(report::SwarmFindings(Bad())),
              "seed 17: VIOLATION of linearizability:\n"
              "    A read was stale\n"
              "    client  saw\n"
              "seed 17: UNDECIDED: the linearizability check reached no verdict for key /3\n"
              "    fault  target\n"
              "    crash  e1\n"
              "    repeat: etcdlab swarm --seeds 17\n");
    EXPECT_EQ(Printed(report::SwarmFindings(SwarmResult())), "");
}

TEST(SwarmReport, TotalsSayHowOftenAndInHowManyWorlds)
{
    SwarmTotals totals;
    totals.Add(Bad());
    totals.Add(SwarmResult());
    const auto text = Printed(report::SwarmDocument(totals));
    EXPECT_EQ(text.substr(0, text.find('\n')),
              "2 simulations: 1 passed, 1 with violations, 1 undecided, 0 ended with an error; 40 "
              "s simulated");
    EXPECT_NE(text.find("fault: crash                           3            1\n"),
              std::string::npos)
        << text;
}

TEST(Seeds, AreOneOrARange)
{
    EXPECT_EQ(ParseSeeds("17"), (std::pair<std::uint64_t, std::uint64_t>{17, 17}));
    EXPECT_EQ(ParseSeeds("1-500"), (std::pair<std::uint64_t, std::uint64_t>{1, 500}));
    for (const char* wrong :
         {"", "-", "1-", "-5", "5-1", "x", "1-2-3", "1.5", "99999999999999999999"})
    {
        EXPECT_THROW(ParseSeeds(wrong), std::invalid_argument) << wrong;
    }
}

} // namespace

} // namespace etcdlab::study
