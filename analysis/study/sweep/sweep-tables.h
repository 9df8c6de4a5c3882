// SPDX-License-Identifier: GPL-2.0-only
// The tables of a sweep's file.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/sqlite.h"

#include <filesystem>
#include <string>
#include <vector>

namespace etcdlab::study
{

/**
 * A sweep's file has these tables:
 *
 * | table | what |
 * |---|---|
 * | sweep | by key what the rows depend on (NotePlan), and the metrics' paths by name (JSON) |
 * | runs | a row for each run that has ended |
 * | kept | result files of runs, as the plan's `keep` asks for |
 * | empty_cells | why an ok run has no value of a metric: `status` is ok if the run does not have the figure, else how the repetition ended that was to supply it |
 * | aside | runs of points that the plan no longer has (regrow.h) |
 *
 * A cell of an ok run that is NULL and not in `empty_cells` belongs to a metric that is newer than
 * the row: it is not known yet.
 */
void MakeSweepTables(const Database& database, const std::vector<std::string>& runColumns);

/// Make the table `runs` alone. @param columns in their order
void MakeRunsTable(const Database& database, const std::vector<std::string>& columns);

/// Make the tables `kept`, `empty_cells` and `aside`, where an earlier version's file has none.
void MakeOtherTables(const Database& database);

/// The columns of the table `runs`, in their order.
std::vector<std::string> RunsColumns(const SweepPlan& plan,
                                     const std::vector<std::string>& metrics);

std::vector<std::string> MetricNames(const SweepPlan& plan);

/// "a", "b", …: for SQL. @param text put around each name, where $ stands for it
std::string Listed(const std::vector<std::string>& names, const std::string& text = "$");

/// The value of a key in the table `sweep`; empty if there is none.
std::string SweepMetadata(const Database& database, const std::string& key);

void SetSweepMetadata(const Database& database, const std::string& key, const std::string& value);

/// The columns that the table `runs` has, in their order.
std::vector<std::string> StoredColumns(const Database& database);

/// The metrics that it has, likewise. @throws InputError if the file's list of them is damaged
std::vector<SweepMetric> StoredMetrics(const Database& database);

/// Empty in files of 0.5.0 and earlier. @throws InputError if the list is damaged
InputFiles StoredFiles(const Database& database);

/// Whether a file has the tables of a sweep, instead of none. Changes nothing.
/// @throws InputError if it is no SQLite database, or has other tables
bool HasSweepTables(const Database& database, const std::filesystem::path& path);

/// Whether a file has runs. @throws as HasSweepTables
bool HasRuns(const Database& database, const std::filesystem::path& path);

/// @param scenario the text of the scenario that all points change; empty: it is not known
void NotePlan(const Database& database, const SweepPlan& plan, const std::string& scenario);

/// "0.5.0 (commit 1a2b3c4d5e6f)", or "0.4.0"
std::string BuildOf(const Database& database);
std::string ThisBuild();

/// A few repeated runs cannot show that a user's edit changes no other run, so any edit counts.
/// @throws InputError if the file was written with other code of the user's than this program has
void CheckOwnCode(const Database& database, const std::filesystem::path& file);

/// This build makes the runs from now on. The one before becomes an earlier one.
void NoteThisBuild(const Database& database);

void NoteEarlierBuild(const Database& database, const std::string& build);

} // namespace etcdlab::study
