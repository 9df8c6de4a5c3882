// SPDX-License-Identifier: GPL-2.0-only
// Every measured figure against its simulation, and the page that tells of them: docs/explanation/validation-data.md holds
// the tables that `etcdlab trust` prints. After a change of figures: test/renew.sh.
#include "analysis/output/renderers.h"
#include "analysis/report/trust-page.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/trust/observe.h"
#include "helper/scenario/read-scenario.h"
#include "helper/world.h"
#include "test/system/files.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <sstream>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

constexpr std::uint64_t TRIALS = 1000;

std::string
Page()
{
    return Contents(ETCDLAB_SOURCE_DIR "/docs/explanation/validation-data.md");
}

std::vector<Reference>
References()
{
    return ReadReferences(ETCDLAB_SOURCE_DIR "/scenarios/reference");
}

/// A table's figures are met, and the page has the table.
void
ExpectMet(const ReferenceGroup& group, study::Observatory& observatory)
{
    const auto observe = [&](const Observation& what) -> const nlohmann::json& {
        return observatory.Observe(what);
    };
    for (const auto& figure : group.figures)
    {
        const auto compared = CompareFigure(figure, observe);
        EXPECT_EQ(compared.met, !figure.missed)
            << figure.shows << ": measured " << figure.measured[0] << ", simulated "
            << compared.simulated[0];
    }
    const auto table = ReferenceTable(group, observe);
    EXPECT_NE(Page().find(table), std::string::npos) << "test/renew.sh writes it anew:\n" << table;
}

bool
KillsLeaders(const ReferenceGroup& group)
{
    return group.figures[0].run.kind == "leader-loss";
}

/// A group and what the test of it is called.
struct NamedGroup
{
    std::string name;
    ReferenceGroup group;
};

std::ostream&
operator<<(std::ostream& out, const NamedGroup& named)
{
    return out << named.group.title;
}

/// All groups but those of LeaderLossTrials, by "file N".
std::vector<NamedGroup>
Groups()
{
    std::vector<NamedGroup> groups;
    for (const auto& reference : References())
    {
        std::size_t number = 0;
        for (const auto& group : reference.groups)
        {
            ++number;
            if (!KillsLeaders(group))
            {
                groups.push_back({reference.name + "_" + std::to_string(number), group});
            }
        }
    }
    return groups;
}

class ReferenceFigures : public testing::TestWithParam<NamedGroup>
{
};

TEST_P(ReferenceFigures, AreMetWithinTheirTolerances)
{
    study::Observatory observatory(TRIALS, study::Ns3Simulator());
    ExpectMet(GetParam().group, observatory);
}

