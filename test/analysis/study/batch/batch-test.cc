// SPDX-License-Identifier: GPL-2.0-only
// A task has the same outcome in a worker process as inline, and a batch keeps their order.
#include "analysis/study/batch/batch.h"
#include "analysis/study/batch/run-cache.h"
#include "model/base/errors.h"

#include <gtest/gtest.h>

#include <csignal>
#include <iostream>

namespace etcdlab::study
{

namespace
{

nlohmann::ordered_json
EndAsNumbered(std::size_t task)
{
    switch (task)
    {
    case 0:
        return 0.1;
    case 1:
        throw RunError("no leader");
    case 2:
        throw Violation("two leaders");
    default:
        std::cerr << "last words\n";
        return std::raise(SIGKILL);
    }
}

TEST(Batch, ReportsHowEachTaskEnded)
{
    std::vector<TaskOutcome> outcomes;
    RunBatch(4, {.jobs = 3}, EndAsNumbered, [&](std::size_t, const TaskOutcome& outcome) {
        outcomes.push_back(outcome);
        return true;
    });
    ASSERT_EQ(outcomes.size(), 4U);
    EXPECT_EQ(outcomes[0].value, 0.1);
    EXPECT_NO_THROW(outcomes[0].ThrowFailure("a"));
    EXPECT_EQ(outcomes[1].Failure(), "no leader");
    EXPECT_THROW(outcomes[1].ThrowFailure("a"), RunError);
    EXPECT_THROW(outcomes[2].ThrowFailure("a"), Violation);
    EXPECT_EQ(outcomes[3].status, RunStatus::CRASHED);
    EXPECT_EQ(outcomes[3].lastError, "last words");
    for (std::size_t task = 0; task < 3; ++task)
    {
        const auto outcome = RunInline([task] { return EndAsNumbered(task); });
        EXPECT_EQ(outcome.status, outcomes[task].status);
        EXPECT_EQ(outcome.value, outcomes[task].value);
        EXPECT_EQ(outcome.reason, outcomes[task].reason);
    }
}

TEST(RunCache, SimulatesEachEffectiveScenarioOnce)
{
    RunCache<int> cache;
    int runs = 0;
    const auto get = [&](const std::string& link) {
        return cache.Get(ReadScenarioText("{\"default_link\": " + link + "}", "s"),
                         [&](const Scenario&) { return ++runs; });
    };
    EXPECT_EQ(get(R"({"rtt": "2ms"})"), 1);
    EXPECT_EQ(get(R"({"rtt": "4ms"})"), 2);
    EXPECT_EQ(get(R"({"delay": "1ms"})"), 1);
}

} // namespace

} // namespace etcdlab::study
