// SPDX-License-Identifier: GPL-2.0-only
// The timing of the transport without packets. streams-test.cc tests what it has in common with TCP.
#include "model/transport/message/message-network.h"
#include "test/transport/transport-fixture.h"

#include <vector>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

class MessageNetworkTest : public TransportFixture<MessageWan, MessageNetwork>
{
  protected:
    static Chunk Bytes(std::uint32_t size, int number)
    {
        return {size, Number(number)};
    }
};

TEST_F(MessageNetworkTest, NodesHaveNoDevices)
{
    JoinTwo(Link(1ms));
    EXPECT_EQ(wan.GetNode("a")->GetNDevices(), 0U);
}

TEST_F(MessageNetworkTest, RoundTripIsTwiceTheDelayAndTheTransmissionTimes)
{
    JoinTwo(Link(25ms));
    Open("a", "b");
    server->OnReceive([this](Chunk) { server->Send(Bytes(200, 2)); });
    const auto start = Now();
    client->Send(Bytes(100, 1));
    RunFor(1s);
    // 100 + 52 + 2 B there; back the acknowledgement of the first data, 52 + 2 B, and 200 + 52 + 2 B; at 1 Gbps.
    EXPECT_EQ(When(atClient, 2) - start, 50ms + 1232ns + 432ns + 2032ns);
}

TEST_F(MessageNetworkTest, RoundTripOverSeveralLinksIsTheirSum)
{
    for (const char* name : {"a", "b", "c"})
    {
        wan.AddNode(name);
    }
    wan.AddLink("a", "b", Link(30ms));
    wan.AddLink("b", "c", Link(80ms));
    wan.Install();
    Open("a", "c");
    server->OnReceive([this](Chunk) { server->Send(Bytes(100, 2)); });
    const auto start = Now();
    client->Send(Bytes(100, 1));
    RunFor(1s);
    // The acknowledgement of the first data goes before the answer.
    EXPECT_EQ(When(atClient, 2) - start, 220ms + 4 * 1232ns + 432ns);
}

TEST_F(MessageNetworkTest, ConnectTakesARoundTripAndTheServerHearsHalfOneLater)
{
    JoinTwo(Link(40ms));
    Duration connected{0};
    Duration accepted{0};
    network.Listen(wan.GetNode("b"), 80, {}, [&](ByteStreamPtr) { accepted = Now(); });
    network.Connect(
        wan.GetNode("a"), wan.GetNode("b"), 80, {}, [&](ByteStreamPtr) { connected = Now(); });
    RunFor(1s);
    EXPECT_NEAR(Milliseconds(connected), 80, 0.01);
    EXPECT_NEAR(Milliseconds(accepted), 120, 0.01);
}

