// SPDX-License-Identifier: GPL-2.0-only
#include "model/simulator/clock.h"

namespace etcdlab::other_simulator
{

Duration
Now()
{
    return ToDuration(ns3::Simulator::Now());
}

void
ScheduleAt(std::uint32_t node, Duration delay, ModelEvent& event)
{
    ns3::Simulator::ScheduleWithContext(
        node, ToTime(delay), [held = ModelEventPtr(&event)] { held->Run(); });
}

} // namespace etcdlab::other_simulator
