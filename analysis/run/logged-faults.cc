// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/logged-faults.h"

#include "model/base/contains.h"

#include <algorithm>
#include <sstream>

namespace etcdlab
{

namespace
{

/// A target is a site, or names as in "e1, e2". A partition has "|" or "->" between its groups.
std::vector<std::string>
MembersStruck(const FaultRecord& fault, const Scenario& scenario)
{
    auto members = scenario.AllMembers();
    if (fault.type == "site-loss")
    {
        std::erase_if(members, [&](const auto& name) {
            return scenario.topology.SiteOf(name) != fault.target && name != fault.target;
        });
        return members;
    }
    auto target = fault.target;
    std::erase(target, ',');
    std::istringstream words(target);
    std::vector<std::vector<std::string>> groups(1);
    for (std::string word; words >> word;)
    {
        if (word == "|" || word == "->")
        {
            groups.emplace_back();
        }
        else if (Contains(members, word))
        {
            groups.back().push_back(word);
        }
    }
    return *std::min_element(groups.begin(), groups.end(), [](const auto& a, const auto& b) {
        return a.size() < b.size();
    });
}

} // namespace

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
        faults.push_back({record,
                          place < scenario.faults.size() ? std::optional(place) : std::nullopt,
                          MembersStruck(record, scenario)});
    }
    return faults;
}

} // namespace etcdlab
