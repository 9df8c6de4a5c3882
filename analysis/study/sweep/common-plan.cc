// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/common-plan.h"

#include "analysis/study/sweep/same-model.h"
#include "analysis/study/sweep/stored-design.h"
#include "analysis/study/sweep/sweep-origin.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab
{

namespace fs = std::filesystem;

CommonPlan::CommonPlan(const std::vector<fs::path>& files, const SweepOptions& options)
    : m_first(files.front()),
      m_options(options)
{
    const auto differ = [&](const char* key) {
        const auto first = SweepFact(OpenSweep(m_first), key);
        return std::ranges::any_of(
            files, [&](const auto& file) { return SweepFact(OpenSweep(file), key) != first; });
    };
    m_buildsDiffer = differ("version") || differ("commit");
    m_isNeeded = m_buildsDiffer || differ("design") || differ("metrics") || differ("scenario");
    for (std::size_t i = 0; m_isNeeded && i < files.size(); ++i)
    {
        Consider(files[i]);
    }
    if (m_sweep.scenario.empty() && differ("scenario"))
    {
        Refuse(files.back(), "scenario");
    }
    if (m_buildsDiffer && (m_sweep.scenario.empty() || !options.simulate))
    {
        Refuse(files.back(), "version");
    }
}

Database
CommonPlan::Open(const fs::path& file) const
{
    if (!m_isNeeded)
    {
        return OpenSweep(file);
    }
    auto copy = OpenSweep(file).TemporaryCopy();
    Transaction transaction(copy);
    Give(copy, file);
    transaction.Commit();
    return copy;
}

void
CommonPlan::Give(const Database& database, const fs::path& file) const
{
    if (!m_isNeeded)
    {
        return;
    }
    try
    {
        Regrow(database, file, m_sweep.plan, m_sweep.scenario);
    }
    catch (const InputError&)
    {
        Refuse(file, SweepFact(database, "scenario") == m_scenarioHash ? "design" : "scenario");
    }
}

void
CommonPlan::Confirm(const fs::path& file) const
{
    if (m_buildsDiffer && BuildOf(OpenSweep(file)) != ThisBuild())
    {
        const auto rows = ReadRunRows(Open(file), m_sweep.plan);
        ConfirmModel(file, m_sweep, rows, m_options);
    }
}

void
CommonPlan::Consider(const fs::path& file)
{
    const auto database = OpenSweep(file);
    auto plan = StoredPlan(database);
    if (!plan)
    {
        Refuse(file, "design");
    }
    const auto size = [](const SweepPlan& each) {
        return std::tuple(each.points.size(), each.parameters.size(), each.metrics.size());
    };
    if (size(*plan) > size(m_sweep.plan))
    {
        std::swap(*plan, m_sweep.plan);
        m_sweep.plan.scenario =
            m_sweep.plan.scenario.empty() ? plan->scenario : m_sweep.plan.scenario;
    }
    for (const auto& metric : plan->metrics)
    {
        const auto same = std::ranges::find(m_sweep.plan.metrics, metric.name, &SweepMetric::name);
        if (same != m_sweep.plan.metrics.end() && same->path != metric.path)
        {
            Refuse(file, "metric " + metric.name);
        }
    }
    AddOtherMetrics(m_sweep.plan, plan->metrics);
    if (m_sweep.scenario.empty())
    {
        m_sweep.scenario = SweepFact(database, "base");
        m_sweep.plan.scenario = SweepFact(database, "scenario_file");
        m_scenarioHash = SweepFact(database, "scenario");
    }
}

void
CommonPlan::Refuse(const fs::path& file, const std::string& what) const
{
    throw InputError(file.string(),
                     "expected the sweep of " + m_first.string() + ", found one of another " +
                         what + ": nothing has been merged");
}

} // namespace etcdlab
