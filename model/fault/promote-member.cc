// SPDX-License-Identifier: GPL-2.0-only
// A learner that has caught up becomes a voter.
#include "model/fault/member-change.h"

namespace etcdlab
{

namespace
{

class PromoteMemberFault : public MemberChangeFault
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (Contains(scope.members, config.Target()))
        {
            return FaultProblem{"target", config.Target() + " is a voter from the start"};
        }
        return CheckAmong(
            config.Target(), scope.joining, "no member can be promoted: topology.joining is empty");
    }

    std::optional<FaultProblem> CheckThen(const FaultConfig& config,
                                          const FaultScope& scope) const override
    {
        if (Contains(scope.learners, config.Target()))
        {
            return std::nullopt;
        }
        return FaultProblem{
            "target",
            config.Target() +
                (Contains(scope.members, config.Target())   ? " is a voter"
                 : Contains(scope.removed, config.Target()) ? " has been removed"
                                                            : " has not been added") +
                " at this time: expected a member that has been added as a learner"};
    }

    void Follow(const FaultConfig& config, FaultScope& scope) const override
    {
        std::erase(scope.learners, config.Target());
        scope.members.push_back(config.Target());
    }

  private:
    MemberOperation Operation(const FaultConfig&) const override
    {
        return MemberOperation::PROMOTE;
    }

    std::vector<std::string> Candidates(const FaultScope& scope) const override
    {
        return scope.learners;
    }
};

const bool promoteMemberRegistered = AddFault(
    "promote-member",
    "promotes a learner that has caught up to a voting member (etcdctl member promote)",
    {.effects = {FaultEffect::PROMOTES_MEMBER},
     .clause = "% was promoted",
     .mark = "promoted",
     .narration = {"The leader is asked to promote the learner %.", "% is now a voting member."}},
    {ForSetting(), TargetSetting()},
    [](const Settings&) { return std::make_unique<PromoteMemberFault>(); });

} // namespace

} // namespace etcdlab
