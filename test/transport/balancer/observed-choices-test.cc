// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/balancer/observed-choices.h"

#include <gtest/gtest.h>

#include <random>

namespace etcdlab
{
namespace
{

/// Picks whatever the test has put into `next`.
struct DictatedBalancer : Balancer
{
    std::size_t next = 0;

    void OnChange(const SubConnStates& /*states*/) override {}

    std::optional<std::size_t> Pick() override
    {
        return next;
    }
};

class ObservedChoices : public testing::Test
{
  protected:
    using Endpoints = std::vector<std::size_t>;

    ObservedChoices()
    {
        auto inner = std::make_unique<DictatedBalancer>();
        m_inner = inner.get();
        m_observed = WithObservedChoices(std::move(inner), [] {});
        SetFirst(SubConnState::READY);
    }

    void SetFirst(SubConnState state)
    {
        m_states = {state, SubConnState::READY, SubConnState::READY};
        m_observed->OnChange(m_states);
    }

    Endpoints After(const Endpoints& picks, bool areWrites = true)
    {
        for (const auto pick : picks)
        {
            m_inner->next = pick;
            EXPECT_EQ(areWrites ? m_observed->PickForWrite() : m_observed->Pick(), pick);
        }
        return m_observed->Choices(m_states);
    }

  private:
    DictatedBalancer* m_inner;
    std::unique_ptr<Balancer> m_observed;
    SubConnStates m_states;
};

TEST_F(ObservedChoices, FollowARegularBalancerWithinOneRound)
{
    EXPECT_EQ(After({0, 1, 2, 0, 1, 2, 0}), (Endpoints{0, 1, 2}));
    EXPECT_EQ(After({0, 0}), Endpoints{0});
}

TEST_F(ObservedChoices, FollowABalancerBackToAnEndpointThatHasReconnected)
{
    After({0});
    SetFirst(SubConnState::FAILED);
    EXPECT_EQ(After({1, 1, 1, 1}), Endpoints{1});
    SetFirst(SubConnState::READY);
    EXPECT_EQ(After({0, 0, 0}), Endpoints{0});
}

TEST_F(ObservedChoices, StayTheSameForARandomBalancerUntilItAvoidsAnEndpoint)
{
    std::mt19937 random(1);
    for (int i = 0; i < 10000; ++i)
    {
        const auto choices = After({random() % 3});
        ASSERT_TRUE(i < 42 || choices.size() == 3) << i;
    }
    EXPECT_EQ(After(Endpoints(42, 1)), Endpoints{1});
}

TEST_F(ObservedChoices, ForgetTheReadsAtTheFirstWrite)
{
    EXPECT_EQ(After({0, 1, 1, 1, 0}, false), (Endpoints{0, 1}));
    EXPECT_EQ(After({2}), Endpoints{2});
    EXPECT_EQ(After({1, 1, 1}), Endpoints{1});
}

} // namespace
} // namespace etcdlab
