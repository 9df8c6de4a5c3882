// SPDX-License-Identifier: GPL-2.0-only
// Finds the files that etcdlab ships: scenarios, plans, profiles, labs, measured figures. In a
// clone they are in scenarios/.
#pragma once

#include <filesystem>
#include <map>
#include <string>

namespace etcdlab
{

/// The directory of shipped files: share/etcdlab beside the program, or one directory up (/usr).
/// A program that is linked with the library, or built in an ns-3 tree, has that of its etcdlab otherwise.
/// @throws InputError if it is in none of these places
std::filesystem::path ShippedDirectory();

/// The directory that helper/cmake/library-target.cmake sets in a program that is linked with the library.
std::filesystem::path& ShippedDirectoryOfLibrary();

/// All shipped files of a kind, by name. @param kind "scenario", "plan" or "profile"
std::map<std::string, std::filesystem::path> ShippedFiles(const std::string& kind);

/**
 * The file that a text names:
 * - a path, if a file exists there or the text contains "/" or ".";
 * - else the name of a shipped file: "baseline" is the shipped baseline.json.
 *
 * @param directory the start of relative paths
 * @throws InputError for an unknown name, with the most similar known one
 */
std::filesystem::path FileCalled(const std::string& text,
                                 const std::string& kind,
                                 const std::filesystem::path& directory = {});

} // namespace etcdlab
