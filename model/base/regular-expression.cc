// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/regular-expression.h"

#include <regex>

namespace etcdlab
{

struct RegularExpression::Compiled : std::regex
{
    using std::regex::regex;
};

RegularExpression::RegularExpression(const char* pattern, Case letters)
    : m_compiled(std::make_shared<Compiled>(
          pattern, letters == Case::IGNORED ? std::regex::icase : std::regex::ECMAScript))
{
}

std::optional<RegularExpression::Groups>
RegularExpression::Match(const std::string& text) const
{
    std::smatch found;
    return std::regex_match(text, found, *m_compiled)
               ? std::optional(Groups(found.begin(), found.end()))
               : std::nullopt;
}

std::optional<RegularExpression::Groups>
RegularExpression::Search(const std::string& text) const
{
    std::smatch found;
    return std::regex_search(text, found, *m_compiled)
               ? std::optional(Groups(found.begin(), found.end()))
               : std::nullopt;
}

std::string
RegularExpression::ReplaceAll(const std::string& text, const char* replacement) const
{
    return std::regex_replace(text, *m_compiled, replacement);
}

} // namespace etcdlab
