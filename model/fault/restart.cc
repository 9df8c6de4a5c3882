// SPDX-License-Identifier: GPL-2.0-only
// Starts a process. If it runs, it is killed first.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

class RestartFault : public TargetFault
{
  public:
    RestartFault()
        : TargetFault(true)
    {
    }

  private:
    Undo StrikeOne(const FaultConfig&, const std::string& process, FaultSite& site) const override
    {
        site.Restart(process);
        return {};
    }
};

const bool restartRegistered = AddFault(
    "restart",
    "starts a member or a proxy that is down; a running one is killed first",
    {.effects = {FaultEffect::RESTARTS_MEMBER}, .clause = "% was restarted", .mark = "restarted"},
    {TargetSetting()},
    [](const Settings&) { return std::make_unique<RestartFault>(); });

} // namespace

} // namespace etcdlab
