// SPDX-License-Identifier: GPL-2.0-only
// A timer that is set again and again.
#pragma once

#include "model/simulator/clock.h"

#include <functional>
#include <utility>

namespace etcdlab
{

/// Calls a function at a simulated time, unless it is cancelled, set again or destroyed before. The
/// function may do any of these. Its event is reused, so that a clock's tick takes no memory.
class Timer
{
  public:
    explicit Timer(std::function<void()> expired)
        : m_event(new Event(std::move(expired)))
    {
    }

    ~Timer()
    {
        m_event->isSet = false;
    }

    Timer(const Timer&) = delete;
    Timer& operator=(const Timer&) = delete;

    /// @param when not in the past
    void Set(Duration when)
    {
        Cancel();
        m_when = when;
        m_event->isSet = true;
        ScheduleAt(PresentNode(), when - Now(), *m_event);
    }

    bool IsSet() const
    {
        return m_event->isSet;
    }

    /// Only while it is set.
    Duration TimeLeft() const
    {
        return m_when - Now();
    }

    void Cancel()
    {
        if (IsSet())
        {
            ReplaceEvent();
        }
    }

  private:
    struct Event final : ModelEvent
    {
        explicit Event(std::function<void()> function)
            : expired(std::move(function))
        {
        }

        void Run() override
        {
            if (std::exchange(isSet, false))
            {
                expired();
            }
        }

        std::function<void()> expired;
        bool isSet = false;
    };

    /// The simulator keeps the old one until its time has come.
    [[gnu::noinline]] void ReplaceEvent()
    {
        m_event->isSet = false;
        m_event = new Event(m_event->expired);
    }

    boost::intrusive_ptr<Event> m_event;
    Duration m_when{0};
};

} // namespace etcdlab
