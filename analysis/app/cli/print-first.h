// SPDX-License-Identifier: GPL-2.0-only
// Prints what was computed before it is written to files.
#pragma once

#include "model/base/json-text.h"

#include <nlohmann/json.hpp>

#include <csignal>
#include <functional>
#include <iostream>

namespace etcdlab
{

/// Call `print`, then `write`. A full disk does not cost the answer, and a reader that has gone, as
/// `head` does, does not cost the files: its SIGPIPE waits until they are written.
inline void
PrintThenWrite(const std::function<void()>& print, const std::function<void()>& write)
{
    sigset_t brokenPipe;
    sigset_t before;
    sigemptyset(&brokenPipe);
    sigaddset(&brokenPipe, SIGPIPE);
    pthread_sigmask(SIG_BLOCK, &brokenPipe, &before);
    print();
    std::cout.flush();
    write(); // if it throws, the signal stays blocked, so that the error is told
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

/// Print a JSON document on standard output, indented by two blanks. Bytes that are not UTF-8 are
/// replaced.
inline void
PrintJson(const nlohmann::ordered_json& json)
{
    std::cout << EncodeJson(json, {.indent = 2}) << "\n";
}

} // namespace etcdlab
