// SPDX-License-Identifier: GPL-2.0-only
// Removes a member from the cluster for good. Its process stops when it learns of that.
#include "model/fault/member-change.h"

namespace etcdlab
{

namespace
{

class RemoveMemberFault : public MemberChangeFault
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (config.Target() == LEADER_TARGET)
        {
            return FaultProblem{"target",
                                "expected the name of the member to remove, found \"leader\""};
        }
        return CheckAmong(config.Target(), AllMembers(scope), "there are no members");
    }

    std::optional<FaultProblem> CheckThen(const FaultConfig& config,
                                          const FaultScope& scope) const override
    {
        const auto& name = config.Target();
        if (Contains(scope.removed, name))
        {
            return FaultProblem{"target", name + " has already been removed at this time"};
        }
        if (Contains(scope.joining, name))
        {
            return FaultProblem{"target", name + " has not been added at this time"};
        }
        if (scope.members == std::vector{name})
        {
            return FaultProblem{
                "target", name + " is the last voting member at this time and cannot be removed"};
        }
        return std::nullopt;
    }

    void Follow(const FaultConfig& config, FaultScope& scope) const override
    {
        std::erase(scope.members, config.Target());
        std::erase(scope.learners, config.Target());
        scope.removed.push_back(config.Target());
    }

  private:
    MemberOperation Operation(const FaultConfig&) const override
    {
        return MemberOperation::REMOVE;
    }

    std::vector<std::string> Candidates(const FaultScope& scope) const override
    {
        const bool spare = scope.fewest > 0 && scope.members.size() > scope.fewest;
        return spare ? scope.members : std::vector<std::string>{};
    }
};

const bool removeMemberRegistered = AddFault(
    "remove-member",
    "removes a member from the cluster, after which it stops permanently (etcdctl member remove)",
    {.effects = {FaultEffect::REMOVES_MEMBER},
     .clause = "% was removed",
     .mark = "removed",
     .narration = {"The leader is asked to remove %.", "% has been removed from the cluster."}},
    {ForSetting(), TargetSetting()},
    [](const Settings&) { return std::make_unique<RemoveMemberFault>(); });

} // namespace

} // namespace etcdlab
