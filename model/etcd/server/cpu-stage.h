// SPDX-License-Identifier: GPL-2.0-only
// A goroutine of etcd's pipeline, which works off a queue in order.
#pragma once

#include "model/base/cpu.h"
#include "model/base/ring.h"
#include "model/simulator/timer.h"

#include <functional>
#include <optional>

namespace etcdlab
{

/// It takes all work that waits to a core at once. Destroying it drops the rest.
class CpuStage
{
  public:
    /// @param what see CpuWork
    CpuStage(ProcessCpu& cpu, std::string_view what);

    /// @param wakeup is paid only if the stage is idle
    /// @param then called from a later event, when this work is done
    void Add(Duration wakeup, Duration work, std::function<void()>&& then);

    std::size_t Waiting() const
    {
        return m_items.size();
    }

  private:
    struct Item
    {
        Duration work;
        std::function<void()> then;
        std::optional<Duration> done = {}; //!< Set once it has a core, unless it came first.
    };

    void TakeCore();
    void FinishItem();

    ProcessCpu& m_cpu;
    std::string_view m_what;
    Duration m_serial{0};
    Ring<Item> m_items;
    Timer m_timer{[this] { FinishItem(); }};
};

} // namespace etcdlab
