// SPDX-License-Identifier: GPL-2.0-only
// The spellings of units, and their sizes. Quantities (units.h) need an exact spelling. Tables, traces and graphs come from
// other programs, so their units may also be in another case.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// A unit, or a part of its name.
struct SpelledUnit
{
    std::string name;
    std::uint64_t size = 1; //!< In the smallest unit of its quantity.
};

/// All spellings of the units of one quantity.
class UnitSpellings
{
  public:
    /// Each prefix can precede each stem. The size of such a unit is the product of their sizes.
    struct Family
    {
        std::vector<SpelledUnit> prefixes;
        std::vector<SpelledUnit> stems;
    };

    explicit UnitSpellings(const std::vector<Family>& families);

    /// @return nothing unless a unit has exactly this name
    std::optional<std::uint64_t> SizeOf(std::string_view name) const;

    /// The units that a carelessly written name can mean, one for each size: those that differ from
    /// it only in case, or in the "i" of a binary prefix. "KB" can mean "kB" or "KiB".
    std::vector<SpelledUnit> ReadingsOf(std::string_view name) const;

    /// A group of a regular expression (ECMA) that matches all names.
    const std::string& Pattern() const
    {
        return m_pattern;
    }

  private:
    std::vector<SpelledUnit> m_units;
    std::string m_pattern;
};

const UnitSpellings& TimeSpellings(); //!< In nanoseconds.
const UnitSpellings& RateSpellings(); //!< In bits per second.
const UnitSpellings& SizeSpellings(); //!< In bytes.

/// "ms", "msec", "Milliseconds", "µs". @return its nanoseconds
std::optional<double> TimeUnitOf(std::string_view word);

/// "Mbps", "mbit", "Mbit/s". A capital B means bytes, as in "MBps" and "MB/s". @return its bits per second
std::optional<double> RateUnitOf(std::string_view word);

/// "%", "percent", "fraction". @return its share of the whole
std::optional<double> ShareUnitOf(std::string_view word);

/// "RTT", "avg" and "ms" for "RTT_avg (ms)". "%" is a word of its own.
std::vector<std::string> HeadingWords(std::string_view heading);

/// Only the letters of ASCII change.
std::string AsciiLower(std::string_view text);

} // namespace etcdlab
