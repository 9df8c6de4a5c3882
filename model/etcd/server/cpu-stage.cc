// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/server/cpu-stage.h"

#include "model/etcd/cpu/cpu-costs.h"

namespace etcdlab
{

CpuStage::CpuStage(ProcessCpu& cpu, std::string_view what)
    : m_cpu(cpu),
      m_what(what)
{
}

void
CpuStage::Add(Duration wakeup, Duration work, std::function<void()>&& then)
{
    if (m_items.empty())
    {
        m_timer.Set(m_cpu.RunSerial(Now(), wakeup, work, m_what, m_serial).end);
    }
    m_items.push_back({work, std::move(then)});
}

void
CpuStage::TakeCore()
{
    Duration left{0};
    for (std::size_t i = 0; i < m_items.size(); ++i)
    {
        left += m_items[i].work;
    }
    const auto batch = m_cpu.RunSerial(Now(), Duration{0}, left, m_what, m_serial);
    const double pace =
        left > Duration{0} ? ToSeconds(batch.end - batch.begin) / ToSeconds(left) : 1;
    for (std::size_t i = 0; i < m_items.size(); ++i)
    {
        auto& item = m_items[i];
        left -= item.work;
        item.done = batch.end - ScaledWork(left, pace);
    }
    m_timer.Set(m_items.front().done.value());
}

void
CpuStage::FinishItem()
{
    const auto then = std::move(m_items.front().then);
    m_items.pop_front();
    if (!m_items.empty())
    {
        const auto& done = m_items.front().done;
        done ? m_timer.Set(*done) : TakeCore();
    }
    then(); // last, because it may destroy the stage
}

} // namespace etcdlab
