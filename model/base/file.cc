// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/file.h"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <list>
#include <system_error>
#include <unistd.h>

namespace etcdlab
{

namespace
{

std::string
Reason(int error)
{
    return std::generic_category().message(error);
}

/// A temporary file in the folder of `path`. Commit renames it to `path`; else it is removed.
class PendingFile
{
  public:
    explicit PendingFile(const std::filesystem::path& path)
        : PendingFile(path, path.parent_path())
    {
    }

    /// @param folder another one for the temporary file
    PendingFile(std::filesystem::path path, const std::filesystem::path& folder)
        : m_path(std::move(path)),
          m_temporary((folder / m_path.filename()).string() + "." + std::to_string(::getpid()) +
                      ".tmp"),
          m_descriptor(::open(
              m_temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0666))
    {
        if (m_descriptor < 0)
        {
            throw FileError(m_path, "cannot be written: " + Reason(errno));
        }
    }

    PendingFile(const PendingFile&) = delete;
    PendingFile& operator=(const PendingFile&) = delete;

    ~PendingFile()
    {
        if (m_descriptor >= 0)
        {
            ::close(m_descriptor);
        }
        if (!m_committed)
        {
            ::unlink(m_temporary.c_str());
        }
    }

    /// Write all of the file. Checks close too: some systems report a full disk only then.
    void Write(std::string_view contents)
    {
        while (!contents.empty())
        {
            const ssize_t written = ::write(m_descriptor, contents.data(), contents.size());
            if (written < 0 && errno == EINTR)
            {
                continue;
            }
            Check(written > 0);
            contents.remove_prefix(static_cast<std::size_t>(written));
        }
        const int descriptor = m_descriptor;
        m_descriptor = -1;
        Check(::close(descriptor) == 0);
        if (std::error_code ignored; std::filesystem::is_directory(m_path, ignored))
        {
            throw FileError(m_path, "cannot be written: " + Reason(EISDIR));
        }
    }

    void Commit()
    {
        Check(std::rename(m_temporary.c_str(), m_path.c_str()) == 0);
        m_committed = true;
    }

  private:
    void Check(bool holds) const
    {
        if (!holds)
        {
            throw FileError(m_path, "cannot be written: " + Reason(errno));
        }
    }

    std::filesystem::path m_path;
    std::string m_temporary;
    int m_descriptor;
    bool m_committed = false;
};

} // namespace

void
WriteFileAtomically(const std::filesystem::path& path, std::string_view contents)
{
    PendingFile file(path);
    file.Write(contents);
    file.Commit();
}

void
ReplaceFiles(const std::filesystem::path& directory,
             const std::vector<std::string>& names,
             const FileTexts& files)
{
    std::list<PendingFile> pending;
    for (const auto& [name, text] : files)
    {
        pending.emplace(name == names.at(0) ? pending.end() : pending.begin(), directory / name)
            ->Write(text());
    }
    for (const auto& name : names)
    {
        const auto old = directory / name;
        if (::unlink(old.c_str()) != 0 && errno != ENOENT && errno != EISDIR)
        {
            throw FileError(old, "cannot be replaced: " + Reason(errno));
        }
    }
    for (auto& file : pending)
    {
        file.Commit();
    }
}

void
TryPlace(const std::filesystem::path& path, MissingDirectories missing)
{
    if (path.empty())
    {
        return;
    }
    // No directory is made and removed again: another process may be about to use it.
    auto folder = path.parent_path();
    std::error_code ignored;
    while (missing == MissingDirectories::MADE && folder.has_relative_path() &&
           !std::filesystem::exists(std::filesystem::symlink_status(folder, ignored)))
    {
        folder = folder.parent_path();
    }
    PendingFile(path, folder).Write("\n"); // a full disk still takes an empty file
}

std::string
ReadFile(const std::filesystem::path& path)
{
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0)
    {
        throw FileError(path, "cannot be read: " + Reason(errno));
    }
    std::string text;
    char buffer[65536];
    ssize_t got = 0;
    while ((got = ::read(descriptor, buffer, sizeof buffer)) > 0 || (got < 0 && errno == EINTR))
    {
        text.append(buffer, got > 0 ? static_cast<std::size_t>(got) : 0);
    }
    const int error = got < 0 ? errno : 0;
    ::close(descriptor);
    if (error != 0)
    {
        throw FileError(path, "cannot be read: " + Reason(error));
    }
    return text;
}

std::string
CsvField(std::string_view text)
{
    if (text.find_first_of(",\"\r\n") == std::string_view::npos)
    {
        return std::string(text);
    }
    std::string quoted = "\"";
    for (const char c : text)
    {
        quoted += c == '"' ? "\"\"" : std::string(1, c);
    }
    return quoted + "\"";
}

} // namespace etcdlab
