// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/starter.h"

#include "analysis/input/line-scan.h"
#include "analysis/input/rtt/rtt-matrix.h"
#include "analysis/output/text.h"
#include "analysis/study/topology/placements.h"
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/document-format.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <map>

namespace etcdlab::study
{
namespace
{

/// Typical RTTs between Frankfurt, London and New York.
const std::vector<std::string> EXAMPLE_RTTS = {"fra-lon=15ms", "fra-nyc=85ms", "lon-nyc=72ms"};

/// A larger table is one to choose from. etcd's FAQ recommends five members.
constexpr std::size_t MOST_SITES_UNASKED = 5;

const std::map<std::string, std::string> KEY_COMMENTS = {
    {"topology",
     "The nodes. With type stacked, each runs an etcd member and an API server that uses it."},
    {"links",
     "The round-trip time (RTT) of each link, as ping shows it. A link also takes loss, jitter and "
     "rate."},
    {"default_link", "The link between any two nodes that have none of their own."},
    {"leader", "The first leader. Without this key, each member is simulated as the leader."},
    {"member",
     "The settings of every etcd member. See `etcdlab list disks` and `etcdlab list cpus`."},
    {"workload", "The load of each API server."},
    {"faults", "See `etcdlab list faults`."}};

/// Shown as comments, if the scenario has no such key.
const std::vector<std::pair<std::string, std::string>> KEY_HINTS = {
    {"workload", "{rate: 100/s, duration: 60s}  # of each API server; --rate gives the total"},
    {"faults", "[{type: crash, target: leader, at: 10s, for: 20s}]"}};

std::size_t
SiteIndex(RttMatrix& matrix, const std::string& name)
{
    const auto index = matrix.SiteCalled(name);
    if (index == matrix.sites.size())
    {
        matrix.sites.push_back(name);
        matrix.rtt.resize(index + 1);
        for (auto& row : matrix.rtt)
        {
            row.resize(index + 1, UNKNOWN_RTT);
        }
    }
    return index;
}

RttMatrix
MatrixOfOptions(const std::vector<std::string>& rtts)
{
    RttMatrix matrix;
    for (const auto& text : rtts)
    {
        const auto option = "--rtt " + text;
        const auto pair = text.substr(0, text.find('='));
        const char between = pair.find(',') == std::string::npos ? '-' : ',';
        const auto split = pair.find(between);
        if (pair == text || std::ranges::count(pair, between) != 1 || split == 0 ||
            split + 1 == pair.size())
        {
            throw InputError(
                option,
                "expected two sites and an RTT, as in fra-lon=15ms or us-east,eu-west=75ms");
        }
        const auto a = SiteIndex(matrix, pair.substr(0, split));
        const auto b = SiteIndex(matrix, pair.substr(split + 1));
        if (a == b || matrix.rtt[a][b] != UNKNOWN_RTT)
        {
            throw InputError(
                option, a == b ? "expected two different sites" : "this pair already has an RTT");
        }
        try
        {
            matrix.rtt[a][b] = matrix.rtt[b][a] = ParseDuration(text.substr(pair.size() + 1));
        }
        catch (const std::invalid_argument& error)
        {
            throw InputError(option, error.what());
        }
    }
    return matrix;
}

std::vector<std::size_t>
SitesOfStarter(const RttMatrix& matrix, const StarterOptions& options)
{
    const auto most = options.source.empty() ? MOST_MEMBERS : MOST_SITES_UNASKED;
    if (options.sites.empty() && matrix.sites.size() > most)
    {
        throw InputError(options.source.empty() ? "--rtt" : options.source,
                         fmt::format("expected at most {} sites, found {}: choose some of a table "
                                     "with --site, or let `etcdlab advise` rank them",
                                     most,
                                     matrix.sites.size()));
    }
    std::vector<std::size_t> chosen;
    for (const auto& name : options.sites.empty() ? matrix.sites : options.sites)
    {
        const auto index = matrix.SiteCalled(name);
        if (index == matrix.sites.size())
        {
            throw InputError("--site", Unknown("site", name, matrix.sites));
        }
        if (std::ranges::count(chosen, index) > 0)
        {
            throw InputError("--site", name + " is given twice");
        }
        chosen.push_back(index);
    }
    return chosen;
}

/// "São Paulo" becomes "São_Paulo".
std::string
NodeNameOfSite(std::string site)
{
    std::ranges::replace_if(
        site, [](unsigned char c) { return c < 0x80 && std::isalnum(c) == 0 && c != '-'; }, '_');
    return output::Join(scan::Split(scan::Trimmed(site, "_-"), "_"), "_", [](auto part) {
        return std::string(part);
    });
}

/// Of several pings between two sites, the one with the most loss gives the loss and the jitter.
nlohmann::ordered_json
LinkBetween(const RttMatrix& matrix, std::size_t a, std::size_t b)
{
    std::optional<PingResult> worst;
    for (const auto& ping : matrix.pings)
    {
        if (std::set{matrix.SiteCalled(ping.source), matrix.SiteCalled(ping.target)} ==
                std::set{a, b} &&
            (!worst || ping.loss > worst->loss))
        {
            worst = ping;
        }
    }
    if (!worst)
    {
        return {{"rtt", Format(matrix.rtt[a][b])}};
    }
    worst->rtt = matrix.rtt[a][b];
    return LinkOfPing(*worst);
}

nlohmann::ordered_json
StarterOfSites(const RttMatrix& matrix, const StarterOptions& options)
{
    const auto chosen = SitesOfStarter(matrix, options);
    const auto name = [&matrix](std::size_t site) { return NodeNameOfSite(matrix.sites[site]); };
    nlohmann::ordered_json scenario;
    scenario["topology"]["type"] = "stacked";
    Duration longest{0};
    for (auto a = chosen.begin(); a != chosen.end(); ++a)
    {
        scenario["topology"]["members"].push_back(name(*a));
        for (auto b = a + 1; b != chosen.end(); ++b)
        {
            const auto rtt = matrix.rtt[*a][*b];
            if (rtt == UNKNOWN_RTT)
            {
                throw InputError(options.source.empty() ? "--rtt" : options.source,
                                 fmt::format("the RTT between {} and {} is missing",
                                             matrix.sites[*a],
                                             matrix.sites[*b]));
            }
            scenario["links"][name(*a) + "-" + name(*b)] = LinkBetween(matrix, *a, *b);
            longest = std::max(longest, rtt);
        }
    }
    scenario["member"] = {{"disk", "ssd"}, {"cpu", "server"}};
    // etcd's tuning guide: one RTT, and ten.
    if (const Duration heartbeat = std::chrono::ceil<std::chrono::milliseconds>(longest);
        heartbeat > MemberConfig().heartbeatInterval)
    {
        scenario["member"]["heartbeat_interval"] = Format(heartbeat);
        scenario["member"]["election_timeout"] = Format(10 * heartbeat);
    }
    return scenario;
}

nlohmann::ordered_json
StarterOfSource(const StarterOptions& options, const std::function<void(const std::string&)>& warn)
{
    const auto plans = ShippedFiles("plan");
    const auto plan = plans.find(options.source);
    const bool builtInTable =
        plan != plans.end() && plan->second.extension() == ".csv" &&
        (!options.sites.empty() || !ShippedFiles("scenario").contains(options.source));
    const auto file = FileCalled(options.source, builtInTable ? "plan" : "scenario");
    const auto content = ReadInputFile(file);
    if (IsRttTable(content, file.string()))
    {
        const auto matrix = ReadRttMatrix(content, options.source, true);
        std::ranges::for_each(matrix.doubts, warn);
        return StarterOfSites(matrix, options);
    }
    if (!options.sites.empty())
    {
        throw InputError("--site", Mismatch("a table of RTTs", "the scenario " + options.source));
    }
    auto scenario =
        DecodeOrderedJson(ScenarioFileText(ReadScenarioText(content, file.string()), "short.json"));
    scenario.erase("name"); // the new file's name takes its place
    return scenario;
}

} // namespace

std::string
StarterText(const StarterOptions& options,
            const std::filesystem::path& file,
            const std::function<void(const std::string&)>& warn)
{
    const auto scenario =
        options.source.empty()
            ? StarterOfSites(MatrixOfOptions(options.rtts.empty() ? EXAMPLE_RTTS : options.rtts),
                             options)
            : StarterOfSource(options, warn);
    const auto schema = (ShippedDirectory() / "etcdlab.schema.json").string();
    if (!HasYamlExtension(file))
    {
        nlohmann::ordered_json json = {{"$schema", schema}};
        json.update(scenario);
        return DocumentText(json, file);
    }
    auto text = "# yaml-language-server: $schema=" + schema + "\n";
    for (const auto& [key, value] : scenario.items())
    {
        const auto comment = KEY_COMMENTS.find(key);
        text += "\n" + (comment == KEY_COMMENTS.end() ? "" : "# " + comment->second + "\n") +
                DocumentText(nlohmann::ordered_json::object({{key, value}}), file);
    }
    const auto hints = output::Join(KEY_HINTS, "", [&scenario](const auto& hint) {
        return scenario.contains(hint.first) || scenario.contains("kubernetes")
                   ? ""
                   : "# " + hint.first + ": " + hint.second + "\n";
    });
    return hints.empty() ? text : text + "\n" + hints;
}

} // namespace etcdlab::study
