// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/balancer/observed-choices.h"

#include <utility>

namespace etcdlab
{
namespace
{

/// A round has one write for each endpoint. Uniformly random picks miss an endpoint in this many rounds
/// with a probability below e^-14, which is one in a million.
constexpr std::size_t IRREGULAR_ROUNDS = 14;

class ObservedBalancer : public Balancer
{
  public:
    ObservedBalancer(std::unique_ptr<Balancer> inner, std::function<void()> picked)
        : m_inner(std::move(inner)),
          m_picked(std::move(picked))
    {
    }

    void Start(BalancerChannel& channel) override
    {
        m_inner->Start(channel);
    }

    void OnChange(const SubConnStates& states) override
    {
        m_lastPick.resize(states.size());
        for (std::size_t i = 0; i < states.size(); ++i)
        {
            // To return to an endpoint that has reconnected is not irregular.
            m_lastPick[i] = states[i] == SubConnState::READY ? m_lastPick[i] : std::nullopt;
        }
        m_inner->OnChange(states);
    }

    std::optional<std::size_t> Pick() override
    {
        return m_hasWritten ? m_inner->Pick() : Noted(m_inner->Pick());
    }

    std::optional<std::size_t> PickForWrite() override
    {
        if (!std::exchange(m_hasWritten, true))
        {
            m_lastPick.assign(m_lastPick.size(), std::nullopt);
            m_isIrregular = false;
        }
        return Noted(m_inner->PickForWrite());
    }

    void OnEnd(const CallEnd& end) override
    {
        m_inner->OnEnd(end);
    }

    std::vector<std::size_t> Choices(const SubConnStates& states) const override
    {
        auto used = m_inner->Choices(states);
        std::erase_if(used, [this](std::size_t i) {
            return !IsPickedWithin(i, m_isIrregular ? IRREGULAR_ROUNDS : 1);
        });
        return used.empty() ? m_inner->Choices(states) : used;
    }

  private:
    bool IsPickedWithin(std::size_t endpoint, std::size_t rounds) const
    {
        const auto last = m_lastPick.at(endpoint);
        return last && m_picks - *last < rounds * m_lastPick.size();
    }

    std::optional<std::size_t> Noted(std::optional<std::size_t> pick)
    {
        if (pick)
        {
            m_isIrregular |= !IsPickedWithin(*pick, 1) && IsPickedWithin(*pick, IRREGULAR_ROUNDS);
            m_lastPick[*pick] = ++m_picks;
            m_picked();
        }
        return pick;
    }

    std::unique_ptr<Balancer> m_inner;
    std::function<void()> m_picked;
    std::vector<std::optional<std::size_t>> m_lastPick; //!< Its number, by endpoint.
    std::size_t m_picks = 0;
    bool m_isIrregular = false;
    bool m_hasWritten = false;
};

} // namespace

std::unique_ptr<Balancer>
WithObservedChoices(std::unique_ptr<Balancer> balancer, std::function<void()> picked)
{
    if (dynamic_cast<KnowsItsChoices*>(balancer.get()) != nullptr)
    {
        return balancer;
    }
    return std::make_unique<ObservedBalancer>(std::move(balancer), std::move(picked));
}

} // namespace etcdlab
