// SPDX-License-Identifier: GPL-2.0-only
// A question of the page and its answer, whoever carries them: the server, or a browser's worker.
#pragma once

#include <functional>
#include <string>

namespace etcdlab
{

struct PageRequest
{
    bool asks = false; //!< whether it is a POST
    std::string path;  //!< without "/" at its beginning
    std::string body;
};

struct PageAnswer
{
    unsigned status = 200;
    std::string type;
    std::string body;
    std::string encoding = {}; //!< of the body: "gzip"; empty: none
};

/// Sends a line of an answer before the rest is known. It ends with "\n".
using TellPage = std::function<void(const std::string& line)>;

} // namespace etcdlab
