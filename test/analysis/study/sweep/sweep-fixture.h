// SPDX-License-Identifier: GPL-2.0-only
// For tests of sweeps: a plan, runs that take no time, and files of results.
#pragma once

#include "analysis/output/checksum.h"
#include "analysis/study/sweep/sweep.h"
#include "test/system/files.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <string>

namespace etcdlab
{

inline study::Sweep
MakeSweep(const std::string& members,
          const std::string& axes =
              R"([{"grid": {"workload.count": {"from": 1, "to": 10, "count": 10}}}])")
{
    study::Sweep sweep;
    sweep.plan =
        study::ReadSweepPlan(R"({"scenario": "a.json", "metrics": {"value": "/value"}, "axes": )" +
                                 axes + (members.empty() ? "" : ", ") + members + "}",
                             "p.json");
    sweep.scenario = R"({"default_link": {"rtt": "1ms"}, "leader": "e1"})";
    return sweep;
}

/// A run that is over at once and whose result depends on nothing but itself.
inline study::RunRow
Quick(const study::Sweep& sweep, study::RunKey run)
{
    study::RunRow row;
    row.status = study::RunStatus::OK;
    row.scenario = output::HashOf(std::to_string(run.point));
    row.metrics = {static_cast<double>(run.point) +
                   0.1 * static_cast<double>(sweep.plan.SeedOf(run.point, run.replication) % 7)};
    return row;
}

/// The table without how long runs took.
inline std::string
RowsOf(const std::filesystem::path& file)
{
    std::string text;
    const auto sweep = study::OpenSweep(file);
    auto query = sweep.Prepare("SELECT * FROM runs");
    while (query.Step())
    {
        for (int i = 0; i < query.getColumnCount(); ++i)
        {
            text +=
                query.getColumnName(i) == std::string("wall_s") ? "" : query.Value(i).dump() + " ";
        }
        text += "\n";
    }
    return text;
}

class SweepTest : public testing::Test
{
  protected:
    study::SweepCounts Run(const study::Sweep& sweep,
                           const std::string& file,
                           const study::SweepOptions& options) const
    {
        study::SweepStore store(m_directory.Path() / file, sweep.plan, sweep.scenario);
        return study::RunSweep(sweep, options, store);
    }

    std::string Rows(const std::string& file) const
    {
        return RowsOf(m_directory.Path() / file);
    }

    std::string ComplaintAbout(const study::Sweep& sweep, const std::string& file) const
    {
        try
        {
            Run(sweep, file, {.simulate = Quick});
            return "(none)";
        }
        catch (const std::runtime_error& error)
        {
            return std::string(error.what()).substr(m_directory.Path().string().size() + 1);
        }
    }

    TemporaryDirectory m_directory;
};

} // namespace etcdlab
