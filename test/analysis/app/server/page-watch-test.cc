// SPDX-License-Identifier: GPL-2.0-only
// Simulations for the page: they can be looked at, and end in time.
#include "analysis/app/server/page-watch.h"
#include "analysis/results/summary.h"
#include "helper/scenario/read-scenario.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <new>
#include <string>
#include <vector>

namespace etcdlab::app
{
namespace
{

using OrderedJson = nlohmann::ordered_json;

/// It would take minutes.
Scenario
LongRun()
{
    return ReadScenarioText(
        R"({"extends": "baseline", "transport": "message", "workload": {"count": 3000000}})",
        "long");
}

TEST(PageWatch, EndsARunInTimeAndTellsWhatThereIs)
{
    std::vector<OrderedJson> told;
    PageWatch watch([&told](const OrderedJson& known) { told.push_back(known); },
                    std::chrono::seconds(1));
    const auto figures = [](const RunSoFar& run) {
        return OrderedJson{{"ok", MakeSummary(run.result()).ok}};
    };
    const auto message =
        WhatIsThrown<LimitExceeded>([&] { RunScenario(LongRun(), {.look = watch.Look(figures)}); });
    EXPECT_EQ(message.find("The simulation was stopped after 1 s: "), 0U) << message;
    EXPECT_NE(message.find(" of 3000030 requests completed in "), std::string::npos) << message;
    EXPECT_NE(message.find("workload.count"), std::string::npos) << message;
    EXPECT_EQ(message.find("use the transport"), std::string::npos) << "it has it already";

    // After 0.25, 0.5 and 0.75 s at the earliest, and at the end.
    ASSERT_GE(told.size(), 1U);
    EXPECT_LE(told.size(), 4U);
    for (std::size_t i = 1; i < told.size(); ++i)
    {
        EXPECT_GT(told[i].at("ended"), told[i - 1].at("ended"));
    }
    EXPECT_EQ(told.back().at("total"), 3000030); // with 30 of the warm-up
    // All of this cluster's requests succeed.
    EXPECT_EQ(told.back().at("ok"), told.back().at("ended").get<int>() - 30);
    EXPECT_NE(message.find(told.back().at("ended").dump() + " of "), std::string::npos) << message;

    // The minute is that of the question, not of each of its runs.
    EXPECT_THROW(RunScenario(LongRun(), {.look = watch.Look()}), LimitExceeded);
}

TEST(PageWatch, EndsARunForWhichMemoryRunsOut)
{
    PageWatch watch({});
    const auto look = watch.Look();
    int looks = 0;
    const auto message = WhatIsThrown<LimitExceeded>([&] {
        RunScenario(LongRun(), {.look = [&](const RunSoFar& run) {
                        if (++looks == 3)
                        {
                            std::get_new_handler()(); // as `new` does when there is no memory
                        }
                        look(run);
                    }});
    });
    EXPECT_EQ(looks, 3);
    EXPECT_EQ(message.find("The simulation ran out of memory: "), 0U) << message;
    EXPECT_THROW(std::get_new_handler()(), std::bad_alloc) << "there is no more to give back";
}

/// The figures and the requests of a run. @param looks how often it was looked at
std::string
BytesOf(const Scenario& scenario, int* looks)
{
    RunWatch watch;
    if (looks != nullptr)
    {
        watch.look = [looks](const RunSoFar& run) {
            *looks += 1;
            EXPECT_LE(MakeSummary(run.result()).ok, run.ended);
        };
    }
    const auto result = RunScenario(scenario, watch);
    return SummaryText(MakeSummary(result)) + RequestsCsv(result.requests);
}

TEST(RunWatch, LookingChangesNothing)
{
    for (const char* text : {
             R"({"extends": "leader-crash", "transport": "message"})",
             R"({"extends": "baseline", "workload": {"count": 30}})",
             R"({"extends": "idle-cluster", "kubernetes": {"settle": "1s", "duration": "3s"}})",
         })
    {
        const auto scenario = ReadScenarioText(text, "watched");
        int looks = 0;
        EXPECT_EQ(BytesOf(scenario, &looks), BytesOf(scenario, nullptr)) << text;
        EXPECT_GT(looks, 10) << text;
    }
}

} // namespace
} // namespace etcdlab::app
