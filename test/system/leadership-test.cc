// SPDX-License-Identifier: GPL-2.0-only
// Leader policies and flexible quorums.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <regex>

namespace etcdlab
{
namespace
{

class LeadersAndQuorums : public ProgramFixture
{
  protected:
    LeadersAndQuorums()
    {
        Write("five.yaml", R"(
transport: message
topology: {members: 5, sites: {a: [api, e1], b: [e2], c: [e3], d: [e4], witness: [e5]}}
default_link: {rtt: 60ms}
links: {a-a: {rtt: 2ms}, a-b: {rtt: 10ms}, a-c: {rtt: 30ms}}
leader: e1
member: {disk: ideal, cpu: ideal}
client: {balancer: pinned}
workload: {rate: 5/s, duration: 20s, linearizable_range: 1}
)");
    }

    nlohmann::json Summary(const std::string& options, const std::string& command = "run") const
    {
        const auto outcome = Run(command + " five.yaml --json " + options);
        EXPECT_EQ(outcome.code, 0) << outcome.err;
        return nlohmann::json::parse(outcome.out);
    }

    const std::string m_flexible = "--set quorum.commit=2 --set quorum.election=4 ";
};

TEST_F(LeadersAndQuorums, WaitOnlyForTheCommitQuorum)
{
    // 2 ms to the leader, and the RTT to its nearest, second or third follower.
    for (const auto& [commit, latency] : {std::pair{"1", 2}, {"2", 12}, {"3", 32}, {"4", 62}})
    {
        const auto option = std::string("--set quorum.commit=") + commit;
        const auto run = Summary(option);
        for (const char* operation : {"put", "linearizable_range"})
        {
            EXPECT_NEAR(run["latency_ms"][operation]["all"]["p50"].get<double>(), latency, 0.1);
            EXPECT_NEAR(Summary(option, "explain")["etcd"]["mean_ms"][operation].get<double>(),
                        latency,
                        0.1);
        }
    }
}

TEST_F(LeadersAndQuorums, SurviveWhatTheArithmeticSays)
{
    const auto endsWithLeader = [this](const std::vector<std::string>& crashed) {
        auto options = m_flexible + "--set client.balancer=round-robin";
        for (const auto& member : crashed)
        {
            options += " --fault crash:" + member + "@2s";
        }
        return Summary(options)["timelines"]["commit"].empty()
                   ? "unaffected"
                   : Run("run five.yaml " + options).out;
    };
    EXPECT_EQ(endsWithLeader({"e3", "e4", "e5"}), "unaffected");
    EXPECT_EQ(endsWithLeader({"e1"}).find("no quorum"), std::string::npos);
    EXPECT_NE(endsWithLeader({"e1", "e5"}).find("no quorum"), std::string::npos);
    EXPECT_NE(endsWithLeader({"e2", "e3", "e4", "e5"}).find("no quorum"), std::string::npos);

    const std::string two =
        "run five.yaml --objective 'survive two-nodes' --set client.balancer=round-robin ";
    EXPECT_EQ(Run(two).code, 0);
    EXPECT_EQ(Run(two + m_flexible).code, 5);
}

TEST_F(LeadersAndQuorums, AreNotPresentedAsThoseOfEtcd)
{
    for (const std::string command : {"run five.yaml",
                                      "explain five.yaml",
                                      "ladder five.yaml",
                                      "check five.yaml",
                                      "compare five.yaml --vary leader=e1,e2",
                                      "advise three-regions --members 5 --keep 1"})
    {
        const auto outcome = Run(command + " " + m_flexible);
        EXPECT_EQ(outcome.code, 0) << outcome.err;
        EXPECT_NE((outcome.out + outcome.err).find("not etcd's behaviour"), std::string::npos)
            << command;
    }
}

TEST_F(LeadersAndQuorums, LoseAWriteOnlyIfQuorumsDoNotIntersect)
{
    const std::string split =
        R"(run five.yaml --set 'faults=[{"type": "partition", "at": "2s", "for": "8s", "groups": [["a", "b"], ["c", "d", "witness"]]}]' --set quorum.commit=2 )";
    EXPECT_EQ(Run(split).code, 0);
    EXPECT_EQ(Run(split + "--set quorum.election=3").code, 2);
    const auto unsafe = Run(split + "--set quorum.election=3 --set quorum.unsafe=true");
    EXPECT_EQ(unsafe.code, 3);
    EXPECT_NE(unsafe.err.find("Leader completeness"), std::string::npos) << unsafe.err;
    // Two elections of one term could both get two votes.
    EXPECT_EQ(Run("check five.yaml --set quorum.commit=4 --set quorum.election=2").code, 2);
    EXPECT_EQ(Run("run five.yaml --fault remove-member:e5@1s " + m_flexible).code, 2);

    const std::string swarm = "swarm --set transport=message --set quorum.commit=2 ";
    EXPECT_EQ(Run(swarm + "--seeds 1-10").code, 0);
    EXPECT_EQ(
        Run(swarm + "--seeds 1-200 --first --set quorum.election=2 --set quorum.unsafe=true").code,
        3);
}

TEST_F(LeadersAndQuorums, ThatAreUnsafeFailInTheSameWayInASwarmAndInItsSavedScenario)
{
    const auto swarm = Run("swarm --seeds 1-200 --first --out worlds --set quorum.commit=2 "
                           "--set quorum.election=2 --set quorum.unsafe=true");
    ASSERT_EQ(swarm.code, 3) << swarm.err;
    const std::regex numbers(R"(entry \d+ of term \d+)");
    std::smatch found;
    ASSERT_TRUE(std::regex_search(swarm.out, found, numbers)) << swarm.out;
    const auto run = Run("run worlds/*.json");
    EXPECT_EQ(run.code, 3);
    EXPECT_NE(run.err.find(found.str()), std::string::npos) << run.err;
}

TEST_F(LeadersAndQuorums, LeaveAWitnessForAPreferredMemberThatCanLead)
{
    const std::string policy = R"(--set leader=e5 --set 'leader_policy.preferred=["b", "e3"]' )";
    EXPECT_EQ(Summary(policy)["leader"], "e2");
    for (const std::string fault : {"crash", "pause", "power-off", "partition", "stuck-disk"})
    {
        const auto run = Summary(policy + "--fault move-leader:e3@1s --fault " + fault +
                                 ":e2@3s --fault move-leader:e5@8s");
        EXPECT_EQ(run["leader"], "e3") << fault;
    }
    EXPECT_EQ(Run(R"(check five.yaml --set 'leader_policy.preferred=["x"]')").code, 2);
    EXPECT_EQ(Run("check five.yaml --set leader_policy.interval=50ms " + policy).code, 2);
}

} // namespace
} // namespace etcdlab
