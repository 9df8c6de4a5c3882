// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/ring.h"

#include <gtest/gtest.h>

#include <deque>
#include <random>

namespace etcdlab
{
namespace
{

TEST(Ring, BehavesAsADequeAndReleasesWhatItRemoves)
{
    std::mt19937 random(1);
    const auto owner = std::make_shared<int>();
    using Item = std::pair<int, std::shared_ptr<int>>;
    Ring<Item> ring;
    std::deque<int> expected;
    for (int step = 0; step < 5000; ++step)
    {
        const auto draw = random() % 100;
        if (draw < 55 || expected.empty())
        {
            ring.push_back({step, owner});
            expected.push_back(step);
        }
        else if (draw < 90)
        {
            ring.pop_front();
            expected.pop_front();
        }
        else
        {
            ring.pop_back();
            expected.pop_back();
        }
        ASSERT_EQ(ring.size(), expected.size());
        ASSERT_EQ(owner.use_count(), 1 + std::ssize(expected));
        if (!expected.empty())
        {
            const auto place = random() % expected.size();
            ASSERT_EQ(ring[place].first, expected[place]);
            ASSERT_EQ(ring.front().first, expected.front());
            ASSERT_EQ(ring.back().first, expected.back());
        }
    }
    const auto copy = ring;
    ring.clear();
    EXPECT_TRUE(ring.empty());
    EXPECT_EQ(copy.back().first, expected.back());
    EXPECT_EQ(owner.use_count(), 1 + std::ssize(expected));
}

} // namespace
} // namespace etcdlab
