// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/text.h"

#include <array>
#include <vector>

namespace etcdlab::output
{
namespace
{

/// Text that stays on one line, with the spaces that precede it.
struct WrappedWord
{
    std::string gap;
    std::string text;
};

/// Whether the word is a unit, alone or as in "ms," and "MB/s".
bool
IsUnitWord(std::string_view word)
{
    constexpr auto UNITS = std::to_array<std::string_view>(
        {"%",  "ns", "us", "µs",  "ms",  "s",   "min", "h",    "ppm",  "B",
         "kB", "MB", "GB", "KiB", "MiB", "GiB", "bit", "kbit", "Mbit", "Gbit"});
    return std::ranges::count(UNITS, word.substr(0, word.find_first_of(".,;:)]?!/"))) > 0;
}

bool
EndsWithDigit(std::string_view text)
{
    return !text.empty() && text.back() >= '0' && text.back() <= '9';
}

/// A number and its unit are one word.
std::vector<WrappedWord>
UnbreakableWords(const std::string& line)
{
    std::vector<WrappedWord> words;
    std::size_t at = 0;
    for (auto begin = line.find_first_not_of(' '); begin != std::string::npos;
         begin = line.find_first_not_of(' ', at))
    {
        const auto end = std::min(line.find(' ', begin), line.size());
        WrappedWord word{line.substr(at, begin - at), line.substr(begin, end - begin)};
        if (!words.empty() && EndsWithDigit(words.back().text) && IsUnitWord(word.text))
        {
            words.back().text += word.gap + word.text;
        }
        else
        {
            words.push_back(std::move(word));
        }
        at = end;
    }
    return words;
}

std::string
WrappedLine(const std::string& line, std::size_t width, std::size_t indent)
{
    std::string wrapped;
    std::size_t column = 0;
    for (const auto& [gap, text] : UnbreakableWords(line))
    {
        if (wrapped.empty())
        {
            indent = std::max(indent, gap.size());
        }
        // A break gains nothing until the line is longer than the indent.
        const bool breaks = column > indent && column + gap.size() + ScreenWidth(text) > width;
        wrapped += (breaks ? "\n" + std::string(indent, ' ') : gap) + text;
        column = (breaks ? indent : column + gap.size()) + ScreenWidth(text);
    }
    return wrapped;
}

} // namespace

std::string
Wrapped(const std::string& text, std::size_t width, std::size_t indent)
{
    return width == 0 ? text : MapLines(text, [&](const std::string& line) {
        return WrappedLine(line, width, indent);
    });
}

} // namespace etcdlab::output
