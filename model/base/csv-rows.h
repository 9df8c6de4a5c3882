// SPDX-License-Identifier: GPL-2.0-only
// Writes the rows of a CSV file. A run may have a million of them.
#pragma once

#include "model/base/units.h"

#include <charconv>
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>

namespace etcdlab
{

/// Fields are added one by one, from the left.
class CsvRows
{
  public:
    /// @param header the first line, without its end
    explicit CsvRows(std::string header);

    /// In quotes if it needs them.
    CsvRows& Add(std::string_view text);
    /// A whole number.
    template <std::integral Number>
    CsvRows& Add(Number number)
    {
        Separate();
        char digits[20];
        m_text +=
            std::string_view(digits, std::to_chars(digits, digits + sizeof digits, number).ptr);
        return *this;
    }

    /// As a fraction with six decimals.
    CsvRows& Add(Share share);
    /// In milliseconds with six decimals.
    CsvRows& Add(Duration duration);
    /// In seconds with six decimals, as printf rounds them.
    CsvRows& AddSeconds(Duration duration);

    void EndRow();

    /// All lines.
    std::string Take();

  private:
    void Separate()
    {
        if (m_inRow)
        {
            m_text += ',';
        }
        m_inRow = true;
    }

    void AddMillionths(bool negative, std::uint64_t millionths);

    std::string m_text;
    bool m_inRow = false;
};

} // namespace etcdlab
