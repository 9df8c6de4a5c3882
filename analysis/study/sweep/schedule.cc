// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/schedule.h"

#include "analysis/results/numbers/mean-interval.h"

#include <cmath>

namespace etcdlab::study
{

SweepSchedule::SweepSchedule(const SweepPlan& plan, Shard shard)
    : m_rule(plan.until),
      m_most(plan.replications),
      m_points(plan.points.size())
{
    for (std::size_t point = 0; point < m_points.size(); ++point)
    {
        if (shard.Has(point))
        {
            Want(point, m_rule ? m_rule->least : m_most);
        }
    }
}

void
SweepSchedule::Want(std::size_t number, std::uint64_t replications)
{
    auto& point = m_points[number];
    for (; point.wanted < replications; ++point.wanted)
    {
        ++m_known;
        if (point.ended.contains(point.wanted)) // in an earlier session
        {
            ++point.endedWanted;
            ++m_ended;
        }
        else
        {
            m_ready.insert({number, point.wanted});
        }
    }
}

bool
SweepSchedule::Record(RunKey run, std::optional<double> metric, bool ok)
{
    if (run.point >= m_points.size() || m_points[run.point].wanted == 0 ||
        run.replication >= m_most)
    {
        return false; // of another shard, or more than the plan asks for now
    }
    auto& point = m_points[run.point];
    if (!point.ended.emplace(run.replication, Result{metric, ok}).second)
    {
        return true;
    }
    if (run.replication < point.wanted)
    {
        m_ready.erase(run);
        ++point.endedWanted;
        ++m_ended;
    }
    while (m_rule && point.wanted < m_most && point.endedWanted == point.wanted && !Suffices(point))
    {
        Want(run.point, point.wanted + 1);
    }
    return true;
}

std::optional<RunKey>
SweepSchedule::Next()
{
    if (m_ready.empty())
    {
        return {};
    }
    const auto first = *m_ready.begin();
    m_ready.erase(m_ready.begin());
    return first;
}

bool
SweepSchedule::Suffices(const Point& point) const
{
    std::vector<double> values;
    bool lacking = true; // more runs of a point that does not have the metric have it no more
    for (const auto& [replication, ended] : point.ended)
    {
        if (replication >= point.wanted)
        {
            continue;
        }
        if (ended.metric)
        {
            values.push_back(*ended.metric);
        }
        lacking = lacking && ended.ok && !ended.metric;
    }
    return lacking || m_rule->IsMet(values);
}

bool
StoppingRule::IsMet(const std::vector<double>& values) const
{
    const auto interval = IntervalOfMean(values, confidence);
    return interval.halfWidth <= halfWidth.value_or(share * std::abs(interval.mean));
}

} // namespace etcdlab::study
