// SPDX-License-Identifier: GPL-2.0-only
// The chart of Helm installs: their phases, the WAL and the client traffic, from a common zero.
#pragma once

#include "analysis/report/run/course.h"

namespace etcdlab::report
{

/// The phases that charts and text show, without gaps. Those of Helm are joined into the steps of `helm install`.
std::vector<std::pair<std::string, Window>> StepsOf(const kube::ReleaseResult& release);

/// Rows of the time in ms, WAL bytes per member, and the bytes that all members sent to and received from
/// clients. All count from the last sample before the releases began.
nlohmann::ordered_json GrowthJson(const ReportedRun& run, Duration end);

/// An `Install` of app/web/shared/chart/installs.ts. The run must have releases.
nlohmann::ordered_json InstallJson(const ReportedRun& run, const std::string& name);

/// Runs with releases, on the same axes.
Part InstallsPart(const NamedRuns& runs);

} // namespace etcdlab::report
