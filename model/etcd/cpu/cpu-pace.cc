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

constexpr Duration BETWEEN_SLOW_PHASES = 600ms; //!< Of work, on average.
constexpr Duration SLOW_WORK = 40ms;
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

Duration
CpuPace::operator()(Duration now, Duration work)
{
    if (m_untilSlow == Duration::max())
    {
        return ScaledWork(work, m_factor);
    }
    work += ScaledWork(std::min(work, TIME_SLICE), JITTER * (2 * m_random() - 1));
    m_slowLeft = now < m_slowEnd ? m_slowLeft : 0ns;
    for (m_untilSlow -= work; m_untilSlow < 0ns;
         m_untilSlow += ScaledWork(BETWEEN_SLOW_PHASES, 0.5 + m_random()))
    {
        m_slowLeft += SLOW_WORK;
        m_slowEnd = now + ScaledWork(SLOW_WORK, SLOWDOWN * m_factor);
    }
    const auto slow = std::min(work, m_slowLeft);
    m_slowLeft -= slow;
    return ScaledWork(work + ScaledWork(slow, SLOWDOWN - 1), m_factor);
}

} // namespace etcdlab
