// SPDX-License-Identifier: GPL-2.0-only
// Always the same target.
#include "model/proxy/target-policy/target-policy.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

class PinnedPolicy : public TargetPolicy
{
  public:
    explicit PinnedPolicy(std::string target)
        : m_target(std::move(target))
    {
    }

    std::optional<std::size_t> Pick(const ProxyView& view) override
    {
        const auto found = std::find(view.targets.begin(), view.targets.end(), m_target);
        return found == view.targets.end() ? 0
                                           : static_cast<std::size_t>(found - view.targets.begin());
    }

  private:
    std::string m_target;
};

const bool targetPolicyPinnedRegistered = TargetPolicyRegistry::Add(
    "pinned",
    "forwards every connection to pinned_target, or to the first target",
    {{"pinned_target",
      "",
      {.help = "The target that receives all connections. If empty, the first target is used",
       .kind = "target"}}},
    [](const Settings& own) {
        return std::make_unique<PinnedPolicy>(own.Get<std::string>("pinned_target"));
    });

} // namespace

} // namespace etcdlab
