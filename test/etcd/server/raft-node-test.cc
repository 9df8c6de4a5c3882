// SPDX-License-Identifier: GPL-2.0-only
#include "test/etcd/cluster-fixture.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

class RaftNodeTest : public ClusterTest
{
  protected:
    /// Whether the leader still leads after 5 s in which nobody answers it. Its election timeout is 1 s.
    bool LeadsOn(bool stuck)
    {
        Build(3, 3, {});
        RunUntil(Ms(3000));
        Member(1).SetDiskStuck(DiskRole::WAL, stuck);
        const auto put = Put(1, "key", 10);
        RunUntil(Now() + Ms(5));
        Member(2).Pause();
        Member(3).Pause();
        RunUntil(Now() + Ms(5000));
        return Member(1).GetRaft().IsLeader();
    }
};

TEST_F(RaftNodeTest, ALeaderThatNobodyAnswersStepsDown)
{
    EXPECT_FALSE(LeadsOn(false));
}

TEST_F(RaftNodeTest, ALeaderThatWaitsForItsDiskDoesNotNotice)
{
    EXPECT_TRUE(LeadsOn(true));
    Member(1).SetDiskStuck(DiskRole::WAL, false);
    RunUntil(Now() + Ms(2500)); // an election timeout may have begun before
    EXPECT_FALSE(Member(1).GetRaft().IsLeader());
}

} // namespace

} // namespace etcdlab
