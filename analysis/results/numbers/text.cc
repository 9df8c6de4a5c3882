// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/numbers/text.h"

#include <algorithm>
#include <cmath>
#include <fmt/core.h>
#include <utf8proc.h>

namespace etcdlab
{

std::string
FixedNumber(double value, int decimals)
{
    if (!std::isfinite(value))
    {
        return "-";
    }
    const auto text = fmt::format("{:.{}f}", value, decimals);
    const bool zero = text.find_first_not_of("-0.") == std::string::npos;
    return zero && text.starts_with('-') ? text.substr(1) : text;
}

std::string
TrimmedNumber(double value, int decimals)
{
    std::string text = FixedNumber(value, decimals);
    if (text.find('.') != std::string::npos)
    {
        text.erase(text.find_last_not_of('0') + 1);
        text.erase(text.find_last_not_of('.') + 1);
    }
    return text;
}

std::string
ShellWord(const std::string& text)
{
    static const std::string PLAIN =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./=,:%+@";
    if (!text.empty() && text.find_first_not_of(PLAIN) == std::string::npos)
    {
        return text;
    }
    std::string word = "'";
    for (const char c : text)
    {
        word += c == '\'' ? "'\\''" : std::string(1, c);
    }
    return word + "'";
}

std::string
SpreadsheetText(const std::string& text)
{
    return text.find_first_of("=+-@\t\r") == 0 ? "'" + text : text; // OWASP, "CSV Injection"
}

std::size_t
ScreenWidth(const std::string& text)
{
    const auto* bytes = reinterpret_cast<const utf8proc_uint8_t*>(text.data());
    std::size_t width = 0;
    for (utf8proc_ssize_t at = 0; at < std::ssize(text);)
    {
        utf8proc_int32_t character = 0;
        const auto length = utf8proc_iterate(bytes + at, std::ssize(text) - at, &character);
        width += length > 1 ? static_cast<std::size_t>(utf8proc_charwidth(character)) : 1;
        at += length > 1 ? length : 1;
    }
    return width;
}

std::string
Padded(std::string text, std::size_t width)
{
    text.append(width - std::min(width, ScreenWidth(text)), ' ');
    return text;
}

std::vector<std::size_t>
ColumnWidths(const std::vector<std::vector<std::string>>& rows)
{
    std::vector<std::size_t> widths;
    for (const auto& row : rows)
    {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i)
        {
            widths[i] = std::max(widths[i], ScreenWidth(row[i]));
        }
    }
    return widths;
}

std::string
AlignedColumns(const std::vector<std::vector<std::string>>& rows, std::size_t left)
{
    const std::vector<std::size_t> widths = ColumnWidths(rows);
    std::string text;
    for (const auto& row : rows)
    {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i)
        {
            line += i == 0 ? "" : "  ";
            line += i < left ? Padded(row[i], widths[i])
                             : Padded("", widths[i] - ScreenWidth(row[i])) + row[i];
        }
        line.erase(line.find_last_not_of(' ') + 1);
        text += line + "\n";
    }
    return text;
}

std::string
MarkdownTable(const std::vector<std::vector<std::string>>& rows)
{
    auto escaped = rows;
    for (auto& row : escaped)
    {
        for (std::string& cell : row)
        {
            for (std::size_t at = cell.find('|'); at != std::string::npos;
                 at = cell.find('|', at + 2))
            {
                cell.insert(at, 1, '\\');
            }
        }
    }
    std::vector<std::size_t> widths = ColumnWidths(escaped);
    std::string text;
    for (std::size_t i = 0; i < escaped.size(); ++i)
    {
        for (std::size_t j = 0; j < widths.size(); ++j)
        {
            text += "| " + Padded(escaped[i].at(j), widths[j]) + " ";
        }
        text += "|\n";
        if (i == 0)
        {
            for (const std::size_t width : widths)
            {
                text += "|";
                text.append(width + 2, '-');
            }
            text += "|\n";
        }
    }
    return text;
}

} // namespace etcdlab
