// SPDX-License-Identifier: GPL-2.0-only
// The simulator that worlds run in.
#pragma once

#include "model/base/units.h"

#include <ns3/simulator-impl.h>

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>

#include <array>
#include <cstdint>
#include <limits>
#include <utility>
#include <vector>

namespace etcdlab
{

/// An event of the model. It has no EventId, and so needs none of the calls into ns-3 that make,
/// check and run an ns3::EventImpl.
class ModelEvent : public boost::intrusive_ref_counter<ModelEvent, boost::thread_unsafe_counter>
{
  public:
    virtual ~ModelEvent() = default;
    virtual void Run() = 0;
};

using ModelEventPtr = boost::intrusive_ptr<ModelEvent>;

/**
 * Runs the same events in the same order as ns3::DefaultSimulatorImpl, in less than half of its
 * instructions: by time, then as they were scheduled.
 *
 * The queue is a radix heap (Ahuja et al. 1990, "Faster algorithms for the shortest path problem"). It
 * suits a simulation, in which time only advances, and most events are due soon.
 *
 * Events come from one thread. A scheduler set by ns3::Simulator::SetScheduler has no effect.
 */
class EventLoop final : public ns3::SimulatorImpl
{
  public:
    static ns3::TypeId GetTypeId();

    /// Make it ns-3's simulator. Call this before any other function of ns3::Simulator, at the start
    /// of the program or after Destroy.
    static void Install();

    /// The one that is ns-3's simulator now; nullptr if that is another kind.
    static EventLoop* Installed()
    {
        return s_installed;
    }

    Duration GetTime() const
    {
        return Duration(m_now);
    }

    /// Like ScheduleWithContext.
    void Add(std::uint32_t context, Duration delay, ModelEvent& event)
    {
        intrusive_ptr_add_ref(&event);
        Insert(m_now + delay.count(), context, &event, nullptr);
    }

    EventLoop() = default;
    ~EventLoop() override;

    void Destroy() override;
    bool IsFinished() const override;
    void Stop() override;
    // ns-3 3.43 returns the event.
    using Stopping = decltype(std::declval<ns3::SimulatorImpl&>().Stop(ns3::Time()));
    Stopping Stop(const ns3::Time& delay) override;
    ns3::EventId Schedule(const ns3::Time& delay, ns3::EventImpl* event) override;
    void ScheduleWithContext(std::uint32_t context,
                             const ns3::Time& delay,
                             ns3::EventImpl* event) override;
    ns3::EventId ScheduleNow(ns3::EventImpl* event) override;
    ns3::EventId ScheduleDestroy(ns3::EventImpl* event) override;
    /// Like Cancel: the event keeps its place until its time has come.
    void Remove(const ns3::EventId& id) override;
    void Cancel(const ns3::EventId& id) override;
    bool IsExpired(const ns3::EventId& id) const override;
    void Run() override;
    ns3::Time Now() const override;
    ns3::Time GetDelayLeft(const ns3::EventId& id) const override;
    ns3::Time GetMaximumSimulationTime() const override;
    void SetScheduler(ns3::ObjectFactory scheduler) override;
    std::uint32_t GetSystemId() const override;

    std::uint32_t GetContext() const override
    {
        return m_context;
    }

    std::uint64_t GetEventCount() const override;

  protected:
    void DoDispose() override;

  private:
    struct Entry
    {
        std::int64_t time; //!< ns
        std::uint32_t number;
        std::uint32_t context;
        ModelEvent* ofModel; //!< The entry holds a reference to this one or to the next.
        ns3::EventImpl* ofNs3;
    };

    // ns-3 gives these meanings to the first numbers (ns3::EventId::UID).
    static constexpr std::uint32_t DESTROY = 2;
    static constexpr std::uint32_t FIRST = 4;

    void Insert(std::int64_t time,
                std::uint32_t context,
                ModelEvent* ofModel,
                ns3::EventImpl* ofNs3);
    void Place(const Entry& entry);
    Entry TakeNext();

    static inline EventLoop* s_installed = nullptr;

    /// Bucket i has the events whose time first differs from m_now in bit i, counted from 1, in the order
    /// in which they were scheduled. Bucket 0 has those of m_now.
    std::array<std::vector<Entry>, 64> m_buckets;
    std::uint64_t m_usedBuckets = 0; //!< Bit i is set unless bucket i is empty.
    std::size_t m_takenNow = 0;      //!< The events of bucket 0 that have been taken.
    std::vector<ns3::EventId> m_atEnd;
    std::int64_t m_now = 0;
    std::uint32_t m_current = 0; //!< number of the event that runs
    std::uint32_t m_next = FIRST;
    std::uint32_t m_context = std::numeric_limits<std::uint32_t>::max(); //!< none
    std::uint64_t m_count = 0;
    bool m_stopped = false;
};

} // namespace etcdlab
