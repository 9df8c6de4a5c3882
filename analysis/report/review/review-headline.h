// SPDX-License-Identifier: GPL-2.0-only
// The verdict of a review: the layouts that meet the objectives, or else a winner, or else the trade-off.
#pragma once

#include "analysis/results/numbers/headline.h"
#include "analysis/study/review/scorecard.h"

#include <array>

namespace etcdlab::report
{

/// It precedes each layout's letter in a headline, where a browser draws a badge. No name can contain it.
inline constexpr char LAYOUT_MARK = '\x01';

inline std::string
LayoutLetter(std::size_t layout)
{
    return {static_cast<char>('A' + layout)};
}

/// Each layout's name in two parts, such as "3 members" and "in 1 region". They are named after what
/// differs, and after their scenarios if that is not enough.
std::vector<std::array<std::string, 2>> LayoutNames(const study::Review& review);

Headline ReviewHeadline(const study::Review& review, const study::Scorecard& card);

} // namespace etcdlab::report
