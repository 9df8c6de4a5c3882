// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-samples.h"

#include "analysis/input/name-key.h"
#include "analysis/input/rtt/rtt-cells.h"
#include "analysis/input/rtt/rtt-columns.h"
#include "analysis/input/rtt/rtt-parts.h"
#include "analysis/input/rtt/rtt-ping.h"
#include "analysis/input/rtt/rtt-shapes.h"
#include "analysis/input/rtt/rtt-text.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/nearest.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <set>
#include <stdexcept>

namespace etcdlab
{

namespace
{

void
RemoveHtml(std::string& cell)
{
    for (const std::string tag :
         {"a", "b", "code", "div", "em", "font", "i", "p", "span", "strong", "td", "th", "u"})
    {
        for (;;)
        {
            const auto begin = std::min(cell.find('<' + tag + '>'), cell.find('<' + tag + ' '));
            const auto end = cell.find('>', begin);
            const auto closing = cell.find("</" + tag + ">", end);
            if (closing == cell.npos)
            {
                break;
            }
            cell.erase(closing, tag.size() + 3).erase(begin, end + 1 - begin);
        }
    }
    for (const std::string_view code : {"<br>", "<br/>", "<br />", "&nbsp;", "&amp;"})
    {
        for (auto at = cell.find(code); at != cell.npos; at = cell.find(code, at + 1))
        {
            cell[at] = code == "&amp;" ? '&' : ' ';
            cell.erase(at + 1, code.size() - 1);
        }
    }
    cell.erase(cell.find_last_not_of(' ') + 1);
    cell.erase(0, cell.find_first_not_of(' '));
}

/// Without a terminal's control sequences (ECMA-48, 5.4). They have semicolons, so they must go
/// before the text is split into cells.
std::string
WithoutColours(std::string_view text)
{
    std::string plain;
    for (auto at = text.find("\x1b["); at != text.npos; at = text.find("\x1b["))
    {
        plain += text.substr(0, at);
        const auto last = text.find_first_not_of("0123456789:;?", at + 2);
        text.remove_prefix(last == text.npos ? text.size() : last + (text[last] >= '@' ? 1 : 0));
    }
    plain += text;
    return plain;
}

/// A cell on one line, without bold marks of Markdown, and without HTML's styles, links and breaks.
/// A tag that is not closed is text.
std::string
WithoutMarkup(std::string cell)
{
    constexpr std::size_t LONGEST = 2000; // a name with a link; longer cells are a page's text
    std::replace_if(
        cell.begin(), cell.end(), [](unsigned char c) { return c < ' '; }, ' ');
    if (cell.size() <= LONGEST && cell.find_first_of("<&") != cell.npos)
    {
        RemoveHtml(cell);
    }
    if (cell.size() > 4 && cell.starts_with("**") && cell.ends_with("**"))
    {
        return cell.substr(2, cell.size() - 4);
    }
    return cell;
}

/// A host of a site.
struct Host
{
    std::size_t site = 0;
    std::size_t number = 0;
    bool operator==(const Host&) const = default;
};

class RttSampleReader
{
  public:
    RttSampleReader(const std::vector<TableRow>& rows, std::string label)
        : m_label(std::move(label)),
          m_layout(RttLayoutOf(rows, m_label)),
          m_text(m_layout, m_label)
    {
        const auto& parts = m_layout.parts;
        if (parts.empty() ||
            (parts.size() == 1 && parts[0].header.cells.empty() && !parts[0].IsList()))
        {
            throw InputError(
                m_label,
                Mismatch(
                    "a header with the site names, such as \",fra,ams,lhr\"",
                    rows.empty()
                        ? "an empty file"
                        : "none (separate cells with commas, semicolons, tabs or vertical bars)"));
        }
        for (const auto& part : parts)
        {
            std::ranges::transform(
                part.header.cells, std::inserter(m_headings, m_headings.end()), NameKey);
        }
    }

    RttSamples Read(char separator)
    {
        const RttPart* previous = nullptr;
        for (const auto& part : m_layout.parts)
        {
            // Lists that were joined repeat their header.
            if (previous == nullptr || !part.IsList() ||
                part.header.cells != previous->header.cells)
            {
                ++m_table;
            }
            previous = &part;
            m_roles = RttColumnsOf(part, m_label);
            NoteUnusedQuantities(part);
            part.IsList() ? ReadPairs(part) : ReadTimes(part);
        }
        CheckTextHasNoRtts(m_layout.text, m_samples.sites, m_label);
        m_cells.CheckDecimals(m_label, separator);
        m_samples.hadUnits = m_cells.HadUnits();
        auto& doubts = m_samples.doubts;
        doubts.insert(doubts.begin(), m_text.Doubts().begin(), m_text.Doubts().end());
        return std::move(m_samples);
    }

