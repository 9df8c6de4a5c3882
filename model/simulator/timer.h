// SPDX-License-Identifier: GPL-2.0-only
// A timer that is set again and again.
#pragma once

#include "model/simulator/clock.h"

#include <ns3/event-impl.h>

#include <functional>
#include <utility>

namespace etcdlab
{

/// Calls a function at a simulated time, unless it is cancelled or set anew before. Its event is used
/// again, so that a clock's tick takes no memory.
class Timer
{
  public:
    explicit Timer(std::function<void()> expired)
        : m_event(ns3::Create<Event>(std::move(expired)))
    {
    }

    ~Timer()
    {
        m_event->Cancel();
    }

    Timer(const Timer&) = delete;
    Timer& operator=(const Timer&) = delete;

    /// @param when not in the past
    void Set(Duration when)
    {
        Cancel();
        auto* event = ns3::GetPointer(m_event); // with a reference, which the simulator takes over
        event->waiting = true;
        ScheduleAt(PresentNode(), when - Now(), event);
    }

    bool IsSet() const
    {
        return ns3::PeekPointer(m_event)->waiting;
    }

    void Cancel()
    {
        if (IsSet())
        {
            m_event->Cancel();
            m_event = ns3::Create<Event>(m_event->expired);
        }
    }

  private:
    struct Event final : ns3::EventImpl
    {
        explicit Event(std::function<void()> function)
            : expired(std::move(function))
        {
        }

        void Notify() override
        {
            waiting = false;
            expired();
        }

        std::function<void()> expired;
        bool waiting = false; //!< the simulator has it
    };

    ns3::Ptr<Event> m_event;
};

} // namespace etcdlab