INSTANTIATE_TEST_SUITE_P(
    Groups, ReferenceFigures, testing::ValuesIn(Groups()), [](const auto& group) {
        auto name = group.param.name;
        std::replace_if(
            name.begin(), name.end(), [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
        return name;
    });

/// The share of trials whose time to a new leader is below a bound.
double
ShareBelow(const std::vector<study::LeaderLoss>& trials, Duration bound)
{
    const auto below = std::count_if(trials.begin(), trials.end(), [bound](const auto& trial) {
        return trial.toLeader < bound;
    });
    return static_cast<double>(below) / static_cast<double>(trials.size());
}

class LeaderLossTrials : public testing::TestWithParam<std::string>
{
};

// A follower stands for election at its tick number 10 to 19 after the last append, which came at most 10 ms
// before the kill; the first tick comes 0 to 100 ms after that append. So its time is evenly spread over 0.9 s to 1.9 s, and
// that of the earlier of two is less than 0.9 s + x with a probability of 1 - (1 - x)^2.
// The vote is ignored if the candidate had 10 ticks and the other one's tenth comes later: the follower that ticks first
// must have drawn 10 of ten numbers, 0.1; this happens only in the first 0.1 s of the second. In 3.4 it costs a timeout, so
// that no such election ends before 1.9 s: 1 s of the new timeout at least.
// An election takes some milliseconds, as the append before the kill is some milliseconds old.
// Of 1000 trials a share of p comes out within 4 sqrt(p (1 - p) / 1000).
TEST_P(LeaderLossTrials, AreDistributedAsTheTimersSay)
{
    study::Observatory observatory(TRIALS, study::Ns3Simulator());
    const auto& version = GetParam();
    const auto& trials = observatory.LeaderLosses(version);
    ASSERT_EQ(trials.size(), TRIALS);
    const auto near = [](double share, double expected) {
        EXPECT_NEAR(share, expected, 4 * std::sqrt(expected * (1 - expected) / TRIALS));
    };
    const auto failed = std::count_if(
        trials.begin(), trials.end(), [](const auto& trial) { return !trial.firstTry; });
    near(static_cast<double>(failed) / TRIALS, 0.1);
    EXPECT_EQ(ShareBelow(trials, 890ms), 0);
    if (version == "3.4")
    {
        near(ShareBelow(trials, 1000ms), 1 - 0.9 * 0.9 - 0.1);
        near(ShareBelow(trials, 1400ms), 1 - 0.5 * 0.5 - 0.1);
        near(ShareBelow(trials, 1900ms), 0.9);
        // The ignored candidate and the one that lost both draw again, at most at 1.9 s, at most 1.9 s more; three of
        // 1000 would fail once more.
        EXPECT_GT(ShareBelow(trials, 2900ms), 0.99);
    }
    else
    {
        // The other one is elected at its own timeout, 1.9 s at the latest.
        near(ShareBelow(trials, 1400ms), 1 - 0.5 * 0.5 - 0.1 * 0.5);
        EXPECT_EQ(ShareBelow(trials, 1920ms), 1);
    }
    for (const auto& trial : trials)
    {
        // A commit in the new term, the survivor's blocked put, its commit: two syncs and some round trips of 0.2 ms.
        EXPECT_GT(trial.toWrite, trial.toLeader);
        EXPECT_LT(trial.toWrite, trial.toLeader + 30ms);
    }
    const auto table = output::MarkdownText({.parts = {report::LeaderLossTable(trials)}});
    EXPECT_NE(Page().find(table), std::string::npos) << "test/renew.sh writes it anew:\n" << table;
    for (const auto& reference : References())
    {
        for (const auto& group : reference.groups)
        {
            const Observation lan{"leader-loss", "reference-lan", {"member.version=" + version}};
            if (KillsLeaders(group) && group.figures[0].run == lan)
            {
                ExpectMet(group, observatory);
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Versions,
                         LeaderLossTrials,
                         testing::ValuesIn(report::TRUST_VERSIONS),
                         [](const auto& version) {
                             return version.param == "3.4" ? "Etcd34" : "Etcd35";
                         });

class ElectionRtt : public testing::TestWithParam<std::string>
{
};

TEST_P(ElectionRtt, IsToldByThePage)
{
    const study::Observatory observatory(TRIALS, study::Ns3Simulator());
    std::vector<std::pair<Duration, std::vector<study::Leadership>>> byRtt;
    for (const auto rtt : report::TrustRoundTrips())
    {
        byRtt.emplace_back(rtt, observatory.Leaderships(GetParam(), rtt));
    }
    const auto table = output::MarkdownText({.parts = {report::LeadershipTable(byRtt)}});
    EXPECT_NE(Page().find(table), std::string::npos) << "test/renew.sh writes it anew:\n" << table;
}

INSTANTIATE_TEST_SUITE_P(Versions,
                         ElectionRtt,
                         testing::ValuesIn(report::TRUST_VERSIONS),
                         [](const auto& version) {
                             return version.param == "3.4" ? "Etcd34" : "Etcd35";
                         });

enum class Fate
{
    FIRST_LASTS, //!< the first leader leads to the end
    SETTLES,     //!< one leads for nearly all of the time, and to the end
    NONE_LASTS,  //!< each is gone within a second
    NONE         //!< there is none
};

struct RttCase
{
    std::string version;
    Duration rtt;
    Fate fate;
};

std::ostream&
operator<<(std::ostream& out, const RttCase& c)
{
    return out << "etcd " << c.version << ", " << Format(c.rtt);
}

// Time in ticks of 100 ms after the tick on which the candidate stands, round trip R. It has a majority's votes at R, with
// PreVote at 2 R; has its first appends answered R later; and checks at its tenth tick after the victory whether a
// majority has answered. So it stays if
//     without PreVote 2 R < floor(R) + 10, i.e. R < 9.5: 9.5 * 2 = 19 = 9 + 10;
//     with PreVote 3 R < floor(2 R) + 10: floor(2 R) = 18 up to 9.5, where 3 R < 28 needs R < 9.33; from 9.5 on it is 19, and
//     3 R < 29 holds up to 9.67; from 10 on 3 R = 30 = 20 + 10.
// Voters wait for the first append R from their vote on, and stand for election after 9 at the earliest; one that stood
// in the same term learns of the victory at most 2 R after it stood, and stands again after 10: below 5 nothing of that
// can end the first term. From 19 on, the longest timeout, votes come after the candidate has given up.
class ElectionThreshold : public testing::TestWithParam<RttCase>
{
};

TEST_P(ElectionThreshold, IsWhereTheDerivationPutsIt)
{
    const auto& [version, rtt, fate] = GetParam();
    const study::Observatory observatory(TRIALS, study::Ns3Simulator());
    for (const auto& seen : observatory.Leaderships(version, rtt))
    {
        switch (fate)
        {
        case Fate::FIRST_LASTS:
            EXPECT_EQ(seen.changes, 0U);
            [[fallthrough]];
        case Fate::SETTLES:
            EXPECT_TRUE(seen.ledAtEnd);
            EXPECT_GT(seen.longest, seen.observed - 30s);
            break;
        case Fate::NONE_LASTS:
            EXPECT_GT(seen.changes, 0U);
            EXPECT_LT(seen.longest, 1s);
            break;
        case Fate::NONE:
            EXPECT_EQ(seen.led, 0s);
            EXPECT_EQ(seen.first, seen.observed);
            break;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(RoundTrips,
                         ElectionThreshold,
                         testing::Values(RttCase{"3.4", 490ms, Fate::FIRST_LASTS},
                                         RttCase{"3.4", 945ms, Fate::SETTLES},
                                         RttCase{"3.4", 955ms, Fate::NONE_LASTS},
                                         RttCase{"3.4", 1910ms, Fate::NONE},
                                         RttCase{"3.5", 490ms, Fate::FIRST_LASTS},
                                         RttCase{"3.5", 930ms, Fate::SETTLES},
                                         RttCase{"3.5", 936ms, Fate::NONE_LASTS},
                                         RttCase{"3.5", 955ms, Fate::SETTLES},
                                         RttCase{"3.5", 965ms, Fate::SETTLES},
                                         RttCase{"3.5", 970ms, Fate::NONE_LASTS},
                                         RttCase{"3.5", 1910ms, Fate::NONE}),
                         [](const auto& c) {
                             return "Etcd" + std::string(c.param.version == "3.4" ? "34" : "35") +
                                    "_" + std::to_string(c.param.rtt / 1ms) + "ms";
                         });

TEST(HopelessElection, IsSaidSo)
{
    const auto scenario = ReadScenarioFile(ETCDLAB_SOURCE_DIR "/scenarios/election-rtt.json",
                                           {"default_link.rtt=1.2s"});
    EXPECT_NE(ScenarioWarnings(scenario).at(0).find("may never have a stable leader"),
              std::string::npos);
    try
    {
        RunScenario(scenario);
        FAIL() << "no leader lasts, so no request can be made";
    }
    catch (const RunError& error)
    {
        const std::string message = error.what();
        EXPECT_TRUE(message.starts_with(
            "after 10m of simulated time, member e1 is still not serving clients: "))
            << message;
        EXPECT_NE(message.find("election timeout"), std::string::npos) << message;
    }
}

/// A text without the rows of its tables.
std::string
Prose(const std::string& text)
{
    std::string prose;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);)
    {
        prose += line.starts_with("|") ? "" : line + "\n";
    }
    return prose;
}

TEST(TrustPage, BesidesItsTablesIsTheOnePrinted)
{
    const auto table = [](const auto&) { return output::ColumnsPart({{"header"}, {"cell"}}); };
    EXPECT_EQ(Prose(Page()),
              Prose(output::MarkdownText(report::TrustPage(References(), {table, table, table}))))
        << "test/renew.sh writes it anew";
}

} // namespace

} // namespace etcdlab
