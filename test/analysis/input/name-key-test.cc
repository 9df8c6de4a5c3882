// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/name-key.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

TEST(NameKey, IsTheSameHoweverANameWasTyped)
{
    EXPECT_EQ(NameKey("S\u00e3o Paulo"), NameKey("Sa\u0303o\u00a0PAULO")); // an accent of its own
    EXPECT_EQ(NameKey("us-east-1"), "us-east-1");
    EXPECT_NE(NameKey("Malm\u00f6"), NameKey("Malmo"));
}

} // namespace

} // namespace etcdlab
