// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/table.h"

#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/nearest.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <map>

namespace etcdlab
{

namespace
{

constexpr std::string_view BYTE_ORDER_MARK = "\xef\xbb\xbf";
constexpr std::string_view LINE_ENDS = "\r\n";

/// Without blanks and control characters around it. Pages have blanks that do not break lines. In
/// Markdown, marks of bold text and code go, too.
std::string_view
WithoutBlanks(std::string_view text, char separator)
{
    constexpr std::string_view NO_BREAK = "\xc2\xa0";
    const auto isBlank = [separator](char c) {
        return static_cast<unsigned char>(c) <= ' ' || (separator == '|' && (c == '*' || c == '`'));
    };
    while (!text.empty())
    {
        if (isBlank(text.front()))
        {
            text.remove_prefix(1);
        }
        else if (isBlank(text.back()))
        {
            text.remove_suffix(1);
        }
        else if (text.starts_with(NO_BREAK))
        {
            text.remove_prefix(NO_BREAK.size());
        }
        else if (text.ends_with(NO_BREAK))
        {
            text.remove_suffix(NO_BREAK.size());
        }
        else
        {
            break;
        }
    }
    return text;
}

/// Reads a text whose separator is known.
class TableReader
{
  public:
    TableReader(std::string_view text, char separator)
        : m_text(text),
          m_separator(separator)
    {
    }

    std::vector<TableRow> Read()
    {
        std::vector<TableRow> rows;
        Read([&rows](TableRow&& row) { rows.push_back(std::move(row)); });
        return rows;
    }

    void Read(const std::function<void(TableRow&&)>& take)
    {
        while (m_at < m_text.size())
        {
            auto row = ReadRow();
            const auto& cells = row.cells;
            if (std::any_of(cells.begin(), cells.end(), [](const auto& c) { return !c.empty(); }))
            {
                take(std::move(row));
            }
        }
    }

  private:
    TableRow ReadRow()
    {
        TableRow row{m_line};
        const auto begin = m_at;
        row.cells.push_back(ReadCell());
        while (m_at < m_text.size() && m_text[m_at] == m_separator)
        {
            ++m_at;
            row.cells.push_back(ReadCell());
        }
        if (m_separator == '|')
        {
            WithoutFrame(row.cells, m_text.substr(begin, m_at - begin));
        }
        m_at += m_text.substr(m_at).starts_with(LINE_ENDS) ? 2 : 1;
        ++m_line;
        return row;
    }

    /// Markdown may have bars at both ends of a line, and has a line of dashes below the first.
    static void WithoutFrame(std::vector<std::string>& cells, std::string_view line)
    {
        if (line.find_first_not_of("|-+=: \t") == line.npos)
        {
            cells.clear();
            return;
        }
        if (line[line.find_first_not_of(" \t")] == '|')
        {
            cells.erase(cells.begin());
        }
        if (cells.size() > 1 && cells.back().empty())
        {
            cells.pop_back();
        }
    }

    std::string ReadCell()
    {
        const auto begin = m_text.find_first_not_of(' ', m_at);
        if (begin != m_text.npos && m_text[begin] == '"')
        {
            if (auto quoted = ReadQuoted(begin + 1))
            {
                return *quoted;
            }
        }
        const auto from = m_at;
        const char ends[] = {m_separator, '\r', '\n'};
        do
        {
            m_at = std::min(m_text.find_first_of({ends, 3}, m_at + (m_at > from ? 1 : 0)),
                            m_text.size());
        } while (m_separator == '|' && m_at > from && m_at < m_text.size() && m_text[m_at] == '|' &&
                 m_text[m_at - 1] == '\\');
        std::string cell(WithoutBlanks(m_text.substr(from, m_at - from), m_separator));
        for (std::size_t i = 0; m_separator == '|' && (i = cell.find("\\|", i)) != cell.npos; ++i)
        {
            cell.erase(i, 1);
        }
        return cell;
    }

    /// Nothing if the text only begins with a quotation, or never ends it.
    std::optional<std::string> ReadQuoted(std::size_t at)
    {
        std::string cell;
        for (; at < m_text.size(); ++at)
        {
            if (m_text[at] != '"')
            {
                cell += m_text[at];
            }
            else if (m_text.substr(at + 1).starts_with('"'))
            {
                cell += m_text[++at];
            }
            else
            {
                const auto end = std::min(m_text.find_first_not_of(' ', at + 1), m_text.size());
                if (end < m_text.size() && m_text[end] != m_separator &&
                    LINE_ENDS.find(m_text[end]) == LINE_ENDS.npos)
                {
                    return std::nullopt;
                }
                m_at = end;
                m_line += static_cast<std::size_t>(std::count(cell.begin(), cell.end(), '\n'));
                return cell;
            }
        }
        return std::nullopt;
    }

