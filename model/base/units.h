// SPDX-License-Identifier: GPL-2.0-only
// Quantities with units, as scenarios write them: "250ms", "1Gbps", "1024B", "0.1%".
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

namespace etcdlab
{

/// Simulated time and durations, without ns-3. Like ns3::Time it counts nanoseconds.
using Duration = std::chrono::nanoseconds;

constexpr double
Milliseconds(Duration d)
{
    return std::chrono::duration<double, std::milli>(d).count();
}

constexpr double
ToSeconds(Duration d)
{
    return static_cast<double>(d.count()) / 1e9;
}

/// A transmission rate in bits per second; 0 means unlimited.
struct DataRate
{
    std::uint64_t bitsPerSecond = 0;
    auto operator<=>(const DataRate&) const = default;
};

struct ByteSize
{
    std::uint64_t bytes = 0;
    auto operator<=>(const ByteSize&) const = default;
};

/// A share between 0 and 1, written as a percentage.
struct Share
{
    double value = 0;
    auto operator<=>(const Share&) const = default;
};

/**
 * Read a quantity: a decimal number and its unit, with or without spaces between them.
 *
 * Duration: ns, us, ms, s, m, h. DataRate: bps, kbps, Mbps, Gbps, Tbps (powers of 1000).
 * ByteSize: B, kB, MB, GB (powers of 1000), KiB, MiB, GiB (of 1024). Share: %.
 * Other common spellings are read too, but Format does not write them: "1m30s", "5 min", "1Gbit/s",
 * "125MB/s", "2Gi". unit-words.cc lists them.
 * Nothing is rounded: a fraction of a nanosecond, a bit per second or a byte is an error.
 *
 * @throws std::invalid_argument if the unit is missing, unknown or ambiguous, or the number is
 *         invalid, negative or too large. The message says what was expected and what was found.
 */
Duration ParseDuration(std::string_view text);
DataRate ParseDataRate(std::string_view text);
ByteSize ParseByteSize(std::string_view text);
Share ParseShare(std::string_view text);

/// Read a whole or a decimal number followed by the given unit ("1000p", "100/s"). Errors as above.
/// For "/s", any unit of time is converted: "6000/min" is 100.
std::uint64_t ParseCount(std::string_view text, std::string_view unit);
double ParseNumber(std::string_view text, std::string_view unit);

/// The shortest text that reads back as the same value, with a number of at least 1 ("250ms",
/// "1.5s", "1536B"). Of equally short texts, the one with the largest unit. A negative duration,
/// which no scenario has, gets a minus sign.
std::string Format(Duration value);
std::string Format(DataRate value);
std::string Format(ByteSize value);
std::string Format(Share value);
std::string FormatNumber(double value, std::string_view unit);

/// A description of a quantity's type, and a regular expression (ECMA) for its texts.
struct QuantitySyntax
{
    std::string_view what;    //!< "a duration"
    std::string_view example; //!< "250ms"
    std::string pattern;
};
QuantitySyntax SyntaxOf(Duration);
QuantitySyntax SyntaxOf(DataRate);
QuantitySyntax SyntaxOf(ByteSize);
QuantitySyntax SyntaxOf(Share);
QuantitySyntax SyntaxOfCount(std::string_view unit);
QuantitySyntax SyntaxOfNumber(std::string_view unit);

} // namespace etcdlab
