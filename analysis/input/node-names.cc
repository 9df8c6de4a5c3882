// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/node-names.h"

#include "helper/scenario/composed-names.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace etcdlab
{

std::string
NodeName(std::string text)
{
    const bool isText = !FirstNotUtf8(text);
    text = Composed(text);
    for (auto& c : text)
    {
        const auto byte = static_cast<unsigned char>(c);
        c = std::isalnum(byte) != 0 || c == '.' || (byte >= 0x80 && isText) ? c : '-';
    }
    const auto isEnd = [](char c) { return c != '-' && c != '.'; };
    text.erase(text.begin(), std::find_if(text.begin(), text.end(), isEnd));
    text.erase(std::find_if(text.rbegin(), text.rend(), isEnd).base(), text.end());
    // "api" is the scenario's API server, the others mean something in faults.
    const std::set<std::string> taken = {"", "api", "all", "leader", "localhost", "proxy"};
    return taken.contains(text) ? "member" + (text.empty() ? "" : "-" + text) : text;
}

std::string
NodeNameInSite(const std::string& site, std::size_t number, const std::string& infix)
{
    constexpr std::size_t MAX_STEM_BYTES = 48; // A name has up to 63, as a label in DNS does.
    std::string stem;
    for (const char c : NodeName(site))
    {
        const bool continuesCharacter = (static_cast<unsigned char>(c) & 0xc0) == 0x80; // RFC 3629
        if (stem.size() >= MAX_STEM_BYTES && !continuesCharacter)
        {
            break;
        }
        const bool isSeparator = c == '-' || c == '.';
        if (!isSeparator || !stem.ends_with('-'))
        {
            stem += isSeparator ? '-' : c;
        }
    }
    stem += infix;
    const bool endsInDigit = std::isdigit(static_cast<unsigned char>(stem.back())) != 0;
    return stem + (endsInDigit ? "-" : "") + std::to_string(number);
}

} // namespace etcdlab
