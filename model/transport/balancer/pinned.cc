// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/balancer/balancer.h"
#include "model/transport/balancer/known-choices.h"

#include <algorithm>
#include <stdexcept>

namespace etcdlab
{
namespace
{

/// Sends all calls to one endpoint, which the scenario names. Calls wait until it can be reached.
class Pinned : public Balancer, public KnowsItsChoices
{
  public:
    /// @param endpoint the one to use; empty: the first
    Pinned(const std::vector<std::string>& endpoints, const std::string& endpoint)
    {
        const auto found = std::find(endpoints.begin(), endpoints.end(), endpoint);
        if (found == endpoints.end() && !endpoint.empty())
        {
            throw std::invalid_argument("pinned endpoint: " + UnknownName(endpoint, endpoints));
        }
        m_index = endpoint.empty() ? 0 : static_cast<std::size_t>(found - endpoints.begin());
    }

    void OnChange(const SubConnStates& states) override
    {
        m_ready = m_index < states.size() && states[m_index] == SubConnState::READY;
    }

    std::optional<std::size_t> Pick() override
    {
        return m_ready ? std::optional(m_index) : std::nullopt;
    }

    std::vector<std::size_t> Choices(const SubConnStates&) const override
    {
        return {m_index};
    }

  private:
    std::size_t m_index = 0;
    bool m_ready = false;
};

const bool balancerPinnedRegistered = BalancerRegistry::Add(
    "pinned",
    "sends all requests to client.pinned_endpoint, and waits while it is unreachable",
    {{"pinned_endpoint",
      "",
      {.help = "The member that receives all requests. If empty, the first endpoint is used",
       .kind = "member"}}},
    [](const BalancerContext& context, const Settings& own) {
        return std::make_unique<Pinned>(context.endpoints, own.Get<std::string>("pinned_endpoint"));
    });

} // namespace
} // namespace etcdlab
