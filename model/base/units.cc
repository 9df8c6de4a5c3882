// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/units.h"

#include "model/base/from-chars.h"
#include "model/base/unit-words.h"

#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <optional>
#include <stdexcept>
#include <vector>

namespace etcdlab
{

namespace
{

__extension__ typedef unsigned __int128 Wide;

/// A type of quantity. Its values are whole numbers of its smallest unit.
struct Quantity
{
    std::string_view what;           //!< with its article
    std::string_view example;        //!< a valid text
    std::vector<std::string> units;  //!< Those that are written, smallest first.
    const UnitSpellings* spellings;  //!< Those that are read.
    std::string_view confusion = {}; //!< What tells the readings of an ambiguous unit apart.
    std::uint64_t max = std::numeric_limits<std::uint64_t>::max(); //!< in the smallest unit
    bool sums = false; //!< Whether it may have several parts, as "1m30s" has.
};

const Quantity&
DurationQuantity()
{
    static const Quantity quantity{.what = "a duration",
                                   .example = "250ms",
                                   .units = {"ns", "us", "ms", "s", "m", "h"},
                                   .spellings = &TimeSpellings(),
                                   .max = std::numeric_limits<std::int64_t>::max(),
                                   .sums = true};
    return quantity;
}

const Quantity&
RateQuantity()
{
    static const Quantity quantity{.what = "a data rate",
                                   .example = "1Gbps",
                                   .units = {"bps", "kbps", "Mbps", "Gbps", "Tbps"},
                                   .spellings = &RateSpellings(),
                                   .confusion = "b means bits, and B means bytes"};
    return quantity;
}

const Quantity&
SizeQuantity()
{
    static const Quantity quantity{.what = "a size",
                                   .example = "1024B",
                                   .units = {"B", "kB", "KiB", "MB", "MiB", "GB", "GiB"},
                                   .spellings = &SizeSpellings(),
                                   .confusion = "i means powers of 1024 instead of 1000"};
    return quantity;
}

/// A number with this unit may also be given per minute, or per any other unit of time.
constexpr std::string_view PER_SECOND = "/s";

/// The space, and the two no-break spaces that typeset text has before a unit.
constexpr std::array<std::string_view, 3> UNIT_SPACES = {" ", "\u00a0", "\u202f"};

constexpr std::string_view NUMBER_PATTERN = "([0-9]*\\.)?[0-9]+";

/// The text for a message: in quotes, on one line, cut after 60 characters.
std::string
InQuotes(std::string_view text)
{
    constexpr std::size_t LONGEST = 60;
    std::string quoted = "\"";
    for (const char c : text.substr(0, LONGEST))
    {
        quoted += static_cast<unsigned char>(c) < 0x20 || c == 0x7f ? '?' : c;
    }
    return quoted + (text.size() > LONGEST ? "...\"" : "\"");
}

/// A number and what follows it, without the spaces between them.
struct Split
{
    std::string_view number;
    std::string_view whole;
    std::string_view fraction;
    std::string_view unit; //!< It may be empty.
};

bool
IsDigit(char c)
{
    return c >= '0' && c <= '9';
}

std::string_view
TakeDigits(std::string_view& text)
{
    std::size_t n = 0;
    while (n < text.size() && IsDigit(text[n]))
    {
        ++n;
    }
    const auto digits = text.substr(0, n);
    text.remove_prefix(n);
    return digits;
}

std::string_view
TrimSpaces(std::string_view text)
{
    for (auto before = std::string_view::npos; text.size() < before;)
    {
        before = text.size();
        for (const auto space : UNIT_SPACES)
        {
            text.remove_prefix(text.starts_with(space) ? space.size() : 0);
            text.remove_suffix(text.ends_with(space) ? space.size() : 0);
        }
    }
    return text;
}

/// Split `250.5ms` into its parts. @return nothing if it does not begin with a number
std::optional<Split>
SplitNumber(std::string_view text)
{
    Split split;
    text = TrimSpaces(text);
    auto rest = text;
    split.whole = TakeDigits(rest);
    if (rest.starts_with('.'))
    {
        rest.remove_prefix(1);
        split.fraction = TakeDigits(rest);
    }
    split.number = text.substr(0, text.size() - rest.size());
    split.unit = TrimSpaces(rest);
    if (split.number.empty() || split.number.ends_with('.'))
    {
        return std::nullopt;
    }
    return split;
}

/// @throws std::invalid_argument unless the text begins with a number without a sign or a comma
Split
SplitQuantity(std::string_view text, std::string_view what, std::string_view example)
{
    if (text.starts_with('-') && SplitNumber(text.substr(1)))
    {
        throw std::invalid_argument(InQuotes(text) + " is negative: " + std::string(what) +
                                    " starts at zero");
    }
    const auto split = SplitNumber(text);
    if (!split)
    {
        throw std::invalid_argument("expected " + std::string(what) + " such as " +
                                    InQuotes(example) + ", found " + InQuotes(text));
    }
    if (split->unit.starts_with(','))
    {
        throw std::invalid_argument(InQuotes(text) +
                                    " has a comma, which can mark decimals or thousands: write a "
                                    "decimal point, and no thousands separator");
    }
    return *split;
}

/// The start of the message for a number alone.
std::string
NoUnit(std::string_view number)
{
    return std::string(number.substr(0, 60)) + " has no unit: ";
}

/// No unit is suggested, because one that is spelled almost the same has another size.
[[noreturn]] void
RefuseUnit(std::string_view text,
           std::string_view unit,
           std::string_view what,
           const std::vector<std::string>& units)
{
    std::string known;
    for (const auto& name : units)
    {
        known += (known.empty() ? "" : ", ") + name;
    }
    if (unit.empty())
    {
        throw std::invalid_argument(NoUnit(text) + "add " + (units.size() > 1 ? "one of " : "") +
                                    known);
    }
    throw std::invalid_argument(InQuotes(text) + ": unknown unit " + InQuotes(unit) + " of " +
                                std::string(what) + ". Known: " + known);
}

/// The size of a part's unit, in base units. @param text the whole, for messages
std::uint64_t
SizeOfUnit(const Split& part, std::string_view text, const Quantity& quantity)
{
    if (const auto size = quantity.spellings->SizeOf(part.unit))
    {
        return *size;
    }
    const auto readings = quantity.spellings->ReadingsOf(part.unit);
    if (readings.size() < 2)
    {
        RefuseUnit(text, part.unit, quantity.what, quantity.units);
    }
    std::string choices;
    for (const auto& reading : readings)
    {
        choices +=
            (choices.empty() ? "" : " or ") + InQuotes(std::string(part.number) + reading.name);
    }
    throw std::invalid_argument(InQuotes(text) + " is ambiguous: write " + choices + " (" +
                                std::string(quantity.confusion) + ")");
}

/// Add one number with its unit to `sum`, in base units. @param text the whole, for messages
std::uint64_t
AddPart(std::uint64_t sum, const Split& part, std::string_view text, const Quantity& quantity)
{
    const auto size = SizeOfUnit(part, text, quantity);
    auto fraction = part.fraction;
    const auto tooLarge = [&] {
        throw std::invalid_argument(InQuotes(text) + " is too large: at most " +
                                    std::to_string(quantity.max) + quantity.units.front() +
                                    " can be represented");
    };
    Wide value = 0;
    for (const char digit : part.whole)
    {
        value = value * 10 + static_cast<unsigned>(digit - '0');
        if (value * size > quantity.max)
        {
            tooLarge();
        }
    }
    value *= size;
    // The fraction must be a whole number of base units.
    while (!fraction.empty() && fraction.back() == '0')
    {
        fraction.remove_suffix(1);
    }
    Wide share = 0;
    Wide scale = 1;
    constexpr std::size_t LONGEST = 18; // keeps share * base within 128 bits
    for (const char digit : fraction.substr(0, LONGEST))
    {
        share = share * 10 + static_cast<unsigned>(digit - '0');
        scale *= 10;
    }
    if (fraction.size() > LONGEST || share * size % scale != 0)
    {
        throw std::invalid_argument(InQuotes(text) + " is finer than 1" + quantity.units.front());
    }
    value += sum + share * size / scale;
    if (value > quantity.max)
    {
        tooLarge();
    }
    return static_cast<std::uint64_t>(value);
}

/// The value in base units, exactly.
std::uint64_t
ParseExact(std::string_view text, const Quantity& quantity)
{
    auto part = SplitQuantity(text, quantity.what, quantity.example);
    std::uint64_t sum = 0;
    while (quantity.sums)
    {
        const auto next = part.unit.find_first_of(".0123456789");
        const auto unit = TrimSpaces(part.unit.substr(0, next));
        if (next == std::string_view::npos || !quantity.spellings->SizeOf(unit))
        {
            break;
        }
        const auto following = SplitNumber(part.unit.substr(next));
        if (!following || following->unit.empty())
        {
            throw std::invalid_argument(InQuotes(text) +
                                        ": expected a number and a unit in each of its parts");
        }
        part.unit = unit;
        sum = AddPart(sum, part, text, quantity);
        part = *following;
    }
    return AddPart(sum, part, text, quantity);
}

/// `value` base units in `unit`, without trailing zeros. Empty if the number is less than 1, or has
/// more than 18 decimals.
std::string
FormatIn(std::uint64_t value, const SpelledUnit& unit)
{
    if (value < unit.size)
    {
        return {};
    }
    std::string text = std::to_string(value / unit.size);
    Wide rest = value % unit.size;
    if (rest != 0)
    {
        text += '.';
        for (int digits = 0; rest != 0; ++digits)
        {
            constexpr int LONGEST = 18; // the most that ParseExact reads
            if (digits == LONGEST)
            {
                return {};
            }
            rest *= 10;
            text += static_cast<char>('0' + static_cast<int>(rest / unit.size));
            rest %= unit.size;
        }
    }
    return text + unit.name;
}

std::string
FormatExact(std::uint64_t value, const Quantity& quantity)
{
    std::string shortest = std::to_string(value) + quantity.units.front();
    if (value == 0)
    {
        return shortest;
    }
    for (const auto& name : quantity.units)
    {
        const auto text = FormatIn(value, {name, quantity.spellings->SizeOf(name).value_or(1)});
        if (!text.empty() && text.size() <= shortest.size())
        {
            shortest = text;
        }
    }
    return shortest;
}

/// The double nearest to a decimal number times ten to the `exponent`.
double
ParseDecimal(std::string_view text, std::string_view number, int exponent)
{
    const auto digits = std::string(number) + "e" + std::to_string(exponent);
    double value = 0;
    const auto result = FromChars(digits.data(), digits.data() + digits.size(), value);
    // Out of range means too large or too close to zero.
    if (result.ec != std::errc{} || !std::isfinite(value))
    {
        throw std::invalid_argument(InQuotes(text) + " cannot be represented");
    }
    return value;
}

/// The shortest decimal number, without exponent, that reads back as value * 10^exponent.
std::string
FormatDecimal(double value, int exponent)
{
    std::array<char, 64> buffer;
    const auto end =
        std::to_chars(
            buffer.data(), buffer.data() + buffer.size(), value, std::chars_format::scientific)
            .ptr;
    const std::string_view text(buffer.data(), static_cast<std::size_t>(end - buffer.data()));
    const auto e = text.find('e');
    std::string digits;
    for (const char c : text.substr(0, e))
    {
        if (IsDigit(c))
        {
            digits += c;
        }
    }
    const int power = std::stoi(std::string(text.substr(e + 1))) + exponent;
    // The point stands after `power + 1` digits.
    if (value == 0)
    {
        return "0";
    }
    if (power < 0)
    {
        return "0." + std::string(static_cast<std::size_t>(-power - 1), '0') + digits;
    }
    const auto before = static_cast<std::size_t>(power) + 1;
    if (before >= digits.size())
    {
        return digits + std::string(before - digits.size(), '0');
    }
    return digits.substr(0, before) + "." + digits.substr(before);
}

/// A regular expression for a whole text. @param sums whether it may have several parts
std::string
QuantityPattern(std::string_view number, std::string_view unit, bool sums = false)
{
    std::string spaces = "[";
    for (const auto space : UNIT_SPACES)
    {
        spaces += space;
    }
    spaces += "]*";
    const auto part = std::string(number) + spaces + std::string(unit) + spaces;
    return "^" + spaces + (sums ? "(" + part + ")+" : part) + "$";
}

QuantitySyntax
SyntaxOfQuantity(const Quantity& quantity)
{
    return {quantity.what,
            quantity.example,
            QuantityPattern(NUMBER_PATTERN, quantity.spellings->Pattern(), quantity.sums)};
}

} // namespace

Duration
ParseDuration(std::string_view text)
{
    return Duration(static_cast<Duration::rep>(ParseExact(text, DurationQuantity())));
}

DataRate
ParseDataRate(std::string_view text)
{
    return {ParseExact(text, RateQuantity())};
}

ByteSize
ParseByteSize(std::string_view text)
{
    return {ParseExact(text, SizeQuantity())};
}

Share
ParseShare(std::string_view text)
{
    const auto split = SplitQuantity(text, "a percentage", "0.1%");
    if (const double fraction = ParseDecimal(text, split.number, 0);
        split.unit.empty() && fraction > 0 && fraction <= 1)
    {
        throw std::invalid_argument(NoUnit(text) + "write " +
                                    InQuotes(std::string(split.number) + "%") + ", or " +
                                    InQuotes(Format(Share{fraction})) + " if it is a fraction");
    }
    if (split.unit != "%")
    {
        RefuseUnit(text, split.unit, "a percentage", {"%"});
    }
    const double value = ParseDecimal(text, split.number, -2);
    if (value > 1)
    {
        throw std::invalid_argument(InQuotes(text) + " is more than 100%");
    }
    return {value};
}

std::uint64_t
ParseCount(std::string_view text, std::string_view unit)
{
    const auto example = "100" + std::string(unit);
    const std::string name(unit);
    const UnitSpellings spellings({{.prefixes = {{""}}, .stems = {{name}}}});
    return ParseExact(text, {"a whole number", example, {name}, &spellings});
}

double
ParseNumber(std::string_view text, std::string_view unit)
{
    const auto split = SplitQuantity(text, "a number", "100" + std::string(unit));
    if (split.unit == unit)
    {
        return ParseDecimal(text, split.number, 0);
    }
    const bool isRate = unit == PER_SECOND && split.unit.starts_with('/');
    const auto period = isRate ? TimeSpellings().SizeOf(split.unit.substr(1)) : std::nullopt;
    if (!period)
    {
        RefuseUnit(text, split.unit, "a number", {std::string(unit)});
    }
    return ParseDecimal(text, split.number, 0) / ToSeconds(Duration(*period));
}

std::string
Format(Duration value)
{
    if (value == Duration::zero())
    {
        return "0s";
    }
    const auto count = static_cast<std::uint64_t>(value.count());
    // 0 - count is also right for the smallest number, which has no positive counterpart.
    return value.count() < 0 ? "-" + FormatExact(0 - count, DurationQuantity())
                             : FormatExact(count, DurationQuantity());
}

std::string
Format(DataRate value)
{
    return FormatExact(value.bitsPerSecond, RateQuantity());
}

std::string
Format(ByteSize value)
{
    return FormatExact(value.bytes, SizeQuantity());
}

std::string
Format(Share value)
{
    return FormatDecimal(value.value, 2) + "%";
}

std::string
FormatNumber(double value, std::string_view unit)
{
    return FormatDecimal(value, 0) + std::string(unit);
}

QuantitySyntax
SyntaxOf(Duration)
{
    return SyntaxOfQuantity(DurationQuantity());
}

QuantitySyntax
SyntaxOf(DataRate)
{
    return SyntaxOfQuantity(RateQuantity());
}

QuantitySyntax
SyntaxOf(ByteSize)
{
    return SyntaxOfQuantity(SizeQuantity());
}

QuantitySyntax
SyntaxOf(Share)
{
    return {"a percentage", "0.1%", QuantityPattern(NUMBER_PATTERN, "%")};
}

QuantitySyntax
SyntaxOfCount(std::string_view unit)
{
    return {"a whole number with its unit", "", QuantityPattern("([0-9]+|[0-9]*\\.0+)", unit)};
}

QuantitySyntax
SyntaxOfNumber(std::string_view unit)
{
    const auto units = unit == PER_SECOND ? "/" + TimeSpellings().Pattern() : std::string(unit);
    return {"a number with its unit", "", QuantityPattern(NUMBER_PATTERN, units)};
}

} // namespace etcdlab
