// SPDX-License-Identifier: GPL-2.0-only
// What etcdlab-client tells of each request, as a line of text.
#pragma once

#include "model/base/units.h"
#include "model/etcd/store/requests.h"

#include <cstdint>
#include <string>

namespace etcdlab::real
{

/// A request to real members.
struct RequestReport
{
    Duration start{0}; //!< by the machine's monotonic clock, like `end`
    Duration end{0};
    std::string operation;
    std::uint64_t member = 0; //!< the id of who answered; 0: nobody
    std::uint32_t requestBytes = 0;
    std::uint32_t responseBytes = 0;
    std::string outcome;
    bool warmup = false;
    bool write = false;
    bool serializable = false;
    Revision revision = 0; //!< in the answer's header; 0: no answer
    bool operator==(const RequestReport&) const = default;
};

/// "request 12000 13000 put 1234 1070 28 1 1 0 7 ok\n"
std::string RequestLine(const RequestReport& request);

/// Read such a line. @throws std::invalid_argument
RequestReport ParseRequestLine(const std::string& line);

} // namespace etcdlab::real
