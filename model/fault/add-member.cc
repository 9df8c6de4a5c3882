// SPDX-License-Identifier: GPL-2.0-only
// Adds a member to the cluster, and starts it.
#include "model/fault/member-change.h"

namespace etcdlab
{

namespace
{

/// How often a random new member is a learner.
constexpr double LEARNER_SHARE = 0.5;

class AddMemberFault : public MemberChangeFault
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (Contains(scope.members, config.Target()))
        {
            return FaultProblem{"target", config.Target() + " is a member from the start"};
        }
        return CheckAmong(
            config.Target(), scope.joining, "no member can be added: topology.joining is empty");
    }

    /// Who has been asked for before may be asked for again: etcd may have refused the first time.
    std::optional<FaultProblem> CheckThen(const FaultConfig& config,
                                          const FaultScope& scope) const override
    {
        if (!Contains(scope.removed, config.Target()))
        {
            return std::nullopt;
        }
        return FaultProblem{
            "target",
            config.Target() +
                " has been permanently removed at this time: expected another member"};
    }

    void Follow(const FaultConfig& config, FaultScope& scope) const override
    {
        for (auto* before : {&scope.joining, &scope.members, &scope.learners})
        {
            std::erase(*before, config.Target());
        }
        auto& names = config.Find<bool>("learner").value_or(false) ? scope.learners : scope.members;
        names.push_back(config.Target());
    }

    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override
    {
        auto config = MemberChangeFault::Draw(scope, random);
        if (config && random() < LEARNER_SHARE)
        {
            config->Set("learner", true);
        }
        return config;
    }

  private:
    MemberOperation Operation(const FaultConfig& config) const override
    {
        return config.Find<bool>("learner").value_or(false) ? MemberOperation::ADD_LEARNER
                                                            : MemberOperation::ADD;
    }

    std::vector<std::string> Candidates(const FaultScope& scope) const override
    {
        return scope.joining;
    }
};

const bool addMemberRegistered = AddFault(
    "add-member",
    "adds a member listed in topology.joining to the cluster and starts it (etcdctl member add)",
    {.effects = {FaultEffect::ADDS_MEMBER},
     .clause = "% joined",
     .mark = "added",
     .narration = {"The leader is asked to add %.", "% has been added to the cluster."}},
    {ForSetting(),
     TargetSetting(),
     {"learner",
      false,
      {.help = "Whether to add the member as a learner (--learner), which receives the Raft log "
               "but does not count toward the quorum until it is promoted"},
      Setting::Presence::OPTIONAL},
     {"start_after",
      Duration{0},
      {.help = "Time from the addition until the member's process starts. If unset, it starts at "
               "once, but a voter that joins a cluster which began with one member is assumed to "
               "take 10 s, because writes stop until a second voter runs",
       .max = LONGEST_FAULT},
      Setting::Presence::OPTIONAL}},
    [](const Settings&) { return std::make_unique<AddMemberFault>(); });

} // namespace

} // namespace etcdlab
