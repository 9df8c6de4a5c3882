// SPDX-License-Identifier: GPL-2.0-only
// Measures reference figures again, on this machine.
#pragma once

#include "analysis/real/emulate/machine-costs.h"
#include "analysis/results/reference.h"

#include <string>

namespace etcdlab::real
{

/**
 * A table for each group of a reference file: each figure as it was recorded, as real etcd gives it here,
 * and as it is simulated for this machine. A group that etcd alone cannot show says so instead.
 *
 * @param reference that has been read from the shipped files
 * @param options for all emulations; their directory is used again and again
 */
std::string MeasureAgain(const Reference& reference,
                         const EmulationOptions& options,
                         const MachineCosts& costs);

/// MeasureAgain for a shipped reference file, with this machine's etcd. @param which its name, or "all"
std::string MeasureShippedAgain(const std::string& which, const Warn& warn);

/// The same, with warnings on standard error.
std::string MeasureShippedAgain(const std::string& which);

} // namespace etcdlab::real
