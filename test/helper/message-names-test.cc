// SPDX-License-Identifier: GPL-2.0-only
#include "helper/message-names.h"
#include "model/etcd/peers/peer-stream-writer.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

// POSTs between peers, and beginnings of their answers, are bytes on a link and nothing else.
TEST(MessageNames, AMessageWithoutContentIsPeerHttp)
{
    const auto name = NameMessage(nullptr);
    EXPECT_EQ(name.name, "peer HTTP");
    EXPECT_TRUE(name.background);
}

TEST(MessageNames, HeartbeatsOfAnIdleStreamAreBackground)
{
    const LinkHeartbeat heartbeat;
    const auto name = NameMessage(&heartbeat);
    EXPECT_EQ(name.name, "link heartbeat");
    EXPECT_TRUE(name.background);
}

} // namespace
} // namespace etcdlab
