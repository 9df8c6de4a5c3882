// SPDX-License-Identifier: GPL-2.0-only
#include "model/simulator/event-loop.h"

#include <ns3/make-event.h>
#include <ns3/simulator.h>

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdlab
{

NS_OBJECT_ENSURE_REGISTERED(EventLoop);

ns3::TypeId
EventLoop::GetTypeId()
{
    static ns3::TypeId tid = ns3::TypeId("etcdlab::EventLoop")
                                 .SetParent<ns3::SimulatorImpl>()
                                 .SetGroupName("etcdlab")
                                 .AddConstructor<EventLoop>();
    return tid;
}

void
EventLoop::Install()
{
    const auto loop = ns3::CreateObject<EventLoop>();
    ns3::Simulator::SetImplementation(loop);
    s_installed = ns3::PeekPointer(loop);
}

EventLoop::~EventLoop()
{
    if (s_installed == this)
    {
        s_installed = nullptr;
    }
}

void
EventLoop::DoDispose()
{
    for (auto* events : {&m_soon, &m_later})
    {
        for (const auto& event : std::exchange(*events, {}))
        {
            event.event->Unref();
        }
    }
    SimulatorImpl::DoDispose();
}

void
EventLoop::Destroy()
{
    while (!m_atEnd.empty())
    {
        const ns3::Ptr<ns3::EventImpl> event(m_atEnd.front().PeekEventImpl());
        m_atEnd.erase(m_atEnd.begin());
        event->Invoke(); // nothing happens if it was cancelled
    }
}

bool
EventLoop::IsFinished() const
{
    return (m_soon.empty() && m_later.empty()) || m_stopped;
}

void
EventLoop::Stop()
{
    m_stopped = true;
}

EventLoop::Stopping
EventLoop::Stop(const ns3::Time& delay)
{
    return static_cast<Stopping>(Schedule(delay, ns3::MakeEvent([this] { m_stopped = true; })));
}

std::uint32_t
EventLoop::Insert(std::int64_t time, std::uint32_t context, ns3::EventImpl* event)
{
    const auto number = m_next++;
    Sort({time, number, context, event});
    return number;
}

void
EventLoop::Sort(const Event& event)
{
    // It has the highest number, so it comes after all others of its time.
    const bool soon = m_later.empty() || (!m_soon.empty() && m_soon.front().time > event.time);
    if (!soon)
    {
        m_later.push_back(event);
        std::push_heap(m_later.begin(), m_later.end(), std::greater<>());
        return;
    }
    const auto isLater = [&event](const Event& other) { return other.time > event.time; };
    if (m_soon.empty() || isLater(m_soon.back())) // as most work of a CPU
    {
        m_soon.push_back(event);
    }
    else
    {
        m_soon.insert(std::partition_point(m_soon.begin(), m_soon.end(), isLater), event);
    }
    if (m_soon.size() > MOST_SOON)
    {
        m_later.push_back(m_soon.front());
        std::push_heap(m_later.begin(), m_later.end(), std::greater<>());
        m_soon.erase(m_soon.begin());
    }
}

EventLoop::Event
EventLoop::TakeNext()
{
    if (m_soon.empty())
    {
        for (; !m_later.empty() && m_soon.size() < MOST_SOON / 2; m_later.pop_back())
        {
            std::pop_heap(m_later.begin(), m_later.end(), std::greater<>());
            m_soon.push_back(m_later.back());
        }
        std::reverse(m_soon.begin(), m_soon.end());
    }
    const auto next = m_soon.back();
    m_soon.pop_back();
    return next;
}

ns3::EventId
EventLoop::Schedule(const ns3::Time& delay, ns3::EventImpl* event)
{
    const auto time = m_now + delay.GetTimeStep();
    const auto number = Insert(time, m_context, event);
    return {event, static_cast<std::uint64_t>(time), m_context, number};
}

void
EventLoop::ScheduleWithContext(std::uint32_t context, const ns3::Time& delay, ns3::EventImpl* event)
{
    Insert(m_now + delay.GetTimeStep(), context, event);
}

ns3::EventId
EventLoop::ScheduleNow(ns3::EventImpl* event)
{
    return Schedule(ns3::Time(), event);
}

ns3::EventId
EventLoop::ScheduleDestroy(ns3::EventImpl* event)
{
    m_atEnd.emplace_back(ns3::Ptr<ns3::EventImpl>(event, false),
                         static_cast<std::uint64_t>(m_now),
                         std::numeric_limits<std::uint32_t>::max(),
                         DESTROY);
    return m_atEnd.back();
}

void
EventLoop::Remove(const ns3::EventId& id)
{
    Cancel(id);
}

void
EventLoop::Cancel(const ns3::EventId& id)
{
    if (!IsExpired(id))
    {
        id.PeekEventImpl()->Cancel();
    }
}

bool
EventLoop::IsExpired(const ns3::EventId& id) const
{
    auto* event = id.PeekEventImpl();
    if (event == nullptr || event->IsCancelled())
    {
        return true;
    }
    const auto number = id.GetUid();
    if (number == DESTROY)
    {
        return std::find(m_atEnd.begin(), m_atEnd.end(), id) == m_atEnd.end();
    }
    const auto time = static_cast<std::int64_t>(id.GetTs());
    return time < m_now || (time == m_now && number <= m_current);
}

void
EventLoop::Run()
{
    m_stopped = false;
    while (!IsFinished())
    {
        const auto next = TakeNext();
        m_now = next.time;
        m_context = next.context;
        m_current = next.number;
        ++m_count;
        const ns3::Ptr<ns3::EventImpl> owner(next.event, false);
        next.event->Invoke();
    }
}

ns3::Time
EventLoop::Now() const
{
    return ns3::Time(m_now);
}

ns3::Time
EventLoop::GetDelayLeft(const ns3::EventId& id) const
{
    return IsExpired(id) ? ns3::Time() : ns3::Time(static_cast<std::int64_t>(id.GetTs()) - m_now);
}

ns3::Time
EventLoop::GetMaximumSimulationTime() const
{
    return ns3::Time(std::numeric_limits<std::int64_t>::max());
}

void
EventLoop::SetScheduler(ns3::ObjectFactory)
{
}

std::uint32_t
EventLoop::GetSystemId() const
{
    return 0; // one process simulates all
}

std::uint64_t
EventLoop::GetEventCount() const
{
    return m_count;
}

} // namespace etcdlab
