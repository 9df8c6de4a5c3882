// SPDX-License-Identifier: GPL-2.0-only
// What the leader-aware balancers have in common. They differ in how they learn who leads.
#pragma once

#include "model/transport/balancer/balancer.h"

namespace etcdlab
{

/**
 * Sends writes to the endpoint that is believed to lead, the hint, and everything else round robin.
 * Without a hint, writes go round robin, too. The hint ends when its connection is not ready at the
 * next write, or when a write to it fails (gyuho/etcd client/v3/internal/balancer/leader/leader.go).
 */
class LeaderHint : public Balancer
{
  public:
    explicit LeaderHint(const BalancerContext& context)
        : m_roundRobin(BalancerRegistry::Make("round-robin", context))
    {
    }

    void OnChange(const SubConnStates& states) override
    {
        m_states = states;
        m_roundRobin->OnChange(states);
    }

    std::optional<std::size_t> Pick() override
    {
        return m_roundRobin->Pick();
    }

    std::optional<std::size_t> PickForWrite() override
    {
        if (m_hint && m_states[*m_hint] != SubConnState::READY)
        {
            EndHint();
        }
        return m_hint ? m_hint : m_roundRobin->Pick();
    }

    void OnEnd(const CallEnd& end) override
    {
        if (end.write && end.failed && m_hint == end.endpoint)
        {
            EndHint();
        }
    }

  protected:
    virtual void EndHint()
    {
        m_hint.reset();
    }

    std::optional<std::size_t> m_hint;

  private:
    std::vector<std::size_t> Choices(const SubConnStates& states) const override
    {
        return m_hint && states[*m_hint] == SubConnState::READY ? std::vector{*m_hint}
                                                                : Balancer::Choices(states);
    }

    std::unique_ptr<Balancer> m_roundRobin;
    SubConnStates m_states;
};

} // namespace etcdlab
