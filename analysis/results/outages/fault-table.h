// SPDX-License-Identifier: GPL-2.0-only
// Summarises the faults of a run.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/fault/fault-record.h"

#include <string>

namespace etcdlab
{

/// A table of faults: what struck, whom, and when. @param log of a run
std::string FaultTable(const FaultLog& log);

} // namespace etcdlab
