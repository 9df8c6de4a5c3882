// SPDX-License-Identifier: GPL-2.0-only
#include "test/transport/grpc/grpc-fixture.h"

namespace etcdlab
{
namespace
{

constexpr std::uint32_t RELEASE = 975'000;

/// A server that answers with as many bytes as the request's number says.
class GrpcFlowTest : public GrpcTest
{
  protected:
    void BuildAndServeNumbers(const std::vector<int>& oneWayMs, bool tls = false)
    {
        GrpcChannelOptions options;
        options.tls = tls;
        Build(oneWayMs, "round-robin", options);
        for (std::size_t i = 0; i < oneWayMs.size(); ++i)
        {
            servers[i]->Listen(recording,
                               wan.GetNode("s" + std::to_string(i)),
                               2379,
                               [](const RpcRequest& request, GrpcServer::Responder respond) {
                                   respond(
                                       {.code = GrpcCode::OK,
                                        .error = "",
                                        .bytes = static_cast<std::uint32_t>(NumberOf(request.body)),
                                        .body = request.body});
                               });
        }
        channel->Start();
        RunUntil(Ms(2000));
        ASSERT_TRUE(channel->AllReady());
    }

    /// A call there and back. @return milliseconds
    double Transfer(std::uint32_t up, std::uint32_t down)
    {
        const Duration start = Now();
        Duration end{0};
        channel->Call(
            {.method = "/etcdserverpb.KV/Txn", .bytes = up, .body = Number(static_cast<int>(down))},
            [&end](const RpcResult& result) {
                EXPECT_TRUE(result.Ok());
                end = Now();
                ns3::Simulator::Stop();
            });
        RunUntil(Now() + std::chrono::seconds(60));
        EXPECT_GT(end, start);
        return Milliseconds(end - start);
    }
};

TEST_F(GrpcFlowTest, ALongMessageTakesSeveralRoundTripsAtFirst)
{
    BuildAndServeNumbers({105});
    for (int i = 0; i < 20; ++i)
    {
        EXPECT_NEAR(Transfer(100, 100), 210, 0.1); // small ones do not open any window
    }
    // TCP alone: 10 segments of 1448 B, doubled each round trip, 14480 * (2^6 - 1) = 912 kB after
    // six: seven. HTTP/2's window keeps up, being doubled as well.
    const double first = Transfer(RELEASE, 30);
    EXPECT_GE(first, 7 * 210);
    EXPECT_LT(first, 8 * 210);
    // Then the last estimate is doubled once more, and all of it fits: 8.2 ms at 1 Gbit/s.
    Transfer(RELEASE, 30);
    EXPECT_NEAR(Transfer(RELEASE, 30), 210 + 8.2, 0.5);
    // The other direction has windows of its own.
    const double down = Transfer(30, RELEASE);
    EXPECT_GE(down, 7 * 210);
    EXPECT_LT(down, 8 * 210);
    Transfer(30, RELEASE);
    EXPECT_NEAR(Transfer(30, RELEASE), 210 + 8.2, 0.5);
}

// Measured: kube-apiserver 1.20.2, etcd 3.4.23 behind 210 ms, two releases of 975 kB posted 0.37 s
// apart. Both requests reached etcd within a millisecond, 1.75 to 1.98 s after the first was sent
// (the API server's own time before sending is known no better); updates after that took 0.26 to
// 0.30 s at the API.
TEST_F(GrpcFlowTest, TwoReleasesShareTheWindowsAsMeasured)
{
    Build({105});
    std::vector<Duration> arrivals;
    servers[0]->Listen(
        recording,
        wan.GetNode("s0"),
        2379,
        [&](const RpcRequest& request, GrpcServer::Responder respond) {
            arrivals.push_back(Now());
            respond({.code = GrpcCode::OK, .error = "", .bytes = 40, .body = request.body});
        });
    channel->Start();
    RunUntil(Ms(2000));
    CallAndWait(60);
    arrivals.clear();
    const Duration start = Now();
    At(Ms(0), [this] { Call(974'959); });
    At(Ms(370), [this] { Call(974'864); });
    RunUntil(start + Ms(2000));
    ASSERT_EQ(arrivals.size(), 2u);
    EXPECT_NEAR(Milliseconds(arrivals[0] - start), 1865, 0.15 * 1865);
    EXPECT_NEAR(Milliseconds(arrivals[1] - arrivals[0]), 0, 2);
    const Duration later = Now();
    Call(974'866);
    RunUntil(later + std::chrono::seconds(5));
    EXPECT_NEAR(Milliseconds(times.back() - later), 260, 0.2 * 260);
}

TEST_F(GrpcFlowTest, WindowsStaySmallIfTheDelayCameAfterTheConnection)
{
    BuildAndServeNumbers({0});
    for (int i = 0; i < 20; ++i)
    {
        Transfer(20'000, 20'000);
    }
    const auto channelOfLink = wan.GetLink("a", "s0").channel;
    channelOfLink->SetDelay(0, ns3::MilliSeconds(105));
    channelOfLink->SetDelay(1, ns3::MilliSeconds(105));
    // TCP takes what comes first for lost, its timeout having been 200 ms, and recovers.
    Transfer(RELEASE, RELEASE);
    Transfer(RELEASE, RELEASE);
    for (int i = 0; i < 5; ++i)
    {
        // 975005 / 65535 = 14.9: fifteen round trips, one more if a small frame is acknowledged
        // late, and never fewer.
        EXPECT_NEAR(Transfer(RELEASE, 30), 15.5 * 210, 120);
        EXPECT_NEAR(Transfer(30, RELEASE), 15.5 * 210, 120);
    }
}

TEST_F(GrpcFlowTest, WithTlsOnlyAnswersHaveSmallWindowsThen)
{
    // The server's windows are 1 MiB from the start: TCP alone decides how long a request takes.
    BuildAndServeNumbers({0}, true);
    for (int i = 0; i < 20; ++i)
    {
        Transfer(20'000, 20'000);
    }
    const auto channelOfLink = wan.GetLink("a", "s0").channel;
    channelOfLink->SetDelay(0, ns3::MilliSeconds(105));
    channelOfLink->SetDelay(1, ns3::MilliSeconds(105));
    Transfer(RELEASE, RELEASE);
    Transfer(RELEASE, RELEASE);
    for (int i = 0; i < 5; ++i)
    {
        EXPECT_LT(Transfer(RELEASE, 30), 8 * 210);
        EXPECT_NEAR(Transfer(30, RELEASE), 15.5 * 210, 120);
    }
}

TEST_F(GrpcFlowTest, TlsTakesARoundTripMoreToConnect)
{
    // TCP's, TLS', and the SETTINGS' round trip of 210 ms each; a packet or two at 1 Gbit/s.
    GrpcChannelOptions options;
    options.tls = true;
    Build({105}, "round-robin", options);
    Serve(0, 28);
    channel->Start();
    RunUntil(Ms(3 * 210 - 1));
    EXPECT_FALSE(channel->AllReady());
    RunUntil(Ms(3 * 210 + 1));
    EXPECT_TRUE(channel->AllReady());
    // Hello, the rest of the handshake with the preface, the SETTINGS' acknowledgement, the request, and what the answer
    // sets off: a window's update and a ping. Records add 22 B.
    EXPECT_EQ(CallAndWait(100).requestBytes, 86U + 9 + 5 + 100);
    EXPECT_EQ(recording.opened[0]->BytesSent(),
              300U + (1400 + 33 + 22) + (9 + 22) + (86 + 9 + 5 + 100 + 22) + (13 + 17 + 22));
}

TEST_F(GrpcFlowTest, AnIdleConnectionBeginsAgainSlowly)
{
    BuildAndServeNumbers({105});
    for (int i = 0; i < 3; ++i)
    {
        Transfer(RELEASE, 30);
    }
    RunUntil(Now() + std::chrono::seconds(20));
    // TCP's window is the initial one again (RFC 2861), HTTP/2's is not.
    const double after = Transfer(RELEASE, 30);
    EXPECT_GE(after, 7 * 210);
    EXPECT_LT(after, 7.5 * 210);
}

TEST_F(GrpcFlowTest, SmallCallsPassALongOneOnTheSameConnection)
{
    BuildAndServeNumbers({105});
    Transfer(100, 100);
    const Duration start = Now();
    Call(RELEASE);
    Call(100);
    RunUntil(start + std::chrono::seconds(10));
    ASSERT_EQ(results.size(), 2u);
    // The second call is the smaller: it takes its turn behind the first frame, not the message.
    EXPECT_EQ(results[0].requestBytes, 130u);
    EXPECT_LT(Milliseconds(times[0] - start), 2 * 1000);
    EXPECT_LT(times[0], times[1]);
}

TEST_F(GrpcFlowTest, AStreamSaysWhenItsQuotaIsUsedUp)
{
    Build({105});
    GrpcServerStreamPtr watch;
    servers[0]->Listen(
        recording,
        wan.GetNode("s0"),
        2379,
        [](const RpcRequest&, GrpcServer::Responder) {},
        [&](GrpcServerStreamPtr stream) { watch = std::move(stream); });
    channel->Start();
    RunUntil(Ms(2000));
    int heard = 0;
    const auto stream = channel->OpenStream("/etcdserverpb.Watch/Watch", RpcMessage{10, Number(0)});
    EXPECT_TRUE(stream->CanSend());
    stream->OnMessage(
        [&](const RpcMessage& message) { EXPECT_EQ(NumberOf(message.body), heard++); });
    RunUntil(Ms(2200));
    ASSERT_TRUE(watch);
    // The window takes 65535 B, the quota 65536 more.
    for (int i = 0; i < 13; ++i)
    {
        EXPECT_TRUE(watch->CanSend()) << i;
        watch->Send({10'000, Number(i)});
    }
    EXPECT_TRUE(watch->CanSend()); // 130065 of 131071
    watch->Send({10'000, Number(13)});
    EXPECT_FALSE(watch->CanSend());
    Duration writable{0};
    watch->OnWritable([&] {
        if (writable == Duration(0))
        {
            EXPECT_TRUE(watch->CanSend());
            writable = Now();
        }
    });
    RunUntil(Ms(5000));
    // The stream gets back its window by quarters, 16383 B, of which TCP's first flight has 14480:
    // two round trips.
    EXPECT_NEAR(Milliseconds(writable), 2200 + 420, 1);
    EXPECT_EQ(heard, 14);
    watch->Send({10'000, Number(14)});
    watch->End(GrpcCode::OK);
    RunUntil(Ms(6000));
    EXPECT_EQ(heard, 15);
    EXPECT_FALSE(stream->IsOpen());
}

} // namespace
} // namespace etcdlab
