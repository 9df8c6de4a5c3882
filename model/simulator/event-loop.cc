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
    m_stopped = false;
    while (!IsFinished())
    {
        const auto left = TakeNext();
        left.ofModel != nullptr ? intrusive_ptr_release(left.ofModel) : left.ofNs3->Unref();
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
    return (m_lastSoon == m_soon.data() && m_later.empty()) || m_stopped;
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

/// The event has the highest number, so it comes after all others of its time.
void
EventLoop::Insert(std::int64_t time, std::uint32_t context, ModelEvent* ofModel, ns3::EventImpl* ofNs3)
{
    if (time >= m_laterFrom)
    {
        Postpone({time, m_next++, context, ofModel, ofNs3});
        return;
    }
    auto* place = ++m_lastSoon;
    for (; place[-1].time <= time; --place)
    {
        *place = place[-1];
    }
    *place = {time, m_next++, context, ofModel, ofNs3};
    if (m_lastSoon == &m_soon.back())
    {
        const auto latest = m_soon[1];
        std::copy(m_soon.begin() + 2, m_soon.end(), m_soon.begin() + 1);
        --m_lastSoon;
        Postpone(latest);
    }
}

void
EventLoop::Postpone(const Entry& entry)
{
    m_later.push_back(entry);
    std::push_heap(m_later.begin(), m_later.end(), std::greater<>());
    m_laterFrom = m_later.front().time;
}

inline EventLoop::Entry
EventLoop::TakeNext()
{
    if (m_lastSoon != m_soon.data())
    {
        return *m_lastSoon--;
    }
    std::pop_heap(m_later.begin(), m_later.end(), std::greater<>());
    const auto next = m_later.back();
    m_later.pop_back();
    m_laterFrom = m_later.empty() ? NEVER : m_later.front().time;
    return next;
}

ns3::EventId
EventLoop::Schedule(const ns3::Time& delay, ns3::EventImpl* event)
{
    const auto time = m_now + delay.GetTimeStep();
    const auto number = m_next;
    Insert(time, m_context, nullptr, event);
    return {event, static_cast<std::uint64_t>(time), m_context, number};
}

void
EventLoop::ScheduleWithContext(std::uint32_t context, const ns3::Time& delay, ns3::EventImpl* event)
{
    Insert(m_now + delay.GetTimeStep(), context, nullptr, event);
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
        if (next.ofModel != nullptr)
        {
            ModelEventPtr(next.ofModel, false)->Run();
        }
        else
        {
            ns3::Ptr<ns3::EventImpl>(next.ofNs3, false)->Invoke();
        }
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
    return ns3::Time(NEVER);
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
