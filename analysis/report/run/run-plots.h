// SPDX-License-Identifier: GPL-2.0-only
// Figures for print from the results of `etcdlab run` and `etcdlab compare`.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/report/run/reported-run.h"
#include "analysis/study/sweep/reported-sweep.h"

namespace etcdlab::report
{

/// The value of --x that asks for PlotOverTime.
inline constexpr const char* TIME_AXIS = "time";

/// A sweep with the one parameter "scenario", and a point for each run and its seeds.
study::ReportedSweep SweepOfRuns(const std::vector<ReportedRun>& runs);

/**
 * A line for each run. By default the panels are latency and throughput, or for Helm installs the size of
 * the WAL and etcd's client traffic, as in the thesis' Grafana figures.
 *
 * @throws InputError
 */
output::SweepPlot PlotOverTime(const std::vector<ReportedRun>& runs, output::PlotChoice choice);

} // namespace etcdlab::report
