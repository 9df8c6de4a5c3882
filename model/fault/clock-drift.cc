// SPDX-License-Identifier: GPL-2.0-only
// A member's clock is fast or slow, and so are its heartbeats and election timeouts.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

class ClockDriftFault : public TargetFault
{
  public:
    ClockDriftFault()
        : TargetFault(false)
    {
    }

    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override
    {
        auto config = TargetFault::Draw(scope, random);
        config->Set("clock_rate", Between(0.5, 2, random));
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
        return site.SetClockRate(process, config.Find<double>("clock_rate").value());
    }
};

const bool clockDriftRegistered =
    AddFault("clock-drift",
             "makes a member's clock, and with it its Raft ticks, run fast or slow",
             {.effects = {},
              .clause = "the clock of % drifted",
              .mark = "clock drift",
              .ending = "drift ends",
              .isOnlySimulated = true},
             {ForSetting(),
              TargetSetting(),
              {"clock_rate",
               1.0,
               {.help = "Speed of the member's clock relative to real time. 2 is twice as fast",
                .min = 0.01,
                .max = 100},
               Setting::Presence::NEEDED}},
             [](const Settings&) { return std::make_unique<ClockDriftFault>(); });

} // namespace

} // namespace etcdlab
