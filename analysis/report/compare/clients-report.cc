// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/clients-report.h"

#include "analysis/output/text.h"
#include "analysis/report/verdict-words.h"
#include "analysis/study/compare/figures.h"
#include "model/base/precondition.h"

#include <algorithm>

namespace etcdlab::report
{
namespace
{

double
MeanLatencyOf(const Summary& run, const std::string& operation)
{
    const auto found = run.latency.find(operation);
    return found == run.latency.end() ? 0 : found->second.at(ALL_MEMBERS).mean;
}

/// The share of requests that the leader itself took.
double
ShareOfLeader(const Summary& run)
{
    double all = 0;
    double leader = 0;
    for (const auto& [operation, members] : run.latency)
    {
        all += static_cast<double>(members.at(ALL_MEMBERS).count);
        const auto own = members.find(run.facts.leader);
        leader += own == members.end() ? 0 : static_cast<double>(own->second.count);
    }
    return all == 0 ? 0 : leader / all;
}

/// What a request sends between sites in kB; over all links if there are no sites.
double
KilobytesEach(const Summary& run)
{
    constexpr double KB = 1000;
    const auto& traffic = run.traffic;
    return traffic.sites.empty()
               ? static_cast<double>(traffic.bytes) / static_cast<double>(run.ok + run.failed) / KB
               : static_cast<double>(traffic.bytesBetweenSitesPerRequest) / KB;
}

std::string
Percent(double share)
{
    return FixedNumber(100 * share, 0);
}

Part
CostsTable(const std::vector<study::ClientFigures>& figures)
{
    std::vector<Summary> runs;
    for (const auto& each : figures)
    {
        runs.push_back(each.run);
    }
    const auto operations = study::OperationsOf(runs);
    Rows rows = {{"clients"}};
    for (const auto& operation : operations)
    {
        rows[0].push_back(operation + ", ms");
    }
    const auto& first = runs.front().traffic;
    rows[0].push_back("sent to leader, %");
    rows[0].push_back(first.sites.empty() ? "kB per request" : "kB between sites");
    if (first.price)
    {
        rows[0].push_back("$ per million");
    }
    for (const auto& each : figures)
    {
        auto& row = rows.emplace_back();
        row = {each.way};
        for (const auto& operation : operations)
        {
            row.push_back(FixedNumber(MeanLatencyOf(each.run, operation), 1));
        }
        row.push_back(Percent(ShareOfLeader(each.run)));
        row.push_back(FixedNumber(KilobytesEach(each.run), 1));
        if (first.price)
        {
            row.push_back(FixedNumber(each.run.traffic.pricePerMillionRequests, 2));
        }
    }
    return ColumnsPart(rows);
}

std::string
TroubleText(const std::optional<study::TroubledPuts>& puts)
{
    return puts ? Percent(puts->late) + " % late, " + FixedNumber(puts->noAnswerSeconds, 1) + " s"
                : "-";
}

Part
TroublesTable(const std::vector<study::ClientFigures>& figures)
{
    Rows rows = {{"clients", "follower paused", "leader paused", "leader moved", "proxy crashed"}};
    for (const auto& each : figures)
    {
        const auto& moved = each.leaderMoved;
        rows.push_back(
            {each.way,
             TroubleText(each.followerPaused),
             TroubleText(each.leaderPaused),
             moved ? "to " + moved->to + ": " + FixedNumber(moved->mean, 1) + " ms" : "-",
             TroubleText(each.proxyDies)});
    }
    return ColumnsPart(
        rows,
        1,
        fmt::format(
            "Each API server sends {} puts/s here, whatever the scenario's load.\n"
            "late: the share of puts that fail or miss the deadline during the one-minute fault\n"
            "s: the longest time in which an API server could not reach the leader\n"
            "ms: mean put latency in the minute after the leadership transfer was requested",
            study::TROUBLED_RATE));
}

/// "e1", or "e1 (us-east)" if it stands in a site.
std::string
LeaderText(const RunFacts& facts)
{
    for (const auto& member : facts.members)
    {
        if (member.name == facts.leader && !member.site.empty())
        {
            return member.name + " (" + member.site + ")";
        }
    }
    return facts.leader;
}

nlohmann::ordered_json
TroubleJson(const study::TroubledPuts& puts)
{
    return {{"late", puts.late}, {"no_answer_s", puts.noAnswerSeconds}};
}

} // namespace

std::vector<Part>
ClientWaysParts(const std::string& scenario, const std::vector<study::ClientFigures>& figures)
{
    Precondition(!figures.empty(), "there is a way to compare");
    const auto& first = figures.front();
    std::vector<study::Contender> ways;
    std::ranges::transform(figures, std::back_inserter(ways), [](const auto& each) {
        return study::Contender{each.way, "with " + each.way, {{0, study::ReadingsOf(each.run)}}};
    });
    auto headline = AnswerComparison(ways).headline;
    headline.Add(fmt::format(
        "This holds for {} without faults, while {} is the leader, unless a row names another. "
        "Another leader can change the ranking.",
        scenario,
        LeaderText(first.run.facts)));
    return {TextPart(headline.sentence + " " + headline.why),
            CostsTable(figures),
            first.leaderPaused ? TroublesTable(figures) : Part()};
}

nlohmann::ordered_json
ClientWaysJson(const std::vector<study::ClientFigures>& figures)
{
    auto ways = nlohmann::ordered_json::array();
    for (const auto& each : figures)
    {
        nlohmann::ordered_json latency;
        for (const auto& operation : study::OperationsOf({each.run}))
        {
            latency[operation] = MeanLatencyOf(each.run, operation);
        }
        auto& way = ways.emplace_back();
        way = {{"clients", each.way},
               {"leader", each.run.facts.leader},
               {"latency_ms", latency},
               {"share_at_leader", ShareOfLeader(each.run)},
               {"traffic", TrafficJson(each.run.traffic)}};
        for (const auto& [name, puts] : {std::pair("follower_paused", &each.followerPaused),
                                         std::pair("leader_paused", &each.leaderPaused),
                                         std::pair("proxy_dies", &each.proxyDies)})
        {
            if (*puts)
            {
                way[name] = TroubleJson(**puts);
            }
        }
        if (each.leaderMoved)
        {
            way["leader_moved"] = {{"to", each.leaderMoved->to},
                                   {"put_ms", each.leaderMoved->mean}};
        }
    }
    return ways;
}

} // namespace etcdlab::report
