// SPDX-License-Identifier: GPL-2.0-only
// Random tables of RTTs, through the requests that the web app makes of them.
#include "analysis/app/server/advice-answer.h"
#include "analysis/app/server/cluster-answers.h"
#include "analysis/app/server/compare-answers.h"
#include "analysis/app/server/simulated-answers.h"

#include <gtest/gtest.h>

#include <fmt/core.h>
#include <random>

namespace etcdlab::app
{
namespace
{

class RandomSites : public testing::TestWithParam<unsigned>
{
  protected:
    using Json = nlohmann::json;
    static constexpr int TABLES = 10; //!< For each seed.

    /// Half of the tables give the RTT within their sites.
    std::string Table(unsigned sites)
    {
        const std::vector<std::string> names = {"waw", "us-east-1", "dub", "par", "b"};
        const bool hasDiagonal = m_random() % 2 == 0;
        std::string table;
        for (unsigned a = 0; a < sites; ++a)
        {
            for (unsigned b = hasDiagonal ? a : a + 1; b < sites; ++b)
            {
                table += fmt::format(
                    "{} {} {}\n", names[a], names[b], a == b ? 2 : 40 + m_random() % 40);
            }
        }
        return table;
    }

    Json Placement(const std::string& table, int members)
    {
        const Json choices =
            AdviseAnswer({{"table", table}, {"members", members}}, m_watch).at("choices");
        return choices.at(m_random() % std::min<std::size_t>(2, choices.size()));
    }

    std::string Changed(const std::string& scenario, const Json& change)
    {
        return ChangeAnswer({{"scenario", scenario}, {"changes", Json::array({change})}}, m_watch)
            .at("scenario");
    }

    static Json Asked(const std::string& scenario, const std::string& setting = "seed=1")
    {
        return {{"scenario", scenario},
                {"settings",
                 {"transport=message",
                  "leader=e1",
                  "workload.count=20",
                  "workload.warmup=2",
                  setting}}};
    }

    std::mt19937 m_random{GetParam()};
    PageWatch m_watch{{}};
};

TEST_P(RandomSites, VaryAtThePresentValueGivesTheBreakdown)
{
    for (int i = 0; i < TABLES; ++i)
    {
        const auto table = Table(3 + m_random() % 3);
        Json varied;
        Json breakdown;
        Json curves;
        for (const int members : {3, 5})
        {
            const auto scenario = Placement(table, members).at("scenario").dump();
            const auto bySite = Changed(scenario, {{"do", "links-by-site"}});
            const Json settings = SetupAnswer(Asked(bySite), m_watch).at("settings");
            varied = varied.is_null() ? settings.at(m_random() % 2) : varied; // one of A's RTTs
            const bool hasIt = std::any_of(settings.begin(), settings.end(), [&](const Json& each) {
                return each.at("path") == varied.at("path");
            });
            const auto setting =
                varied.at("path").get<std::string>() + "=" + varied.at("value").get<std::string>();
            const Json side = SideAnswer(Asked(scenario), m_watch);
            const Json point = PointAnswer(hasIt ? Asked(bySite, setting) : Asked(bySite), m_watch);
            EXPECT_NEAR(point.at("metrics").at("mean_ms").get<double>(),
                        side.at("mean_ms").get<double>(),
                        1e-6)
                << table << setting;
            breakdown["sides"].push_back(side);
            curves["sides"].push_back(point);
        }
        EXPECT_EQ(VerdictAnswer(curves, m_watch), VerdictAnswer(breakdown, m_watch)) << table;
    }
}

TEST_P(RandomSites, AddedMembersGiveThePlacementOfAdvise)
{
    for (int i = 0; i < TABLES; ++i)
    {
        const auto table = Table(3);
        const auto five = Placement(table, 5);
        auto grown =
            AdviseAnswer({{"table", table}}, m_watch).at("choices").at(0).at("scenario").dump();
        for (const auto& site : five.at("sites"))
        {
            for (std::size_t more = 1; more < site.at("members").size(); ++more)
            {
                grown = Changed(grown, {{"do", "add-member"}, {"site", site.at("in_scenario")}});
            }
        }
        // The members have other names, and so other random streams.
        const double placed = SideAnswer(Asked(five.at("scenario").dump()), m_watch).at("mean_ms");
        EXPECT_NEAR(
            SideAnswer(Asked(grown), m_watch).at("mean_ms").get<double>(), placed, 0.01 * placed)
            << table << grown;
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomSites, testing::Range(1U, 11U));

} // namespace
} // namespace etcdlab::app
