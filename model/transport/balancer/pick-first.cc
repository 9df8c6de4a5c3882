// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/balancer/balancer.h"
#include "model/transport/balancer/known-choices.h"

namespace etcdlab
{
namespace
{

/// Sends all calls to the first endpoint in order that can be reached, until its connection breaks.
/// grpc-go's pickfirst.go tries the addresses one after the other. Here all connections exist, so
/// an endpoint waits until those before it are ready or have failed.
class PickFirst : public Balancer, public KnowsItsChoices
{
  public:
    void OnChange(const SubConnStates& states) override
    {
        if (m_current && states[*m_current] == SubConnState::READY)
        {
            return;
        }
        m_current.reset();
        for (std::size_t i = 0; i < states.size() && states[i] != SubConnState::CONNECTING; ++i)
        {
            if (states[i] == SubConnState::READY)
            {
                m_current = i;
                return;
            }
        }
    }

    std::optional<std::size_t> Pick() override
    {
        return m_current;
    }

    std::vector<std::size_t> Choices(const SubConnStates&) const override
    {
        return m_current ? std::vector{*m_current} : std::vector<std::size_t>();
    }

  private:
    std::optional<std::size_t> m_current;
};

const bool balancerPickFirstRegistered = BalancerRegistry::Add(
    "pick-first",
    "sends all requests to the first reachable endpoint, until that connection fails",
    {},
    [](const BalancerContext&, const Settings&) { return std::make_unique<PickFirst>(); });

} // namespace
} // namespace etcdlab
