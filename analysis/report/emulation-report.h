// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab emulate --compare` and `etcdlab trust --measure` print.
#pragma once

#include "analysis/real/emulate/measure-again.h"
#include "analysis/real/emulate/side-by-side.h"
#include "analysis/report/parts.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// The answer in a sentence: the largest error that neither chance nor half a millisecond explains. Then
/// the table, and where to look if the error is large.
Document SideBySideDocument(const Summary& emulated, const std::vector<real::FigurePair>& figures);

/// "syncs p50 0.2ms, ...; 0.3 ms more for a request ...": what was measured, in a sentence.
std::string CostsText(const real::MachineCosts& costs);

/// A table for each group: each figure as recorded, with real etcd here, and as simulated.
Document RemeasuredDocument(const real::Remeasured& remeasured);

} // namespace etcdlab::report
