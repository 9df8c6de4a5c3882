// SPDX-License-Identifier: GPL-2.0-only
// The small parts of an API server that need no network.
#include "model/kubernetes/api/request-log.h"
#include "model/kubernetes/api/resource-type.h"
#include "model/kubernetes/api/service-ip-range.h"

#include <gtest/gtest.h>

namespace etcdlab::kube
{
namespace
{

using namespace std::chrono_literals;

TEST(ResourceTypes, HaveTheStoragesThatWereCounted)
{
    // 67 watches were measured; events, in three versions, have none.
    int cached = 0;
    int uncached = 0;
    const ResourceTypes types;
    for (const auto* type : types.All())
    {
        (type->watchCached ? cached : uncached) += type->storages;
    }
    EXPECT_EQ(cached, 67);
    EXPECT_EQ(uncached, 3);
}

TEST(ServiceIpRange, GivesEachAddressOnceAndKeepsTheFirstOnes)
{
    ServiceIpRange range(4);
    EXPECT_TRUE(range.Take(1));
    EXPECT_FALSE(range.Take(1));
    EXPECT_FALSE(range.Take(16)) << "outside";
    std::set<std::uint32_t> taken;
    for (int i = 0; i < 14; ++i)
    {
        const auto number = range.Take([] { return 0.99; });
        ASSERT_TRUE(number);
        EXPECT_TRUE(taken.insert(*number).second);
    }
    EXPECT_EQ(*taken.begin(), 2U);
    EXPECT_FALSE(range.Take([] { return 0.5; })) << "full";
    range.Release(7);
    EXPECT_EQ(range.Take([] { return 0.0; }), 7U);
}

TEST(ServiceIpRange, IsAsLongAsItsHighestAddress)
{
    // 10.96.0.0/12: 2^20 bits are 131,072 bytes.
    ServiceIpRange range(20);
    EXPECT_EQ(range.Bytes(), 95U);
    range.Take(1);
    EXPECT_EQ(range.Bytes(), 96U);
    range.Take((1U << 20) - 1);
    EXPECT_EQ(range.Bytes(), 95U + 131'072U);
}

} // namespace
} // namespace etcdlab::kube
