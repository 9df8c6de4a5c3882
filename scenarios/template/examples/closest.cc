// SPDX-License-Identifier: GPL-2.0-only
// A proxy's target policy that measures the RTTs every second, and moves the connections to the closest target.
#include "model/proxy/target-policy/target-policy.h"

#include <algorithm>

using namespace etcdlab;

class ClosestPolicy : public TargetPolicy
{
  public:
    void Start(BalancerChannel& channel, const ProxyView& view) override
    {
        constexpr std::chrono::seconds INTERVAL(1);
        m_rtts.resize(view.targets.size(), Duration::max());
        for (std::size_t i = 0; i < m_rtts.size(); ++i)
        {
            // The first request's time includes the handshakes.
            channel.Ask(i, INTERVAL, [this, i](const EndpointStatus& status) {
                m_rtts[i] = status.member.empty() ? Duration::max() : status.took;
            });
        }
        channel.Schedule(INTERVAL, [this, &channel, view] { Start(channel, view); });
    }

    std::optional<std::size_t> Pick(const ProxyView&) override
    {
        return std::ranges::min_element(m_rtts) - m_rtts.begin();
    }

    bool Abandons(const ProxyView&, std::size_t target) const override
    {
        return m_rtts[target] / 2 > std::ranges::min(m_rtts);
    }

  private:
    std::vector<Duration> m_rtts;
};

const bool closestRegistered = TargetPolicyRegistry::Add(
    "closest", "the target with the lowest RTT", [] { return std::make_unique<ClosestPolicy>(); });
