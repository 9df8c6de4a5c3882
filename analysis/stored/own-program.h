// SPDX-License-Identifier: GPL-2.0-only
// What sets a user's program, which links `etcdlab::main`, apart from the stock one.
#pragma once

#include <string>
#include <string_view>

namespace etcdlab
{

/// In BuildCommit, this is followed by a hash of the user's executable.
inline constexpr std::string_view OWN_CODE_MARK = "+own-";

struct OwnProgram
{
    std::string name = "etcdlab"; //!< As it was started, quoted for a shell.
    std::string code;             //!< OWN_CODE_MARK and the hash; empty in the stock program.
};

/// analysis/app/cli/own-main.cc sets it before main begins.
inline OwnProgram&
ThisProgram()
{
    static OwnProgram program;
    return program;
}

/// OwnProgram::code in a text that contains a BuildCommit.
inline std::string
OwnCodeIn(const std::string& build)
{
    const auto begin = build.find(OWN_CODE_MARK);
    return begin == std::string::npos ? "" : build.substr(begin, build.find(')', begin) - begin);
}

/// A suggested command, with the name of the program that knows the scenario's policies.
inline std::string
ForThisProgram(const std::string& command)
{
    return command.starts_with("etcdlab ") ? ThisProgram().name + command.substr(command.find(' '))
                                           : command;
}

} // namespace etcdlab
