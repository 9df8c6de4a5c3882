// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/linux-cubic.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

using namespace ns3;

NS_OBJECT_ENSURE_REGISTERED(LinuxCubic);

namespace
{

/// Since 3.42, ns-3 has its own rule for when a window may grow. LinuxCubic's replaces it.
void
LetWindowGrow(auto& state)
{
    if constexpr (requires { state.m_isCwndLimited; })
    {
        state.m_isCwndLimited = true;
    }
}

} // namespace

TypeId
LinuxCubic::GetTypeId()
{
    static TypeId tid = TypeId("etcdlab::LinuxCubic")
                            .SetParent<TcpCubic>()
                            .SetGroupName("etcdlab")
                            .AddConstructor<LinuxCubic>();
    return tid;
}

void
LinuxCubic::Sent(std::uint32_t flight,
                 const SequenceNumber32& acked,
                 const SequenceNumber32& next,
                 const TcpSocketState& state)
{
    if (acked >= m_roundEnd || flight > m_maxFlight)
    {
        m_maxFlight = flight;
        m_roundEnd = next;
        m_limited = flight + state.m_segmentSize > state.m_cWnd.Get();
    }
}

void
LinuxCubic::AlsoAcknowledged(std::uint32_t segments)
{
    m_alsoAcknowledged = segments;
}

void
LinuxCubic::IncreaseWindow(Ptr<TcpSocketState> state, std::uint32_t segmentsAcked)
{
    segmentsAcked += std::exchange(m_alsoAcknowledged, 0);
    const std::uint32_t window = state->m_cWnd.Get();
    const bool slowStart = window < state->m_ssThresh.Get();
    if (slowStart ? window >= 2 * m_maxFlight : !m_limited)
    {
        return;
    }
    LetWindowGrow(*state);
    TcpCubic::IncreaseWindow(state, segmentsAcked);
    if (!slowStart)
    {
        const auto least = static_cast<std::uint32_t>(
            m_reno.AtLeast(state->GetCwndInSegments(), segmentsAcked) * state->m_segmentSize);
        state->m_cWnd = std::max(state->m_cWnd.Get(), least);
    }
}

Ptr<TcpCongestionOps>
LinuxCubic::Fork()
{
    return CopyObject<LinuxCubic>(this);
}

} // namespace etcdlab
