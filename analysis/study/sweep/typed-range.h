// SPDX-License-Identifier: GPL-2.0-only
// Ranges as --vary takes them: FROM..TO[:COUNT][:log].
#pragma once

#include "analysis/study/sweep/plan-value.h"

#include <optional>

namespace etcdlab::study
{

struct TypedRange
{
    PlanRange range;
    std::uint64_t count = 10;
};

/// Nothing if the text is no range. A first value without a unit has that of the second.
/// @param key the setting  @throws InputError
std::optional<TypedRange> ParseRange(const std::string& key, const std::string& text);

/// Replace each range in "KEY=V1,V2,..." by its values. @throws InputError
std::string WithRangesListed(const std::string& vary);

} // namespace etcdlab::study
