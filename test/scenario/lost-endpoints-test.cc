// SPDX-License-Identifier: GPL-2.0-only
// From when on an API server knows no living member.
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using Warnings = std::vector<std::string>;

/// a1 is replaced by b1, which is added after 5 s. @param faults more of them
Warnings
WarningsWith(const std::string& faults, const std::string& more = "")
{
    const auto scenario = ReadScenarioText(
        R"({"topology": {"members": ["a1"], "joining": ["b1"]}, "default_link": {"rtt": "1ms"},)" +
            more + R"("faults": [{"at": "5s", "type": "add-member", "target": "b1"}, )" + faults +
            "]}",
        "x.json");
    return ScenarioWarnings(scenario);
}

const std::string REMOVAL =
    R"({"at": "20s", "type": "remove-member", "target": "a1", "for": "10s"})";

TEST(LostEndpoints, AreToldWithTheMomentOfTheLastOne)
{
    EXPECT_EQ(
        WarningsWith(REMOVAL),
        Warnings{"API server api has no running member as an endpoint from 20s on. Configured "
                 "endpoints: a1. Use a fault of type restart-api-server to change the endpoints"});
    EXPECT_EQ(WarningsWith(REMOVAL, R"("proxy": {"targets": ["a1"]},)"), WarningsWith(REMOVAL));
}

TEST(LostEndpoints, AreNoneIfTheApiServerIsGivenOthersInTime)
{
    const std::string follow = R"("type": "restart-api-server", "endpoints": ["b1"]})";
    EXPECT_EQ(WarningsWith(R"({"at": "10s", )" + follow + ", " + REMOVAL), Warnings{});
    EXPECT_EQ(WarningsWith(REMOVAL + R"(, {"at": "25s", )" + follow),
              Warnings{"API server api has no running member as an endpoint from 20s to 25s. "
                       "Configured endpoints: a1. Change the endpoints earlier, with a fault of "
                       "type restart-api-server"});
    // b1 is not there yet.
    EXPECT_EQ(WarningsWith(R"({"at": "2s", )" + follow),
              Warnings{"API server api has no running member as an endpoint from 2s to 5s. "
                       "Configured endpoints: b1. Change the endpoints earlier, with a fault of "
                       "type restart-api-server"});
}

TEST(LostEndpoints, StackedApiServersLoseThemWithTheirMember)
{
    const auto warnings = [](const std::string& faults) {
        return ScenarioWarnings(
            ReadScenarioText(R"({"topology": {"type": "stacked", "sites": {"fra": ["e1"]}},
                                 "default_link": {"rtt": "1ms"}, "faults": )" +
                                 faults + "}",
                             "x.json"));
    };
    EXPECT_EQ(warnings(R"([{"at": "3s", "type": "crash", "target": "e2", "since": "warmup"}])"),
              Warnings{"API server e2 has no running member as an endpoint from 3s of the warm-up "
                       "on. Configured endpoints: e2. Use a fault of type restart-api-server to "
                       "change the endpoints"});
    // What comes back, whom nobody can name before, and who loses the power together with the member.
    EXPECT_EQ(warnings(R"([{"at": "3s", "type": "crash", "target": "e2", "for": "1s"},
                           {"at": "4s", "type": "crash", "target": "leader"},
                           {"at": "5s", "type": "site-loss", "target": "fra"}])"),
              Warnings{});
}

TEST(LostEndpoints, ARestoreBesideTheOldClusterMakesTwo)
{
    const auto warnings = [](const std::string& before) {
        return ScenarioWarnings(
            ReadScenarioText(R"({"default_link": {"rtt": "1ms"}, "faults": [)" + before +
                                 R"({"at": "5s", "type": "save-snapshot", "target": "e1"},
                                    {"at": "20s", "type": "restore-snapshot", "members": ["e1"]}]})",
                             "x.json"));
    };
    EXPECT_EQ(warnings(""),
              Warnings{"from 20s on there are two clusters, and API servers may write to both. "
                       "Still running in the old cluster: e2, e3. Stop all old members before "
                       "restoring a snapshot elsewhere"});
    EXPECT_EQ(warnings(R"({"at": "9s", "type": "crash", "target": "e2"},
                          {"at": "9s", "type": "crash", "target": "e3"},)"),
              Warnings{});
}

} // namespace

} // namespace etcdlab
