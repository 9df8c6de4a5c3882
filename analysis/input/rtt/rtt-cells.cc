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
#include <cmath>
#include <map>
#include <stdexcept>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// In a table of RTTs, "min" is the minimum, and "m" a length.
std::optional<Duration>
RttUnitOf(const std::string& word)
{
    const Duration unit(std::llround(TimeUnitOf(word).value_or(0)));
    return unit > 0s && unit <= 1s ? std::optional(unit) : std::nullopt;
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
    return unit.empty() || RttUnitOf(unit) ? std::optional(TimeText{text.substr(0, end), unit})
                                           : std::nullopt;
}

/// Whether a number's last comma or point can only begin decimals. That of "1,234" may not.
bool
HasSureDecimals(const std::string& number)
{
    const auto mark = number.find_last_of(".,");
    const bool thousands = number.size() - mark == 4 && mark <= 3 && number.front() != '0';
    return mark != number.npos && (!thousands || number.find_first_of(".,") != mark);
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
    const auto name = NameKey(heading);
    const bool namesCountry = Contains(HeadingWords(heading), "US") && !heading.ends_with("_US");
    const auto words = HeadingWords(name);
    const bool isAboutTimes = HasWordOf(name,
                                        {"rtt",
                                         "rtts",
                                         "latency",
                                         "latencies",
                                         "ping",
                                         "delay",
                                         "trip",
                                         "time",
                                         "times",
                                         "values",
                                         "unit",
                                         "units",
                                         "avg",
                                         "mean",
                                         "median"});
    for (std::size_t i = words.size(); i-- > 0;)
    {
        const auto& word = words[i];
        const auto has = [&](const char* before, const char* after) {
            return name.find(before + word + after) != name.npos;
        };
        // "us" in "latency from us-east" is none, and neither is "s" in "site(s)".
        const bool isMarked = word.size() > 2 || has("(", ")") || has("[", "]") || has(" ", ")") ||
                              has("in ", " ") || i + 1 == words.size();
        const auto previous = i > 0 ? words[i - 1] : "";
        const bool isAmount = // "every 10 seconds"
            IsPlainDecimal(previous) && name.find(previous + " " + word) != name.npos;
        const auto unit = RttUnitOf(word);
        if (!unit || word == "second" || isAmount || (word == "us" && namesCountry))
        {
            continue;
        }
        // "Alle Zeiten in µs", but not "Deploy in seconds" or "Contact us".
        const bool endsText =
            i + 1 == words.size() && *unit < 1s && (word.size() > 2 || previous == "in");
        const bool standsApart =
            words.size() == 1 || name.ends_with("_" + word) || has(" (", ")") || has(" [", "]");
        if (isAboutTimes ? isMarked : endsText || standsApart)
        {
            return unit;
        }
    }
    return std::nullopt;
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

RttCells::RttCells(const std::vector<TableRow>& rows)
{
    for (const auto& row : rows)
    {
        for (const auto& cell : row.cells)
        {
            const auto text = SplitTime(cell);
            if (text && HasSureDecimals(text->number))
            {
                const bool comma = text->number[text->number.find_last_of(".,")] == ',';
                (comma ? m_commas : m_points) = true;
            }
        }
    }
}

Duration
RttCells::Read(const std::string& cell, Duration unit)
{
    const auto text = SplitTime(cell);
    if (!text)
    {
        throw std::invalid_argument(
            "expected milliseconds, such as 7.1, or a duration, such as 7.1ms, found " +
            Quoted(cell));
    }
    auto number = text->number;
    const auto mark = number.find_last_of(".,");
    const bool comma = mark != number.npos && number[mark] == ',';
    const bool sure = mark == number.npos || HasSureDecimals(number);
    const bool thousands = !sure && (comma ? m_points && !m_commas : m_commas && !m_points);
    std::erase(number, thousands || !comma ? ',' : '.');
    if (thousands)
    {
        std::erase(number, '.');
    }
    number = output::WithDecimalPoint(number);
    double value = 0;
    FromChars(
        number.data() + (number.front() == '+' ? 1 : 0), number.data() + number.size(), value);
    if (m_doubts.empty() && !sure && (thousands || (comma && !m_commas)))
    {
        m_doubts.push_back(fmt::format(
            "{} is read as {}; write it with a decimal point and without a thousands separator",
            cell,
            TrimmedNumber(value, 3)));
    }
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

const std::vector<std::string>&
RttCells::Doubts() const
{
    return m_doubts;
}

} // namespace etcdlab
