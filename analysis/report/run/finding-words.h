// SPDX-License-Identifier: GPL-2.0-only
// The template of each kind of finding.
#pragma once

#include "analysis/report/run/findings.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// "the cluster had no quorum for 20 s" @param requests those of requests.csv. Without them it says less
std::string FindingClause(const RunFinding& finding,
                          const Summary& run,
                          const std::vector<RequestRecord>& requests);

/// The same as a sentence.
std::string FindingSentence(const RunFinding& finding,
                            const Summary& run,
                            const std::vector<RequestRecord>& requests);

/// "3.2 bad seconds" or "33 % of the load is bad from 10 s on"
std::string BadSecondsText(const RunFacts& facts);

} // namespace etcdlab::report