TEST_F(MessageNetworkTest, BigTransferTakesTheRoundTripsOfSlowStart)
{
    auto config = Link(50ms);
    config.rate = {10'000'000'000};
    config.queue = 10000;
    JoinTwo(config);
    Open("a", "b");
    const auto start = Now();
    client->Send(Bytes(1'000'000, 1));
    RunFor(5s);
    // As of TCP: 691 segments; 10, 20, ... 320 make 630 in six round trips, the rest leaves after them.
    const auto took = When(atServer, 1) - start;
    EXPECT_GE(took, 650ms);
    EXPECT_LE(took, 650ms + 2ms);
}

TEST_F(MessageNetworkTest, ALossIsRepairedAfterTheRoundTripTimeAndTheMinimumRto)
{
    JoinTwo(Link(50ms));
    Open("a", "b");
    server->OnReceive([this](Chunk chunk) {
        for (const auto& mark : chunk.marks)
        {
            atServer.messages.emplace_back(Now(), NumberOf(mark.message));
        }
        server->Send(Bytes(10, 2));
    });
    for (int i = 0; i < 40; ++i)
    {
        client->Send(Bytes(10, 0));
        RunFor(500ms);
    }
    const auto start = Now();
    wan.GetLink("a", "b").SetDown(0, true);
    client->Send(Bytes(10, 1));
    At(100ms, [this] { wan.GetLink("a", "b").SetDown(0, false); });
    RunFor(5s);
    // Sent again after 100 (round trip) + 200 ms, there 50 ms later.
    EXPECT_NEAR(Milliseconds(When(atServer, 1) - start), 350, 1.01);
}

TEST_F(MessageNetworkTest, LaterDataShowThatARetransmissionWasLost)
{
    JoinTwo(Link(50ms));
    Open("a", "b");
    const auto start = Now();
    for (const auto down : {0ms, 105ms})
    {
        At(down, [this] { wan.GetLink("a", "b").SetDown(0, true); });
        At(down + 8ms, [this] { wan.GetLink("a", "b").SetDown(0, false); });
    }
    At(1ms, [this] { client->Send(Bytes(10, 1)); });
    for (const auto time : {10ms, 10ms, 10ms, 120ms})
    {
        At(time, [this] { client->Send(Bytes(10, 2)); });
    }
    RunFor(5s);
    // It is sent again at 10 + 100 and at 120 + 100 ms. Its timeout would come at 301 ms.
    EXPECT_NEAR(Milliseconds(When(atServer, 1) - start), 220 + 50, 0.1);
}

TEST_F(MessageNetworkTest, LossesThatTheSenderHasNotNoticedFillItsWindow)
{
    JoinTwo(Link(50ms));
    Open("a", "b");
    auto& link = wan.GetLink("a", "b");
    const auto before = link.GetCount(0).packets;
    link.SetDown(0, true);
    client->Send(Bytes(1'000'000, 1));
    RunFor(250ms); // The timeout is 100 + 200 ms.
    EXPECT_EQ(link.GetCount(0).packets - before, 10U) << "the initial window";
}

TEST_F(MessageNetworkTest, NaglesSecondWriteWaitsForTheDelayedAcknowledgement)
{
    JoinTwo(Link(20ms));
    Open("a", "b", {.nagle = true});
    Converse(client, server);
    const auto start = Now();
    client->Send(Bytes(100, 1));
    At(1ms, [this] { client->Send(Bytes(100, 2)); });
    RunFor(1s);
    // First write 20 there, 40 delay of the acknowledgement, 20 back, second write 20 there.
    EXPECT_NEAR(Milliseconds(When(atServer, 2) - start), 100, 0.02);
}

TEST_F(MessageNetworkTest, ABlockedPairLosesAndTheUserTimeoutEndsTheStream)
{
    JoinTwo(Link(10ms));
    Open("a", "b", {.userTimeout = 3s});
    wan.Block("b", "a"); // data arrive, acknowledgements do not
    const auto start = Now();
    Duration ended{0};
    client->OnEnd([&](StreamEnd) { ended = Now() - start; });
    client->Send(Bytes(10, 1));
    RunFor(20s);
    EXPECT_EQ(atServer.messages.size(), 1U);
    EXPECT_NEAR(Milliseconds(ended), 3000, 1);
}

TEST_F(MessageNetworkTest, CountsThePacketsOfAnExchange)
{
    JoinTwo(Link(10ms));
    Open("a", "b");
    const auto before = wan.GetLink("a", "b").GetCount(0);
    EXPECT_EQ(before.packets, 2U); // SYN of 56 B, acknowledgement of 52
    EXPECT_EQ(before.bytes, 108U);
    client->Send(Bytes(3000, 1));
    RunFor(1s);
    // Three segments and one more. After a pause, each is acknowledged at once.
    client->Send(Bytes(10, 2));
    RunFor(1s);
    const auto& link = wan.GetLink("a", "b");
    EXPECT_EQ(link.GetCount(0).packets - before.packets, 4U);
    EXPECT_EQ(link.GetCount(0).bytes - before.bytes, 3010U + 4 * 52);
    EXPECT_EQ(link.GetCount(1).packets, 5U) << "SYN's acknowledgement and four more";
}

} // namespace
} // namespace etcdlab
