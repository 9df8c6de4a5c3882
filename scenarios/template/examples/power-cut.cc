// SPDX-License-Identifier: GPL-2.0-only
// A fault that crashes all members at once, and restarts them together.
#include "model/fault/fault-type.h"

namespace etcdlab
{
namespace
{

class PowerCut : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig&, const FaultScope&) const override
    {
        return std::nullopt; // it can always apply
    }

    Struck Strike(const FaultConfig&, const FaultScope& scope, FaultSite& site) const override
    {
        std::vector<Undo> starts;
        for (const auto& member : scope.members)
        {
            starts.push_back(site.Crash(member));
        }
        return {Joined(scope.members), [starts] {
                    for (const auto& start : starts)
                    {
                        start();
                    }
                }};
    }

    std::optional<FaultConfig> Draw(const FaultScope&, const UniformSource&) const override
    {
        return FaultConfig{}; // there is nothing to choose
    }

    std::vector<std::string> Touches(const FaultConfig&, const FaultScope& scope) const override
    {
        return scope.members; // so it is never injected where a quorum has to be kept
    }
};

const bool powerCutRegistered =
    FaultRegistry::Add("power-cut",
                       "kill -9 of all members at once, and their start",
                       {ForSetting()},
                       [](const Settings&) { return std::make_unique<PowerCut>(); });

} // namespace
} // namespace etcdlab
