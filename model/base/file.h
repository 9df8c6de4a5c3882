// SPDX-License-Identifier: GPL-2.0-only
// Reads and writes whole files, and quotes fields of CSV files.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// A file cannot be read or written, or its content is invalid: "PATH: REASON".
class FileError : public std::runtime_error
{
  public:
    FileError(const std::filesystem::path& path, const std::string& reason)
        : std::runtime_error(path.string() + ": " + reason)
    {
    }
};

/// The content of a file. @throws FileError with the system's reason
std::string ReadFile(const std::filesystem::path& path);

/// Write a temporary file in the same folder, then rename it: `path` never has an incomplete file.
/// @throws FileError with the system's reason
void WriteFileAtomically(const std::filesystem::path& path, std::string_view contents);

/// Files by name. Each text is made when it is asked for.
using FileTexts = std::map<std::string, std::function<std::string()>>;

/**
 * Replace files that belong together. The directory never has old ones beside new ones, and the
 * old ones stay if a new one cannot be written.
 *
 * @param names all that may belong to them; those that `files` lacks are removed. The first is
 *        there only while all others are, also after a kill
 * @throws FileError with the system's reason
 */
void ReplaceFiles(const std::filesystem::path& directory,
                  const std::vector<std::string>& names,
                  const FileTexts& files);

/// What a writer does about directories that do not exist.
enum class MissingDirectories
{
    REFUSED,
    MADE
};

/// Try whether a file can be written, before the work for it. Leaves nothing behind.
/// @param path empty: no file is wanted
/// @throws FileError with the system's reason
void TryPlace(const std::filesystem::path& path,
              MissingDirectories missing = MissingDirectories::REFUSED);

/// A field of a CSV file, in quotes if it needs them (RFC 4180, section 2, rules 5 to 7).
std::string CsvField(std::string_view text);

} // namespace etcdlab
