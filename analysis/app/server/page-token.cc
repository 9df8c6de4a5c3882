// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/page-token.h"

#include "model/base/file.h"

#include <cstdlib>
#include <random>

namespace etcdlab
{

namespace
{

constexpr std::size_t TOKEN_LENGTH = 32;
constexpr std::string_view TOKEN_DIGITS = "0123456789abcdef";

std::string
NewToken()
{
    std::random_device device; // the kernel's
    std::string token;
    while (token.size() < TOKEN_LENGTH)
    {
        token += TOKEN_DIGITS[device() % TOKEN_DIGITS.size()];
    }
    return token;
}

/// As the XDG Base Directory Specification has it; empty if there is none.
std::filesystem::path
StateDirectory()
{
    const auto named = [](const char* variable) {
        const char* value = std::getenv(variable);
        return std::filesystem::path(value != nullptr && value[0] == '/' ? value : "");
    };
    const auto state = named("XDG_STATE_HOME");
    const auto home = named("HOME");
    return !state.empty() ? state / "etcdlab" : home.empty() ? home : home / ".local/state/etcdlab";
}

} // namespace

std::string
PageToken(std::uint16_t port)
{
    const auto directory = StateDirectory();
    if (port == 0 || directory.empty())
    {
        return NewToken();
    }
    try
    {
        std::filesystem::create_directories(directory);
        std::filesystem::permissions(directory, std::filesystem::perms::owner_all);
        const auto file = directory / ("port-" + std::to_string(port));
        auto token = std::filesystem::exists(file) ? ReadFile(file) : "";
        if (token.size() != TOKEN_LENGTH || token.find_first_not_of(TOKEN_DIGITS) != token.npos)
        {
            token = NewToken();
            WriteFileAtomically(file, token);
        }
        return token;
    }
    catch (const std::runtime_error&)
    {
        return NewToken();
    }
}

} // namespace etcdlab
