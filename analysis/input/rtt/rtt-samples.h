// SPDX-License-Identifier: GPL-2.0-only
// Reads what a table of round-trip times has, as it stands there.
#pragma once

#include "analysis/input/ping-output.h"
#include "model/base/units.h"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace etcdlab
{

struct RttSamples
{
    std::vector<std::string> sites;
    std::map<std::pair<std::size_t, std::size_t>, std::vector<Duration>> times; //!< from, to
    bool hadUnits = false;              //!< whether some time had one
    std::vector<std::string> doubts;    //!< what may have been misread, a line each
    std::vector<PingResult> pings = {}; //!< If the times are theirs.
};

/// Read all tables of a text, or all outputs of ping. @throws InputError with file, line and column
RttSamples ReadRttSamples(std::string_view text, const std::string& label);

} // namespace etcdlab
