// SPDX-License-Identifier: GPL-2.0-only
// Faults count from the first measured request, results from the start of the simulation.
#pragma once

#include "model/workload/request-record.h"

#include <algorithm>
#include <string>
#include <vector>

namespace etcdlab
{

/// The first measured request; the end if there was none. @param requests by their starts
inline std::vector<RequestRecord>::const_iterator
FirstMeasured(const std::vector<RequestRecord>& requests)
{
    return std::find_if(
        requests.begin(), requests.end(), [](const auto& request) { return !request.warmup; });
}

/// "the measured load began at 2.104 s, and faults count from there"; empty without any. For readers
/// who see times since the start of the simulation.
std::string LoadBeginText(const std::vector<RequestRecord>& requests);

} // namespace etcdlab
