// SPDX-License-Identifier: GPL-2.0-only
// Relates times in a run to its number of requests, without simulating.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

namespace etcdlab::study
{

/// When a fault strikes, counted from the first measured request.
struct FaultStart
{
    Duration at{0};
    bool exact = true; //!< not if it counts from a warm-up whose length depends on the answers
};

FaultStart StartOfFault(const Scenario& scenario, const FaultConfig& fault);

/// Make the run long enough to show what follows a moment. It never becomes shorter, and what
/// happens before its former end stays.
void ExtendRunPast(nlohmann::json& written, const Scenario& scenario, Duration moment);

} // namespace etcdlab::study
