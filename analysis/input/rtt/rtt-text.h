// SPDX-License-Identifier: GPL-2.0-only
// Reads what titles, headings and notes say about the values in tables of round-trip times.
#pragma once

#include "analysis/input/rtt/rtt-parts.h"
#include "model/base/units.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace etcdlab
{

/// A title or a heading applies to the rows below it, until another one replaces it. A note below the
/// last row applies to all rows. Call ReadAbove for each row, from the top. It and the constructor
/// throw InputError with the line of a text that contradicts another, or names another quantity.
class RttText
{
  public:
    /// @param layout it must outlive this object
    RttText(const RttLayout& layout, std::string label);

    /// @param column that of the times in a list, or of the corner in a matrix
    /// @return whether a title separates the row from the previous one
    bool ReadAbove(const RttPart& part, const TableRow& row, std::size_t column);

    /// The unit of a number that has none.
    Duration Unit() const;

    bool IsOneWay() const;

    /// How text was understood that may mean something else, a line each.
    const std::vector<std::string>& Doubts() const;

  private:
    struct NamedUnit
    {
        Duration unit;
        std::size_t line;
    };

    [[noreturn]] void Fail(std::size_t line, const std::string& message) const;
    void CheckAgreement(const NamedUnit& first, const NamedUnit& second) const;
    std::optional<NamedUnit> UnitInLines(std::span<const TableRow> lines, std::size_t column) const;
    void CheckQuantity(std::span<const TableRow> titles,
                       const TableRow& header,
                       std::size_t column) const;
    void ReadUnit(std::span<const TableRow> titles, const RttPart& part, std::size_t column);
    void CheckWords(std::size_t line, const std::string& text) const;
    void ReadWords(const std::string& text);

    std::string m_label;
    std::span<const TableRow> m_unread; //!< The text above the last row that has not been read.
    std::span<const TableRow> m_notes;  //!< The text below the last row.
    std::optional<NamedUnit> m_noteUnit;
    std::optional<NamedUnit> m_unit;
    bool m_isOneWay = false;
    bool m_isFirstRow = true;
    std::vector<std::string> m_doubts;
};

/// Check that no line of text is a mistyped row, such as "fra ams 7" in a CSV file.
/// @throws InputError with the line
void CheckTextHasNoRtts(const std::vector<TableRow>& text,
                        const std::vector<std::string>& sites,
                        const std::string& label);

} // namespace etcdlab
