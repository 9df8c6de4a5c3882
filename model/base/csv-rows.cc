// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/csv-rows.h"

#include "model/base/file.h"

#include <algorithm>
#include <cmath>
#include <fmt/core.h>
#include <utility>

namespace etcdlab
{

namespace
{

/// In nanoseconds, without the sign.
std::uint64_t
Magnitude(Duration duration)
{
    const auto count = static_cast<std::uint64_t>(duration.count());
    return duration < Duration{0} ? 0 - count : count;
}

} // namespace

CsvRows::CsvRows(std::string header)
    : m_text(std::move(header) + "\n")
{
}

CsvRows&
CsvRows::Add(std::string_view text)
{
    Separate();
    // find_first_of would call memchr for each character.
    const auto isSpecial = [](char c) {
        return c <= ',' && (c == ',' || c == '"' || c == '\r' || c == '\n');
    };
    if (std::none_of(text.begin(), text.end(), isSpecial))
    {
        m_text += text;
    }
    else
    {
        m_text += CsvField(text);
    }
    return *this;
}

CsvRows&
CsvRows::Add(Duration duration)
{
    Separate();
    AddMillionths(duration < Duration{0}, Magnitude(duration));
    return *this;
}

CsvRows&
CsvRows::Add(Share share)
{
    return Add(Duration(std::llround(share.value * 1e6)));
}

CsvRows&
CsvRows::AddSeconds(Duration duration)
{
    Separate();
    const auto nanoseconds = Magnitude(duration);
    const auto rest = nanoseconds % 1000;
    if (rest == 500)
    {
        // printf rounds the binary number next to it, which may be a little more or less.
        m_text += fmt::format("{:.6f}", ToSeconds(duration));
        return *this;
    }
    AddMillionths(duration < Duration{0}, nanoseconds / 1000 + (rest > 500 ? 1 : 0));
    return *this;
}

void
CsvRows::AddMillionths(bool negative, std::uint64_t millionths)
{
    char digits[32];
    digits[0] = '-';
    char* end = std::to_chars(digits + 1, digits + sizeof digits, millionths / 1'000'000).ptr;
    // A seventh digit keeps the fraction's leading zeros, and then makes room for the point.
    char* const point = end;
    end = std::to_chars(end,
                        digits + sizeof digits,
                        static_cast<std::uint32_t>(1'000'000 + millionths % 1'000'000))
              .ptr;
    *point = '.';
    m_text += std::string_view(digits + (negative ? 0 : 1), end);
}

void
CsvRows::EndRow()
{
    m_text += '\n';
    m_inRow = false;
}

std::string
CsvRows::Take()
{
    return std::move(m_text);
}

} // namespace etcdlab
