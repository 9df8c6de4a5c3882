// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-ping.h"

#include "analysis/input/name-key.h"
#include "analysis/input/rtt/rtt-cells.h"
#include "analysis/input/rtt/rtt-text.h"
#include "analysis/output/text.h"
#include "model/base/errors.h"

#include <algorithm>
#include <sstream>

namespace etcdlab
{

namespace
{

/// As in a table.
constexpr std::size_t MOST_PING_SITES = 1000;

ToolOutput
LinesOf(std::string_view text)
{
    std::string all(text);
    for (auto at = all.find("\u00a0"); at != all.npos; at = all.find("\u00a0", at))
    {
        all.replace(at, 2, " ");
    }
    std::ranges::replace(all, '\r', all.find('\n') == all.npos ? '\n' : ' ');
    ToolOutput input;
    std::istringstream stream(all);
    for (std::string line; std::getline(stream, line);)
    {
        input.lines.push_back({input.lines.size() + 1, line});
    }
    return input;
}

bool
IsIpAddress(const std::string& name)
{
    return name.find_first_not_of("0123456789.") == name.npos || name.find(':') != name.npos;
}

/// Give targets the names that their hosts have as sources: "ams.example.org" is "ams", and
/// "10.0.0.2" is "ip-10-0-0-2".
void
MatchTargetsToSources(std::vector<PingResult>& runs)
{
    std::map<std::string, std::string> sources; // by key
    for (const auto& run : runs)
    {
        sources.emplace(NameKey(run.source), run.source);
    }
    const auto shortKey = [](std::string name) {
        if (!IsIpAddress(name))
        {
            return NameKey(name.substr(0, name.find('.')));
        }
        std::ranges::replace(name, '.', '-');
        return "ip-" + name;
    };
    std::map<std::string, std::set<std::string>> targets; // by short key
    for (const auto& run : runs)
    {
        targets[shortKey(run.target)].insert(NameKey(run.target));
    }
    for (auto& run : runs)
    {
        const auto key = shortKey(run.target);
        if (!sources.contains(NameKey(run.target)) && sources.contains(key) &&
            std::ssize(targets[key]) - std::ranges::count(targets[key], key) == 1)
        {
            run.target = sources[key];
        }
    }
}

/// @throws InputError if it is not clear which two sites a run connects
void
CheckPingEnds(const std::vector<PingResult>& runs, const std::string& label)
{
    std::set<std::string> sources;
    for (const auto& run : runs)
    {
        sources.insert(run.source);
    }
    const bool hasAddresses = std::ranges::any_of(sources, IsIpAddress);
    for (const auto& run : runs)
    {
        const auto refuse = [&](const std::string& message) {
            throw InputError(fmt::format("{}:{}", label, run.line), message);
        };
        if (run.target.empty())
        {
            refuse("this summary of ping does not name its target: add a line such as "
                   "\"fra -> ams\" above it");
        }
        if (run.source.empty())
        {
            refuse("ping does not print where it ran, so the source of the ping to " + run.target +
                   " is missing: include the shell prompt, or add a line such as \"from fra\" "
                   "above it");
        }
        if (sources.size() > 1 && !hasAddresses && !run.isNamed && IsIpAddress(run.target))
        {
            refuse("the sources have names, but " + run.target +
                   " is an address, so its site is unknown: add a line such as \"" + run.source +
                   " -> ams\" above it");
        }
    }
}

} // namespace

bool
IsPingOutput(std::string_view text)
{
    auto input = LinesOf(text);
    const auto hasTarget = [](const PingResult& ping) { return !ping.target.empty(); };
    // A table may have cells such as "7.0/7.1/7.4 ms", but no "=" before them.
    const auto isSummary = [](const InputLine& line) {
        return line.taken && line.text.find('=') != std::string::npos;
    };
    return std::ranges::any_of(ReadPings(input), hasTarget) || !input.report.skipped.empty() ||
           std::ranges::any_of(input.lines, isSummary);
}

RttSamples
ReadPingSamples(std::string_view text, const std::string& label)
{
    auto input = LinesOf(text);
    auto runs = ReadPings(input);
    RttSamples samples;
    samples.hadUnits = true;
    for (const auto& skipped : input.report.skipped)
    {
        samples.doubts.push_back(skipped + " is ignored");
    }
    for (const auto& run : runs)
    {
        if (run.rtt > LONGEST_RTT)
        {
            throw InputError(fmt::format("{}:{}", label, run.line),
                             Mismatch("at most " + Format(LONGEST_RTT), Format(run.rtt)));
        }
        if (run.isBelowOneMs)
        {
            samples.doubts.push_back(fmt::format(
                "the ping to {} shows only that its RTT is below 1 ms, so {} is assumed",
                run.target,
                output::MsText(run.rtt, 1)));
        }
    }
    if (runs.empty())
    {
        throw InputError(label, Mismatch("a reply or a summary in the output of ping", "none"));
    }
    if (runs.size() == 1 && runs[0].source.empty())
    {
        runs[0].source = "local";
        samples.doubts.emplace_back("ping does not print where it ran, so that site is called "
                                    "local; to name it, add a line such as \"from fra\" above it");
    }
    MatchTargetsToSources(runs);
    CheckPingEnds(runs, label);
    std::map<std::string, std::size_t> sites; // by key
    const auto siteOf = [&](const std::string& name) {
        const auto [site, isNew] = sites.emplace(NameKey(name), sites.size());
        if (isNew)
        {
            samples.sites.push_back(name);
        }
        return site->second;
    };
    for (const auto& run : runs)
    {
        if (NameKey(run.source) != NameKey(run.target)) // a host's loopback is no link
        {
            const auto from = siteOf(run.source);
            samples.times[{from, siteOf(run.target)}].push_back(run.rtt);
            samples.pings.push_back(run);
        }
    }
    if (sites.empty())
    {
        throw InputError(label,
                         "every ping has the same source and target: a heading must name the host "
                         "that ping ran on, as in \"from fra\" or \"fra -> ams\"");
    }
    if (sites.size() > MOST_PING_SITES)
    {
        throw InputError(label,
                         fmt::format("expected at most {} sites, found more", MOST_PING_SITES));
    }
    std::vector<TableRow> unread;
    for (const auto& line : input.lines)
    {
        if (!line.taken)
        {
            unread.push_back({line.number, {line.text}});
        }
    }
    CheckTextHasNoRtts(unread, samples.sites, label);
    return samples;
}

} // namespace etcdlab
