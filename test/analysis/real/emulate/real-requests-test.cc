// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-requests.h"

#include <gtest/gtest.h>

#include <stdexcept>

namespace etcdlab::real
{
namespace
{

TEST(RealRequests, ALineIsReadAsItWasWritten)
{
    const RequestReport request{.start = Duration(12),
                                .end = Duration(34),
                                .operation = "put",
                                .member = 17160216205460163361U,
                                .requestBytes = 1070,
                                .responseBytes = 28,
                                .outcome = "etcdserver: request timed out",
                                .warmup = true,
                                .write = true,
                                .serializable = false,
                                .revision = 7};
    const auto line = RequestLine(request);
    EXPECT_EQ(
        line,
        "request 12 34 put 17160216205460163361 1070 28 1 1 0 7 etcdserver: request timed out\n");
    EXPECT_EQ(ParseRequestLine(line.substr(0, line.size() - 1)), request);
    EXPECT_THROW(ParseRequestLine("watch 7 12"), std::invalid_argument);
}

} // namespace
} // namespace etcdlab::real
