// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/load-begin.h"

#include "analysis/results/numbers/text.h"

namespace etcdlab
{

std::string
LoadBeginText(const std::vector<RequestRecord>& requests)
{
    const auto first = FirstMeasured(requests);
    return first == requests.end()
               ? ""
               : "the measured load started at " + TrimmedNumber(ToSeconds(first->start), 3) +
                     " s, and the times of faults in a scenario count from there";
}

} // namespace etcdlab
