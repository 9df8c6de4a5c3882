// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-matrix.h"

#include "analysis/input/name-key.h"
#include "analysis/input/rtt/rtt-ping.h"
#include "analysis/input/rtt/rtt-samples.h"
#include "analysis/input/rtt/rtt-shapes.h"
#include "analysis/output/text.h"
#include "analysis/results/numbers/text.h"
#include "helper/scenario/composed-names.h"
#include "helper/scenario/document-format.h"
#include "model/base/errors.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// The mean time from one site to another, as the table has it.
using RttDirections = std::map<std::pair<std::size_t, std::size_t>, Duration>;

/// More of a kind are counted.
constexpr std::size_t MOST_DOUBTS = 3;

std::string
RttInMs(Duration time)
{
    return output::MsText(time, 4);
}

/// A sentence on sites without a time between them; empty if there are none.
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
        return "there is no RTT between " + pairs[0] + ", so no placement uses both";
    }
    if (pairs.size() < incomplete.size() * (incomplete.size() - 1) / 2)
    {
        return fmt::format(
            "there is no RTT for {} pairs of sites, such as {}, so no placement uses such a pair",
            pairs.size(),
            pairs[0]);
    }
    const auto others = output::Join(incomplete, ", ");
    return (complete.empty() ? "" : "only " + complete + " have RTTs to all sites; ") +
           "a placement uses at most one of these sites, which have no RTTs between them: " +
           others;
}

/// Times that differ between both directions, or are too short for two sites, a line each.
/// @param units whether times had some
std::vector<std::string>
RttWarnings(const RttMatrix& matrix, const RttDirections& given, bool units)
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
            uneven.push_back(
                fmt::format("the RTT from {} to {} is {}, but from {} to {} it is {}; an RTT is "
                            "the same in both directions, so the mean is used",
                            sites[i],
                            sites[j],
                            RttInMs(there),
                            sites[j],
                            sites[i],
                            RttInMs(back->second)));
        }
        else if (rtt < 50us)
        {
            near.push_back(
                fmt::format("{} and {} are only {} apart{}",
                            sites[i],
                            sites[j],
                            RttInMs(rtt),
                            units ? "" : "; values without a unit are read as milliseconds"));
        }
    }
    if (longest < 1ms && longest > 0ms && !units)
    {
        near = {"all sites are less than 1 ms apart; values without a unit are read as "
                "milliseconds, not seconds"};
    }
    std::vector<std::string> doubts;
    for (const auto& kind : {uneven, near})
    {
        const auto shown = std::min(kind.size(), MOST_DOUBTS);
        doubts.insert(
            doubts.end(), kind.begin(), kind.begin() + static_cast<std::ptrdiff_t>(shown));
        if (kind.size() > shown)
        {
            doubts.push_back(
                fmt::format("the same applies to {} more pairs of sites", kind.size() - shown));
        }
    }
    return doubts;
}

/// The mean of what the table has from each site to each other. A site that was not measured may have 0
/// in all its cells: then it has no times. If a 0 is opposite a time, all zeros are empty cells.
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
    const bool isTriangle = std::ranges::any_of(given, [&given](const auto& each) {
        const auto back = given.find({each.first.second, each.first.first});
        return each.second == 0ms && back != given.end() && back->second > 0ms;
    });
    std::erase_if(given, [&](const auto& each) {
        const auto [i, j] = each.first;
        return i != j && (!measured[i] || !measured[j] || (isTriangle && each.second == 0ms));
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
    auto& [sites, rtt, doubts, pings] = matrix;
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
                Mismatch(fmt::format("an RTT between {} and {}", sites[0], sites[1]), "none"));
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
        doubts.push_back("these sites are ignored, because they have no RTT above 0 ms: " + left);
    }
}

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
IsRttTable(std::string_view text, const std::string& label)
{
    // Ping's output can begin like YAML: "fra:", "---"
    if (const auto plain = AsUtf8(std::string(text));
        IsPingOutput(plain) || !RowsOfJson(plain, label).empty())
    {
        return true;
    }
    if (IsYaml(text, label))
    {
        return false;
    }
    const auto begin = text.find_first_not_of(" \t\r\n\xef\xbb\xbf");
    return begin == text.npos || (text[begin] != '{' && !text.substr(begin).starts_with("//") &&
                                  !text.substr(begin).starts_with("/*"));
}

RttMatrix
ReadRttMatrix(std::string_view text, const std::string& label, bool usesPings)
{
    const auto samples = ReadRttSamples(text, label);
    if (samples.sites.empty())
    {
        throw InputError(label, Mismatch("RTTs between sites", "none"));
    }
    const auto given = DirectionsOf(samples);
    RttMatrix matrix{samples.sites,
                     MeansOfDirections(samples.sites.size(), given),
                     samples.doubts,
                     samples.pings};
    for (const auto& ping : samples.pings)
    {
        if (ping.loss > 0 && !usesPings)
        {
            matrix.doubts.push_back(
                fmt::format("the ping from {} to {} lost {} % of its packets, but only its RTT is "
                            "used, so real latency will be higher",
                            ping.source,
                            ping.target,
                            TrimmedNumber(100 * ping.loss.value_or(0), 1)));
        }
    }
    std::transform(matrix.sites.begin(), matrix.sites.end(), matrix.sites.begin(), Composed);
    const auto doubts = RttWarnings(matrix, given, samples.hadUnits);
    matrix.doubts.insert(matrix.doubts.end(), doubts.begin(), doubts.end());
    LeaveOutUnknown(matrix, label);
    if (const auto unknown = UnknownPairsText(matrix); !unknown.empty())
    {
        matrix.doubts.push_back(unknown);
    }
    return matrix;
}

std::string
RttTableText(const RttMatrix& matrix)
{
    constexpr int DECIMALS = 6; // Of milliseconds, so down to nanoseconds.
    std::string header;
    std::string rows;
    for (std::size_t from = 0; from < matrix.sites.size(); ++from)
    {
        header += "," + SiteAsCell(matrix.sites[from]);
        rows += SiteAsCell(matrix.sites[from]);
        for (std::size_t to = 0; to < matrix.sites.size(); ++to)
        {
            const auto rtt = matrix.rtt[from][to];
            const bool isImplied = rtt == UNKNOWN_RTT || (from == to && rtt == SAME_SITE_RTT);
            rows += "," + (isImplied ? "" : TrimmedNumber(Milliseconds(rtt), DECIMALS));
        }
        rows += "\n";
    }
    return header + "\n" + rows;
}

} // namespace etcdlab
