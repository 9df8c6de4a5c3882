// SPDX-License-Identifier: GPL-2.0-only
// The leader changes of a cluster and of single members, from counters that disagree.
#include "analysis/real/import/leader-changes.h"
#include "test/analysis/real/import/pages.h"

#include <gtest/gtest.h>

#include <fmt/core.h>

namespace etcdlab::real
{
namespace
{

/// A scrape of one member. @param start of its process; 0: the scrape does not show it
std::string
CounterScrape(const std::string& member, int seen, double start = 0)
{
    const auto labels = "{instance=\"" + member + "\"}";
    return fmt::format("etcd_server_leader_changes_seen_total{} {}\n", labels, seen) +
           (start > 0 ? fmt::format("process_start_time_seconds{} {}\n", labels, start) : "");
}

/// "2, a +1, b +20!", with a "!" for a member that has a problem of its own.
std::string
CountedIn(const std::string& scrapes)
{
    const auto counted = CountLeaderChanges(EvidenceIn(scrapes, 7200).members);
    auto text = fmt::format("{}", counted.ofCluster.value_or(-1));
    for (const auto& [member, changes, isOwnProblem] : counted.surpluses)
    {
        text += fmt::format(", {} +{}{}", member, changes, isOwnProblem ? "!" : "");
    }
    return text;
}

TEST(CountedLeaderChanges, AreThoseOfTheMembersThatStartedFirst)
{
    // The leader was restarted three times, and each time it was another member.
    EXPECT_EQ(CountedIn(CounterScrape("a", 3, 1000) + CounterScrape("b", 2, 1060) +
                        CounterScrape("c", 1, 1120)),
              "2");
    EXPECT_EQ(CountedIn(CounterScrape("a", 31, 1000) + CounterScrape("b", 1, 5000) +
                        CounterScrape("c", 32, 1001)),
              "30, c +1");
}

TEST(CountedLeaderChanges, AreThoseOfAMajorityIfNoStartIsKnown)
{
    EXPECT_EQ(CountedIn(CounterScrape("a", 1) + CounterScrape("b", 2) + CounterScrape("c", 2)),
              "1");
}

TEST(CountedLeaderChanges, ExcludeTheFirstLeaderAfterARestartBetweenTwoScrapes)
{
    // A follower was restarted. Without the puts, the second scrape of "a" would be a mere repetition.
    EXPECT_EQ(CountedIn(CounterScrape("a", 4, 1000) + CounterScrape("b", 4, 1000) +
                        CounterScrape("a", 4, 1000) + CounterScrape("b", 1, 9000) +
                        "etcd_mvcc_put_total{instance=\"a\"} 5\n"),
              "0");
    // The leader was restarted.
    EXPECT_EQ(CountedIn(CounterScrape("a", 4, 1000) + CounterScrape("b", 4, 1000) +
                        CounterScrape("a", 5, 1000) + CounterScrape("b", 1, 9000)),
              "1");
}

TEST(CountedLeaderChanges, ExcludeWhatSingleMembersCounted)
{
    // The member with the problem booted first.
    EXPECT_EQ(CountedIn(CounterScrape("a", 43, 1000) + CounterScrape("b", 3, 1040) +
                        CounterScrape("c", 3, 1041)),
              "2, a +40!");
    EXPECT_EQ(CountedIn(CounterScrape("a", 24, 1000) + CounterScrape("b", 21, 1000) +
                        CounterScrape("c", 1, 1000)),
              "0, a +23!, b +20!");
}

} // namespace
} // namespace etcdlab::real
