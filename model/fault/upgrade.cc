// SPDX-License-Identifier: GPL-2.0-only
// The member stops gracefully, and starts again with another version of etcd and its old data.
#include "model/fault/fault-type.h"
#include "model/fault/upgrade-site.h"

namespace etcdlab
{

namespace
{

class Upgrade : public TargetFault
{
  public:
    Upgrade()
        : TargetFault(false)
    {
    }

    /// Never at random: which version comes next is the operator's choice.
    std::optional<FaultConfig> Draw(const FaultScope&, const UniformSource&) const override
    {
        return std::nullopt;
    }

  private:
    Undo StrikeOne(const FaultConfig& config,
                   const std::string& member,
                   FaultSite& site) const override
    {
        dynamic_cast<UpgradeSite&>(site).InstallVersion(
            member, config.Find<std::string>("version").value_or(""));
        return site.StopGracefully(member);
    }
};

const bool upgradeRegistered = FaultRegistry::Add(
    "upgrade",
    "a graceful stop of a member, which starts again with another version of etcd",
    {{"for",
      Duration{0},
      {.help = "how long it is down", .min = 1, .max = LONGEST_FAULT},
      Setting::Presence::NEEDED},
     TargetSetting(),
     {"version",
      "",
      {.help = "what it runs then; pre_vote and snapshot_count follow it if they were the old "
               "version's",
       .kind = "version of etcd"},
      Setting::Presence::NEEDED}},
    [](const Settings&) { return std::make_unique<Upgrade>(); });

} // namespace

} // namespace etcdlab
