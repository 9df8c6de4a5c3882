// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/delivery-rate.h"

#include <ns3/packet.h>
#include <ns3/simulator.h>
#include <ns3/tcp-tx-buffer.h>

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

// As in Linux (net/ipv4/tcp_rate.c), the mark ends when more than the flight has been delivered.
TEST(DeliveryRate, ShowsBbrThatTheApplicationLimitsIt)
{
    constexpr std::uint32_t SEGMENT = 1000;
    const auto rate = ns3::CreateObject<DeliveryRate>();
    const auto buffer = ns3::CreateObject<ns3::TcpTxBuffer>();
    buffer->Add(ns3::Create<ns3::Packet>(3 * SEGMENT));
    auto deliver = [&, next = ns3::SequenceNumber32(0)]() mutable {
        auto* segment = buffer->CopyFromSequence(SEGMENT, next);
        next += SEGMENT;
        rate->SkbSent(segment, true);
        rate->SkbDelivered(segment);
        return rate->GenerateSample(SEGMENT, 0, false, SEGMENT, ns3::MilliSeconds(1))
            .m_isAppLimited;
    };

    EXPECT_EQ(rate->GetConnectionRate().m_appLimited, 0U);
    rate->SetAppLimited(SEGMENT);
    EXPECT_TRUE(deliver());
    EXPECT_EQ(rate->GetConnectionRate().m_appLimited, SEGMENT);
    EXPECT_TRUE(deliver());
    EXPECT_EQ(rate->GetConnectionRate().m_appLimited, 0U);
    EXPECT_FALSE(deliver());
    ns3::Simulator::Destroy();
}

} // namespace

} // namespace etcdlab
