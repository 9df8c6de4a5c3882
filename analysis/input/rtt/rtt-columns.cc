// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-columns.h"

#include "analysis/input/name-key.h"
#include "analysis/input/rtt/rtt-cells.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <set>

namespace etcdlab
{

namespace
{

/// Words in the heading of a list's RTTs. An earlier word takes precedence.
const std::vector<std::string>&
WordsForRtts()
{
    static const std::vector<std::string> words = {
        "avg", "average", "mean", "median", "p50", "rtt", "latency", "ping", "ms"};
    return words;
}

bool
NamesExtreme(const std::string& heading)
{
    static const std::vector<std::string> words = {
        "min", "minimum", "best", "max", "maximum", "worst", "p90", "p95", "p99"};
    return std::ranges::any_of(words, [&](const auto& word) { return HeadingHas(heading, word); });
}

class RttColumnFinder
{
  public:
    RttColumnFinder(const RttPart& part, const std::string& label)
        : m_part(part),
          m_header(part.header),
          m_label(label),
          m_width(part.header.cells.size())
    {
        for (const auto& row : part.rows)
        {
            m_width = std::max(m_width, row.cells.size());
            for (const auto column : part.names)
            {
                m_sites.insert(NameKey(row.At(column)));
            }
        }
    }

    std::vector<RttColumn> Find() const
    {
        auto roles = m_part.IsList() ? RolesInList() : RolesInMatrix();
        for (const auto& row : m_part.rows)
        {
            for (std::size_t i = 0; i < row.cells.size(); ++i)
            {
                if (roles[i] == RttColumn::UNKNOWN && !IsMissing(row.cells[i]))
                {
                    throw RttCellError(m_label, row, i, UnknownCellText(row, i));
                }
            }
        }
        if (m_part.IsList())
        {
            CheckShortPairs(roles);
        }
        else
        {
            CheckShortRows();
            CheckForTotals(roles);
        }
        return roles;
    }

  private:
    std::string UnknownCellText(const TableRow& row, std::size_t column) const
    {
        const auto& cell = row.cells[column];
        auto text = "it is not clear what " + Quoted(cell) +
                    " means: expected one table of RTTs, with a heading for each column";
        if (column >= m_header.cells.size() && !m_header.cells.empty())
        {
            text = fmt::format(
                "expected a row of {} cells, found {}", m_header.cells.size(), row.cells.size());
        }
        if (column > 0 && IsTime(cell) && IsTime(row.cells[column - 1] + "." + cell))
        {
            text += "; if a number has a decimal comma, write it with a point";
        }
        return text;
    }

    /// The cells of a column that are not missing.
    std::vector<std::string> CellsIn(std::size_t column) const
    {
        std::vector<std::string> cells;
        for (const auto& row : m_part.rows)
        {
            if (!IsMissing(row.At(column)))
            {
                cells.push_back(row.cells[column]);
            }
        }
        return cells;
    }

    bool HasTimesIn(std::size_t column) const
    {
        return std::ranges::any_of(m_part.rows,
                                   [column](const auto& row) { return IsTime(row.At(column)); });
    }

    /// Whether cells such as "15 ± 2" are below a heading for RTTs.
    bool HasMistypedRttsIn(std::size_t column) const
    {
        const auto isInHeading = [&](const auto& word) {
            return HeadingHas(m_header.At(column), word);
        };
        return std::ranges::any_of(WordsForRtts(), isInHeading) &&
               std::ranges::any_of(CellsIn(column), ResemblesTime);
    }

    bool IsSiteColumn(std::size_t column) const
    {
        return std::ranges::count(m_part.names, column) > 0;
    }

    bool IsRowNumber(std::size_t column) const
    {
        return column < m_part.names[0] && Contains({"", "#"}, m_header.At(column));
    }

    RttColumn RoleOfText(std::size_t column) const
    {
        const auto cells = CellsIn(column);
        const auto& heading = m_header.At(column);
        const bool areEqual = std::ranges::adjacent_find(cells, std::not_equal_to()) == cells.end();
        if (!cells.empty() && std::ranges::all_of(cells, IsRttUnit))
        {
            const bool mayBeCountry = areEqual && cells[0] == "us" && !heading.empty() &&
                                      !NameKey(heading).starts_with("unit");
            return mayBeCountry ? RttColumn::UNKNOWN : RttColumn::UNIT;
        }
        // Rows marked "rtt" and "jitter", or "avg" and "max", must not be averaged.
        const auto namesMetric = [](const std::string& cell) {
            return cell.find(' ') == cell.npos &&
                   (IsOtherQuantity(cell) || NamesExtreme(cell) || HeadingHas(cell, "rtt"));
        };
        const bool hasSeveralMetrics = !areEqual && std::ranges::any_of(cells, namesMetric);
        return hasSeveralMetrics ? RttColumn::UNKNOWN : RttColumn::LABEL;
    }