    std::string_view m_text;
    char m_separator;
    std::size_t m_at = 0;
    std::size_t m_line = 1;
};

/// The largest group of equally wide rows.
struct RowGroup
{
    std::size_t separators = 0;
    std::size_t rows = 0;
};

RowGroup
LargestGroup(const std::vector<TableRow>& rows)
{
    std::map<std::size_t, std::size_t> rowsOf; // by width
    RowGroup largest;
    for (const auto& row : rows)
    {
        const auto width = row.cells.size();
        const RowGroup group{(width - 1) * ++rowsOf[width], rowsOf[width]};
        largest = group.separators > largest.separators ? group : largest;
    }
    return largest;
}

char
SeparatorOf(std::string_view text)
{
    constexpr std::size_t ENOUGH = 100'000; // a page's text, and the table in it
    text = text.substr(0, ENOUGH);
    char best = ',';
    RowGroup largest;
    for (const char separator : {'\t', '|', ';', ','})
    {
        const auto group = LargestGroup(TableReader(text, separator).Read());
        // Names and decimals have commas, too: they separate only if they make more rows.
        const bool isInCells = separator == ',' && group.rows <= largest.rows;
        if (group.separators > largest.separators && !isInCells)
        {
            largest = group;
            best = separator;
        }
    }
    return best;
}

std::string
InLowerCase(std::string_view text)
{
    std::string lower(text);
    for (char& c : lower)
    {
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return lower;
}

/// Without a byte order mark. @throws InputError if it is no text
std::string_view
TextOfTable(std::string_view text, const std::string& label)
{
    if (text.starts_with("PK\3\4")) // a zip archive, as .xlsx and .ods are
    {
        throw InputError(label + ": expected text, found a spreadsheet: save the table as CSV");
    }
    if (const auto at = FirstNotUtf8(text))
    {
        const auto line =
            1 + std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(*at), '\n');
        throw InputError(label + ":" + std::to_string(line) + ": " + NotUtf8(text[*at]) +
                         ": save the table as UTF-8");
    }
    text.remove_prefix(text.starts_with(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.size() : 0);
    return text;
}

} // namespace

const std::string&
TableRow::At(std::size_t column) const
{
    static const std::string none;
    return column < cells.size() ? cells[column] : none;
}

std::vector<TableRow>
ReadTable(std::string_view text, const std::string& label)
{
    text = TextOfTable(text, label);
    return TableReader(text, SeparatorOf(text)).Read();
}

void
ReadTable(std::string_view text,
          const std::string& label,
          const std::function<void(TableRow&&)>& take)
{
    text = TextOfTable(text, label);
    TableReader(text, SeparatorOf(text.substr(0, text.find_first_of(LINE_ENDS)))).Read(take);
}

TableColumns::TableColumns(const std::vector<TableRow>& rows,
                           const std::vector<std::string>& needed,
                           const std::string& label)
{
    const auto isNeeded = [&needed](const auto& name) {
        return Contains(needed, InLowerCase(name));
    };
    const auto header = std::find_if(rows.begin(), rows.end(), [&](const auto& row) {
        return std::any_of(row.cells.begin(), row.cells.end(), isNeeded);
    });
    const auto& found = header == rows.end() ? TableRow{1} : *header;
    std::transform(
        found.cells.begin(), found.cells.end(), std::back_inserter(m_names), InLowerCase);
    m_firstRow = static_cast<std::size_t>(header - rows.begin()) + 1;
    for (const auto& name : needed)
    {
        if (!Find(name))
        {
            const auto nearest = Nearest(name, m_names);
            throw InputError(label + ":" + std::to_string(found.line) + ": expected a column \"" +
                             name + "\"" +
                             (nearest ? ", found \"" + *nearest + "\"" : ", found none"));
        }
    }
}

std::size_t
TableColumns::FirstRow() const
{
    return m_firstRow;
}

std::optional<std::size_t>
TableColumns::Find(std::string_view name) const
{
    const auto found = std::find(m_names.begin(), m_names.end(), InLowerCase(name));
    return found == m_names.end()
               ? std::nullopt
               : std::optional(static_cast<std::size_t>(found - m_names.begin()));
}

} // namespace etcdlab
