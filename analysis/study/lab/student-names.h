// SPDX-License-Identifier: GPL-2.0-only
// Reads the list of a class.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * Read a name from each line of a file. Below a header, only its columns with names count. The
 * cells of a line are joined by blanks.
 *
 * @throws InputError for a name that is there twice, or that no directory can have
 */
std::vector<std::string> ReadStudentNames(const std::filesystem::path& file);

} // namespace etcdlab
