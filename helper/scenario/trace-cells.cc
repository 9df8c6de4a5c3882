// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/trace-cells.h"

#include "model/base/contains.h"
#include "model/base/regular-expression.h"
#include "model/base/unit-words.h"

#include <chrono>
#include <cmath>

namespace etcdlab
{

std::optional<double>
DateAndTimeIn(const std::string& cell)
{
    using namespace std::chrono;
    if (cell.size() < std::string_view("2024-03-01 12:00").size())
    {
        return std::nullopt;
    }
    static const RegularExpression form(
        R"((\d{4})\D(\d\d)\D(\d\d)\D(\d\d)\D(\d\d)(?:\D(\d\d)(?:[.,](\d{1,9}))?)? ?(?:Z|UTC|([+-])(\d\d):?(\d\d)?)?)");
    const auto parts = form.Match(cell).value_or(RegularExpression::Groups());
    const auto at = [&parts](std::size_t i) {
        return i >= parts.size() || parts[i].empty() ? 0 : std::stoi(parts[i]);
    };
    const auto date = year(at(1)) / at(2) / at(3);
    if (!date.ok())
    {
        return std::nullopt;
    }
    const auto zone = (parts[8] == "-" ? -1 : 1) * (hours(at(9)) + minutes(at(10)));
    const duration<double, std::nano> whole =
        sys_days(date).time_since_epoch() + hours(at(4)) + minutes(at(5)) + seconds(at(6)) - zone;
    return whole.count() + at(7) * std::pow(10, 9 - std::ssize(parts[7]));
}

std::optional<double>
ClockTimeIn(const std::string& cell)
{
    using namespace std::chrono;
    static const RegularExpression form(
        R"((\d\d?):([0-5]\d):([0-5]\d)(?:[.,](\d{1,9}))? ?(am|pm)?)");
    const auto match = cell.find(':') == cell.npos ? std::nullopt : form.Match(AsciiLower(cell));
    if (!match)
    {
        return std::nullopt;
    }
    const auto& parts = *match;
    hours hour(std::stoi(parts[1]));
    if (!parts[5].empty())
    {
        hour = make24(hour, parts[5] == "pm");
    }
    const duration<double, std::nano> whole =
        hour + minutes(std::stoi(parts[2])) + seconds(std::stoi(parts[3]));
    return whole.count() + std::stod("0" + parts[4]) * std::pow(10, 9 - std::ssize(parts[4]));
}

std::optional<double>
UnitOfUnixTime(double number)
{
    for (const double unit : {1e9, 1e6, 1e3, 1.0})
    {
        if (number * unit >= 1e18 && number * unit < 5e18)
        {
            return unit;
        }
    }
    return std::nullopt;
}

bool
IsUnmeasured(const std::string& cell)
{
    return Contains({"nan", "na", "n/a", "null", "none", "-"}, AsciiLower(cell));
}

bool
IsLostProbe(const std::string& cell)
{
    return Contains({"timeout", "lost", "*", "inf", "-1", "-1.0"}, AsciiLower(cell));
}

} // namespace etcdlab
