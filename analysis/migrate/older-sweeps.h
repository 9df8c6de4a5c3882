// SPDX-License-Identifier: GPL-2.0-only
// Upgrades the files of sweeps that earlier releases wrote.
#pragma once

namespace etcdlab
{

/// For a file without the table `empty_cells`, as releases up to 0.4.0 wrote it. They recorded a run that
/// lacked a metric as failed, and lost its other metrics. This statement makes it an ok run of which no
/// metric is known yet.
inline constexpr char UPGRADE_RUNS_SQL[] =
    "UPDATE runs SET status = 'ok', message = '' WHERE status = 'failed' AND "
    "(message LIKE 'summary.json has no %' OR message LIKE '%.csv has no %' OR "
    "message LIKE 'the run has no %.csv: %' OR "
    "message LIKE 'expected a number or a text in summary.json at %' OR "
    "message LIKE 'expected numbers in %.csv, column %')";

} // namespace etcdlab
