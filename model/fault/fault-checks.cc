// SPDX-License-Identifier: GPL-2.0-only
#include "model/fault/fault-checks.h"

#include "model/base/contains.h"
#include "model/fault/random-faults.h"

#include <algorithm>
#include <numeric>

namespace etcdlab
{

std::vector<NominalStart>
NominalStarts(const std::vector<FaultConfig>& faults)
{
    std::vector<NominalStart> starts;
    NominalStart lastEnd;
    for (const auto& fault : faults)
    {
        auto start =
            fault.since == SINCE_PREVIOUS ? lastEnd : NominalStart{fault.since != "warmup"};
        start.at += fault.at;
        starts.push_back(start);
        // The `for` of an operation only limits its retries.
        const bool lasts = !TraitsOf(fault.type.name).ending.empty();
        lastEnd = {start.isInLoad,
                   start.at + (lasts ? fault.Lasts().value_or(Duration{0}) : Duration{0})};
    }
    return starts;
}

std::vector<std::size_t>
InOrder(const std::vector<FaultConfig>& faults)
{
    std::vector<std::size_t> order(faults.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(
        order, {}, [starts = NominalStarts(faults)](auto i) { return starts[i]; });
    return order;
}

std::optional<FaultProblem>
CheckFault(const FaultConfig& config, const FaultScope& scope)
{
    const auto types = FaultRegistry::Names();
    const auto& name = config.type.name;
    if (!Contains(types, name))
    {
        return name.empty()
                   ? FaultProblem{"", "a fault needs a type: expected one of " + Joined(types)}
                   : FaultProblem{"type", UnknownName(name, types)};
    }
    if (config.at < Duration::zero())
    {
        return FaultProblem{"at", "expected at least 0s, found " + Format(config.at)};
    }
    try
    {
        CheckSettings("fault", config.type);
    }
    catch (const SettingError& error)
    {
        return FaultProblem{error.Key(), error.what()};
    }
    const auto type = FaultRegistry::Make(name);
    if (scope.quorum.IsFlexible() && type->ChangesMembers())
    {
        return FaultProblem{"type",
                            "flexible quorums need a fixed membership: expected no \"" + name +
                                "\" with quorum"};
    }
    return type->Check(config, scope);
}

std::optional<std::pair<std::size_t, FaultProblem>>
CheckOrder(const std::vector<FaultConfig>& faults, FaultScope scope)
{
    for (const auto i : InOrder(faults))
    {
        const auto type = FaultRegistry::Make(faults[i].type.name);
        if (auto problem = type->CheckThen(faults[i], scope))
        {
            return std::pair{i, *std::move(problem)};
        }
        type->Follow(faults[i], scope);
    }
    return std::nullopt;
}

FaultScope
ScopeAfter(const std::vector<FaultConfig>& faults, FaultScope scope)
{
    for (const auto i : InOrder(faults))
    {
        FaultRegistry::Make(faults[i].type.name)->Follow(faults[i], scope);
    }
    return scope;
}

std::optional<FaultProblem>
CheckRandomFaults(const RandomFaultsConfig& config, const FaultScope& scope)
{
    if (config.forMin > config.forMax)
    {
        return FaultProblem{"for_min",
                            "for_min (" + Format(config.forMin) + ") is above for_max (" +
                                Format(config.forMax) + ")"};
    }
    if (config.from >= config.until)
    {
        return FaultProblem{"until",
                            "until (" + Format(config.until) + ") is not after from (" +
                                Format(config.from) + ")"};
    }
    constexpr double MOST = 1e5;
    if (static_cast<double>((config.until - config.from).count()) /
            static_cast<double>(config.every.count()) >
        MOST)
    {
        return FaultProblem{
            "every", "this would inject more than 100000 faults: expected a longer interval"};
    }
    for (std::size_t i = 0; i < config.types.size(); ++i)
    {
        const auto at = "types/" + std::to_string(i);
        const auto names = FaultRegistry::Names();
        if (!Contains(names, config.types[i]))
        {
            return FaultProblem{at, UnknownName(config.types[i], names)};
        }
        if (std::find(config.types.begin(),
                      config.types.begin() + static_cast<std::ptrdiff_t>(i),
                      config.types[i]) != config.types.begin() + static_cast<std::ptrdiff_t>(i))
        {
            return FaultProblem{at, "type " + config.types[i] + " is given twice"};
        }
        if (config.keepQuorum && FaultRegistry::Make(config.types[i])->ChangesMembers())
        {
            return FaultProblem{at,
                                "keep_quorum needs a fixed membership: expected no \"" +
                                    config.types[i] + "\" with keep_quorum"};
        }
        if (!CanDraw(config.types[i], scope))
        {
            return FaultProblem{at,
                                "a fault of type \"" + config.types[i] +
                                    "\" has no possible target in this scenario"};
        }
    }
    return std::nullopt;
}

} // namespace etcdlab
