// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/logged-faults.h"

#include "model/base/contains.h"

namespace etcdlab
{

std::vector<LoggedFault>
LoggedFaults(const Scenario& scenario, const FaultInjector* injector)
{
    if (injector == nullptr)
    {
        return {};
    }
    std::vector<LoggedFault> faults;
    for (const auto& record : injector->GetLog())
    {
        const auto place = injector->GetPlaces()[faults.size()];
        auto members = record.targets;
        std::erase_if(members, [all = scenario.AllMembers()](const auto& name) {
            return !Contains(all, name);
        });
        faults.push_back({record,
                          place < scenario.faults.size() ? std::optional(place) : std::nullopt,
                          members});
    }
    return faults;
}

} // namespace etcdlab
