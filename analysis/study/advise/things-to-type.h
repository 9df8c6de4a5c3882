// SPDX-License-Identifier: GPL-2.0-only
// What to type for a choice, and why.
#pragma once

#include "analysis/study/advise/advice.h"

namespace etcdlab
{

struct ThingToType
{
    std::string topic; //!< "build", "witness", "timers", "leader" or "way-out"
    std::string title;
    std::string says;
    std::vector<std::string> lines; //!< each is a block to copy
};

/// In the order in which they are needed. A plan's choice has only its timers: the other commands
/// are for clusters as MakePlacements builds them.
std::vector<ThingToType> ThingsToType(const Choice& choice, const AdviceQuestion& question);

} // namespace etcdlab
