// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/lifetime.h"

#include <gtest/gtest.h>

#include <functional>
#include <optional>

namespace etcdlab
{
namespace
{

TEST(Lifetime, GuardsACallbackUntilItEnds)
{
    int sum = 0;
    Lifetime life;
    const std::function<void(int)> add = life.Guard([&sum](int n) { sum += n; });
    add(1);
    life.End();
    add(10);
    EXPECT_EQ(sum, 1);
    EXPECT_FALSE(life.Lasts());
}

TEST(Lifetime, TheNextOneRevivesNothing)
{
    auto life = Lifetime::Ended();
    const auto before = life.Watch();
    life = Lifetime();
    const auto first = life.Watch();
    EXPECT_TRUE(first);
    life = Lifetime();
    EXPECT_FALSE(before);
    EXPECT_FALSE(first);
    EXPECT_TRUE(life.Lasts());
}

TEST(Lifetime, EndsWithItsPart)
{
    std::optional<Lifetime> part(std::in_place);
    const auto alive = part->Watch();
    part.reset();
    EXPECT_FALSE(alive);
}

} // namespace
} // namespace etcdlab
