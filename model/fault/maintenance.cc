// SPDX-License-Identifier: GPL-2.0-only
// What an operator does to keep the store small: compact, defragment, and disarm the alarm.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

class Defrag : public TargetFault
{
  public:
    Defrag()
        : TargetFault(false)
    {
    }

    std::vector<std::string> Touches(const FaultConfig&, const FaultScope&) const override
    {
        return {}; // Raft goes on
    }

    /// Without `for`, it ends when the member has finished.
    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override
    {
        auto struck = TargetFault::Strike(config, scope, site);
        if (!config.Lasts() && !struck.target.empty())
        {
            struck.ask = [&site, member = struck.target](const FaultSite::Answer& done) {
                site.AfterDefragmenting(member, [done] { done(""); });
            };
        }
        return struck;
    }

  private:
    Undo StrikeOne(const FaultConfig& config,
                   const std::string& process,
                   FaultSite& site) const override
    {
        site.Defragment(process, config.Lasts());
        return {};
    }
};

/// One request to the cluster.
class OperatorsRequest : public FaultType
{
  public:
    explicit OperatorsRequest(void (FaultSite::*ask)(FaultSite::Answer))
        : m_ask(ask)
    {
    }

    std::optional<FaultProblem> Check(const FaultConfig&, const FaultScope&) const override
    {
        return std::nullopt;
    }

    Struck Strike(const FaultConfig&, const FaultScope&, FaultSite& site) const override
    {
        (site.*m_ask)([](const auto&) {});
        return {"the cluster", {}};
    }

    /// Never at random: it mends more than it breaks.
    std::optional<FaultConfig> Draw(const FaultScope&, const UniformSource&) const override
    {
        return std::nullopt;
    }

  private:
    void (FaultSite::*m_ask)(FaultSite::Answer);
};

const bool defragRegistered = AddFault(
    "defrag",
    "defragments a member (etcdctl defrag), which blocks its client requests while Raft continues",
    {.effects = {FaultEffect::DEFRAGMENTS},
     .clause = "% was defragmented",
     .mark = "defragmenting",
     .ending = "done",
     .narration = {"% starts defragmentation. It serves no clients meanwhile, but "
                   "still replicates the Raft log.",
                   "% finishes defragmentation and serves clients again."}},
    {{"for",
      Duration{0},
      {.help = "Duration of the defragmentation. If unset, it is 5 s per GB in use, or longer on a "
               "slow disk",
       .source = "etcd issue 15477: 3.8 GB in 17 to 21 s",
       .min = 1,
       .max = LONGEST_FAULT},
      Setting::Presence::OPTIONAL},
     TargetSetting()},
    [](const Settings&) { return std::make_unique<Defrag>(); });

const bool compactRegistered = AddFault(
    "compact",
    "compacts the key history up to the current revision (etcdctl compact)",
    {.effects = {}, .clause = "the history was compacted", .mark = "compacted"},
    {},
    [](const Settings&) { return std::make_unique<OperatorsRequest>(&FaultSite::Compact); });

const bool disarmRegistered = AddFault(
    "disarm-alarm",
    "clears the NOSPACE alarm (etcdctl alarm disarm), so puts succeed if the database is below its "
    "quota",
    {.effects = {}, .clause = "the alarm was disarmed", .mark = "alarm disarmed"},
    {},
    [](const Settings&) { return std::make_unique<OperatorsRequest>(&FaultSite::DisarmAlarms); });

} // namespace

} // namespace etcdlab