  private:
    /// Where the first time from one site to another is.
    struct Origin
    {
        std::size_t table;
        std::size_t line;
    };

    [[noreturn]] void Fail(const TableRow& row,
                           std::size_t column,
                           const std::string& message) const
    {
        throw RttCellError(m_label, row, column, message);
    }

    /// The first column with a role; a column beyond all rows if there is none.
    std::size_t ColumnOf(RttColumn role) const
    {
        return static_cast<std::size_t>(std::ranges::find(m_roles, role) - m_roles.begin());
    }

    void NoteUnusedQuantities(const RttPart& part)
    {
        for (std::size_t i = 0; i < part.header.cells.size(); ++i)
        {
            const auto& heading = part.header.cells[i];
            if (m_roles[i] != RttColumn::TIME && NamesOtherQuantity(heading))
            {
                m_samples.doubts.push_back("the column " + Quoted(heading) + " is not used");
            }
        }
    }

    void ReadTitles(const RttPart& part, const TableRow& row)
    {
        const auto column = ColumnOf(part.IsList() ? RttColumn::TIME : RttColumn::SITE);
        if (m_text.ReadAbove(part, row, column))
        {
            ++m_table;
        }
        m_unit = UnitIn(row.At(ColumnOf(RttColumn::UNIT))).value_or(m_text.Unit());
    }

    Duration ReadCell(const TableRow& row, std::size_t column)
    {
        try
        {
            return (m_text.IsOneWay() ? 2 : 1) * m_cells.Read(row.cells[column], m_unit, row.line);
        }
        catch (const std::invalid_argument& error)
        {
            Fail(row, column, error.what());
        }
    }

    /// Times of one table are samples of an RTT. Those of another table may be anything.
    void AddTime(const TableRow& row, std::size_t column, std::size_t from, std::size_t to)
    {
        const auto rtt = ReadCell(row, column);
        auto& times = m_samples.times[{from, to}];
        const auto first =
            m_origins.try_emplace({from, to}, Origin{m_table, row.line}).first->second;
        if (first.table != m_table && rtt != times.front())
        {
            Fail(row,
                 column,
                 fmt::format("another table has a different time from {} to {}, in line {}: keep "
                             "only the table of RTTs",
                             m_samples.sites[from],
                             m_samples.sites[to],
                             first.line));
        }
        times.push_back(rtt);
    }

    /// The index of a site, which is new if there is none of that name.
    std::size_t Site(const TableRow& row, std::size_t column)
    {
        const auto& name = row.At(column);
        if (name.empty())
        {
            Fail(row, column, "expected a site name, found an empty cell");
        }
        const auto [site, isNew] = m_sites.emplace(NameKey(name), m_samples.sites.size());
        if (isNew)
        {
            constexpr std::size_t MOST_SITES = 1000; // a million round trips
            if (m_sites.size() > MOST_SITES)
            {
                Fail(row,
                     column,
                     fmt::format("expected at most {} sites, found more: remove those that cannot "
                                 "host a member",
                                 MOST_SITES));
            }
            m_samples.sites.push_back(name);
        }
        return site->second;
    }

    void ReadPairs(const RttPart& part)
    {
        const auto column = ColumnOf(RttColumn::TIME);
        for (const auto& row : part.rows)
        {
            ReadTitles(part, row);
            const auto from = Site(row, part.names[0]);
            const auto to = Site(row, part.names[1]);
            if (!IsMissing(row.At(column)))
            {
                AddTime(row, column, from, to);
            }
        }
    }

    void ReadTimes(const RttPart& part)
    {
        const auto columns = ReadColumns(part);
        CheckNames(part, columns);
        std::map<std::size_t, std::size_t> lines; // by site: how many it has had so far
        for (const auto& row : part.rows)
        {
            ReadTitles(part, row);
            const auto site = Site(row, part.names[0]);
            ReadLine(row, {site, lines[site]++}, columns);
        }
    }

    void ReadLine(const TableRow& row, const Host& from, const std::map<std::size_t, Host>& columns)
    {
        const bool isOnlyHost =
            1 == std::count_if(columns.begin(), columns.end(), [&](const auto& each) {
                return each.second.site == from.site;
            });
        for (const auto& [column, to] : columns)
        {
            // A host's RTT to itself is not that to the other hosts of its site.
            if (!IsMissing(row.At(column)) && (from != to || isOnlyHost))
            {
                AddTime(row, column, from.site, to.site);
            }
        }
    }

