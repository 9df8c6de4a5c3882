// SPDX-License-Identifier: GPL-2.0-only
// What happened in runs besides their latencies: failures, interruptions, leaders, traffic.
#pragma once

#include "analysis/results/summary.h"
#include "analysis/study/compare/figures.h"

#include <string>
#include <vector>

namespace etcdlab::study
{

/// A figure of runs.
struct EventFigure
{
    std::string name;       //!< with its unit: "writes interrupted, s"
    RunFigure of;           //!< nothing if the results lack it
    bool isTrouble = false; //!< whether a difference is worth a sentence
};

/// The figures that are known, and not 0, in one of these runs.
std::vector<EventFigure> EventFiguresOf(const std::vector<Summary>& runs);

/// These figures side by side: a header, then a row for each. Empty if there are none.
std::vector<std::vector<std::string>> EventTable(const std::vector<Summary>& runs);

} // namespace etcdlab::study
