// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/rtt-markup.h"

#include <algorithm>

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

} // namespace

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

} // namespace etcdlab
