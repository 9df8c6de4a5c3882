// SPDX-License-Identifier: GPL-2.0-only
#include "model/simulator/event-loop.h"

#include <ns3/make-event.h>
#include <ns3/simulator.h>

#include <algorithm>
#include <bit>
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
    const auto end = m_now;
    while (m_usedBuckets != 0)
    {
        const auto left = TakeNext();
        left.ofModel != nullptr ? intrusive_ptr_release(left.ofModel) : left.ofNs3->Unref();
    }
    m_now = end;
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
    return m_usedBuckets == 0 || m_stopped;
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

inline void
EventLoop::Place(const Entry& entry)
{
    const auto bucket = std::bit_width(static_cast<std::uint64_t>(entry.time ^ m_now));
    m_usedBuckets |= std::uint64_t{1} << bucket;
    m_buckets[bucket].push_back(entry);
}

void
EventLoop::Insert(std::int64_t time,
                  std::uint32_t context,
                  ModelEvent* ofModel,
                  ns3::EventImpl* ofNs3)
{
    Place({std::max(time, m_now), m_next++, context, ofModel, ofNs3});
}

/// Advances m_now to the event's time.
inline EventLoop::Entry
EventLoop::TakeNext()
{
    if (const auto lowest = std::countr_zero(m_usedBuckets); lowest > 0)
    {
        auto& bucket = m_buckets[lowest];
        m_usedBuckets ^= std::uint64_t{1} << lowest;
        if (bucket.size() == 1)
        {
            const auto only = bucket.front();
            bucket.clear();
            m_now = only.time;
            return only;
        }
        m_now = std::ranges::min(bucket, {}, &Entry::time).time;
        for (const auto& entry : bucket) // All of them move to lower buckets, which are empty.
        {
            Place(entry);
        }
        bucket.clear();
    }
    auto& due = m_buckets.front();
    const auto next = due[m_takenNow++];
    if (m_takenNow == due.size())
    {
        due.clear();
        m_takenNow = 0;
        m_usedBuckets ^= 1;
    }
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
