// SPDX-License-Identifier: GPL-2.0-only
// Results tell the faults as they struck, and whom failed requests were sent to.
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

/// Puts at 0, 1, 2 and 3 s, each given up after 900 ms. Nobody stands for election meanwhile.
FinishedRun
FourPutsWith(const std::string& scenario, const std::string& setting)
{
    return RunShipped(scenario,
                      {"leader=e2",
                       "member.election_timeout=10s",
                       "client.timeout=900ms",
                       "workload.warmup=0",
                       "workload.count=4",
                       "workload.rate=1/s",
                       setting});
}

const char* const LEADER_PAUSES = R"(faults=[{"at":"9s","type":"crash","target":"e1","for":"1s"},
    {"at":"950ms","type":"pause","target":"leader","for":"5s"}])";

TEST(Struck, TheSummaryHasTheFaultsOfTheLoad)
{
    const auto run = FourPutsWith("baseline", LEADER_PAUSES);
    const auto start = run.result.requests.at(0).start + std::chrono::milliseconds(950);
    const auto faults = ParseSummary(SummaryText(run.summary), "x").facts.faults;
    ASSERT_EQ(faults.size(), 2U) << "the timelines are observed until the last fault has ended";
    EXPECT_EQ(faults[0],
              (LoggedFault{
                  {"pause", "e2", start, start + std::chrono::seconds(5), "", {"e2"}}, 1, {"e2"}}));
    EXPECT_FALSE(SummaryJson(FourPutsWith("baseline", "faults=[]").summary).contains("faults"));
}

TEST(Struck, AFailedRequestNamesTheMemberThatItWasSentTo)
{
    const auto failedAt = [](const std::string& scenario, const std::string& faults) {
        const auto run = FourPutsWith(scenario, faults);
        std::string members;
        for (const auto& request : run.result.requests)
        {
            members += request.outcome == "ok" ? "" : "(" + request.member.Text() + ")";
        }
        return members;
    };
    EXPECT_EQ(failedAt("baseline", LEADER_PAUSES), "(e2)(e3)(e1)") << "round robin";
    EXPECT_EQ(failedAt("optimised", LEADER_PAUSES), "(e2)(e2)(e2)") << "behind the proxy";
    EXPECT_EQ(
        failedAt("optimised", R"(faults=[{"at":"950ms","type":"crash","target":"proxy@api"}])"),
        "()()()");
}

} // namespace
} // namespace etcdlab
