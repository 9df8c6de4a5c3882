// SPDX-License-Identifier: GPL-2.0-only
// The film in a report: a request or an election. web/report/film.ts plays it.
#pragma once

#include "analysis/output/document.h"
#include "analysis/results/summary.h"

#include <optional>
#include <vector>

namespace etcdlab::app
{

/**
 * Simulates the run once more, until shortly after the film. Nothing if it comes out otherwise than
 * it was saved. The film shows `chosen`; else the first change of the leader; else an ordinary write
 * or read.
 *
 * @param requests those of requests.csv. Without them the whole run is simulated first
 */
std::optional<output::Section> AnimationDetail(const Scenario& scenario,
                                               const Summary& saved,
                                               const std::vector<RequestRecord>& requests,
                                               const std::optional<RequestRecord>& chosen);

} // namespace etcdlab::app