    std::vector<RttColumn> RolesInList() const
    {
        const auto time = TimeColumn();
        std::vector<RttColumn> roles;
        for (std::size_t i = 0; i < std::max(m_width, time + 1); ++i)
        {
            roles.push_back(i == time ? RttColumn::TIME : RoleInList(i));
        }
        return roles;
    }

    RttColumn RoleInList(std::size_t column) const
    {
        if (IsSiteColumn(column))
        {
            return RttColumn::SITE;
        }
        if (HasTimesIn(column))
        {
            // Without a header, TimeColumn accepts only the statistics of ping.
            const auto heading = NameKey(m_header.At(column));
            const bool isForText = Contains(
                {"", "note", "notes", "comment", "comments", "remark", "remarks"}, heading);
            const bool isNamed = m_header.cells.empty() || !isForText;
            return isNamed || IsRowNumber(column) ? RttColumn::OTHER_VALUE : RttColumn::UNKNOWN;
        }
        const bool mayBeEndOfPair = ColumnsOfPairs(m_header).empty() &&
                                    std::ranges::any_of(CellsIn(column), [this](const auto& cell) {
                                        return m_sites.contains(NameKey(cell));
                                    });
        return mayBeEndOfPair ? RttColumn::UNKNOWN : RoleOfText(column);
    }

    /// The columns of a list that may hold its RTTs.
    std::vector<std::size_t> TimeCandidates() const
    {
        std::vector<std::size_t> columns;
        for (std::size_t i = 0; i < (m_header.cells.empty() ? m_width : m_header.cells.size()); ++i)
        {
            if (!IsSiteColumn(i) && (HasTimesIn(i) || HasMistypedRttsIn(i)))
            {
                columns.push_back(i);
            }
        }
        const auto eraseUnlessAll = [&columns](const auto& isUnlikely) {
            if (!std::ranges::all_of(columns, isUnlikely))
            {
                std::erase_if(columns, isUnlikely);
            }
        };
        eraseUnlessAll([this](std::size_t i) { return m_header.At(i).empty(); });
        eraseUnlessAll([this](std::size_t i) { return NamesOtherQuantity(m_header.At(i)); });
        return columns;
    }

    std::size_t TimeColumn() const
    {
        const auto columns = TimeCandidates();
        if (columns.size() <= 1)
        {
            return columns.empty() ? std::ranges::max(m_part.names) + 1 : columns[0];
        }
        for (const auto& word : WordsForRtts())
        {
            const auto isNamed = [&](std::size_t i) {
                return HeadingHas(m_header.At(i), word) && !NamesExtreme(m_header.At(i));
            };
            if (std::ranges::count_if(columns, isNamed) == 1)
            {
                return *std::ranges::find_if(columns, isNamed);
            }
        }
        // ping prints min, avg, max, and maybe mdev.
        const auto other = std::ranges::find_if_not(m_part.rows, [&columns](const auto& row) {
            const auto value = [&](std::size_t i) { return NumberOfTime(row.At(columns[i])); };
            return (columns.size() == 3 || columns.size() == 4) && value(0) <= value(1) &&
                   value(1) <= value(2);
        });
        if (other != m_part.rows.end())
        {
            throw InputError(
                fmt::format("{}:{}", m_label, other->line),
                Mismatch("one RTT for each pair, or a header that names one column avg",
                         std::to_string(columns.size()) + " values"));
        }
        return columns[1];
    }

    /// A row may omit an unknown time, but not a site.
    void CheckShortPairs(const std::vector<RttColumn>& roles) const
    {
        for (const auto& row : m_part.rows)
        {
            const auto last = row.cells.size() - 1;
            if (IsSiteColumn(last) && IsTime(row.cells[last]) && last + 1 < roles.size())
            {
                throw RttCellError(
                    m_label, row, last, "expected a site name, found " + row.cells[last]);
            }
        }
    }

    /// Text or a gap between columns of times may be the start of a second table.
    std::vector<RttColumn> RolesInMatrix() const
    {
        std::vector<RttColumn> roles;
        std::set<std::string> sites; // of the columns so far
        std::set<std::string> beforeGap;
        bool hasTextBetween = false;
        for (std::size_t i = 0; i < m_width; ++i)
        {
            const auto site = NameKey(m_header.At(i));
            auto role = RoleInMatrix(i);
            if (role == RttColumn::LABEL && !sites.empty())
            {
                beforeGap = sites;
                hasTextBetween = hasTextBetween || !CellsIn(i).empty();
            }
            else if (role == RttColumn::TIME && (hasTextBetween || beforeGap.contains(site)))
            {
                role = RttColumn::UNKNOWN;
            }
            else if (role == RttColumn::TIME)
            {
                sites.insert(site);
            }
            roles.push_back(role);
        }
        return roles;
    }

