// SPDX-License-Identifier: GPL-2.0-only
// Splits a text into rows and cells. Only table.cc uses it.
#pragma once

#include "model/base/table.h"

#include <algorithm>

namespace etcdlab
{

/// Reads a text whose separator is known.
class TableReader
{
  public:
    static constexpr std::string_view LINE_ENDS = "\r\n";

    /// What a bar at the beginning or end of a line is.
    enum class OuterBars
    {
        FRAME,
        SEPARATORS
    };

    TableReader(std::string_view text, char separator, OuterBars bars = OuterBars::FRAME)
        : m_text(text),
          m_separator(separator),
          m_bars(bars)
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

    /// Whether a cell so far began with a quote that nothing closes.
    bool HasOpenQuote() const
    {
        return m_hasOpenQuote;
    }

  private:
    /// Without blanks and control characters around it. Pages have blanks that do not break lines. In
    /// Markdown, marks of bold text and code go, too.
    static std::string_view WithoutBlanks(std::string_view text, char separator)
    {
        constexpr std::string_view NO_BREAK = "\xc2\xa0";
        const auto isBlank = [separator](char c) {
            return static_cast<unsigned char>(c) <= ' ' ||
                   (separator == '|' && (c == '*' || c == '`'));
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

    TableRow ReadRow()
    {
        TableRow row{m_line};
        row.cells.reserve(m_width);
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
        m_width = row.cells.size();
        return row;
    }

    /// Markdown may have bars at both ends of a line, and has a line of dashes below the first.
    void WithoutFrame(std::vector<std::string>& cells, std::string_view line) const
    {
        if (line.find_first_not_of("|-+=: \t") == line.npos)
        {
            cells.clear();
            return;
        }
        if (m_bars == OuterBars::SEPARATORS)
        {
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
        m_hasOpenQuote = true;
        return std::nullopt;
    }

    std::string_view m_text;
    char m_separator;
    OuterBars m_bars;
    std::size_t m_at = 0;
    std::size_t m_line = 1;
    std::size_t m_width = 0; //!< of the last row
    bool m_hasOpenQuote = false;
};

} // namespace etcdlab
