// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outages/fault-table.h"

#include "analysis/results/numbers/text.h"

#include <algorithm>

namespace etcdlab
{

std::string
FaultTable(const FaultLog& log)
{
    const bool answered = std::any_of(
        log.begin(), log.end(), [](const auto& fault) { return !fault.result.empty(); });
    std::vector<std::vector<std::string>> rows{{"fault", "target", "from ms", "to ms"}};
    if (answered)
    {
        rows[0].emplace_back("result");
    }
    for (const auto& fault : log)
    {
        rows.push_back({fault.type,
                        fault.target.empty() ? "none" : fault.target,
                        TrimmedNumber(Milliseconds(fault.start), 6),
                        fault.end ? TrimmedNumber(Milliseconds(*fault.end), 6) : "-"});
        if (answered)
        {
            rows.back().push_back(fault.result.empty() ? "-" : fault.result);
        }
    }
    return AlignedColumns(rows, 2);
}

} // namespace etcdlab
