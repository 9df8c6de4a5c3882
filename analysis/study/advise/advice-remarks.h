// SPDX-License-Identifier: GPL-2.0-only
// Says in sentences what follows from the figures of the best cluster.
#pragma once

#include "analysis/study/advise/advice.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// The sentence to quote: what to build, what a request costs there, and what it survives.
std::string AdviceAnswer(const Choice& best, const AdviceQuestion& question);

/// What else to know, most important first. Each remark is a function of its own, which returns whole
/// lines, or nothing if it has nothing to say of this cluster. @param choices ranked; the first has
/// not failed
std::string AdviceRemarks(const std::vector<Choice>& choices, const AdviceQuestion& question);

/// The timers of the best cluster and the way to its best leader, ready to type (ReadyToType). Nothing
/// for a single member.
std::string AdviceToType(const Choice& best);

} // namespace etcdlab
