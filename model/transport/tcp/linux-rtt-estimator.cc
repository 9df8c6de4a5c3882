// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/linux-rtt-estimator.h"

#include <algorithm>

namespace etcdlab
{

using namespace ns3;

NS_OBJECT_ENSURE_REGISTERED(LinuxRttEstimator);

TypeId
LinuxRttEstimator::GetTypeId()
{
    static TypeId tid = TypeId("etcdlab::LinuxRttEstimator")
                            .SetParent<RttMeanDeviation>()
                            .SetGroupName("etcdlab")
                            .AddConstructor<LinuxRttEstimator>();
    return tid;
}

void
LinuxRttEstimator::SetMinRto(const Time& minRto)
{
    m_minRto = minRto;
}

void
LinuxRttEstimator::Measurement(Time measure)
{
    m_estimatedVariation = m_deviation;
    RttMeanDeviation::Measurement(measure);
    m_deviation = m_estimatedVariation;
    m_estimatedVariation = std::max(m_deviation, m_minRto / 4);
}

Ptr<RttEstimator>
LinuxRttEstimator::Copy() const
{
    return CopyObject<LinuxRttEstimator>(this);
}

void
LinuxRttEstimator::Reset()
{
    RttMeanDeviation::Reset();
    m_deviation = Time();
}

} // namespace etcdlab
