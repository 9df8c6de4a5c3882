// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/cpu/cpu-pace.h"

#include "model/etcd/cpu/cpu-costs.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// Fitted to p99 / p50 of the saturated loads in scenarios/reference/etcd-3.5.16-cpu.json.

constexpr Duration BETWEEN_SLOW_PHASES = 750ms; //!< Of work, on average.
constexpr Duration SLOW_WORK = 50ms;
constexpr double SLOWDOWN = 2.5;
/// A piece of work varies by this share either way. Of a long one, only a time slice of Go does.
constexpr double JITTER = 0.5;
constexpr Duration TIME_SLICE = 10ms; // runtime/proc.go: forcePreemptNS

} // namespace

CpuPace::CpuPace(const CpuConfig& cpu, std::function<double()> random)
    : m_random(std::move(random)),
      m_factor(cpu.timeFactor.value_or(1)),
      m_untilSlow(CpuCosts(cpu).IsDetailed() ? ScaledWork(BETWEEN_SLOW_PHASES, m_random())
                                             : Duration::max())
{
}

/// Uniform in 16 steps, so that one random number, which is expensive, serves eight pieces of work.
inline double
CpuPace::NextJitter()
{
    constexpr int STEPS = 16;
    if (m_jitterBits < STEPS)
    {
        m_jitterBits = static_cast<std::uint64_t>((1 + m_random()) * 0x1p32);
    }
    const auto step = static_cast<int>(m_jitterBits % STEPS);
    m_jitterBits /= STEPS;
    return JITTER / STEPS * (2 * step + 1 - STEPS);
}

Duration
CpuPace::operator()(Duration now, Duration work)
{
    work = ScaledWork(work, m_factor);
    if (m_untilSlow == Duration::max())
    {
        return work;
    }
    work += ScaledWork(std::min(work, TIME_SLICE), NextJitter());
    m_untilSlow -= work;
    return now < m_slowEnd || m_untilSlow < 0ns ? InSlowPhase(now, work) : work;
}

/// Begins the phases that are due. @return how long the work takes
Duration
CpuPace::InSlowPhase(Duration now, Duration work)
{
    if (now >= m_slowEnd)
    {
        m_slowLeft = 0ns;
    }
    for (; m_untilSlow < 0ns; m_untilSlow += ScaledWork(BETWEEN_SLOW_PHASES, 0.5 + m_random()))
    {
        m_slowLeft += SLOW_WORK;
        m_slowEnd = now + ScaledWork(SLOW_WORK, SLOWDOWN);
    }
    const auto slow = std::min(work, m_slowLeft);
    m_slowLeft -= slow;
    return work + ScaledWork(slow, SLOWDOWN - 1);
}

} // namespace etcdlab
