// SPDX-License-Identifier: GPL-2.0-only
// Reads the numbers of a long table, with decimal points or decimal commas.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace etcdlab
{

/// Whether a number's comma or point may separate thousands: "1,234", but not "0,234" or "1,23".
bool MaySeparateThousands(std::string_view number);

/// A whole number, also as pandas and R write it: "7.0", "1e+05". Nothing for "1,000" and "1.000".
std::optional<std::int64_t> WholeNumberOfCell(const std::string& cell);

/// The end of a message about a cell that is not the expected number: `found "x"`, and what may help.
std::string FoundForNumber(const std::string& cell);

/// Takes each comma or point for the beginning of decimals, and tells afterwards if that was unsafe.
class TableDecimals
{
  public:
    /// Nothing if the cell is no number.
    std::optional<double> Read(const std::string& cell, std::size_t line);

    /// Call it after the last row.
    /// @param separator that of the cells. Semicolons are usual where a point separates thousands
    /// @throws InputError if the other numbers leave open what one like "1,234" means
    void CheckDoubts(const std::string& label, char separator = ',') const;

  private:
    struct Mark
    {
        bool beginsDecimals = false; //!< some number proves it
        std::string doubtful = {};   //!< the first number in which it may separate thousands
        std::size_t line = 0;        //!< of that number
    };

    Mark m_point;
    Mark m_comma;
};

} // namespace etcdlab
