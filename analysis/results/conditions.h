// SPDX-License-Identifier: GPL-2.0-only
// What a comparison must know of a run's scenario. It is part of the summary, so that stored runs can be
// compared without their scenarios.
#pragma once

#include "model/base/units.h"

#include <optional>
#include <string>

namespace etcdlab
{

struct Scenario;

struct Conditions
{
    std::string load;           //!< Of each API server: "10/s", "4 in flight".
    bool isClosedLoop = false;  //!< Whether the throughput is a result instead of an input.
    Duration duration{0};       //!< Of the measurement, if the user fixed it.
    bool leaderElected = false; //!< Whether chance chose the first leader.
    Duration electionTimeout{0};
    /// From a member to another one, or to an API server. It is unknown on a user's own network.
    std::optional<Duration> longestRtt;
    bool operator==(const Conditions&) const = default;
};

Conditions ConditionsOf(const Scenario& scenario);

} // namespace etcdlab
