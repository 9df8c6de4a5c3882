// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/versions.h"

#include <cstdlib>
#include <limits>
#include <tuple>

namespace etcdlab
{

namespace
{

struct NamedVersion
{
    int minor; //!< 3005 for 3.5, so that 4.0 comes after all of 3
    std::optional<int> patch;
};

/// Removes a prefix and a number of up to three digits from a text, if it begins with them.
std::optional<int>
TakeVersionNumber(std::string_view& text, std::string_view prefix)
{
    constexpr std::size_t MOST_DIGITS = 3;
    if (!text.starts_with(prefix))
    {
        return {};
    }
    const auto rest = text.substr(prefix.size());
    const auto digits = rest.substr(0, rest.find_first_not_of("0123456789"));
    if (digits.empty() || digits.size() > MOST_DIGITS)
    {
        return {};
    }
    text = rest.substr(digits.size());
    return std::stoi(std::string(digits));
}

/// Compiling a regular expression for this would take 2 % of a short run.
std::optional<NamedVersion>
ParseVersion(std::string_view text)
{
    const auto first = TakeVersionNumber(text, text.starts_with('v') ? "v" : "");
    const auto second = TakeVersionNumber(text, ".");
    if (!first || !second)
    {
        return {};
    }
    return NamedVersion{1000 * *first + *second, TakeVersionNumber(text, ".")};
}

} // namespace

std::string
Format(const Release& release)
{
    return FormatMinor(release) + "." + std::to_string(release.patch);
}

std::optional<Release>
ReleaseIn(std::string_view text)
{
    const auto named = ParseVersion(text);
    if (!named || !named->patch)
    {
        return {};
    }
    return Release{named->minor / 1000, named->minor % 1000, *named->patch};
}

std::string
FormatMinor(const Release& release)
{
    return std::to_string(release.major) + "." + std::to_string(release.minor);
}

std::optional<std::string>
NearestVersion(std::string_view text, const std::vector<std::string>& known)
{
    const auto wanted = ParseVersion(text);
    std::optional<std::string> nearest;
    auto least = std::pair(std::numeric_limits<int>::max(), 0);
    for (const auto& name : known)
    {
        const auto version = ParseVersion(name);
        if (!wanted || !version)
        {
            continue;
        }
        // Patches count within a minor version only. There, a name without one is the last choice.
        const int minors = std::abs(version->minor - wanted->minor);
        const bool byPatch = minors == 0 && wanted->patch;
        const int patches = !byPatch          ? (version->patch ? 1 : 0)
                            : !version->patch ? std::numeric_limits<int>::max()
                                              : std::abs(*version->patch - *wanted->patch);
        if (const auto distance = std::pair(minors, patches); distance < least)
        {
            least = distance;
            nearest = name;
        }
    }
    return nearest;
}

} // namespace etcdlab
