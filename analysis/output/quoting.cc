// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/quoting.h"

#include "analysis/results/numbers/text.h"
#include "model/base/file.h"

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <map>

namespace etcdlab::output
{

namespace
{

bool
IsControlCharacter(char c)
{
    return static_cast<unsigned char>(c) < ' ' || c == '\x7f';
}

/// Gnuplot reads three octal digits, or four if the first is 0 (gnuplot, util.c: parse_esc).
std::string
OctalEscape(char c)
{
    const auto digit = [c](int shift) { return static_cast<char>('0' + ((c >> shift) & 7)); };
    return std::string(digit(6) == '0' ? "\\0" : "\\") + digit(6) + digit(3) + digit(0);
}

} // namespace

std::string
LatexText(const std::string& text)
{
    // LaTeX's default font encoding has other glyphs at the places of <, > and |. A bracket or a star
    // at the start of a row would belong to the line break before it.
    static const std::map<char, std::string> COMMANDS = {{'\\', "\\textbackslash{}"},
                                                         {'~', "\\textasciitilde{}"},
                                                         {'^', "\\textasciicircum{}"},
                                                         {'<', "\\textless{}"},
                                                         {'>', "\\textgreater{}"},
                                                         {'|', "\\textbar{}"},
                                                         {'[', "{[}"},
                                                         {'*', "{*}"}};
    std::string escaped;
    for (const char c : text)
    {
        escaped += std::string_view("#$%&_{}").find(c) != std::string_view::npos ? "\\" : "";
        escaped +=
            COMMANDS.contains(c) ? COMMANDS.at(c) : std::string(1, IsControlCharacter(c) ? ' ' : c);
    }
    return escaped;
}

std::string
GnuplotString(const std::string& text)
{
    // Nothing is special between single quotes, but they cannot hold a line break, and gnuplot
    // misreads some sequences of doubled quotes.
    if (std::ranges::none_of(text, [](char c) { return IsControlCharacter(c) || c == '\''; }))
    {
        return "'" + text + "'";
    }
    std::string literal = "\"";
    for (const char c : boost::replace_all_copy(text, std::string(1, '\0'), " "))
    {
        const bool special = IsControlCharacter(c) || c == '"' || c == '\\' || c == '`' || c == '@';
        literal += special ? OctalEscape(c) : std::string(1, c);
    }
    return literal + "\"";
}

std::string
GnuplotTicLabel(const std::string& text)
{
    return GnuplotString(boost::replace_all_copy(text, "%", "%%"));
}

std::string
GnuplotFile(const std::string& name)
{
    return GnuplotString("./" + name);
}

std::string
GnuplotField(std::string text)
{
    std::ranges::replace_if(text, IsControlCharacter, ' ');
    std::ranges::replace(text, '"', '\'');      // gnuplot does not know CSV's doubled quotes
    text.erase(0, text.find_first_not_of(' ')); // it misreads quotes around spaces
    const auto field = CsvField(SpreadsheetText(text));
    return field.starts_with('#') ? '"' + field + '"' : field; // or the line would be a comment
}

std::string
SbatchValue(const std::string& text)
{
    if (ShellWord(text) == text)
    {
        return text;
    }
    // Unlike a shell, sbatch also reads a backslash between single quotes as an escape.
    std::string value = "'";
    for (const char c : text)
    {
        value += c == '\'' || c == '\\' ? "\\" : "";
        value += IsControlCharacter(c) ? '_' : c;
    }
    return value + "'";
}

std::string
SbatchPatternText(const std::string& text)
{
    return boost::replace_all_copy(boost::replace_all_copy(text, "%", "%%"), "\\", "_");
}

} // namespace etcdlab::output
