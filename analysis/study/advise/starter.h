// SPDX-License-Identifier: GPL-2.0-only
// The starter scenario that `etcdlab init` writes.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// Without a source and RTTs, the starter is an example of three regions.
struct StarterOptions
{
    std::string source = {}; //!< A scenario or a table of RTTs, as a file or a built-in name.
    std::vector<std::string> rtts = {};  //!< Each "fra-lon=15ms".
    std::vector<std::string> sites = {}; //!< Of the table; empty: all.
};

/// The text for a file: YAML with comments, or JSON. @param warn gets the doubts about a table
/// @throws InputError
std::string StarterText(const StarterOptions& options,
                        const std::filesystem::path& file,
                        const std::function<void(const std::string&)>& warn);

} // namespace etcdlab::study
