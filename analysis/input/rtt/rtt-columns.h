// SPDX-License-Identifier: GPL-2.0-only
// Decides what each column of a table of round-trip times holds.
#pragma once

#include "analysis/input/rtt/rtt-parts.h"

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab
{

enum class RttColumn : std::uint8_t
{
    UNKNOWN, //!< All of its cells must be empty.
    SITE,
    TIME,
    UNIT,        //!< The unit of the times in the same row.
    OTHER_VALUE, //!< Row numbers, totals, or another statistic or quantity.
    LABEL        //!< Text that does not change what the times mean: a provider, a date, a remark.
};

/**
 * Account for every cell of a table. A list has exactly one column of times.
 *
 * @return a role for each column of the header and of the widest row
 * @throws InputError with the line of a cell that has no role, or that could have several
 */
std::vector<RttColumn> RttColumnsOf(const RttPart& part, const std::string& label);

} // namespace etcdlab
