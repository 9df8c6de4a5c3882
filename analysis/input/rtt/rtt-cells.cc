// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-cells.h"

#include "analysis/input/name-key.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/from-chars.h"
#include "model/base/regular-expression.h"
#include "model/base/unit-words.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <map>
#include <stdexcept>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// The names of SI units differ little between languages: "Mikrosekunden", "milisegundos", "micros".
std::optional<Duration>
UnitOfSiName(const std::string& word)
{
    static const std::vector<std::pair<RegularExpression, Duration>> names = {
        {RegularExpression("se[ckg][ou]nd(e[nrs]|os|i|y)"), 1s},
        {RegularExpression("mill?i(s|s?se[ckg][ou]nd.*)"), 1ms},
        {RegularExpression("mi[ck]ro(s|s?se[ckg][ou]nd.*)"), 1us},
        {RegularExpression("nano(s|s?se[ckg][ou]nd.*)"), 1ns}};
    constexpr std::size_t MAX_LENGTH = 20;
    for (const auto& [name, unit] : names)
    {
        if (word.size() <= MAX_LENGTH && name.Match(AsciiLower(word)))
        {
            return unit;
        }
    }
    return std::nullopt;
}

/// In a table of RTTs, "min" is the minimum, and "m" a length.
std::optional<Duration>
RttUnitOf(const std::string& word)
{
    const Duration unit(std::llround(TimeUnitOf(word).value_or(0)));
    return unit > 0s && unit <= 1s ? std::optional(unit) : UnitOfSiName(word);
}

bool
HasWordOf(const std::string& heading, const std::vector<std::string>& words)
{
    return std::ranges::any_of(HeadingWords(AsciiLower(heading)),
                               [&words](const auto& word) { return Contains(words, word); });
}

struct TimeText
{
    std::string number; //!< "7.1", "1,234.5", "-3", "1e+02"
    std::string unit;   //!< may be empty
};

/// Whether a cell is as "7" or "7.1". Most are, and need no folding of Unicode, which is slow.
bool
IsPlainDecimal(const std::string& cell)
{
    return !cell.empty() && cell.front() != '.' && cell.find('.') == cell.rfind('.') &&
           cell.find_first_not_of("0123456789.") == cell.npos;
}

/// Whether a cell has a sign that only NameKey makes a digit: "15¹", "15①".
bool
HasFootnoteNumber(const std::string& cell)
{
    static const RegularExpression digit("[0-9]|０|１|２|３|４|５|６|７|８|９");
    return std::ranges::any_of(cell, [](unsigned char c) { return c > '~'; }) &&
           NameKey(digit.ReplaceAll(cell, "")).find_first_of("0123456789") != cell.npos;
}

/// Nothing if the cell is no time.
std::optional<TimeText>
SplitTime(const std::string& cell)
{
    if (IsPlainDecimal(cell))
    {
        return TimeText{cell, ""};
    }
    auto text = NameKey(cell); // one form for blanks, digits and units
    std::erase(text, ' ');
    if (std::count(text.begin(), text.end(), '/') >= 2) // min/avg/max
    {
        text.erase(0, text.find('/') + 1);
        text.erase(text.find('/'));
    }
    text.erase(0, text.starts_with('<') ? 1 : 0);
    const std::size_t sign = text.starts_with('-') || text.starts_with('+') ? 1 : 0;
    auto end = std::min(text.find_first_not_of("0123456789.,", sign), text.size());
    if (end == sign || text[sign] < '0' || std::count(text.begin(), text.end(), '.') > 1 ||
        std::count(text.begin(), text.end(), ',') > 1)
    {
        return std::nullopt;
    }
    if (text.substr(end).starts_with('e'))
    {
        end = std::min(text.find_first_not_of("+-0123456789", end + 1), text.size());
    }
    const auto unit = text.substr(end);
    const bool isTime = (unit.empty() || RttUnitOf(unit)) && !HasFootnoteNumber(cell);
    return isTime ? std::optional(TimeText{text.substr(0, end), unit}) : std::nullopt;
}

bool
IsAboutTimes(const std::string& text)
{
    // "latency" begins alike in many languages.
    return AsciiLower(text).find("laten") != text.npos || HasWordOf(text,
                                                                    {"rtt",
                                                                     "rtts",
                                                                     "ping",
                                                                     "delay",
                                                                     "trip",
                                                                     "time",
                                                                     "times",
                                                                     "duration",
                                                                     "values",
                                                                     "unit",
                                                                     "units",
                                                                     "avg",
                                                                     "mean",
                                                                     "median"});
}