    /// A site may have a line and no column. But a name that is nearly that of a column without a line
    /// is a typing mistake, and so is a number that names no column.
    void CheckNames(const RttPart& part, const std::map<std::size_t, Host>& columns)
    {
        std::vector<std::string> alone; // columns without a line
        for (const auto& [column, host] : columns)
        {
            const auto key = NameKey(part.header.cells[column]);
            if (std::none_of(part.rows.begin(), part.rows.end(), [&](const auto& row) {
                    return NameKey(row.At(part.names[0])) == key;
                }))
            {
                alone.push_back(part.header.cells[column]);
            }
        }
        if (alone.size() == 1 && columns.size() == 1 && part.rows.size() > 1)
        {
            Fail(part.rows[0],
                 columns.begin()->first,
                 "expected RTTs between sites, found one value per site");
        }
        for (const auto& row : part.rows)
        {
            const auto& name = row.At(part.names[0]);
            const auto known = m_sites.find(NameKey(name));
            if (known != m_sites.end() || name.empty())
            {
                continue;
            }
            if (IsTime(name))
            {
                Fail(row, part.names[0], "expected a site name, found " + name);
            }
            if (part.rows.size() < part.header.cells.size() && Nearest(name, alone))
            {
                Fail(row, part.names[0], UnknownName(name, m_samples.sites));
            }
            if (alone.size() == 1 && part.rows.size() == columns.size() && columns.size() > 2)
            {
                m_samples.doubts.push_back(
                    fmt::format("the row {} and the column {} are treated as two different sites",
                                Quoted(name),
                                Quoted(alone[0])));
            }
        }
        if (!columns.empty())
        {
            CheckRowWithoutColumn(part,
                                  Contains(alone, part.header.cells[columns.begin()->first]),
                                  Contains(alone, part.header.cells[columns.rbegin()->first]));
        }
    }

    /// The only row without a column is probably a statistic, in any language. The exception is a
    /// triangle without a diagonal: it also lacks the row of the column at its other end.
    void CheckRowWithoutColumn(const RttPart& part, bool lacksFirstRow, bool lacksLastRow) const
    {
        const auto lacksColumn = [&](const TableRow& row) {
            return !m_headings.contains(NameKey(row.At(part.names[0])));
        };
        if (std::ranges::count_if(part.rows, lacksColumn) != 1)
        {
            return;
        }
        const auto& row = *std::ranges::find_if(part.rows, lacksColumn);
        const bool isTriangle = (lacksFirstRow && &row == &part.rows.back()) ||
                                (lacksLastRow && &row == &part.rows.front());
        const auto& name = row.At(part.names[0]);
        if (!isTriangle && !name.empty() && std::ranges::any_of(row.cells, IsTime))
        {
            Fail(row,
                 part.names[0],
                 Quoted(name) + " is the only row without a column: if it is a site, add its name "
                                "to the header; otherwise put # before it");
        }
    }

    /// The hosts that the header names, by column.
    std::map<std::size_t, Host> ReadColumns(const RttPart& part)
    {
        std::map<std::size_t, Host> columns;
        std::map<std::size_t, std::size_t> hosts;
        for (std::size_t i = 0; i < part.header.cells.size(); ++i)
        {
            if (m_roles[i] == RttColumn::TIME)
            {
                const auto site = Site(part.header, i);
                columns[i] = {site, hosts[site]++};
            }
        }
        return columns;
    }

    std::string m_label;
    RttCells m_cells;
    RttLayout m_layout;
    RttText m_text;
    std::set<std::string> m_headings; //!< The keys of the cells of all headers.
    std::vector<RttColumn> m_roles;   //!< Of the current part's columns.
    Duration m_unit{};                //!< Of the current row's numbers.
    std::size_t m_table = 0; //!< Counts the tables. A title within a part begins another one.
    std::map<std::pair<std::size_t, std::size_t>, Origin> m_origins;
    RttSamples m_samples;
    std::map<std::string, std::size_t> m_sites; //!< by key
};

} // namespace

RttSamples
ReadRttSamples(std::string_view text, const std::string& label)
{
    const auto plain = WithoutColours(AsUtf8(std::string(text)));
    if (!FirstNotUtf8(plain) && IsPingOutput(plain))
    {
        return ReadPingSamples(plain, label);
    }
    auto rows = RowsOfJson(plain, label);
    const bool isJson = !rows.empty();
    rows = !isJson ? ReadTable(plain, label) : std::move(rows);
    if (auto aligned = isJson ? std::vector<TableRow>() : RowsBetweenSpaces(plain, label);
        !aligned.empty())
    {
        rows = std::move(aligned);
    }
    for (auto& row : rows)
    {
        for (auto& cell : row.cells)
        {
            cell = WithoutMarkup(std::move(cell));
        }
    }
    SplitLinkColumn(rows);
    return RttSampleReader(rows, label).Read(isJson ? ',' : SeparatorOfTable(plain, label));
}

} // namespace etcdlab
