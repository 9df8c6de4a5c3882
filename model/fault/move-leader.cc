// SPDX-License-Identifier: GPL-2.0-only
// An operator asks the leader to hand over to a certain member.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

class MoveLeaderFault : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (config.Target() == LEADER_TARGET)
        {
            return FaultProblem{"target", "expected the name of the new leader, found \"leader\""};
        }
        return CheckTarget(config, scope, false);
    }

    Struck Strike(const FaultConfig& config, const FaultScope&, FaultSite& site) const override
    {
        return {site.MoveLeader(config.Target()) ? config.Target() : "", {}};
    }

    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override
    {
        FaultConfig config;
        config.Set("target", PickOne(scope.members, random));
        return config;
    }
};

const bool moveLeaderRegistered =
    AddFault("move-leader",
             "transfers leadership to a member (etcdctl move-leader)",
             {.effects = {FaultEffect::MOVES_LEADER},
              .clause = "a leadership transfer to % was requested",
              .mark = "leadership transfer"},
             {TargetSetting()},
             [](const Settings&) { return std::make_unique<MoveLeaderFault>(); });

} // namespace

} // namespace etcdlab
