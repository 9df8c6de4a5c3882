// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/load-begin.h"

#include "analysis/results/text.h"

namespace etcdlab
{

std::string
LoadBeginText(const std::vector<RequestRecord>& requests)
{
    const auto first = FirstMeasured(requests);
    return first == requests.end()
               ? ""
               : "the measured load started at " + TrimmedNumber(ToSeconds(first->start), 3) +
                     " s, so each fault came that much later than its scheduled time";
}

} // namespace etcdlab
