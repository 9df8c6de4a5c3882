// SPDX-License-Identifier: GPL-2.0-only
// A ReviewJson for a terminal, and as a report.
#pragma once

#include "analysis/report/parts.h"

namespace etcdlab::report
{

/// The file in a review's directory.
inline constexpr const char* REVIEW_FILE = "review.json";

/// @param details whether to add the double failures, and the command of each cell
Document ReviewDocument(const nlohmann::ordered_json& review, bool details);

Document ReviewReport(nlohmann::ordered_json review);

} // namespace etcdlab::report
