// SPDX-License-Identifier: GPL-2.0-only
// Outcomes of runs, worked out by hand.
#include "analysis/results/outages/request-gaps.h"
#include "analysis/results/outcomes.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

RequestRecord
Row(Duration start,
    Duration end,
    const std::string& outcome = "ok",
    const std::string& operation = "put")
{
    RequestRecord record;
    record.start = start;
    record.end = end;
    record.outcome = outcome;
    record.operation = operation;
    return record;
}

bool
Any(const RequestRecord&)
{
    return true;
}

TEST(Unavailability, LastsFromTheFirstWhoWaitedToTheNextAnswer)
{
    const std::vector<RequestRecord> rows{Row(0ms, 5ms),
                                          Row(10ms, 15ms),
                                          Row(20ms, 1020ms, "etcdserver: request timed out"),
                                          Row(30ms, 1530ms),
                                          Row(1540ms, 1545ms)};
    const auto found = FindGaps(rows, Any, DEFAULT_DEADLINE);
    EXPECT_EQ(found.threshold, 1s);
    EXPECT_EQ(found.windows, (std::vector<Window>{{20ms, 1530ms}}));
    EXPECT_TRUE(found.recovered && !found.lowerBound);
}

TEST(Unavailability, IsLongerThanTheDeadline)
{
    std::vector<RequestRecord> rows{Row(0ms, 200ms), Row(200ms, 1200ms)};
    EXPECT_TRUE(FindGaps(rows, Any, DEFAULT_DEADLINE).windows.empty());
    rows.back().end += 1ms;
    EXPECT_EQ(FindGaps(rows, Any, DEFAULT_DEADLINE).windows,
              (std::vector<Window>{{200ms, 1201ms}}));
}

TEST(Unavailability, IsNotAPauseInWhichNobodyAsked)
{
    const std::vector<RequestRecord> rows{Row(0ms, 5ms), Row(3s, 3005ms), Row(6s, 6005ms)};
    EXPECT_TRUE(FindGaps(rows, Any, DEFAULT_DEADLINE).windows.empty());
}

TEST(Unavailability, IsNotAConnectionThatHangsWhileOthersServe)
{
    // A request every 200 ms, by turns through three connections. For 6 s those through the last
    // `hanging` ones wait 7 s in vain; the others take 5 ms.
    const auto outages = [](int hanging) {
        std::vector<RequestRecord> rows;
        for (int i = 0; i < 100; ++i)
        {
            const Duration start = i * 200ms;
            const bool hangs = i < 30 && i % 3 >= 3 - hanging;
            rows.push_back(hangs ? Row(start, start + 7s, "timeout") : Row(start, start + 5ms));
        }
        return FindGaps(rows, Any, DEFAULT_DEADLINE).windows;
    };
    EXPECT_TRUE(outages(2).empty());
    EXPECT_EQ(outages(3), (std::vector<Window>{{0ms, 6005ms}}));
}

TEST(Unavailability, IsALowerBoundIfNothingSucceededAgain)
{
    const std::vector<RequestRecord> rows{
        Row(0ms, 2ms), Row(5ms, 7005ms, "timeout"), Row(7005ms, 14005ms, "timeout")};
    const auto found = FindGaps(rows, Any, DEFAULT_DEADLINE);
    EXPECT_EQ(found.windows, (std::vector<Window>{{5ms, 14005ms}}));
    EXPECT_TRUE(found.lowerBound);
}

TEST(Unavailability, OfWritesDoesNotEndWithARead)
{
    const std::vector<RequestRecord> rows{Row(0ms, 2ms),
                                          Row(5ms, 1605ms, "timeout"),
                                          Row(800ms, 801ms, "ok", "serializable_range"),
                                          Row(1610ms, 1612ms)};
    EXPECT_EQ(FindGaps(rows, IsWrite, DEFAULT_DEADLINE).windows,
              (std::vector<Window>{{5ms, 1612ms}}));
    EXPECT_TRUE(FindGaps(rows, Any, DEFAULT_DEADLINE).windows.empty())
        << "the read was answered at once";
}

TEST(Unavailability, OfNoRequestsIsNone)
{
    EXPECT_TRUE(FindGaps({}, Any, DEFAULT_DEADLINE).windows.empty());
}

TEST(Silences, AreTheLongestTimesBetweenAClientsAnswers)
{
    auto other = Row(1000ms, 1010ms, "ok", "linearizable_range");
    other.client = "b";
    const std::vector<RequestRecord> rows{Row(0ms, 5ms),
                                          other,
                                          Row(100ms, 300ms, "ok", "serializable_range"),
                                          Row(350ms, 900ms, "timeout")};
    // The first client: answers at 5 and 300 ms, and none until its last request ends. b never wrote.
    EXPECT_EQ(FindSilences(rows),
              (std::map<std::string, Silence>{{"", {600ms, 895ms}}, {"b", {10ms, 0ms}}}));
}

/// e1 leads from 1 s, dies at 5 s; e2 is followed from 7 s.
const std::vector<Reign> REIGNS{{"e1", {1s, 5s}}, {"e2", {7s, 10s}}};

TEST(Leaders, NobodyLeadsFromTheLeadersEndToTheNextOne)
{
    EXPECT_EQ(LeaderlessTime(REIGNS, {2s, 10s}), 2s);
    EXPECT_EQ(LeaderlessTime(REIGNS, {0s, 10s}), 3s) << "the first second, too";
    EXPECT_EQ(LeaderlessTime(REIGNS, {6s, 6500ms}), 500ms);
    EXPECT_EQ(LeaderlessTime({}, {2s, 10s}), 8s);
}

TEST(Leaders, OfAMomentAreOneOrNobody)
{
    EXPECT_EQ(LeaderAt(REIGNS, 4s), "e1");
    EXPECT_EQ(LeaderAt(REIGNS, 6s), "");
    EXPECT_EQ(LeaderAt(REIGNS, 10s), "e2");
}

TEST(StaleReads, AreAsOldAsTheFirstWriteThatTheyLack)
{
    StaleReads reads;
    reads.OnWrite(10ms, 2);
    reads.OnWrite(20ms, 3);
    reads.OnWrite(25ms, 3); // a transaction that changed nothing
    reads.OnWrite(40ms, 5); // its answer overtakes that of revision 4
    reads.OnWrite(41ms, 4);
    reads.OnRead("e1", 15ms, 2); // all there was
    reads.OnRead("e1", 35ms, 3);
    reads.OnRead("e2", 30ms, 2); // lacks revision 3, acknowledged 10 ms before
    reads.OnRead("e2", 50ms, 1); // lacks 2 to 5; 2 was acknowledged 40 ms before
    reads.OnRead("e2", 50ms, 7); // not yet acknowledged to anybody
    EXPECT_EQ(reads.Result(),
              (std::map<std::string, Staleness>{
                  {"all", {5, 2, 40ms, 4}}, {"e1", {2, 0, 0ms, 0}}, {"e2", {3, 2, 40ms, 4}}}));
}

} // namespace

} // namespace etcdlab
