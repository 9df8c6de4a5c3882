// SPDX-License-Identifier: GPL-2.0-only
// The lines of a run's summary that describe the cluster: its leaders, outages, members and guarantees.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

namespace etcdlab::report
{

/// @param run has outcomes
std::vector<Field> OutcomeFields(const Summary& run, const std::vector<RequestRecord>& requests);

/// Texts below each other, under one label. Empty ones are left out.
std::vector<Field> UnderLabel(std::string label, const std::vector<std::string>& texts);

/// "e1 (fra)"; only "e1" without sites.
std::string WithSite(const std::string& member, const Summary& run);

} // namespace etcdlab::report
