// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/third-site.h"

#include "analysis/results/text.h"
#include "analysis/study/advise/advice.h"

namespace etcdlab
{

namespace
{

/// An example, as in test/system/program-advise-test.cc: a region on the same continent.
constexpr Duration WITNESS_AWAY = std::chrono::milliseconds(40);

/// RFC 4180, for any separator that a table may have.
std::string
SiteAsCell(const std::string& name)
{
    std::string cell;
    for (const char c : name)
    {
        cell.append(c == '"' ? 2 : 1, c);
    }
    return name.find_first_of("\",;|#") == std::string::npos ? name : '"' + cell + '"';
}

std::string
TableWithWitness(const RttMatrix& matrix, Duration away)
{
    std::string witness = "witness";
    while (matrix.SiteCalled(witness) < matrix.sites.size())
    {
        witness += "-2";
    }
    const auto cell = [](Duration rtt) { return "," + TrimmedNumber(Milliseconds(rtt), 6); };
    std::string header;
    std::string lines;
    for (std::size_t i = 0; i < 2; ++i)
    {
        header += "," + SiteAsCell(matrix.sites[i]);
        lines += SiteAsCell(matrix.sites[i]);
        for (std::size_t j = 0; j < 2; ++j)
        {
            lines += i == j && matrix.rtt[i][j] == SAME_SITE_RTT ? "," : cell(matrix.rtt[i][j]);
        }
        lines += cell(away) + "\n";
    }
    return header + "," + witness + "\n" + lines + witness + cell(away) + cell(away) + ",\n";
}

} // namespace

std::string
ThirdSiteText(Duration heartbeat)
{
    return "A third site changes that: one member, no API server, up to " +
           TrimmedNumber(Milliseconds(heartbeat), 0) +
           " ms away with the same timers. While the other two live and one of them leads, no "
           "write waits for it.";
}

nlohmann::ordered_json
ThirdSiteJson(const RttMatrix& matrix, std::size_t members)
{
    const auto within = GuideHeartbeat(matrix.rtt[0][1]);
    const auto away = std::max(WITNESS_AWAY, matrix.rtt[0][1]);
    std::vector<std::string> masters;
    for (const auto& site : matrix.sites)
    {
        masters.insert(masters.end(), std::max<std::size_t>(1, (members - 1) / 2), site);
    }
    return {{"table", TableWithWitness(matrix, away)},
            {"api_servers", masters},
            {"within_ms", Milliseconds(within)},
            {"assumed_ms", Milliseconds(away)},
            {"says", ThirdSiteText(within)}};
}

} // namespace etcdlab
