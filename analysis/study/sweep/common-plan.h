// SPDX-License-Identifier: GPL-2.0-only
// Brings the files of a merge to one plan, and sees that they are of one model.
#pragma once

#include "analysis/study/sweep/sweep.h"

namespace etcdlab
{

/// All functions throw InputError for a file of another sweep.
class CommonPlan
{
  public:
    /// @param options must outlive this
    CommonPlan(const std::vector<std::filesystem::path>& files, const SweepOptions& options);

    /// The file, or a copy of it that has the plan.
    Database Open(const std::filesystem::path& file) const;

    /// Give the plan to a file, in a transaction.
    void Give(const Database& database, const std::filesystem::path& file) const;

    /// If the files are of different builds, repeat some runs of this one.
    void Confirm(const std::filesystem::path& file) const;

  private:
    void Consider(const std::filesystem::path& file);
    [[noreturn]] void Refuse(const std::filesystem::path& file, const std::string& what) const;

    std::filesystem::path m_first;
    const SweepOptions& m_options;
    bool m_isNeeded = false; //!< whether the files differ at all
    bool m_buildsDiffer = false;
    Sweep m_sweep; //!< its scenario is empty if no file has it
    std::string m_scenarioHash;
};

} // namespace etcdlab
