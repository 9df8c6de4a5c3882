// SPDX-License-Identifier: GPL-2.0-only
#include "model/fault/fault-traits.h"

#include <algorithm>
#include <array>

namespace etcdlab
{

std::map<std::string, FaultTraits, std::less<>>&
DeclaredFaultTraits()
{
    static std::map<std::string, FaultTraits, std::less<>> declared;
    return declared;
}

const char*
NameOf(FaultEffect effect)
{
    static constexpr std::array NAMES = {
        "stops-member",      "shuts-down",          "pauses-member",   "slows-disk",
        "stalls-disk",       "fills-disk",          "defragments",     "restarts-member",
        "stops-node",        "cuts-power",          "cuts-links",      "cuts-paths",
        "changes-links",     "restarts-api-server", "moves-leader",    "adds-member",
        "promotes-member",   "removes-member",      "changes-version", "saves-snapshot",
        "restores-snapshot", "begins-cluster"};
    static_assert(NAMES.size() == static_cast<std::size_t>(FaultEffect::BEGINS_CLUSTER) + 1);
    return NAMES.at(static_cast<std::size_t>(effect));
}

FaultTraits
TraitsOf(std::string_view type)
{
    const auto found = DeclaredFaultTraits().find(type);
    const std::string name(type);
    return found == DeclaredFaultTraits().end()
               ? FaultTraits{{}, "% was affected by " + name, name, "ended"}
               : found->second;
}

bool
HasEffect(std::string_view type, std::initializer_list<FaultEffect> effects)
{
    const auto own = TraitsOf(type).effects;
    return std::ranges::find_first_of(own, effects) != own.end();
}

Duration
EndOfEffect(const FaultRecord& fault)
{
    return fault.end.value_or(TraitsOf(fault.type).ending.empty() ? fault.start : Duration::max());
}

} // namespace etcdlab
