// SPDX-License-Identifier: GPL-2.0-only
// Every write of a member's disk takes longer.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

class SlowDiskFault : public TargetFault
{
  public:
    SlowDiskFault()
        : TargetFault(false)
    {
    }

    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (!config.Find<double>("factor") && !config.Find<Duration>("latency"))
        {
            return FaultProblem{"", "a fault of type \"slow-disk\" needs a factor or a latency"};
        }
        return TargetFault::Check(config, scope);
    }

    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override
    {
        using std::chrono::milliseconds;
        auto config = TargetFault::Draw(scope, random);
        config->Set("latency", Between(milliseconds(5), milliseconds(500), random));
        return config;
    }

    std::vector<std::string> Touches(const FaultConfig&, const FaultScope&) const override
    {
        return {}; // the member still takes part
    }

  private:
    Undo StrikeOne(const FaultConfig& config,
                   const std::string& process,
                   FaultSite& site) const override
    {
        return site.SlowDisk(process,
                             config.Find<double>("factor").value_or(1),
                             config.Find<Duration>("latency").value_or(Duration{0}));
    }
};

const bool slowDiskRegistered = AddFault(
    "slow-disk",
    "slows a member's disk: multiplies write times by `factor`, or adds `latency` to each fsync",
    {.effects = {FaultEffect::SLOWS_DISK},
     .clause = "% had a slow disk",
     .mark = "slow disk",
     .ending = "disk recovered",
     .narration = {"%'s disk becomes slow.", "%'s disk returns to its normal speed."},
     .isOnlySimulated = true},
    {ForSetting(),
     TargetSetting(),
     {"factor",
      1.0,
      {.help = "Factor that multiplies the duration of every disk write, including its fsync",
       .min = 1,
       .max = 1e6},
      Setting::Presence::OPTIONAL},
     {"latency",
      Duration{0},
      {.help = "Latency that is added to every fsync", .max = 60e9},
      Setting::Presence::OPTIONAL}},
    [](const Settings&) { return std::make_unique<SlowDiskFault>(); });

} // namespace

} // namespace etcdlab
