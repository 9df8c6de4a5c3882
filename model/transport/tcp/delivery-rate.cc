// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/delivery-rate.h"

#include <ns3/simulator.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdlab
{

void
DeliveryRate::SkbSent(ns3::TcpTxItem* segment, bool isStartOfTransmission)
{
    if (isStartOfTransmission)
    {
        m_connection.m_firstSentTime = m_connection.m_deliveredTime = ns3::Simulator::Now();
    }
    auto& then = segment->GetRateInformation();
    then.m_firstSent = m_connection.m_firstSentTime;
    then.m_deliveredTime = m_connection.m_deliveredTime;
    then.m_delivered = m_connection.m_delivered;
    then.m_isAppLimited = m_limitedUntil != 0;
}

void
DeliveryRate::SkbDelivered(ns3::TcpTxItem* segment)
{
    auto& then = segment->GetRateInformation();
    if (then.m_deliveredTime == ns3::Time::Max())
    {
        return; // a selective acknowledgement has counted it
    }
    m_connection.m_delivered += segment->GetSeqSize();
    m_connection.m_deliveredTime = ns3::Simulator::Now();
    m_connection.m_txItemDelivered = static_cast<std::uint32_t>(then.m_delivered);
    if (!m_newest || then.m_delivered >= m_newest->m_delivered)
    {
        m_newest = then;
        m_connection.m_firstSentTime = segment->GetLastSent();
    }
    then.m_deliveredTime = ns3::Time::Max();
}

void
DeliveryRate::CalculateAppLimited(std::uint32_t window,
                                  std::uint32_t flight,
                                  std::uint32_t segmentSize,
                                  const ns3::SequenceNumber32& tail,
                                  const ns3::SequenceNumber32& next,
                                  std::uint32_t lost,
                                  std::uint32_t retransmitted)
{
    if (std::cmp_less(tail - next, segmentSize) && flight < window && lost <= retransmitted)
    {
        MarkLimited(flight);
    }
}

void
DeliveryRate::MarkLimited(std::uint32_t flight)
{
    SetLimit(std::max<std::uint64_t>(m_connection.m_delivered + flight, 1));
}

void
DeliveryRate::SetAppLimited(std::uint32_t flight)
{
    MarkLimited(flight);
}

void
DeliveryRate::SetLimit(std::uint64_t delivered)
{
    m_limitedUntil = delivered;
    // Since ns-3 3.45, BBR reads this to recognize a restart after a pause. It has only 32 bits.
    m_connection.m_appLimited = static_cast<std::uint32_t>(
        std::min<std::uint64_t>(delivered, std::numeric_limits<std::uint32_t>::max()));
}

const DeliveryRate::TcpRateSample&
DeliveryRate::GenerateSample(std::uint32_t delivered,
                             std::uint32_t lost,
                             bool /*reneged*/,
                             std::uint32_t priorFlight,
                             const ns3::Time& minRtt)
{
    if (m_connection.m_delivered > m_limitedUntil)
    {
        SetLimit(0);
    }
    m_sample.m_ackedSacked = delivered;
    m_sample.m_bytesLoss = lost;
    m_sample.m_priorInFlight = priorFlight;
    m_sample.m_delivered = -1;
    m_sample.m_deliveryRate = ns3::DataRate(0); // BBR ignores such a sample
    if (const auto then = std::exchange(m_newest, std::nullopt))
    {
        m_sample.m_priorDelivered = static_cast<std::uint32_t>(then->m_delivered);
        m_sample.m_priorTime = then->m_deliveredTime;
        m_sample.m_isAppLimited = then->m_isAppLimited;
        m_sample.m_delivered =
            static_cast<std::int32_t>(m_connection.m_delivered - then->m_delivered);
        m_sample.m_interval = std::max({m_connection.m_firstSentTime - then->m_firstSent,
                                        m_connection.m_deliveredTime - then->m_deliveredTime,
                                        minRtt == ns3::Time::Max() ? ns3::Time() : minRtt,
                                        ns3::MicroSeconds(1)});
        m_sample.m_deliveryRate = ns3::DataRate(static_cast<std::uint64_t>(
            8.0 * m_sample.m_delivered / m_sample.m_interval.GetSeconds()));
    }
    return m_sample;
}

const DeliveryRate::TcpRateConnection&
DeliveryRate::GetConnectionRate()
{
    return m_connection;
}

} // namespace etcdlab
