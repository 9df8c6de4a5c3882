// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/site-names.h"

#include "model/base/contains.h"

#include <cctype>

namespace etcdlab
{

namespace
{

/// The rule of helper/scenario/checks.cc. A table's names have no characters below the blank.
bool
SuitsScenarios(const std::string& name)
{
    constexpr std::size_t LONGEST = 63;
    const auto isOuter = [](unsigned char c) { return std::isalnum(c) != 0 || c >= 0x80; };
    return !name.empty() && name.size() <= LONGEST && isOuter(name.front()) &&
           (isOuter(name.back()) || name.back() == ')') &&
           name.find_first_of("\">\x7f") == name.npos;
}

/// What can stay of a name, with room for a number behind it.
std::string
AllowedPartOf(const std::string& name)
{
    std::string part;
    for (const char c : name)
    {
        const bool continues = (static_cast<unsigned char>(c) & 0xc0) == 0x80; // RFC 3629
        if (!continues && !SuitsScenarios(part + "room for 99"))
        {
            break;
        }
        if (SuitsScenarios(part + c + "x"))
        {
            part += c;
        }
    }
    while (!part.empty() && !SuitsScenarios(part))
    {
        part.pop_back();
    }
    return part.empty() ? "site" : part;
}

} // namespace

std::vector<std::string>
SiteNamesInScenarios(std::vector<std::string> sites)
{
    for (auto& site : sites)
    {
        if (!SuitsScenarios(site))
        {
            const auto part = AllowedPartOf(site);
            auto name = part;
            for (int number = 2; Contains(sites, name); ++number)
            {
                name = part + " " + std::to_string(number);
            }
            site = name;
        }
    }
    return sites;
}

} // namespace etcdlab