    RttColumn RoleInMatrix(std::size_t column) const
    {
        const auto& heading = m_header.At(column);
        if (IsSiteColumn(column))
        {
            return RttColumn::SITE;
        }
        if (column >= m_header.cells.size())
        {
            return RttColumn::UNKNOWN;
        }
        if (!heading.empty() && m_sites.contains(NameKey(heading)))
        {
            return RttColumn::TIME;
        }
        if (IsRowNumber(column) || IsSummary(heading) || IsOtherQuantity(heading))
        {
            return RttColumn::OTHER_VALUE;
        }
        const auto cells = CellsIn(column);
        const bool isText = cells.size() > 1 && cells.size() == m_part.rows.size() &&
                            !std::ranges::all_of(cells, ResemblesTime);
        return !HasTimesIn(column) && (isText || heading.empty()) ? RoleOfText(column)
                                                                  : RttColumn::TIME;
    }

    /// A row may omit empty cells at its end. If it has a time below its own name, it has probably
    /// omitted others, unless the table is a lower triangle with a diagonal.
    void CheckShortRows() const
    {
        const auto isOwn = [this](const TableRow& row, std::size_t column) {
            return NameKey(m_header.At(column)) == NameKey(row.At(m_part.names[0]));
        };
        const bool isTriangle = std::ranges::all_of(
            m_part.rows, [&](const auto& row) { return isOwn(row, row.cells.size() - 1); });
        const auto width = m_header.FilledWidth();
        for (const auto& row : m_part.rows)
        {
            if (isTriangle || row.cells.size() >= width || std::ranges::none_of(row.cells, IsTime))
            {
                continue;
            }
            const auto& name = row.At(m_part.names[0]);
            bool isAligned = false;
            for (std::size_t i = m_part.names[0] + 1; i < width; ++i)
            {
                isAligned = isAligned || (isOwn(row, i) && NumberOfTime(row.At(i)) == 0);
            }
            if (!isAligned)
            {
                throw InputError(
                    fmt::format("{}:{}", m_label, row.line),
                    fmt::format("expected {} cells in the row {}, found {}: write - for an empty "
                                "cell, or put # before a line that is not part of the table",
                                width,
                                Quoted(name),
                                row.cells.size()));
            }
        }
    }

    /// Totals or averages may have a name in any language, so recognize them by their values.
    void CheckForTotals(const std::vector<RttColumn>& roles) const
    {
        std::vector<std::size_t> columns;
        for (std::size_t i = 0; i < roles.size(); ++i)
        {
            if (roles[i] == RttColumn::TIME)
            {
                columns.push_back(i);
            }
        }
        if (columns.empty())
        {
            return;
        }
        for (const auto column : {columns.front(), columns.back()})
        {
            if (SummarizesOthers(column, columns))
            {
                throw RttCellError(
                    m_label,
                    m_header,
                    column,
                    Quoted(m_header.At(column)) +
                        " has the totals or averages of the other columns: remove it, or "
                        "call it Total");
            }
        }
    }

    bool SummarizesOthers(std::size_t column, const std::vector<std::size_t>& columns) const
    {
        constexpr double ROUNDING = 0.01;  // as a share of the value
        constexpr double MIN_SPREAD = 1.1; // closer RTTs equal their mean by chance
        std::size_t rowsOfEvidence = 0;
        for (const auto& row : m_part.rows)
        {
            std::vector<double> others;
            for (const auto i : columns)
            {
                if (i != column && IsTime(row.At(i)))
                {
                    others.push_back(NumberOfTime(row.At(i)));
                }
            }
            const double value = NumberOfTime(row.At(column));
            const double sum = std::accumulate(others.begin(), others.end(), 0.0);
            const auto isMeanOf = [&](std::size_t count) {
                return std::abs(value * count - sum) <= ROUNDING * sum;
            };
            const auto withZeros = others.size();
            std::erase(others, 0.0);
            if (!isMeanOf(1) && !isMeanOf(withZeros) && !isMeanOf(others.size()))
            {
                return false;
            }
            if (!others.empty() && std::ranges::max(others) > MIN_SPREAD * std::ranges::min(others))
            {
                ++rowsOfEvidence;
            }
        }
        return rowsOfEvidence > 1;
    }

    const RttPart& m_part;
    const TableRow& m_header;
    const std::string& m_label;
    std::size_t m_width;           //!< The number of cells of the header or the widest row.
    std::set<std::string> m_sites; //!< The keys of the names in the rows.
};

} // namespace

std::vector<RttColumn>
RttColumnsOf(const RttPart& part, const std::string& label)
{
    return RttColumnFinder(part, label).Find();
}

} // namespace etcdlab
