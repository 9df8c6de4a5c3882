// SPDX-License-Identifier: GPL-2.0-only
// How long a member's start takes.
#include "model/etcd/member/start-time.h"
#include "test/etcd/cluster-fixture.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

TEST(StartWork, IsWithinATenthOfWhatEtcdTook)
{
    // Measured of etcd 3.4.23, in ms. A put of 100 B under a key of 52 B takes 190 B in the log.
    const auto takes = [](std::uint64_t entries, std::uint64_t bytes) {
        return Milliseconds(StartWork({entries, entries * bytes, entries, entries * bytes}));
    };
    EXPECT_NEAR(takes(0, 0), 17, 1.7);
    EXPECT_NEAR(takes(20'000, 190), 187, 19);
    EXPECT_NEAR(takes(128, 500'100), 334, 33);
}

class MemberStart : public ClusterTest
{
  protected:
    /// A disk that syncs in 1 ms, and ordinary processors.
    static MemberConfig Ordinary()
    {
        MemberConfig config;
        config.disk.syncMin = config.disk.syncMax = 1ms;
        config.cpu.cores = 2;
        return config;
    }

    void CrashAndRestart(std::size_t member)
    {
        RunUntil(Ms(4000));
        Member(member).Crash();
        RunUntil(Ms(6000));
        Member(member).Restart();
    }
};

TEST_F(MemberStart, TakesTheTimeOfItsProcessAndOfItsFirstCommits)
{
    Build(3, 3, Ordinary());
    CrashAndRestart(3);
    // 17 ms, and five commits of two syncs each. The log has a handful of entries.
    RunUntil(Ms(6027));
    EXPECT_FALSE(Member(3).IsRunning());
    Member(3).Restart(); // changes nothing
    RunUntil(Ms(6028));
    EXPECT_TRUE(Member(3).IsRunning());
    RunUntil(Ms(7000));
    EXPECT_TRUE(Member(3).IsReady());
}

TEST_F(MemberStart, EndsWithTheProcess)
{
    Build(3, 3, Ordinary());
    CrashAndRestart(3);
    RunUntil(Ms(6010));
    Member(3).Crash();
    RunUntil(Ms(7000));
    EXPECT_FALSE(Member(3).IsRunning());
    Member(3).Restart();
    RunUntil(Ms(7010));
    Member(3).StopGracefully();
    RunUntil(Ms(8000));
    EXPECT_FALSE(Member(3).IsRunning());
}

TEST_F(MemberStart, CostsNothingIfDisksAndProcessorsDoNot)
{
    Build(3, 3, MemberConfig{});
    CrashAndRestart(3);
    EXPECT_TRUE(Member(3).IsRunning());
}

} // namespace

} // namespace etcdlab
