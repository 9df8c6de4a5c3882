// SPDX-License-Identifier: GPL-2.0-only
// Messages name command-line options only where there is a command line.
#pragma once

#include <string>
#include <utility>

namespace etcdlab
{

/// While an object of this class exists, the messages of its thread are for the web app.
class WithoutCommandLine
{
  public:
    WithoutCommandLine()
        : m_before(std::exchange(Flag(), true))
    {
    }

    ~WithoutCommandLine()
    {
        Flag() = m_before;
    }

    WithoutCommandLine(const WithoutCommandLine&) = delete;
    WithoutCommandLine& operator=(const WithoutCommandLine&) = delete;

    static bool Applies()
    {
        return Flag();
    }

  private:
    static bool& Flag()
    {
        thread_local bool applies = false;
        return applies;
    }

    bool m_before;
};

/// The part of a message that names an option. @param otherwise what the web app says instead
inline std::string
OptionHint(const std::string& hint, const std::string& otherwise = "")
{
    return WithoutCommandLine::Applies() ? otherwise : hint;
}

} // namespace etcdlab
