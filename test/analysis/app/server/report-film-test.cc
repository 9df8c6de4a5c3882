// SPDX-License-Identifier: GPL-2.0-only
// The film in a report. e2 leads, and a write takes 710, 210 and 430 ms through e1, e2 and e3.
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/report-film.h"
#include "analysis/output/renderers.h"
#include "analysis/run/run-scenario.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace etcdlab::app
{
namespace
{

class ReportFilm : public testing::Test
{
  protected:
    static constexpr auto CRASH = R"(faults=[{"type": "crash", "target": "e2", "at": "500ms"}])";

    void Save(std::vector<std::string> settings)
    {
        settings.insert(settings.begin(), {"transport=message", "workload.count=6"});
        m_scenario = FirstScenario(settings);
        m_run = RunScenario(m_scenario);
    }

    output::Section Film(const std::optional<RequestRecord>& chosen = {}) const
    {
        return AnimationDetail(m_scenario, MakeSummary(m_run), m_run.requests, chosen)
            .value_or(output::Section{"none", "", {}});
    }

    static auto Count(const output::Section& film, const char* kind)
    {
        const auto all = output::PartJson(film.parts.at(0))["history"]["messages"];
        return std::count_if(
            all.begin(), all.end(), [&](auto& each) { return each["kind"] == kind; });
    }

    Scenario m_scenario;
    RunResult m_run;
};

TEST_F(ReportFilm, ShowsTheMedianWriteAlsoWithoutSavedRequests)
{
    Save({});
    const auto film = Film();
    EXPECT_EQ(film.title, "Animation of a write");
    EXPECT_EQ(film.gist, "e3 responds after 430 ms");
    EXPECT_EQ(Count(film, "pass"), 1);
    EXPECT_EQ(Count(film, "copy"), 2);
    EXPECT_EQ(Count(film, "answer"), 1);
    const auto again =
        AnimationDetail(m_scenario, MakeSummary(m_run), {}, {}).value_or(output::Section{});
    EXPECT_EQ(output::PartJson(again.parts.at(0)), output::PartJson(film.parts.at(0)));
}

TEST_F(ReportFilm, ShowsAChosenRequestOfTheWarmUp)
{
    Save({"workload.warmup=3", CRASH});
    const auto film = Film(m_run.requests.at(1));
    EXPECT_EQ(film.gist, "e2 responds after 210 ms");
    EXPECT_EQ(Count(film, "pass"), 0);
    EXPECT_EQ(Count(film, "copy"), 2);
}

TEST_F(ReportFilm, ShowsTheElectionOfABusyClusterInLittleSpace)
{
    Save({"workload.rate=200/s", "workload.count=600", CRASH});
    const auto film = Film();
    EXPECT_EQ(film.title, "Animation of the leader election");
    EXPECT_TRUE(film.gist.starts_with(m_run.facts.leader + " is elected after "));
    EXPECT_EQ(Count(film, "yes"), 1);
    EXPECT_EQ(Count(film, "answer"), 1);
    const auto part = output::PartJson(film.parts.at(0));
    EXPECT_EQ(part["history"]["faults"].at(0)["start"], 300); // three heartbeats
    EXPECT_EQ(part["thinned"], true);
    EXPECT_LT(part.dump().size(), 150'000U);
}

TEST_F(ReportFilm, IsLeftOutIfTheRunComesOutOtherwise)
{
    Save({});
    m_scenario.leader = "e3";
    EXPECT_EQ(Film().title, "none");
    EXPECT_FALSE(AnimationDetail(m_scenario, MakeSummary(m_run), {}, {}));
}

} // namespace
} // namespace etcdlab::app
