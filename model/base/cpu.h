// SPDX-License-Identifier: GPL-2.0-only
// Processor cores. Work waits for the first free one.
#pragma once

#include "model/base/units.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace etcdlab
{

/// A piece of work, and when a core did it.
struct CpuWork
{
    /// The type of callbacks for trace sources of CpuWork.
    using TracedCallback = void (*)(const CpuWork& work);

    std::string_view what; //!< "apply", "relay", ...; must be a string literal
    std::size_t core = 0;  //!< counted from 0
    Duration asked{0};     //!< when it began to wait for a core
    Duration begin{0};     //!< when it got the core
    Duration end{0};
    Duration wakeup{0}; //!< The part of it that a larger batch would have shared.
    /// All that its goroutine has worked so far, without wake-ups; 0 if it is not serial.
    Duration serial{0};
};

/// A machine's cores. First come, first served. Run returns when the work ends; the caller waits.
class Cpu
{
  public:
    explicit Cpu(std::size_t cores)
        : m_freeAt(std::max<std::size_t>(cores, 1))
    {
    }

    /// @param now the present simulated time
    CpuWork Run(Duration now, Duration work, std::string_view what = {})
    {
        const auto core = std::min_element(m_freeAt.begin(), m_freeAt.end());
        const auto begin = std::max(now, *core);
        *core = begin + work;
        return {what, static_cast<std::size_t>(core - m_freeAt.begin()), now, begin, *core};
    }

  private:
    std::vector<Duration> m_freeAt; //!< when each core is free
};

/// One process's use of a machine's cores. Other processes may use the same cores.
class ProcessCpu
{
  public:
    using Handler = std::function<void(const CpuWork&)>;

    explicit ProcessCpu(std::shared_ptr<Cpu> machine)
        : m_machine(std::move(machine))
    {
    }

    /// @param handler called by Run for each piece of work that takes time
    void OnWork(Handler handler)
    {
        m_worked = std::move(handler);
    }

    /// @param pace returns how long some work takes at present.
    void SetPace(std::function<Duration(Duration now, Duration work)> pace)
    {
        m_pace = std::move(pace);
    }

    /// Run for a goroutine that does its work in order.
    /// @param serial its total, to which this adds. See CpuWork.
    CpuWork RunSerial(
        Duration now, Duration wakeup, Duration work, std::string_view what, Duration& serial)
    {
        wakeup = Paced(now, wakeup);
        work = Paced(now, work);
        auto done = m_machine->Run(now, wakeup + work, what);
        done.wakeup = wakeup;
        done.serial = serial += work;
        if (m_worked && done.end > done.begin)
        {
            m_worked(done);
        }
        return done;
    }

    /// @return when the work is done
    Duration Run(Duration now, Duration work, std::string_view what)
    {
        const auto done = m_machine->Run(now, Paced(now, work), what);
        if (m_worked && work > Duration{0})
        {
            m_worked(done);
        }
        return done.end;
    }

  private:
    Duration Paced(Duration now, Duration work) const
    {
        return m_pace && work > Duration{0} ? m_pace(now, work) : work;
    }

    std::shared_ptr<Cpu> m_machine;
    std::function<Duration(Duration, Duration)> m_pace; //!< may be unset
    Handler m_worked;                                   //!< may be unset
};

} // namespace etcdlab
