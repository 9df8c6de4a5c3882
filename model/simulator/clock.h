// SPDX-License-Identifier: GPL-2.0-only
// Converts between Duration and ns-3's Time, and runs functions at a simulated time.
#pragma once

#include "model/base/units.h"
#include "model/simulator/event-loop.h"

#include <ns3/nstime.h>
#include <ns3/simulator.h>

#include <utility>

namespace etcdlab
{

// ns-3 counts time in steps. A step is a nanosecond: nobody changes the resolution here.

inline ns3::Time
ToTime(Duration d)
{
    return ns3::Time(d.count());
}

inline Duration
ToDuration(const ns3::Time& time)
{
    return Duration(time.GetTimeStep());
}

/// The functions below for a program with another simulator than the EventLoop.
namespace other_simulator
{

Duration Now();
void ScheduleAt(std::uint32_t node, Duration delay, ModelEvent& event);

} // namespace other_simulator

/// The present simulated time.
inline Duration
Now()
{
    const auto* loop = EventLoop::Installed();
    return loop != nullptr ? loop->GetTime() : other_simulator::Now();
}

/// The node whose event runs (ns3::Simulator::GetContext).
inline std::uint32_t
PresentNode()
{
    const auto* loop = EventLoop::Installed();
    return loop != nullptr ? loop->GetContext() : ns3::Simulator::GetContext();
}

/// Run an event at a node after a delay, which is not negative (ns3::Simulator::ScheduleWithContext).
/// The simulator holds a reference to it until then.
inline void
ScheduleAt(std::uint32_t node, Duration delay, ModelEvent& event)
{
    auto* loop = EventLoop::Installed();
    loop != nullptr ? loop->Add(node, delay, event)
                    : other_simulator::ScheduleAt(node, delay, event);
}

/// Run a function at a node in an event of its own, after a delay that is not negative. Unlike
/// ns3::Simulator::Schedule, it makes no EventId and no copy of the function.
template <class Function>
void
RunAfter(std::uint32_t node, Duration delay, Function function)
{
    struct FunctionEvent final : ModelEvent
    {
        explicit FunctionEvent(Function&& given)
            : function(std::move(given))
        {
        }

        void Run() override
        {
            function();
        }

        Function function;
    };
    ScheduleAt(node, delay, *new FunctionEvent(std::move(function)));
}

/// Run a function at the present node after a delay.
template <class Function>
void
RunAfter(Duration delay, Function function)
{
    RunAfter(PresentNode(), delay, std::move(function));
}

/// Run a function at a simulated time. If that is now, it runs at once, without an event: so an
/// ideal disk or processor does not change the order of anything.
template <class Function>
void
RunAt(Duration when, Function&& function)
{
    const auto now = Now();
    if (when <= now)
    {
        function();
        return;
    }
    RunAfter(when - now, std::forward<Function>(function));
}

} // namespace etcdlab