/// "avgRttUs" becomes "avg_Rtt_Us", and "RTTus" becomes "RTT_us".
std::string
SnakeCase(const std::string& name)
{
    std::string snake;
    unsigned char previous = 0;
    for (const unsigned char c : name)
    {
        const bool followsRtt =
            c != 's' && std::isalpha(c) != 0 && snake.size() == 3 && AsciiLower(snake) == "rtt";
        if (followsRtt || (std::isupper(c) != 0 && std::islower(previous) != 0))
        {
            snake += '_';
        }
        snake += static_cast<char>(c);
        previous = c;
    }
    return snake;
}

std::optional<Duration>
UnitAmongWords(const std::string& heading)
{
    const auto name = NameKey(heading);
    const bool namesCountry = Contains(HeadingWords(heading), "US") && !heading.ends_with("_US");
    const auto words = HeadingWords(name);
    const bool isAboutTimes = IsAboutTimes(name);
    for (std::size_t i = words.size(); i-- > 0;)
    {
        const auto& word = words[i];
        const auto has = [&](const char* before, const char* after) {
            return name.find(before + word + after) != name.npos;
        };
        const auto previous = i > 0 ? words[i - 1] : "";
        const bool isAmount = // "every 10 seconds"
            IsPlainDecimal(previous) && name.find(previous + " " + word) != name.npos;
        const bool isLong = word.size() > 2;
        const bool hasPrefixApart = isLong && RttUnitOf(previous + word); // "micro seconds"
        const auto unit = RttUnitOf(hasPrefixApart ? previous + word : word);
        if (!unit || word == "second" || isAmount || (word == "us" && namesCountry))
        {
            continue;
        }
        // "us" in "latency from us-east" is none, and neither is "s" in "site(s)".
        const bool isLast = // A statistic may follow, as in "rtt_us_avg".
            i + 1 == words.size() ||
            Contains({"avg", "mean", "median", "p50", "min"}, words[i + 1]);
        const bool isMarked = isLong || isLast || has("(", ")") || has("[", "]") || has(" ", ")") ||
                              has("in ", " ") || has("in ", ",") || has(", ", ",");
        // "Alle Zeiten in µs", but not "Deploy in seconds" or "Contact us".
        const bool isFraction =
            *unit < 1s && ((isLong && isLast) || (previous == "in" && (isLong || isLast)));
        const bool standsApart =
            words.size() == 1 || name.ends_with("_" + word) || has(" (", ")") || has(" [", "]");
        if (isAboutTimes ? isMarked : isFraction || standsApart)
        {
            return unit;
        }
    }
    return std::nullopt;
}

} // namespace

bool
IsMissing(const std::string& cell)
{
    static const std::vector<std::string> missing = {
        "", "na", "n/a", "#n/a", "nan", "null", "none", "timeout", "unreachable"};
    const auto isDash = [](std::string text) {
        for (const std::string dash : {"\u2013", "\u2014", "\u2212"})
        {
            text = text == dash ? "-" : text;
        }
        return text.find_first_not_of('-') == text.npos;
    };
    constexpr std::size_t LONGEST = 11;
    return cell.size() <= LONGEST && !IsPlainDecimal(cell) &&
           (Contains(missing, NameKey(cell)) || isDash(cell));
}

bool
IsTime(const std::string& cell)
{
    return SplitTime(cell).has_value();
}

bool
ResemblesTime(const std::string& cell)
{
    // Dates, clock times and addresses have several numbers.
    static const RegularExpression form(R"([^A-Za-z0-9]*\d+([.,]\d+)?([^-/:.,0-9].*)?)");
    constexpr std::size_t MAX_LENGTH = 30; // "85 ms (estimated)"
    return cell.size() <= MAX_LENGTH && form.Match(cell);
}

bool
IsYear(const std::string& cell)
{
    return cell.size() == 4 && (cell.starts_with("19") || cell.starts_with("20")) &&
           cell.find_first_not_of("0123456789") == cell.npos;
}

double
NumberOfTime(const std::string& cell)
{
    const auto number = output::WithDecimalPoint(SplitTime(cell).value_or(TimeText()).number);
    double value = 0;
    FromChars(number.data(), number.data() + number.size(), value);
    return value;
}

bool
IsRttUnit(const std::string& cell)
{
    return !IsPlainDecimal(cell) && cell.find_first_of(" _([", 1) == cell.npos && UnitIn(cell);
}

