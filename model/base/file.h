// SPDX-License-Identifier: GPL-2.0-only
// Reads and writes whole files, and quotes fields of CSV files.
#pragma once

#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>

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

/// A hidden temporary file that Commit renames to its final path. Without that, it is removed.
/// Its functions throw FileError with the system's reason.
class PendingFile
{
  public:
    explicit PendingFile(const std::filesystem::path& path);

    /// @param folder another one for the temporary file than that of `path`
    PendingFile(std::filesystem::path path, const std::filesystem::path& folder);

    ~PendingFile();
    PendingFile(const PendingFile&) = delete;
    PendingFile& operator=(const PendingFile&) = delete;

    /// Write the whole content, and close the file.
    void Write(std::string_view contents);

    void Commit();

  private:
    void Check(bool holds) const;

    std::filesystem::path m_path;
    std::filesystem::path m_temporary;
    int m_descriptor;
    bool m_committed = false;
};

/// Write a file through a PendingFile, whatever is there. This is for etcdlab's own working files.
/// What users get goes through model/base/output-file.h.
void WriteFileAtomically(const std::filesystem::path& path, std::string_view contents);

/// A field of a CSV file, in quotes if it needs them (RFC 4180, section 2, rules 5 to 7).
std::string CsvField(std::string_view text);

} // namespace etcdlab
