// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/ladder/film.h"

#include "analysis/output/ladder/topology-drawing.h"
#include "analysis/results/numbers/text.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab::output
{

nlohmann::ordered_json
MapJson(const Scenario& scenario, const std::string& leader)
{
    auto nodes = nlohmann::ordered_json::array();
    const auto spots = NodeSpots(scenario);
    const auto proxies = scenario.ProxyNodes();
    for (const auto& node : scenario.Nodes())
    {
        const bool asks = Contains(scenario.topology.apiServers, node);
        const bool passes = Contains(proxies, node);
        nodes.push_back({{"name", node},
                         {"role",
                          node == leader   ? "leader"
                          : asks && passes ? "API server, proxy"
                          : asks           ? "API server"
                          : passes         ? "proxy"
                                           : ""},
                         {"x", spots.at(node).x},
                         {"y", spots.at(node).y}});
    }
    auto links = nlohmann::ordered_json::array();
    for (const auto& [ends, link] : scenario.LinksBetweenNodes())
    {
        links.push_back({{"ends", {ends.first, ends.second}},
                         {"rtt_ms", Milliseconds(link.DelayFrom(true) + link.DelayFrom(false))}});
    }
    return {{"nodes", nodes}, {"links", links}};
}

nlohmann::ordered_json
FilmJson(const Scenario& scenario, const RunFacts& facts, const Ladder& ladder)
{
    const auto reigns = facts.outcomes ? facts.outcomes->reigns : std::vector<Reign>{};
    const auto first = reigns.empty() ? facts.leader : LeaderAt(reigns, ladder.request.start);
    auto film = MapJson(scenario, first);
    film.update(LadderJson(ladder));
    auto events = nlohmann::ordered_json::array();
    const auto add = [&](Duration time, const std::string& node, const std::string& says) {
        if (time >= ladder.request.start && time <= ladder.request.end)
        {
            events.push_back({{"ms", Milliseconds(time - ladder.request.start)},
                              {"node", node},
                              {"says", says}});
        }
    };
    for (const auto& reign : reigns)
    {
        const auto& elections = facts.outcomes->elections;
        const auto won = std::find_if(elections.rbegin(), elections.rend(), [&](const auto& each) {
            return each.leader == reign.leader && each.time <= reign.time.start;
        });
        add(reign.time.start,
            reign.leader,
            reign.leader + " becomes leader" +
                (won == elections.rend() ? "" : " (term " + std::to_string(won->term) + ")"));
        add(reign.time.end, "", reign.leader + " is no longer the leader");
    }
    film["events"] = events;
    film["clock"] =
        "Times are relative to " +
        TrimmedNumber(ToSeconds(ladder.request.start - facts.loadBegin.value_or(Duration{0})), 3) +
        " s after the start of the load";
    return film;
}

Ladder
LeaderLossLadder(const std::vector<RequestRecord>& requests,
                 const RunFacts& facts,
                 const std::vector<std::string>& lanes,
                 const std::vector<LadderMessage>& messages,
                 const std::vector<LoggedSync>& syncs)
{
    const auto reigns = facts.outcomes ? facts.outcomes->reigns : std::vector<Reign>{};
    if (reigns.size() < 2)
    {
        throw InputError("expected a run with a failover, found the same leader throughout: "
                         "crash the leader with a fault of type \"crash\"");
    }
    const RequestRecord* write = nullptr;
    for (const auto& request : requests)
    {
        if (IsWrite(request) && request.outcome == "ok" && request.end > reigns[1].time.start &&
            (write == nullptr || request.end < write->end))
        {
            write = &request;
        }
    }
    if (write == nullptr)
    {
        throw InputError(Mismatch("a successful write after the failover", "none"));
    }
    auto whole = *write;
    whole.start = std::min(whole.start, reigns[0].time.end);
    auto ladder = MakeLadder(whole, requests, lanes, messages, syncs, true);
    // Votes stay: a batch of Raft messages is background only if it has nothing but heartbeats.
    std::erase_if(ladder.messages, [](const auto& message) { return message.background; });
    return ladder;
}

} // namespace etcdlab::output
