// SPDX-License-Identifier: GPL-2.0-only
// A proxy's target policy that uses the first reachable target, like HAProxy with backup servers.
#include "model/proxy/target-policy/target-policy.h"

namespace etcdlab
{
namespace
{

class FirstPolicy : public TargetPolicy
{
  public:
    std::optional<std::size_t> Pick(const ProxyView& view) override
    {
        std::size_t target = 0;
        while (target + 1 < view.targets.size() && view.HasFailed(target))
        {
            ++target;
        }
        return target;
    }
};

const bool targetPolicyFirstRegistered =
    TargetPolicyRegistry::Add("first", "the first target that can be reached", [] {
        return std::make_unique<FirstPolicy>();
    });

} // namespace
} // namespace etcdlab
