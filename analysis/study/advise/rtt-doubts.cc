// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/rtt-doubts.h"

#include "analysis/results/text.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// More of a kind are counted.
constexpr std::size_t MOST_DOUBTS = 3;

std::string
RttInMs(Duration time)
{
    return TrimmedNumber(Milliseconds(time), 4) + " ms";
}

} // namespace

std::string
UnknownPairsText(const RttMatrix& matrix)
{
    const auto& sites = matrix.sites;
    std::vector<std::string> incomplete;
    std::vector<std::string> pairs;
    std::string complete;
    for (std::size_t i = 0; i < sites.size(); ++i)
    {
        bool lacks = false;
        for (std::size_t j = 0; j < sites.size(); ++j)
        {
            const bool unknown = matrix.rtt[i][j] == UNKNOWN_RTT;
            lacks = lacks || unknown;
            if (unknown && i < j)
            {
                pairs.push_back(sites[i] + " and " + sites[j]);
            }
        }
        if (lacks)
        {
            incomplete.push_back(sites[i]);
        }
        else
        {
            complete += (complete.empty() ? "" : ", ") + sites[i];
        }
    }
    if (pairs.empty())
    {
        return "";
    }
    if (pairs.size() == 1)
    {
        return "no time between " + pairs[0] + ": no choice has both";
    }
    if (pairs.size() < incomplete.size() * (incomplete.size() - 1) / 2)
    {
        return "no time for " + std::to_string(pairs.size()) + " pairs of sites, as " + pairs[0] +
               ": no choice has such a pair";
    }
    std::string others;
    for (const auto& site : incomplete)
    {
        others += (others.empty() ? "" : ", ") + site;
    }
    return (complete.empty() ? "" : "only " + complete + " have times to all sites; ") +
           "a choice has at most one of the others, which have none between them: " + others;
}

std::vector<std::string>
RttDoubts(const RttMatrix& matrix, const RttDirections& given, bool units)
{
    const auto& sites = matrix.sites;
    std::vector<std::string> uneven;
    std::vector<std::string> near;
    auto longest = Duration(0);
    for (const auto& [pair, there] : given)
    {
        const auto [i, j] = pair;
        const auto back = given.find({j, i});
        if (i == j || (i < j && back != given.end()))
        {
            continue; // the other direction comes, too
        }
        const auto rtt = matrix.rtt[i][j];
        longest = std::max(longest, rtt);
        if (back != given.end() &&
            std::max(there, back->second) > 2 * std::min(there, back->second) + 1ms)
        {
            uneven.push_back(sites[i] + " to " + sites[j] + " is " + RttInMs(there) + ", " +
                             sites[j] + " to " + sites[i] + " " + RttInMs(back->second) +
                             ": a round trip is the same from both ends. Their mean is taken");
        }
        else if (rtt < 50us)
        {
            near.push_back(sites[i] + " and " + sites[j] + " are only " + RttInMs(rtt) +
                           " apart: times without a unit are milliseconds");
        }
    }
    if (longest < 1ms && longest > 0ms && !units)
    {
        near = {"all sites are less than 1 ms apart: times without a unit are milliseconds, not "
                "seconds"};
    }
    std::vector<std::string> doubts;
    for (const auto& kind : {uneven, near})
    {
        const auto shown = std::min(kind.size(), MOST_DOUBTS);
        doubts.insert(
            doubts.end(), kind.begin(), kind.begin() + static_cast<std::ptrdiff_t>(shown));
        if (kind.size() > shown)
        {
            doubts.push_back("the same of " + std::to_string(kind.size() - shown) +
                             " more pairs of sites");
        }
    }
    return doubts;
}

} // namespace etcdlab
