// SPDX-License-Identifier: GPL-2.0-only
// The estimate of the RTT from which LinuxTcpSocket takes its retransmission timeout.
#pragma once

#include <ns3/rtt-estimator.h>

namespace etcdlab
{

/**
 * Linux's retransmission timeout: smoothed RTT + max(4 * deviation, 200 ms) (net/ipv4/tcp_input.c:
 * tcp_rtt_estimator). ns-3 follows RFC 6298 and applies the minimum to the sum. On a steady path of
 * more than 200 ms, its deviation converges to zero. Every delayed acknowledgement then looks lost.
 */
class LinuxRttEstimator : public ns3::RttMeanDeviation
{
  public:
    static ns3::TypeId GetTypeId();

    void SetMinRto(const ns3::Time& minRto);

    void Measurement(ns3::Time measure) override;
    ns3::Ptr<ns3::RttEstimator> Copy() const override;
    void Reset() override;

  private:
    ns3::Time m_minRto;
    ns3::Time m_deviation; //!< without the minimum
};

} // namespace etcdlab
