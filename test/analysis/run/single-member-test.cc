// SPDX-License-Identifier: GPL-2.0-only
// A cluster of one: it commits what it has yet to write, and clients on its node are answered at once.
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace etcdlab
{
namespace
{

/// Puts by a client on the member's own node, 100 a second, with a fault after 100 ms.
std::vector<RequestRecord>
PutsThrough(const std::string& fault, const std::string& member, std::uint64_t seed)
{
    // RunScenario throws if Raft, or what clients saw, was wrong.
    return RunScenario(ReadScenarioText(R"({"topology": {"type": "stacked", "members": 1},
        "transport": "message", "default_link": {"rtt": "1ms"},
        "workload": {"count": 1000, "rate": "100/s", "arrivals": "even"}, "client": {"retry": "clientv3"},
        "member": )" + member + R"(, "faults": [)" +
                                            fault + R"(], "seed": )" + std::to_string(seed) + "}",
                                        "single"))
        .requests;
}

TEST(SingleMember, MayCrashWhileItWrites)
{
    for (std::uint64_t seed = 1; seed <= 8; ++seed)
    {
        const auto puts =
            PutsThrough(R"({"type": "crash", "target": "e1", "at": "100ms", "for": "2s"})",
                        R"({"disk": {"sync_min": "9ms", "sync_max": "9ms"}})",
                        seed);
        EXPECT_EQ(puts.back().outcome, "ok") << seed;
        EXPECT_TRUE(std::any_of(puts.begin(), puts.end(), [](const auto& put) {
            return put.outcome != "ok";
        })) << "the crash strikes a write";
    }
}

TEST(SingleMember, AnswersRequestsOfTheSameMomentInAnyOrder)
{
    const auto puts = PutsThrough(R"({"type": "restart", "target": "e1", "at": "100ms"})",
                                  R"({"disk": "ideal", "cpu": "ideal"})",
                                  1);
    EXPECT_EQ(puts.back().outcome, "ok");
}

} // namespace
} // namespace etcdlab
