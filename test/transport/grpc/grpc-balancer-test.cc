// SPDX-License-Identifier: GPL-2.0-only
// What a channel does for its balancer, on simulated connections.
#include "test/transport/grpc/grpc-fixture.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// A client of members that all name s0 as their leader, 10 ms away, s1 twice as far and so on.
class GrpcBalancerTest : public GrpcTest
{
  protected:
    /// Only the first `listening` members can be reached.
    void Start(const PolicyConfig& policy, int listening)
    {
        Build({10, 20, 30}, policy);
        for (int i = 0; i < listening; ++i)
        {
            Answer(i);
        }
        channel->Start();
    }

    void Answer(int i)
    {
        const auto name = "s" + std::to_string(i);
        servers[static_cast<std::size_t>(i)]->Listen(
            recording,
            wan.GetNode(name),
            2379,
            [name](const RpcRequest&, GrpcServer::Responder respond) {
                respond({.code = GrpcCode::OK,
                         .error = "",
                         .bytes = 28,
                         .body = std::make_shared<MemberAnswer>(name, "s0")});
            });
    }

    /// The endpoints of so many calls, one after the other.
    std::vector<std::size_t> EndsOf(int count, bool write)
    {
        std::vector<std::size_t> ends;
        for (int i = 0; i < count; ++i)
        {
            channel->Call({.method = "/etcdserverpb.KV/Put", .bytes = 10, .body = {}, .write = write},
                          [&ends](const RpcResult& result) { ends.push_back(result.endpoint); });
            RunUntil(Now() + 200ms);
        }
        return ends;
    }
};

using Ends = std::vector<std::size_t>;

/// Looks for the leader at once: before anything is connected.
const PolicyConfig EAGER{"leader-aware", {{"leader_delay", Duration(0)}}};

TEST_F(GrpcBalancerTest, WritesGoToTheLeaderOnceItIsKnown)
{
    Start(EAGER, 3);
    RunUntil(200ms); // connection, settings, answer: three times 60 ms from the farthest
    EXPECT_EQ(EndsOf(4, true), (Ends{0, 0, 0, 0}));
    EXPECT_EQ(EndsOf(4, false), (Ends{0, 1, 2, 0}));
}

TEST_F(GrpcBalancerTest, AMemberThatNeverConnectsDelaysTheHintByFiveSeconds)
{
    Start(EAGER, 2);
    RunUntil(4500ms);
    EXPECT_EQ(EndsOf(2, true), (Ends{0, 1}));
    RunUntil(5s);
    EXPECT_EQ(EndsOf(2, true), (Ends{0, 0}));
}

TEST_F(GrpcBalancerTest, AMemberThatConnectsDuringALookIsStillAsked)
{
    Start(EAGER, 2);
    RunUntil(500ms);
    Answer(2);
    RunUntil(1300ms); // it is dialled again 1 s after it refused, and three round trips take 180 ms
    EXPECT_EQ(EndsOf(2, true), (Ends{0, 0}));
}

TEST_F(GrpcBalancerTest, TheNearestIsKnownWithItsFirstAnswer)
{
    Start("nearest", 3);
    RunUntil(200ms);
    EXPECT_EQ(EndsOf(2, true), (Ends{0, 0}));
    EXPECT_EQ(EndsOf(2, false), (Ends{0, 0}));
}

} // namespace

} // namespace etcdlab
