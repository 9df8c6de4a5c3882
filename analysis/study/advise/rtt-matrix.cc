// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/rtt-matrix.h"

#include "analysis/results/name-key.h"
#include "analysis/study/advise/rtt-doubts.h"
#include "analysis/study/advise/rtt-samples.h"
#include "helper/scenario/composed-names.h"
#include "model/base/errors.h"

#include <algorithm>
#include <numeric>

namespace etcdlab
{

namespace
{

/// The mean of what the table has from each site to each other. A site that was not measured may have 0
/// in all its cells: then it has no times.
RttDirections
DirectionsOf(const RttSamples& samples)
{
    RttDirections given;
    std::vector<bool> measured(samples.sites.size());
    for (const auto& [pair, times] : samples.times)
    {
        const auto [i, j] = pair;
        const auto mean = std::accumulate(times.begin(), times.end(), Duration(0)) /
                          static_cast<std::int64_t>(times.size());
        given[pair] = mean;
        measured[i] = measured[i] || (i != j && mean > Duration(0));
        measured[j] = measured[j] || (i != j && mean > Duration(0));
    }
    std::erase_if(given, [&measured](const auto& each) {
        const auto [i, j] = each.first;
        return i != j && (!measured[i] || !measured[j]);
    });
    return given;
}

/// By two sites: the mean of both directions.
std::vector<std::vector<Duration>>
MeansOfDirections(std::size_t sites, const RttDirections& given)
{
    std::vector<std::vector<Duration>> rtt(sites, std::vector<Duration>(sites, UNKNOWN_RTT));
    for (const auto& [pair, there] : given)
    {
        const auto [i, j] = pair;
        const auto back = given.find({j, i});
        rtt[i][j] = rtt[j][i] = back == given.end() ? there : (there + back->second) / 2;
    }
    for (std::size_t i = 0; i < sites; ++i)
    {
        rtt[i][i] = rtt[i][i] > Duration(0) ? rtt[i][i] : SAME_SITE_RTT;
    }
    return rtt;
}

/// Leave out the sites that have no time to any other.
void
LeaveOutUnknown(RttMatrix& matrix, const std::string& label)
{
    auto& [sites, rtt, doubts] = matrix;
    std::string left;
    for (std::size_t i = sites.size(); i-- > 0 && sites.size() > 1;)
    {
        const auto unknown = std::count(rtt[i].begin(), rtt[i].end(), UNKNOWN_RTT);
        if (unknown + 1 < std::ssize(rtt[i]))
        {
            continue;
        }
        if (sites.size() == 2)
        {
            throw InputError(
                label,
                Mismatch("a round-trip time between " + sites[0] + " and " + sites[1], "none"));
        }
        left = sites[i] + (left.empty() ? "" : ", ") + left;
        const auto at = static_cast<std::ptrdiff_t>(i);
        sites.erase(sites.begin() + at);
        rtt.erase(rtt.begin() + at);
        for (auto& row : rtt)
        {
            row.erase(row.begin() + at);
        }
    }
    if (!left.empty())
    {
        doubts.push_back("left out, for want of a time above 0 ms: " + left);
    }
}

/// A line of averages may look like a site. Empty: all sites have a column, or several have none.
std::string
OnlySiteWithoutColumn(const RttSamples& samples)
{
    std::size_t alone = 0;
    while (samples.withColumn.contains(alone))
    {
        ++alone;
    }
    return samples.withColumn.size() + 1 == samples.sites.size() ? samples.sites[alone] : "";
}

} // namespace

std::size_t
RttMatrix::SiteCalled(const std::string& name) const
{
    const auto found = std::find_if(sites.begin(), sites.end(), [&name](const auto& site) {
        return NameKey(site) == NameKey(name);
    });
    return static_cast<std::size_t>(found - sites.begin());
}

bool
IsRttTable(std::string_view text)
{
    const auto begin = text.find_first_not_of(" \t\r\n\xef\xbb\xbf");
    return begin == text.npos || (text[begin] != '{' && !text.substr(begin).starts_with("//") &&
                                  !text.substr(begin).starts_with("/*"));
}

RttMatrix
ReadRttMatrix(std::string_view text, const std::string& label)
{
    const auto samples = ReadRttSamples(text, label);
    if (samples.sites.empty())
    {
        throw InputError(label, Mismatch("round-trip times between sites", "none"));
    }
    const auto given = DirectionsOf(samples);
    RttMatrix matrix{samples.sites, MeansOfDirections(samples.sites.size(), given), samples.doubts};
    std::transform(matrix.sites.begin(), matrix.sites.end(), matrix.sites.begin(), Composed);
    const auto doubts = RttDoubts(matrix, given, samples.hadUnits);
    matrix.doubts.insert(matrix.doubts.end(), doubts.begin(), doubts.end());
    LeaveOutUnknown(matrix, label);
    if (const auto site = OnlySiteWithoutColumn(samples);
        !site.empty() && matrix.SiteCalled(site) < matrix.sites.size())
    {
        matrix.doubts.push_back(site + " has a line and no column: it is taken for a site, too");
    }
    if (const auto unknown = UnknownPairsText(matrix); !unknown.empty())
    {
        matrix.doubts.push_back(unknown);
    }
    return matrix;
}

} // namespace etcdlab
