// SPDX-License-Identifier: GPL-2.0-only
// A member's disk is slow, stuck or full.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

Setting
DiskSetting()
{
    static const Knob knob = {
        .help = "For a member with a wal_disk: the one disk that is affected, instead of both",
        .choices = {"wal", "data"}};
    return {"disk", "", knob, Setting::Presence::OPTIONAL};
}

DiskChoice
ChosenDisk(const FaultConfig& config)
{
    const auto name = config.Find<std::string>("disk");
    return name ? DiskChoice(*name == "wal" ? DiskRole::WAL : DiskRole::DATA) : std::nullopt;
}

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
                             ChosenDisk(config),
                             config.Find<double>("factor").value_or(1),
                             config.Find<Duration>("latency").value_or(Duration{0}));
    }
};

class StuckDiskFault : public TargetFault
{
  public:
    StuckDiskFault()
        : TargetFault(false)
    {
    }

  private:
    Undo StrikeOne(const FaultConfig& config,
                   const std::string& process,
                   FaultSite& site) const override
    {
        return site.StickDisk(process, ChosenDisk(config));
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
     DiskSetting(),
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

const bool stuckDiskRegistered =
    AddFault("stuck-disk",
             "stalls a member's disk, so that no write completes",
             {.effects = {FaultEffect::STALLS_DISK},
              .clause = "% had a stalled disk",
              .mark = "disk stalled",
              .ending = "disk recovered",
              .narration = {"%'s disk stops responding. % will block on its next write.",
                            "%'s disk responds again."},
              .isOnlySimulated = true},
             {ForSetting(), TargetSetting(), DiskSetting()},
             [](const Settings&) { return std::make_unique<StuckDiskFault>(); });

const bool fullDiskRegistered = AddProcessFault(
    "full-disk",
    "fills a member's disk: the member exits at its next WAL write, also after a restart",
    {.effects = {FaultEffect::STOPS_MEMBER, FaultEffect::FILLS_DISK},
     .clause = "% ran out of disk space",
     .mark = "disk full",
     .ending = "space freed",
     .narration = {"%'s disk is full. % will crash on its next write.",
                   "%'s disk has free space again."},
     .isOnlySimulated = true},
    &FaultSite::FillDisk);

} // namespace

} // namespace etcdlab
