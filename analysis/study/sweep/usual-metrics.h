// SPDX-License-Identifier: GPL-2.0-only
// What a sweep measures unless a plan says otherwise, and which runs it counts as failed.
#pragma once

#include "analysis/results/summary.h"

#include <nlohmann/json.hpp>

namespace etcdlab::study
{

/// The path of the time that all releases of a Kubernetes workload took.
inline constexpr const char* INSTALL_TIME = "/kubernetes/wall_s";

/// Paths into summary.json, by the name of their column. The most telling one comes first.
nlohmann::ordered_json UsualMetrics(const Scenario& scenario);

/// @param needsInstall whether INSTALL_TIME is measured, which a failed release does not have
/// @throws RunError if the run has no result to measure
void CheckSucceeded(const Summary& run, bool needsInstall);

} // namespace etcdlab::study
