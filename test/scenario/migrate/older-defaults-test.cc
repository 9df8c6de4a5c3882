// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/migrate/older-defaults.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

/// A scenario of a release, with further keys.
Scenario
WrittenFor(const std::string& release, const std::string& more = "")
{
    return ReadScenarioText(R"({"default_link": {"rtt": "2ms", "loss": "1%"}, "defaults": ")" +
                                release + "\"" + more + "}",
                            "old.json");
}

const std::string CRASH = R"(, "faults": [{"at": "1s", "type": "crash", "target": "e1"}])";
const std::string OWN_LINK = R"(, "links": {"api-e1": {"rtt": "9ms"}})";

TEST(OlderDefaults, AreThoseOfTheFirstRelease)
{
    const auto old = WrittenFor("0.1.0", CRASH + OWN_LINK);
    EXPECT_EQ(old.member.version, "3.4");
    EXPECT_EQ(old.FreeOfCharge(), (std::vector<std::string>{"disks", "processors"}));
    EXPECT_EQ(old.faults.at(0).since, "warmup");
    EXPECT_EQ(old.links.begin()->second.loss, LinkConfig().loss);
    EXPECT_FALSE(old.kubernetes);
    EXPECT_FALSE(old.randomFaults);

    const auto cluster = WrittenFor("0.1.0", R"(, "kubernetes": {})");
    EXPECT_EQ(cluster.kubernetes->version, "1.20");
    EXPECT_EQ(cluster.client.tls, true) << "a correction";

    EXPECT_EQ(WrittenFor("0.1.0", R"(, "random_faults": {})").randomFaults->since, "warmup");
}

TEST(OlderDefaults, EndWithTheReleaseThatChangedThem)
{
    const auto third = WrittenFor("0.3.0", CRASH + OWN_LINK);
    EXPECT_EQ(third.member.version, "3.6");
    EXPECT_EQ(third.faults.at(0).since, "load");
    EXPECT_EQ(third.links.begin()->second.loss, third.defaultLink->loss);
    EXPECT_EQ(third.FreeOfCharge().size(), 2U);

    auto own = WrittenFor(CURRENT_DEFAULTS, CRASH + OWN_LINK);
    own.defaults = "";
    EXPECT_EQ(own, WrittenFor("", CRASH + OWN_LINK)) << "each release must know its own name";
}

TEST(OlderDefaults, LeaveWhatTheScenarioSays)
{
    const auto old = WrittenFor("0.1.0", R"(, "member": {"version": "3.5", "disk": "hdd"})");
    EXPECT_EQ(old.member.version, "3.5");
    EXPECT_EQ(old.FreeOfCharge(), std::vector<std::string>{"processors"});
    EXPECT_EQ(ReadScenarioText(EffectiveScenario(old), "again.json"), old);
}

TEST(OlderDefaults, GiveEachPairOfNodesItsOwnLinkUnlessALineIsAskedFor)
{
    const auto isShared = [](const std::string& release, std::vector<std::string> settings) {
        settings.push_back("defaults=" + release);
        const auto scenario = ReadScenarioText(
            R"({"topology": {"sites": {"a": ["api", "e1"], "b": ["e2", "e3"]}}, "default_link": {"rtt": "1ms"},
                "links": {"a-b": {"rtt": "20ms", "rate": "10Mbps"}}})",
            "old.json",
            settings);
        return scenario.links.begin()->second.shared;
    };
    EXPECT_EQ(isShared("0.6.0", {}), true);
    EXPECT_EQ(isShared("0.5.0", {}), false);
    EXPECT_EQ(isShared("0.5.0", {"default_link.rate=20Mbps"}), false);
    EXPECT_EQ(isShared("0.5.0", {"links.a-b.shared=true"}), true);
    EXPECT_EQ(isShared("0.5.0", {"default_link.shared=true"}), true);
}

TEST(OlderDefaults, StartAnAddedMemberAtOnce)
{
    const auto startAfter = [](const std::string& release) {
        const auto scenario =
            WrittenFor(release, R"(, "topology": {"members": 1, "joining": ["e2"]},
            "faults": [{"at": "1s", "type": "add-member", "target": "e2"}, {"at": "9s", "type": "compact"}])");
        return scenario.faults.at(0).Find<Duration>("start_after");
    };
    EXPECT_EQ(startAfter("0.5.0"), Duration(0));
    EXPECT_EQ(startAfter("0.6.0"), std::nullopt) << "which means 10 s in a cluster of one member";
}

TEST(OlderDefaults, OfAReleaseToComeAreRefused)
{
    EXPECT_THROW(WrittenFor("99.0.0"), InputError);
    EXPECT_THROW(WrittenFor("0.1.0", R"(, "member": 3, "faults": [[]])"), InputError);
}

} // namespace
} // namespace etcdlab
