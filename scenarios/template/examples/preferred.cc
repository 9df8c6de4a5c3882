// SPDX-License-Identifier: GPL-2.0-only
// A balancer that prefers one endpoint, which a setting of its own names.
#include "model/transport/balancer/balancer.h"

#include <algorithm>

namespace etcdlab
{
namespace
{

/// All calls to one endpoint while it is ready, else to the first that is.
class Preferred : public Balancer
{
  public:
    Preferred(const std::vector<std::string>& endpoints, const std::string& preferred)
    {
        const auto found = std::find(endpoints.begin(), endpoints.end(), preferred);
        m_preferred =
            found == endpoints.end() ? 0 : static_cast<std::size_t>(found - endpoints.begin());
    }

    void OnChange(const SubConnStates& states) override
    {
        const auto ready = std::find(states.begin(), states.end(), SubConnState::READY);
        m_choice = states[m_preferred] == SubConnState::READY ? std::optional(m_preferred)
                   : ready != states.end()
                       ? std::optional(static_cast<std::size_t>(ready - states.begin()))
                       : std::nullopt;
    }

    std::optional<std::size_t> Pick() override
    {
        return m_choice;
    }

  private:
    std::size_t m_preferred = 0;
    std::optional<std::size_t> m_choice; //!< nothing: calls wait
};

const bool balancerPreferredRegistered = BalancerRegistry::Add(
    "preferred",
    "all calls to client.preferred_endpoint, to another one while it is away",
    {{"preferred_endpoint",
      "",
      {.help = "the member to use while it can be reached; empty: the first", .kind = "member"}}},
    [](const BalancerContext& context, const Settings& own) {
        return std::make_unique<Preferred>(context.endpoints,
                                           own.Get<std::string>("preferred_endpoint"));
    });

} // namespace
} // namespace etcdlab
