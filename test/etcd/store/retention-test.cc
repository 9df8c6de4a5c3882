// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/store/retention.h"

#include <gtest/gtest.h>

#include <stdexcept>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

TEST(Retention, IsATimeOrANumberOfRevisions)
{
    EXPECT_EQ(Retention("periodic", "8").time, 8h) << "a number counts hours";
    EXPECT_EQ(Retention("periodic", "0.5h").time, 30min);
    EXPECT_EQ(Retention("revision", "25000").revisions, 25000U);
    EXPECT_TRUE(Retention("periodic", "0").IsNone());
    EXPECT_TRUE(Retention("revision", "0").IsNone());
    EXPECT_THROW(Retention("revision", "1h"), std::invalid_argument);
    EXPECT_THROW(Retention("periodic", "25000"), std::invalid_argument) << "revisions were meant";
    EXPECT_THROW(Retention("revision", "18446744073709551616"), std::invalid_argument) << "2^64";
    EXPECT_THROW(Retention("periodic", "18446744073709551616"), std::invalid_argument);
}

} // namespace

} // namespace etcdlab
