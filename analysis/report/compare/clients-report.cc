// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/clients-report.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/verdict-words.h"
#include "analysis/study/compare/figures.h"
#include "model/base/precondition.h"

#include <algorithm>

namespace etcdlab::report
{
namespace
{

/// The mean over the leaders and the seeds.
double
MeanLatencyOf(const study::Side& side, const std::string& operation)
{
    double sum = 0;
    for (const auto& seed : side.seeds)
    {
        const auto run = study::AveragedOverLeaders(seed);
        sum += run.latency.contains(operation) ? run.latency.at(operation).at(ALL_MEMBERS).mean : 0;
    }
    return sum / static_cast<double>(side.seeds.size());
}

/// For what hardly depends on the seed.
Summary
FirstRun(const study::ClientFigures& figures)
{
    return study::AveragedOverLeaders(figures.healthy.seeds.front());
}

/// 0 if no run has the metric.
double
MeanValue(const study::Runs& runs, const std::string& metric)
{
    return study::MeanIn(runs, study::MetricNamed(metric)).value_or(Reading()).value;
}

/// After a leadership transfer: that of the writes, or of the reads if there are none.
double
LatencyAfterTransfer(const study::Runs& runs)
{
    const double writes = MeanValue(runs, "changed_write_mean_ms");
    return writes > 0 ? writes : MeanValue(runs, "changed_read_mean_ms");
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
        runs.push_back(FirstRun(each));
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
            row.push_back(FixedNumber(MeanLatencyOf(each.healthy, operation), 1));
        }
        row.push_back(Percent(ShareOfLeader(FirstRun(each))));
        row.push_back(FixedNumber(KilobytesEach(FirstRun(each)), 1));
        if (first.price)
        {
            row.push_back(FixedNumber(FirstRun(each).traffic.pricePerMillionRequests, 2));
        }
    }
    return ColumnsPart(rows);
}

std::string
BadSecondsCell(const study::Runs& runs)
{
    return runs.empty() ? "-" : AmountText(study::MetricNamed("bad_s"), MeanValue(runs, "bad_s"));
}

Part
TroublesTable(const std::vector<study::ClientFigures>& figures)
{
    Rows rows = {{"clients", "follower paused", "leader paused", "leader moved", "proxy crashed"}};
    for (const auto& each : figures)
    {
        const auto moved = fmt::format(
            "to {}: {} ms", each.movedTo, FixedNumber(LatencyAfterTransfer(each.leaderMoved), 1));
        rows.push_back({each.way,
                        BadSecondsCell(each.followerPaused),
                        BadSecondsCell(each.leaderPaused),
                        each.leaderMoved.empty() ? "-" : moved,
                        BadSecondsCell(each.proxyDies)});
    }
    return ColumnsPart(
        rows,
        1,
        "s: mean bad seconds, as `etcdlab run` counts them. A pause lasts for one minute\n"
        "ms: mean latency after the leadership transfer");
}

nlohmann::ordered_json
TroubleJson(const study::Runs& runs)
{
    const double bad = MeanValue(runs, "bad_s");
    return {{"bad_s", bad},
            {"late", std::min(1.0, bad / ToSeconds(study::TROUBLE_LASTS))},
            {"no_answer_s", MeanValue(runs, "longest_outage_ms") / 1000}};
}

} // namespace

std::vector<Part>
ClientWaysParts(const std::string& scenario, const std::vector<study::ClientFigures>& figures)
{
    Precondition(!figures.empty(), "there is a way to compare");
    const auto& first = figures.front();
    std::vector<study::Contender> ways;
    std::ranges::transform(figures, std::back_inserter(ways), [](const auto& each) {
        return study::Contender{
            each.way, "with " + each.way, study::ContendersOf({each.healthy}).front().runs};
    });
    auto headline = AnswerComparison(ways).headline;
    const auto& leader = first.healthy.scenario.value().leader;
    headline.Add(fmt::format("This holds for {} without faults, {}.",
                             scenario,
                             leader.empty()
                                 ? "on average over its leaders"
                                 : "while " + leader + " leads, unless a row names another"));
    return {TextPart(headline.sentence + " " + headline.why),
            CostsTable(figures),
            first.leaderPaused.empty() ? Part() : TroublesTable(figures)};
}

nlohmann::ordered_json
ClientWaysJson(const std::vector<study::ClientFigures>& figures)
{
    auto ways = nlohmann::ordered_json::array();
    for (const auto& each : figures)
    {
        nlohmann::ordered_json latency;
        for (const auto& operation : study::OperationsOf({FirstRun(each)}))
        {
            latency[operation] = MeanLatencyOf(each.healthy, operation);
        }
        auto& way = ways.emplace_back();
        way = {{"clients", each.way},
               {"leader", each.healthy.scenario.value().leader},
               {"latency_ms", latency},
               {"share_at_leader", ShareOfLeader(FirstRun(each))},
               {"traffic", TrafficJson(FirstRun(each).traffic)}};
        for (const auto& [name, puts] : {std::pair("follower_paused", &each.followerPaused),
                                         std::pair("leader_paused", &each.leaderPaused),
                                         std::pair("proxy_dies", &each.proxyDies)})
        {
            if (!puts->empty())
            {
                way[name] = TroubleJson(*puts);
            }
        }
        if (!each.leaderMoved.empty())
        {
            way["leader_moved"] = {{"to", each.movedTo},
                                   {"put_ms", LatencyAfterTransfer(each.leaderMoved)}};
        }
    }
    return ways;
}

} // namespace etcdlab::report
