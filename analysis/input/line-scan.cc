// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/line-scan.h"

#include "analysis/output/text.h"
#include "model/base/from-chars.h"

#include <algorithm>
#include <charconv>

namespace etcdlab::scan
{

Text
After(Text text, Text mark)
{
    const auto at = text.find(mark);
    return at == Text::npos ? Text() : text.substr(at + mark.size());
}

Text
Until(Text text, Text ends)
{
    return text.substr(0, text.find_first_of(ends));
}

Text
Trimmed(Text text, Text blanks)
{
    text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
    return text.substr(0, text.find_last_not_of(blanks) + 1);
}

std::vector<Text>
Split(Text text, Text separators)
{
    std::vector<Text> parts;
    while (!text.empty())
    {
        const auto part = Until(text, separators);
        text.remove_prefix(std::min(part.size() + 1, text.size()));
        if (!Trimmed(part).empty())
        {
            parts.push_back(Trimmed(part));
        }
    }
    return parts;
}

std::optional<double>
TakeNumber(Text& text)
{
    constexpr std::size_t MOST_DIGITS = 15;
    const auto rest = text.substr(std::min(text.find_first_not_of(" \t"), text.size()));
    auto end = std::min(rest.find_first_not_of(DIGITS), rest.size());
    if (end == 0 || end > MOST_DIGITS)
    {
        return std::nullopt;
    }
    if (end + 1 < rest.size() && Has(".,", rest.substr(end, 1)) &&
        Has(DIGITS, rest.substr(end + 1, 1)))
    {
        end = std::min(rest.find_first_not_of(DIGITS, end + 1), rest.size());
    }
    const auto number = output::WithDecimalPoint(std::string(rest.substr(0, end)));
    double value = 0;
    FromChars(number.data(), number.data() + number.size(), value);
    text = rest.substr(end);
    return value;
}

std::optional<double>
NumberIn(Text text)
{
    return TakeNumber(text);
}

Text
ValueOf(Text line, Text key)
{
    for (auto at = line.find(key, 1); at != Text::npos; at = line.find(key, at + 1))
    {
        auto rest = line.substr(at + key.size());
        rest.remove_prefix(rest.starts_with('\\') ? 1 : 0);
        if (line[at - 1] == '"' && rest.starts_with("\":"))
        {
            return Until(Trimmed(rest.substr(2), " \\\""), "\\\",}");
        }
    }
    return {};
}

std::optional<double>
SecondsIn(Text text)
{
    constexpr double LONGEST = 1e6; // No stall of a member that still runs is longer.
    std::optional<double> sum;
    while (const auto number = TakeNumber(text))
    {
        const auto unit = Until(text, "0123456789 ,)");
        text.remove_prefix(unit.size());
        const double seconds = unit == "h"                   ? 3600
                               : unit == "m"                 ? 60
                               : unit == "s" || unit.empty() ? 1
                               : unit == "ms"                ? 1e-3
                               : unit == "ns"                ? 1e-9
                               : unit.ends_with('s')         ? 1e-6 // µs, in any encoding
                                                             : 0;
        sum = sum.value_or(0) + *number * seconds;
        if (text.empty() || !Has(DIGITS, text.substr(0, 1)))
        {
            break;
        }
    }
    return sum > 0 && sum < LONGEST ? sum : std::nullopt;
}

std::uint64_t
IdIn(Text word)
{
    constexpr int HEXADECIMAL = 16;
    std::uint64_t id = 0;
    const auto read = std::from_chars(word.data(), word.data() + word.size(), id, HEXADECIMAL);
    return read.ptr == word.data() + word.size() ? id : 0;
}

std::string
HostOf(Text address)
{
    address = Has(address, "://") ? After(address, "://") : address;
    return std::string(address.starts_with('[') ? Until(address.substr(1), "]")
                                                : Until(address, ":/ \"'"));
}

} // namespace etcdlab::scan
