// SPDX-License-Identifier: GPL-2.0-only
// Copies runs between the tables of different plans.
//
// On its way, a run is an object that needs no plan: the `cells` that all tables have, and
// `figures`, `empty` and `kept`, by the metric's path or the file's name.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/sqlite.h"

#include <map>

namespace etcdlab::study
{

/// What a point simulates, however the plan specifies it. Empty if that is no valid scenario.
/// @param scenario the text that all points change; empty: it is not known
std::string IdentityOf(const SweepPlan& plan, const std::string& scenario, std::size_t point);

/// An identity that needs no file, so that it can still be computed after a file has changed. Empty
/// if the point refers to no file.
std::string WrittenIdentityOf(const SweepPlan& plan,
                              const std::string& scenario,
                              std::size_t point);

class RunReader
{
  public:
    /// @param prefix of the tables' names
    /// @param point the only one to read
    RunReader(const Database& database,
              const std::vector<SweepMetric>& metrics,
              const std::string& prefix,
              std::optional<std::size_t> point = {});

    /// Null at the end.
    nlohmann::json Next();

  private:
    std::map<std::string, std::string> m_paths; //!< By column.
    Statement m_runs;
    Statement m_kept;
    Statement m_empty;
};

class RunWriter
{
  public:
    /// @param metrics those of the table. They and the plan must outlive the writer
    RunWriter(const Database& database,
              const SweepPlan& plan,
              const std::vector<SweepMetric>& metrics);

    /// Add a run, unless the table has it already.
    /// @return whether the point has a replication with the run's seed
    bool Put(std::size_t point, const nlohmann::json& run);

    std::uint64_t Added() const
    {
        return m_added;
    }

  private:
    const SweepPlan& m_plan;
    const std::vector<SweepMetric>& m_metrics;
    Statement m_find;
    Statement m_run;
    Statement m_kept;
    Statement m_empty;
    std::uint64_t m_added = 0;
};

} // namespace etcdlab::study
