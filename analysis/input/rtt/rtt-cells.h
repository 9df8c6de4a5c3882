// SPDX-License-Identifier: GPL-2.0-only
// What the cells of a table of round-trip times mean.
#pragma once

#include "model/base/errors.h"
#include "model/base/table-numbers.h"
#include "model/base/table.h"
#include "model/base/units.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// The election timeout is ten round trips, and etcd accepts at most 50 s.
inline constexpr Duration LONGEST_RTT{5'000'000'000};

/// Whether a cell says that there is no time: "", "NA", "n/a", "null", "-".
bool IsMissing(const std::string& cell);

/// Whether a cell has a number, with or without a unit. Addresses and dates are none.
bool IsTime(const std::string& cell);

/// Whether a cell is a number with a mark or a remark, such as "~85" or "85*".
bool ResemblesTime(const std::string& cell);

/// Whether a cell is a number from 1900 to 2099.
bool IsYear(const std::string& cell);

/// A time's number without its unit, for checks of a table's layout. 0 if the cell is no time.
double NumberOfTime(const std::string& cell);

/// Whether a cell is only a unit: "ms" or "(ms)". "Ohio (US)" is a site.
bool IsRttUnit(const std::string& cell);

/// Whether a row has nothing but units: ",ms,ms,ms".
bool HasOnlyUnits(const TableRow& row);

/// Whether a heading contains a word in lower case, with no letter next to it.
bool HeadingHas(const std::string& heading, const std::string& word);

/// The unit in a column's name or a title: "RTT (s)", "avg_us", "rttUs", "Latency in microseconds".
std::optional<Duration> UnitIn(const std::string& heading);

/// Whether a column's numbers are no RTTs: "distance_km", "loss (%)".
bool NamesOtherQuantity(const std::string& heading);

/// Whether a text is only the name of another quantity: "Jitter (ms)", but not "Measured without loss
/// at night".
bool IsOtherQuantity(const std::string& text);

/// Whether a column or row has values of all sites: "Grand Total", "Average".
bool IsSummary(const std::string& name);

/// An error that names a cell's line and column.
InputError RttCellError(const std::string& label,
                        const TableRow& row,
                        std::size_t column,
                        const std::string& message);

/// Reads the times of one table.
class RttCells
{
  public:
    /**
     * Read "7.1", "7,1", "61 ms", "<1" or ping's "7.0/7.1/7.4" (min/avg/max).
     *
     * @param unit that of a number without one
     * @throws std::invalid_argument says what was expected and found
     */
    Duration Read(const std::string& cell, Duration unit, std::size_t line);

    /// Whether a time that was read had a unit, or its column.
    bool HadUnits() const;

    /// Call it after the last time. @throws InputError if one such as "1,234" is ambiguous
    void CheckDecimals(const std::string& label, char separator) const;

  private:
    TableDecimals m_decimals;
    bool m_units = false;
};

} // namespace etcdlab
