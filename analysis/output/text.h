// SPDX-License-Identifier: GPL-2.0-only
// Lists, plurals, durations and numbers as text, for everything above the library.
//
// Build sentences with fmt::format. What the library needs too is in the two headers included here:
// FixedNumber, TrimmedNumber, SpokenTime, SpokenCount and others.
#pragma once

#include "analysis/results/numbers/headline.h"
#include "analysis/results/numbers/text.h"

#include <algorithm>
#include <fmt/core.h>
#include <functional>
#include <string>
#include <string_view>

namespace etcdlab::output
{

/// The text of each item, with a separator between them. Empty texts are left out.
template <class Range, class ToText = std::identity>
std::string
Join(const Range& items, std::string_view separator, ToText toText = {})
{
    std::string joined;
    for (const auto& item : items)
    {
        if (const std::string text(std::invoke(toText, item)); !text.empty())
        {
            joined.append(joined.empty() ? "" : separator).append(text);
        }
    }
    return joined;
}

/// Apply a function to each line of a text. The line breaks are kept, and are not passed to it.
template <class Change>
std::string
MapLines(const std::string& text, Change change)
{
    std::string changed;
    for (std::size_t begin = 0; begin < text.size();)
    {
        const auto end = std::min(text.find('\n', begin), text.size());
        changed += change(text.substr(begin, end - begin));
        changed += end < text.size() ? "\n" : "";
        begin = end + 1;
    }
    return changed;
}

/**
 * Break each line at spaces, so that it fits into `width` columns of a terminal. A number stays
 * with its unit, and a word that is too long is not split.
 *
 * @param width 0 returns the text unchanged
 * @param indent of continuation lines; a line that is indented further keeps its own indent
 */
std::string Wrapped(const std::string& text, std::size_t width, std::size_t indent = 0);

/// Put thousands separators into the number with which a text begins: "1,500 writes".
inline std::string
Grouped(std::string text)
{
    const std::size_t first = text.starts_with('-') ? 1 : 0;
    for (auto at = std::min(text.find_first_not_of("0123456789", first), text.size());
         at > first + 3;
         at -= 3)
    {
        text.insert(at - 3, 1, ',');
    }
    return text;
}

/// "1 write", "2.5 writes", "120 writes"
inline std::string
CountText(double count, std::string_view noun)
{
    return fmt::format(
        "{} {}{}", TrimmedNumber(count, count < 100 ? 1 : 0), noun, count == 1 ? "" : "s");
}

/// "3 to 5", or "3" if both are the same.
inline std::string
SpanText(const std::string& least, const std::string& most)
{
    return least == most ? least : least + " to " + most;
}

/// "2.5 ms", "450 ms": at most this many decimals.
inline std::string
MsText(Duration time, int decimals)
{
    return TrimmedNumber(Milliseconds(time), decimals) + " ms";
}

/// "450.0 ms": always one decimal, for latencies that are compared.
inline std::string
LatencyText(double milliseconds)
{
    return FixedNumber(milliseconds, 1) + " ms";
}

/// "1.6 s": at most this many decimals.
inline std::string
SecondsText(Duration time, int decimals)
{
    return TrimmedNumber(ToSeconds(time), decimals) + " s";
}

/// "45 s", "12 min", "2.5 h". @param decimals at most, of seconds
inline std::string
LongTimeText(double seconds, int decimals)
{
    constexpr double MINUTE = 60;
    constexpr double HOUR = 3600;
    return seconds < 2 * MINUTE ? TrimmedNumber(seconds, decimals) + " s"
           : seconds < 2 * HOUR ? TrimmedNumber(seconds / MINUTE, 0) + " min"
                                : TrimmedNumber(seconds / HOUR, 1) + " h";
}

/// A typed number, with a point for its decimal comma. Tables can tell that from a separator of
/// thousands by their other cells: see TableDecimals.
inline std::string
WithDecimalPoint(std::string number)
{
    std::ranges::replace(number, ',', '.');
    return number;
}

} // namespace etcdlab::output
