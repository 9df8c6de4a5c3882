// SPDX-License-Identifier: GPL-2.0-only
// Versions as people type them, and those that are not modelled.
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using VersionNotes = std::vector<std::string>;

Scenario
WithVersionSettings(const std::vector<std::string>& settings)
{
    return ReadScenarioText(R"({"default_link": {"rtt": "2ms"}})", "versions.json", settings);
}

TEST(ModelledVersions, AreReadAsProgramsPrintThem)
{
    const auto scenario = WithVersionSettings({"member.version=v3.5.16",
                                               "member_overrides.e1.version=3.5.12-0",
                                               "kubernetes.version=v1.34.1+k3s1"});
    EXPECT_EQ(scenario.member.version, "3.5.16");
    EXPECT_EQ(scenario.Member("e1").version, "3.5.12");
    EXPECT_EQ(scenario.kubernetes.value_or(kube::KubernetesConfig()).version, "1.34");
    EXPECT_EQ(scenario.readerNotes, VersionNotes());
}

TEST(ModelledVersions, StandForAnUnknownReleaseOfEtcd)
{
    const auto scenario = WithVersionSettings(
        {"member.version=3.6.15",
         "member_overrides.e1.version=3.3",
         "faults=[{type: upgrade, at: 1s, for: 1s, target: e1, version: v3.5.40}]"});
    EXPECT_EQ(scenario.member.version, "3.6.14");
    EXPECT_EQ(scenario.Member("e1").version, "3.4");
    EXPECT_EQ(scenario.faults.at(0).Find<std::string>("version"), "3.5.33");
    EXPECT_EQ(scenario.readerNotes,
              (VersionNotes{"etcd 3.6.15 is simulated as 3.6.14",
                            "etcd 3.3 is simulated as 3.4",
                            "etcd 3.5.40 is simulated as 3.5.33"}));
}

TEST(ModelledVersions, StandForAnUnknownVersionOfKubernetes)
{
    struct Case
    {
        std::string typed;
        std::string modelled;
        std::string etcd;
    };

    for (const auto& [typed, modelled, etcd] : {Case{"1.29", "1.32", "3.5.24"},
                                                {"1.30", "1.32", "3.5.24"}, // Not the number 1.3.
                                                {"1.35.2", "1.34", "3.6.6"},
                                                {"1.38", "1.37", "3.7.0"}})
    {
        const auto scenario = WithVersionSettings({"kubernetes.version=" + typed});
        EXPECT_EQ(scenario.kubernetes.value_or(kube::KubernetesConfig()).version, modelled);
        EXPECT_EQ(scenario.member.version, etcd) << typed;
        EXPECT_EQ(scenario.readerNotes,
                  VersionNotes{"Kubernetes " + typed + " is simulated as " + modelled});
    }
}

} // namespace
} // namespace etcdlab
