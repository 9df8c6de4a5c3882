// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-metrics.h"

#include "model/simulator/clock.h"

namespace etcdlab
{

RunMetrics::RunMetrics(World& world)
    : m_world(world)
{
    const auto& scenario = world.GetScenario();
    const MetricContext context{scenario.Nodes(), scenario.AllMembers()};
    for (const auto& metric : scenario.metrics)
    {
        m_metrics[metric.name] = MetricRegistry::Make(metric, context);
    }
    if (m_metrics.empty())
    {
        return;
    }
    world.OnSync([this](const auto& member, Duration takes, const auto&) {
        Tell(&Metric::OnSync, LoggedSync{member, Now(), Now() + takes});
    });
    world.OnCpuWork([this](const std::string& node) {
        return [this, node](const CpuWork& work) { Tell(&Metric::OnWork, LoggedWork{node, work}); };
    });
}

template <class Event>
void
RunMetrics::Tell(void (Metric::*of)(const Event&), const Event& event)
{
    if (m_world.GetBegin())
    {
        for (const auto& [name, metric] : m_metrics)
        {
            (*metric.*of)(event);
        }
    }
}

std::map<std::string, MetricValues>
RunMetrics::Finish(const std::vector<RequestRecord>& requests)
{
    std::map<std::string, MetricValues> values;
    for (const auto& [name, metric] : m_metrics)
    {
        for (const auto& request : requests)
        {
            metric->OnRequest(request);
        }
        values[name] = metric->Finish(m_world.GetEnd() - *m_world.GetBegin());
    }
    return values;
}

} // namespace etcdlab
