// SPDX-License-Identifier: GPL-2.0-only
// Where false elections are so frequent that they can be counted, as many happen as silences promise.
#include "analysis/run/leader-history.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/simulator/watch-silences.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

#include <numeric>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

double
Foretold(const WatchedLeader& watch, const Scenario& scenario, Duration within)
{
    return ExpectSpuriousElections(watch,
                                   {.heartbeat = scenario.member.heartbeatInterval,
                                    .election = scenario.member.electionTimeout,
                                    .preVote = scenario.member.PreVote(),
                                    .within = within})
        .expected;
}

Scenario
OnLossyLinks(const std::string& loss, const std::string& preVote)
{
    return ReadScenarioText(R"({"default_link": {"rtt": "60ms", "loss": ")" + loss +
                                R"("}, "leader": "e1", "transport": "message",
                             "member": {"disk": "ideal", "cpu": "ideal", "election_timeout": "500ms",
                                        "pre_vote": )" +
                                preVote + "}}",
                            "lossy");
}

void
ExpectAsManyAsCounted(Scenario scenario, std::uint64_t seeds)
{
    constexpr auto OBSERVED = 20'000s;
    double foretold = 0;
    double counted = 0;
    for (scenario.seed = 1; scenario.seed <= seeds; ++scenario.seed)
    {
        foretold += Foretold({WatchLinks(scenario, OBSERVED), {1s, {}}}, scenario, OBSERVED);
        counted += static_cast<double>(WatchLeadership(scenario, OBSERVED).elections - 1);
    }
    EXPECT_GT(counted, 100);
    // In one seed both have standard errors of a tenth.
    EXPECT_NEAR(foretold, counted, 0.4 * counted);
}

TEST(WatchLinks, ForetellsFalseElections)
{
    ExpectAsManyAsCounted(OnLossyLinks("3%", "false"), 1);
}

TEST(WatchLinks, ForetellsFalseElectionsWithPreVote)
{
    // The forecast is a third too high here, which leaves little room for chance.
    ExpectAsManyAsCounted(OnLossyLinks("10%", "true"), 8);
}

/// Elections under the scenario's load, the first left out.
double
CountElections(Scenario scenario, Duration time)
{
    scenario.workload.count = static_cast<std::uint64_t>(scenario.workload.rate * ToSeconds(time));
    World world(scenario);
    const LeaderHistory history(world);
    world.Run();
    return static_cast<double>(history.Elections().size() - 1);
}

/// One sync in a thousand takes 0.9 to 1.8 s.
TEST(WatchLeader, ForetellsFalseElectionsOfSlowDisks)
{
    auto scenario = ReadScenarioText(
        R"({"default_link": {"rtt": "0.5ms"}, "leader": "e1", "transport": "message",
            "member": {"disk": {"sync_times": "p50 4ms, p99 14ms, p99.9 900ms"},
                       "election_timeout": "500ms"},
            "workload": {"rate": "20/s"}})",
        "slow");
    constexpr auto OBSERVED = 1000s;
    const double foretold = Foretold({{2, {1s, {}}}, WatchLeader(scenario)}, scenario, OBSERVED);
    const double counted = CountElections(scenario, OBSERVED);
    EXPECT_GT(counted, 30);
    EXPECT_NEAR(foretold, counted, 0.4 * counted);
}

} // namespace

} // namespace etcdlab::study
