// SPDX-License-Identifier: GPL-2.0-only
// Tables of versions. A row has the version's name, as scenarios have it, and what it does
// differently. The model asks the row, never the name.
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <initializer_list>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// One release of a program: {3, 5, 11} is 3.5.11.
struct Release
{
    int major;
    int minor;
    int patch;

    auto operator<=>(const Release&) const = default;

    /**
     * Whether it has what these releases brought, oldest first. The last of them had it as something
     * new, and so have all minor versions after it. The others are the patches with which older
     * minor versions got it, too.
     */
    bool Has(std::initializer_list<Release> first) const
    {
        const auto own = std::find_if(first.begin(), first.end(), [this](const Release& r) {
            return r.major == major && r.minor == minor;
        });
        return own != first.end() ? *this >= *own : *this > *(first.end() - 1);
    }
};

/// "3.5.11"
std::string Format(const Release& release);

/// The release that a text begins with, if it has all three numbers.
std::optional<Release> ReleaseIn(std::string_view text);

/// "3.5"
std::string FormatMinor(const Release& release);

/**
 * The known version nearest to the one that a text begins with, as a page, a log or a program has
 * it: "3.5.11", "v3.6.0-rc.2". If its minor version is known, the nearest patch of that, else the
 * nearest minor version: with 3.4 to 3.7.1 known, 3.7.4 gives "3.7.1", and 3.3.15 gives "3.4".
 * @param known names of minor versions, with or without names of their releases
 * @return nothing if the text does not begin with a version
 */
std::optional<std::string> NearestVersion(std::string_view text,
                                          const std::vector<std::string>& known);

/// @throws std::out_of_range if there is no such version
template <class Version, std::size_t COUNT>
const Version&
FindVersion(const std::array<Version, COUNT>& table, std::string_view name)
{
    const auto found = std::find_if(
        table.begin(), table.end(), [name](const auto& version) { return version.name == name; });
    return found == table.end()
               ? throw std::out_of_range("unknown version \"" + std::string(name) + "\"")
               : *found;
}

template <class Version, std::size_t COUNT>
std::vector<std::string>
VersionNames(const std::array<Version, COUNT>& table)
{
    std::vector<std::string> names;
    for (const auto& version : table)
    {
        names.emplace_back(version.name);
    }
    return names;
}

} // namespace etcdlab
