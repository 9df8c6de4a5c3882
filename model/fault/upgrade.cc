// SPDX-License-Identifier: GPL-2.0-only
// The member stops gracefully, and starts again with another version of etcd and its old data.
#include "model/fault/fault-type.h"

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
        site.InstallVersion(member, config.Find<std::string>("version").value_or(""));
        return site.StopGracefully(member);
    }
};

const bool upgradeRegistered = AddFault(
    "upgrade",
    "stops a member gracefully and restarts it with another etcd version",
    {.effects = {FaultEffect::STOPS_MEMBER, FaultEffect::SHUTS_DOWN, FaultEffect::CHANGES_VERSION},
     .clause = "% was upgraded",
     .mark = "upgraded",
     .ending = "restarted",
     .narration = {"% begins a graceful shutdown for its upgrade."},
     .isOnlySimulated = true},
    {{"for",
      Duration{0},
      {.help = "Downtime of the member", .min = 1, .max = LONGEST_FAULT},
      Setting::Presence::NEEDED},
     TargetSetting(),
     {"version",
      "",
      {.help = "The etcd version after the restart. pre_vote and snapshot_count change to its "
               "defaults if they had the defaults of the old version",
       .kind = "version of etcd"},
      Setting::Presence::NEEDED}},
    [](const Settings&) { return std::make_unique<Upgrade>(); });

} // namespace

} // namespace etcdlab
