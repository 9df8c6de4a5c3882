// SPDX-License-Identifier: GPL-2.0-only
// The settings of scheduled faults and of random faults.
#pragma once

#include "model/base/policy.h"
#include "model/base/units.h"
#include "model/fault/fault-traits.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// The longest time that fault settings allow, in ns: 11 days.
inline constexpr double LONGEST_FAULT = 1e15;

/// Whether faults of this type turn off whole nodes, with their API servers.
inline bool
TurnsNodesOff(std::string_view type)
{
    return HasEffect(type, {FaultEffect::STOPS_NODE});
}

/// The `since` of a step: a fault that waits until the one before it has ended and the cluster has settled.
inline constexpr const char* SINCE_PREVIOUS = "previous";

/// One fault: what happens, and when.
struct FaultConfig
{
    Duration at{0};             //!< when it strikes, counted as `since` says
    PolicyConfig type = {};     //!< a registered type: "crash", "partition", …
    std::string since = "load"; //!< or "warmup", or SINCE_PREVIOUS

    /// A setting of its type. Nothing if it is unset.
    template <class T>
    std::optional<T> Find(std::string_view name) const
    {
        return type.settings.Find<T>(name);
    }

    void Set(const std::string& name, SettingValue value)
    {
        type.settings.Set(name, std::move(value));
    }

    /// How long it lasts. Nothing if it lasts to the end of the run.
    std::optional<Duration> Lasts() const
    {
        return Find<Duration>("for");
    }

    /// The process that it strikes, if any: a member, "leader", "proxy" or "proxy@NODE".
    std::string Target() const
    {
        return Find<std::string>("target").value_or("");
    }

    /// The link that it strikes, if any: "a-b" for both directions, "a->b" for what a sends.
    std::string Link() const
    {
        return Find<std::string>("link").value_or("");
    }

    bool operator==(const FaultConfig&) const = default;
};

/// Settings for random faults. The same seed gives the same faults.
struct RandomFaultsConfig
{
    std::vector<std::string> types = {}; //!< types to draw from; empty: all that can apply
    Duration every{5'000'000'000};       //!< mean time between two, exponentially distributed
    Duration forMin{500'000'000};        //!< each lasts for a time uniform in [forMin, forMax]
    Duration forMax{5'000'000'000};
    Duration from{0}; //!< counted as `since` says, like `until`
    Duration until{60'000'000'000};
    bool keepQuorum = false;
    std::string since = "load"; //!< see FaultConfig
    bool operator==(const RandomFaultsConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, FaultConfig& c)
{
    v.Field("at",
            c.at,
            {.help = "When the fault is injected, counted from the point that since specifies",
             .max = LONGEST_FAULT});
    v.Field("since",
            c.since,
            {.help = "Where time zero is for at. load is the first measured request, and warmup is "
                     "the first warm-up request. previous is when the fault before it in the list "
                     "has ended and the cluster has settled",
             .choices = {"load", "warmup", SINCE_PREVIOUS}});
    v.Policy("type", c.type, {.help = "The type of the fault", .kind = "fault"});
}

template <class Visitor>
void
Describe(Visitor& v, RandomFaultsConfig& c)
{
    v.Field("types",
            c.types,
            {.help = "The fault types to choose from. If empty, all types that can apply to the "
                     "scenario are used",
             .kind = "fault"});
    v.Field("every",
            c.every,
            {.help = "Mean interval between faults. The intervals are exponentially distributed",
             .min = 1e6,
             .max = 1e15});
    v.Field("for_min", c.forMin, {.help = "Minimum duration of a fault", .min = 1, .max = 1e15});
    v.Field("for_max", c.forMax, {.help = "Maximum duration of a fault", .min = 1, .max = 1e15});
    v.Field(
        "from", c.from, {.help = "Start of the period in which faults are injected", .max = 1e15});
    v.Field(
        "until", c.until, {.help = "End of the period in which faults are injected", .max = 1e15});
    v.Field("since",
            c.since,
            {.help = "Where time zero is for faults. load is the first measured request, and "
                     "warmup is the first warm-up request",
             .choices = {"load", "warmup"}});
    v.Field("keep_quorum",
            c.keepQuorum,
            {.help = "Whether to skip a fault that, together with the active faults, would affect "
                     "half of the members or more"});
}

} // namespace etcdlab
