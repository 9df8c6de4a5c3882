// SPDX-License-Identifier: GPL-2.0-only
// Reads a page over HTTP.
#pragma once

#include "model/base/errors.h"

#include <chrono>
#include <string>

namespace etcdlab::real
{

/// No complete response came. The message has the cause, but not the address.
class HttpError : public RunError
{
  public:
    using RunError::RunError;
};

struct HttpResponse
{
    unsigned status = 0;
    std::string body;

    bool IsOk() const
    {
        return status == 200;
    }
};

/// @param timeout for connecting, sending and receiving together
/// @throws HttpError
HttpResponse HttpGet(const std::string& host,
                     const std::string& port,
                     const std::string& target,
                     std::chrono::milliseconds timeout);

} // namespace etcdlab::real
