// SPDX-License-Identifier: GPL-2.0-only
// Cuts a run's history to what a film shows.
#pragma once

#include "analysis/study/simulator/run-logged.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{

/**
 * `history` and `thinned` of a Film (report/page/film.ts). A history of more than 140 kB loses the
 * messages of other requests, and then its beginning.
 *
 * @param request the one that the film follows; number 0: none
 * @param alone whether to leave the other requests out in any case
 */
nlohmann::ordered_json CutFilm(LoggedRun run, Window time, const RequestFate& request, bool alone);

} // namespace etcdlab
