// SPDX-License-Identifier: GPL-2.0-only
// What a table of round-trip times lacks, and what in it is probably not meant.
#pragma once

#include "analysis/study/advise/rtt-matrix.h"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// The mean time from one site to another, as the table has it.
using RttDirections = std::map<std::pair<std::size_t, std::size_t>, Duration>;

/// A sentence on sites without a time between them; empty if there are none.
std::string UnknownPairsText(const RttMatrix& matrix);

/// Times that differ between both directions, or are too short for two sites, a line each.
/// @param units whether times had some
std::vector<std::string> RttDoubts(const RttMatrix& matrix, const RttDirections& given, bool units);

} // namespace etcdlab
