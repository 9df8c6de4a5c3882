// SPDX-License-Identifier: GPL-2.0-only
// What an operator does when a majority of the members is lost for good: begin another cluster, with a snapshot or with
// the data of a member that is left.
#include "model/fault/fault-type.h"
#include "model/fault/member-change.h"

namespace etcdlab
{

namespace
{

/// From now on only these are members. All others have been removed.
void
LeaveOnly(const std::vector<std::string>& members, FaultScope& scope)
{
    auto others = AllMembers(scope);
    std::erase_if(others, [&](const auto& name) {
        return Contains(members, name) || Contains(scope.joining, name);
    });
    std::erase_if(scope.joining, [&](const auto& name) { return Contains(members, name); });
    scope.members = members;
    scope.learners.clear();
    scope.removed = std::move(others);
}

class SaveSnapshotFault : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        return CheckTarget(config, scope, false);
    }

    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override
    {
        const auto members = Resolve(config.Target(), scope, site);
        const bool saved = !members.empty() && site.SaveSnapshot(members.front());
        return {saved ? members.front() : "", {}};
    }

    std::optional<FaultConfig> Draw(const FaultScope&, const UniformSource&) const override
    {
        return std::nullopt; // it strikes nobody
    }
};

/// Begins another cluster. Never at random: what was acknowledged before can be lost.
class NewClusterFault : public FaultType
{
  public:
    std::optional<FaultConfig> Draw(const FaultScope&, const UniformSource&) const override
    {
        return std::nullopt;
    }

    bool ChangesMembers() const override
    {
        return true;
    }
};

class RestoreSnapshotFault : public NewClusterFault
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        const auto members = Members(config);
        if (members.empty())
        {
            return FaultProblem{"members", "expected the new cluster's members, found none"};
        }
        return CheckMembers("members", members, scope);
    }

    Struck Strike(const FaultConfig& config, const FaultScope&, FaultSite& site) const override
    {
        const auto members = Members(config);
        const auto raise = config.Find<std::uint64_t>("bump_revision").value_or(0);
        return {Joined(members), {}, [&site, members, raise](FaultSite::Answer answer) {
                    site.RestoreSnapshot(members, raise, std::move(answer));
                }};
    }

    void Follow(const FaultConfig& config, FaultScope& scope) const override
    {
        LeaveOnly(Members(config), scope);
    }

  private:
    static std::vector<std::string> Members(const FaultConfig& config)
    {
        return config.Find<std::vector<std::string>>("members").value_or(
            std::vector<std::string>{});
    }
};

class ForceNewClusterFault : public NewClusterFault
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (config.Target() == LEADER_TARGET)
        {
            return FaultProblem{"target",
                                "expected the name of the surviving member, found \"leader\": "
                                "without a quorum there is no leader"};
        }
        return CheckAmong(config.Target(), AllMembers(scope), "");
    }

    std::optional<FaultProblem> CheckThen(const FaultConfig& config,
                                          const FaultScope& scope) const override
    {
        if (Contains(scope.members, config.Target()))
        {
            return std::nullopt;
        }
        return FaultProblem{"target",
                            config.Target() +
                                " is not a voting member at this time: expected one of " +
                                Joined(scope.members)};
    }

    Struck Strike(const FaultConfig& config, const FaultScope&, FaultSite& site) const override
    {
        const auto member = config.Target();
        const bool keeps = config.Find<bool>("keep_flag").value_or(false);
        return {member, {}, [&site, member, keeps](FaultSite::Answer answer) {
                    site.ForceNewCluster(member, keeps, std::move(answer));
                }};
    }

    void Follow(const FaultConfig& config, FaultScope& scope) const override
    {
        LeaveOnly({config.Target()}, scope);
    }
};

const bool saveSnapshotRegistered =
    AddFault("save-snapshot",
             "saves a snapshot of a member (etcdctl snapshot save); the load that this "
             "causes is not simulated",
             {.effects = {FaultEffect::SAVES_SNAPSHOT},
              .clause = "a snapshot was saved",
              .mark = "snapshot saved",
              .isOnlySimulated = true},
             {TargetSetting()},
             [](const Settings&) { return std::make_unique<SaveSnapshotFault>(); });

const bool restoreSnapshotRegistered = AddFault(
    "restore-snapshot",
    "starts a new cluster from the latest snapshot (etcdutl snapshot restore with a new "
    "--initial-cluster-token); later writes are lost",
    {.effects = {FaultEffect::RESTORES_SNAPSHOT, FaultEffect::BEGINS_CLUSTER},
     .clause = "a snapshot was restored",
     .mark = "restored",
     .isOnlySimulated = true},
    {{"members",
      std::vector<std::string>{},
      {.help = "The members of the new cluster, from topology.members and topology.joining. Those "
               "that are running are stopped and lose their data"},
      Setting::Presence::NEEDED},
     {"bump_revision",
      std::uint64_t{0},
      {.help = "Amount by which the revision is increased (--bump-revision with --mark-compacted), "
               "so that watches are canceled instead of missing changes",
       .source = "etcd etcdutl/etcdutl/snapshot_command.go, since 3.5.10",
       .max = 1e12},
      Setting::Presence::OPTIONAL}},
    [](const Settings&) { return std::make_unique<RestoreSnapshotFault>(); });

const bool forceNewClusterRegistered = AddFault(
    "force-new-cluster",
    "restarts a member with --force-new-cluster: it keeps its data, and all other members are "
    "removed",
    {.effects = {FaultEffect::BEGINS_CLUSTER},
     .clause = "% was restarted as a new cluster",
     .mark = "new cluster",
     .narration =
         {"% starts with --force-new-cluster. It keeps its data and removes all other members."},
     .isOnlySimulated = true},
    {{"target", "", {.help = "The surviving member"}, Setting::Presence::NEEDED},
     {"keep_flag",
      false,
      {.help = "Whether --force-new-cluster is left set by mistake, so that every later start of "
               "the member removes all other members again"},
      Setting::Presence::OPTIONAL}},
    [](const Settings&) { return std::make_unique<ForceNewClusterFault>(); });

} // namespace

} // namespace etcdlab