bool
HasOnlyUnits(const TableRow& row)
{
    return std::ranges::all_of(row.cells,
                               [](const auto& cell) { return IsMissing(cell) || IsRttUnit(cell); });
}

bool
HeadingHas(const std::string& heading, const std::string& word)
{
    const auto name = NameKey(heading);
    const auto at = name.find(word);
    const auto isLetter = [&name](std::size_t i) {
        return i < name.size() && name[i] >= 'a' && name[i] <= 'z';
    };
    return at != name.npos && !isLetter(at - 1) && !isLetter(at + word.size());
}

std::optional<Duration>
UnitIn(const std::string& heading)
{
    if (const auto unit = UnitAmongWords(heading))
    {
        return unit;
    }
    // "rttUs" has a unit, but "EastUS" and "Latency from EastUS" have none.
    const auto name = SnakeCase(heading);
    const bool isNameOfTimes = name != heading && name.find(' ') == name.npos && IsAboutTimes(name);
    return isNameOfTimes ? UnitAmongWords(name) : std::nullopt;
}

bool
NamesOtherQuantity(const std::string& heading)
{
    return HasWordOf(heading,
                     {"distance",
                      "km",
                      "miles",
                      "hops",
                      "bandwidth",
                      "throughput",
                      "loss",
                      "jitter",
                      "deviation",
                      "variance",
                      "std",
                      "stdev",
                      "stddev",
                      "mdev",
                      "price",
                      "cost",
                      "%"}) ||
           std::ranges::any_of(HeadingWords(heading),
                               [](const auto& word) { return RateUnitOf(word).has_value(); });
}

bool
IsOtherQuantity(const std::string& text)
{
    constexpr std::size_t MAX_WORDS = 3; // "Mean packet loss"
    auto words = HeadingWords(text);
    std::erase_if(words, [](const auto& word) { return word == "in" || RttUnitOf(word); });
    return words.size() <= MAX_WORDS && text.find_first_of("0123456789") == text.npos &&
           NamesOtherQuantity(text);
}

bool
IsSummary(const std::string& name)
{
    static const std::vector<std::string> summaries = {"total",
                                                       "totals",
                                                       "subtotal",
                                                       "sum",
                                                       "average",
                                                       "avg",
                                                       "mean",
                                                       "median",
                                                       "min",
                                                       "max",
                                                       "minimum",
                                                       "maximum",
                                                       "overall",
                                                       "all"};
    auto words = HeadingWords(NameKey(name));
    std::erase_if(words, [](const auto& word) {
        return Contains({"grand", "row", "column", "rtt", "latency"}, word) || RttUnitOf(word);
    });
    return words.size() == 1 && Contains(summaries, words[0]);
}

InputError
RttCellError(const std::string& label,
             const TableRow& row,
             std::size_t column,
             const std::string& message)
{
    return InputError(fmt::format("{}:{}", label, row.line),
                      fmt::format("column {}: {}", column + 1, message));
}

Duration
RttCells::Read(const std::string& cell, Duration unit, std::size_t line)
{
    const auto text = SplitTime(cell);
    if (!text)
    {
        throw std::invalid_argument(
            "expected milliseconds, such as 7.1, or a duration, such as 7.1ms, found " +
            Quoted(cell));
    }
    auto number = text->number.substr(text->number.starts_with('+') ? 1 : 0);
    if (const auto mark = number.find_first_of(".,"); mark != number.find_last_of(".,"))
    {
        number.erase(mark, 1); // In "1,234.5", the first mark can only separate thousands.
    }
    const double value = m_decimals.Read(number, line).value_or(NAN);
    m_units = m_units || !text->unit.empty() || unit != 1ms;
    const auto nanoseconds =
        value * static_cast<double>(
                    (text->unit.empty() ? unit : RttUnitOf(text->unit).value_or(unit)).count());
    if (!(nanoseconds >= 0 && nanoseconds <= static_cast<double>(LONGEST_RTT.count())))
    {
        throw std::invalid_argument((text->unit.empty()
                                         ? "expected milliseconds from 0 to 5000, found "
                                         : "expected at most 5s, found ") +
                                    cell);
    }
    return Duration(std::llround(nanoseconds));
}

bool
RttCells::HadUnits() const
{
    return m_units;
}

void
RttCells::CheckDecimals(const std::string& label, char separator) const
{
    m_decimals.CheckDoubts(label, separator);
}

} // namespace etcdlab
