// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/table-numbers.h"

#include "model/base/errors.h"
#include "model/base/from-chars.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

std::optional<double>
DecimalOfCell(std::string cell)
{
    std::replace(cell.begin(), cell.end(), ',', '.');
    const auto value = NumberFromText<double>(cell);
    return value && std::isfinite(*value) ? value : std::nullopt;
}

} // namespace

bool
MaySeparateThousands(std::string_view number)
{
    constexpr std::string_view DIGITS = "0123456789";
    number.remove_prefix(number.starts_with('-') ? 1 : 0);
    const auto mark = number.find_first_not_of(DIGITS);
    return mark >= 1 && mark <= 3 && number.front() != '0' &&
           (number[mark] == ',' || number[mark] == '.') &&
           std::min(number.find_first_not_of(DIGITS, mark + 1), number.size()) == mark + 4 &&
           number.find_first_of("eE") == number.npos;
}

std::optional<std::int64_t>
WholeNumberOfCell(const std::string& cell)
{
    constexpr double EXACT = 9007199254740992; // 2^53
    const auto value = DecimalOfCell(cell);
    if (!value || std::abs(*value) >= EXACT || *value != std::floor(*value) ||
        MaySeparateThousands(cell))
    {
        return std::nullopt;
    }
    return static_cast<std::int64_t>(*value);
}

std::string
FoundForNumber(const std::string& cell)
{
    return "found \"" + cell + "\"" +
           (MaySeparateThousands(cell) ? ": write it without a thousands separator" : "");
}

std::optional<double>
TableDecimals::Read(const std::string& cell, std::size_t line)
{
    if (const auto at = cell.find_first_of(".,"); at != cell.npos)
    {
        auto& mark = cell[at] == ',' ? m_comma : m_point;
        if (!MaySeparateThousands(cell))
        {
            mark.beginsDecimals = true;
        }
        else if (mark.doubtful.empty())
        {
            mark.doubtful = cell;
            mark.line = line;
        }
    }
    return DecimalOfCell(cell);
}

void
TableDecimals::CheckDoubts(const std::string& label, char separator) const
{
    const auto check = [&label](const Mark& mark, bool isSafe, const char* fix = "") {
        if (!isSafe && !mark.doubtful.empty())
        {
            throw InputError(
                label + ":" + std::to_string(mark.line),
                "\"" + mark.doubtful +
                    "\" is ambiguous, because its separator could mark decimals or thousands: "
                    "expected decimal points in all numbers, and no thousands separators" +
                    fix);
        }
    };
    check(m_comma, m_comma.beginsDecimals && !m_point.beginsDecimals);
    check(m_point, !m_comma.beginsDecimals);
    check(m_point,
          separator != ';' || m_point.beginsDecimals,
          "; if it marks decimals, add a 0 at the end");
}

} // namespace etcdlab
