// SPDX-License-Identifier: GPL-2.0-only
// The chart of a run: requests, outages, leaders and faults on one axis.
#pragma once

#include "analysis/report/run/reported-run.h"
#include "analysis/study/compare/figures.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

using NamedRuns = std::vector<std::pair<std::string, const ReportedRun*>>;

/// Runs below each other, on the same axes. Of more than 4000 requests it has an even choice, and
/// the slowest ones. Runs without requests are left out.
/// @param subject other requests are left out, unless they failed
Part CoursePart(const NamedRuns& runs, const study::Subject& subject);

/// The pictures of their availability, on one axis. It is empty unless a run was disturbed.
Part TimelinesPart(const NamedRuns& runs);

/// A time in which a member was back, but only others were asked.
struct IdleReturn
{
    std::string member;
    Window time;
};

/// Those of a second and more, where clients ask all members in turn.
std::vector<IdleReturn> IdleReturnsOf(const ReportedRun& run);

} // namespace etcdlab::report
