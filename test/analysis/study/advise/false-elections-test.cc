// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/spurious-elections.h"

#include <gtest/gtest.h>

#include <vector>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// One silence in 1000 s, which is 2592 a month.
SilenceWatch
Silent(Duration length, double weight = 1)
{
    return {1000s, {{length, weight}}};
}

SilenceWatch
Attentive()
{
    return {1000s, {}};
}

SpuriousElections
Expect(const WatchedLeader& watch, bool preVote = false)
{
    return ExpectSpuriousElections(watch, {.heartbeat = 100ms, .election = 1s, .preVote = preVote});
}

TEST(FalseElections, EndWhenLongTimeoutsHaveBeenDrawn)
{
    // Ten to nineteen ticks are drawn, and 1.45 s has 14 or 15. Four of ten draws, 16 to 19, end it. So
    // (1 - 0.4) / 0.4 draws come before.
    EXPECT_NEAR(Expect({{Silent(1450ms), Attentive()}, Attentive()}).expected, 1.5, 0.3);
    EXPECT_EQ(Expect({{Silent(900ms), Attentive()}, Attentive()}).expected, 0) << "never ten ticks";
}

TEST(FalseElections, GoOnIfSilencesAreLongerThanAnyTimeout)
{
    EXPECT_NEAR(Expect({{Silent(1900ms), Attentive()}, Attentive()}).expected, 2592, 50);
    // Both followers count, and each silence as often as it really happens.
    EXPECT_NEAR(Expect({{Silent(3s, 0.01), Silent(3s)}, Attentive()}).expected, 1.01 * 2592, 50);
}

TEST(FalseElections, NeedAnotherSilentFollowerIfThereIsPreVote)
{
    EXPECT_EQ(Expect({{Silent(3s), Attentive()}, Attentive()}, true).expected, 0);
    // The other one would grant a vote in 2 s of 1000 s. And a leader looks every second whether it has heard of
    // anyone. Of each follower it has not in 4 s of 1000 s, since answers are lost as well; in 2 s it had not a
    // second before, and has stepped down. If both followers are deaf, they are counted already.
    const double stepsDown = (4 * 4 - 2 * 2) - (2 * 2 - 1 * 1); // in 10^6 s
    EXPECT_NEAR(Expect({{Silent(3s), Silent(3s)}, Attentive()}, true).expected,
                2 * 0.002 * 2592 + stepsDown * 2.592,
                3);
}

TEST(FalseElections, NeedOneShortTimeoutIfTheLeaderIsSilentToAll)
{
    EXPECT_NEAR(Expect({{Attentive(), Attentive()}, Silent(3s)}, true).expected, 2592, 50);
    // Both followers must have drawn 16 to 19 ticks, which four of ten draws give: 0.16.
    EXPECT_NEAR(
        Expect({{Attentive(), Attentive()}, Silent(1450ms)}, true).expected, 0.84 / 0.16, 0.9);
}

TEST(FalseElections, ThatWereNotSeenMayHappenUpToThreeTimesInAsLong)
{
    const auto elections = Expect({{Silent(500ms, 0.01), Attentive()}, Attentive()});
    EXPECT_EQ(elections.expected, 0);
    EXPECT_NEAR(elections.atMost, 3 * 0.01 * 2592, 2);
}

} // namespace

} // namespace etcdlab::study
