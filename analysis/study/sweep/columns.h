// SPDX-License-Identifier: GPL-2.0-only
// The columns of a sweep's table of runs.
#pragma once

#include "analysis/input/plan-reader.h"
#include "analysis/study/sweep/plan.h"

#include <string>
#include <vector>

namespace etcdlab::study
{

/// The columns that every table of runs has: ahead of those of parameters and metrics, and behind them.
inline const std::vector<std::string> FIRST_COLUMNS = {"point", "replication", "seed"};
inline const std::vector<std::string> LAST_COLUMNS = {
    "status", "message", "command", "wall_s", "version", "scenario"};

/// The very last one. Files of 0.5.0 lack it, and their plans may use the name: it then gets a number.
inline const std::string WARNINGS_COLUMN = "warnings";

/// The first and the last columns together. No plan may use their names.
std::vector<std::string> RunColumns();

/// A column's name that SQL tells from all that are taken: "n", or "n_2" beside "N". It is added to them.
std::string TakeColumn(const std::string& name, std::vector<std::string>& taken);

/// Sort the parameters and their values by one of their names. Those that `order` lacks come last.
void OrderParameters(SweepPlan& plan,
                     std::string SweepParameter::*name,
                     const std::vector<std::string>& order);

/// Name the parameters' columns, and give the values of each one unit. A column with values of
/// several kinds has them as texts.
/// @throws InputError if there is such a column already
void NameColumns(const PlanReader& root, SweepPlan& plan);

} // namespace etcdlab::study
