// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/file.h"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace etcdlab
{

namespace
{

std::string
Reason(int error)
{
    return std::generic_category().message(error);
}

} // namespace

PendingFile::PendingFile(const std::filesystem::path& path)
    : PendingFile(path, path.parent_path())
{
}

PendingFile::PendingFile(std::filesystem::path path, const std::filesystem::path& folder)
    : m_path(std::move(path)),
      m_temporary(folder /
                  ("." + m_path.filename().string() + "." + std::to_string(::getpid()) + ".tmp")),
      m_descriptor(
          ::open(m_temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0666))
{
    Check(m_descriptor >= 0);
}

PendingFile::~PendingFile()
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

void
PendingFile::Write(std::string_view contents)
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
    Check(::close(std::exchange(m_descriptor, -1)) == 0); // NFS reports a full disk only here.
}

void
PendingFile::Commit()
{
    Check(std::rename(m_temporary.c_str(), m_path.c_str()) == 0);
    m_committed = true;
}

void
PendingFile::Check(bool holds) const
{
    if (!holds)
    {
        throw FileError(m_path, "cannot be written: " + Reason(errno));
    }
}

void
WriteFileAtomically(const std::filesystem::path& path, std::string_view contents)
{
    PendingFile file(path);
    file.Write(contents);
    file.Commit();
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
