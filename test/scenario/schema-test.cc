// SPDX-License-Identifier: GPL-2.0-only
// The JSON Schema and the reader say the same.

#include "helper/scenario/read-profile.h"
#include "helper/scenario/read-scenario.h"
#include "helper/schema/scenario-reference.h"
#include "test/scenario/schema-validator.h"
#include "test/thrown.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <sstream>

namespace etcdlab
{

namespace
{

/// Transports include ns-3, and are not in this program: only their names are.
const bool transportsAreKnown = [] {
    PoliciesOf("transport") = {{"auto", {}}, {"message", {}}, {"tcp", {}}, {"tcp-bbr", {}}};
    return true;
}();

using nlohmann::json;
using schema_test::Part;
using schema_test::Validator;
namespace fs = std::filesystem;

const Validator&
Schema()
{
    static const Validator schema(json::parse(ScenarioSchema()));
    return schema;
}

std::string
MessageOf(const json& scenario)
{
    return WhatIsThrown<InputError>([&] { ReadScenarioText(scenario.dump(), "x.json"); });
}

/// A scenario in which every key can be given, all of them sound; of policies' settings those of the ones that it chooses.
json
Complete(const std::vector<std::string>& settings = {})
{
    auto scenario = json::parse(EffectiveScenario(ReadScenarioText(
        R"({"default_link": {"rtt": "1ms"}, "links": {"api-e1": {"rtt": "2ms"}}, "proxy": {}, "prometheus": {}, "kubernetes": {},
            "background": {"e1": {"from": "api", "to": "e1"}},
            "member": {"wal_disk": "nvme", "peer_read_deadline": true},
            "member_overrides": {"e1": {}}, "random_faults": {}, "deadline": "2s", "percentile": "99.9%",
            "objectives": ["survive single"], "failure_rates": {"node-loss": {"per_year": 1, "repair": "1h"}},
            "topology": {"regions": {"eu": ["fra"]}, "joining": ["e4"], "sites": {"fra": ["e1"]}, "workers": {"fra": 2}}, "faults": [
            {"type": "add-member", "for": "1s", "target": "e4", "learner": true, "start_after": "1s"},
            {"type": "clock-drift", "for": "1s", "target": "e1", "clock_rate": 2},
            {"type": "compact"},
            {"type": "crash", "for": "1s", "target": "e1"},
            {"type": "defrag", "for": "1s", "target": "e1"},
            {"type": "disarm-alarm"},
            {"type": "force-new-cluster", "at": "9s", "target": "e1", "keep_flag": true},
            {"type": "full-disk", "for": "1s", "target": "e1"},
            {"type": "graceful-stop", "for": "1s", "target": "e1"},
            {"type": "link-change", "for": "1s", "link": "e1-e2", "delay": "1ms", "jitter": "1ms", "loss": "1%",
             "rate": "1Mbps"},
            {"type": "link-down", "for": "1s", "link": "e1-e2"},
            {"type": "move-leader", "target": "e1"},
            {"type": "partition", "for": "1s", "groups": [["e1"]], "one_way": true},
            {"type": "pause", "for": "1s", "target": "e1"},
            {"type": "power-off", "for": "1s", "target": "e1"},
            {"type": "promote-member", "for": "1s", "target": "e4"},
            {"type": "reboot", "for": "1s", "target": "e1"},
            {"type": "remove-member", "for": "1s", "target": "e3"},
            {"type": "restart", "target": "e1"},
            {"type": "restart-api-server", "for": "1s", "target": "api", "endpoints": ["e1"]},
            {"type": "restore-snapshot", "at": "9s", "members": ["e1"], "bump_revision": 1},
            {"type": "save-snapshot", "target": "e1"},
            {"type": "site-loss", "for": "1s", "target": "fra"},
            {"type": "slow-disk", "for": "1s", "target": "e1", "disk": "wal", "factor": 2, "latency": "1ms"},
            {"type": "stuck-disk", "for": "1s", "target": "e1", "disk": "data"},
            {"type": "upgrade", "for": "1s", "target": "e1", "version": "3.7"}]})",
        "x.json",
        settings)));
    scenario["$schema"] = "./etcdlab.schema.json";
    return scenario;
}

TEST(Schema, TheCommittedOneIsTheReaders)
{
    std::ifstream file(fs::path(ETCDLAB_SOURCE_DIR) / "scenarios/etcdlab.schema.json");
    std::ostringstream text;
    text << file.rdbuf();
    EXPECT_EQ(text.str(), ScenarioSchema()) << "test/renew.sh quick writes it anew";
}

TEST(Schema, ShippedAndEffectiveScenariosAreValid)
{
    for (const auto& entry : fs::directory_iterator(fs::path(ETCDLAB_SOURCE_DIR) / "scenarios"))
    {
        const auto name = entry.path().filename().string();
        if (entry.path().extension() != ".json" || name.ends_with(".schema.json"))
        {
            continue;
        }
        std::ifstream file(entry.path());
        EXPECT_TRUE(Schema().Valid(json::parse(file, nullptr, true, true))) << name;
        EXPECT_TRUE(Schema().Valid(json::parse(EffectiveScenario(ReadScenarioFile(entry.path())))))
            << name;
    }
}

// What the schema knows, the effective scenario has (but for rtt, which it writes as delay, and a
// profile's parameters, which it has filled in), and so the reader reads; a key that only the reader
// knew would be missing here.
TEST(Schema, KeysAreThoseOfTheEffectiveScenario)
{
    std::vector<std::string> paths;
    Schema().Paths(Schema().Root(), "", paths);
    const std::set<std::string> ofSchema(paths.begin(), paths.end());
    std::set<std::string> ofWriter = {"/extends",
                                      "/links/*/rtt",
                                      "/links/*/trace_columns",
                                      "/default_link/trace_columns",
                                      "/default_link/rtt",
                                      "/kubernetes/parameters",
                                      "/topology/graph", // the reader turns both into links
                                      "/default_link/shared"};
    const auto walk = [&](const auto& self, const json& value, const std::string& at) -> void {
        for (const auto& [key, child] : value.items())
        {
            const bool inList = value.is_array();
            if (inList && !child.is_object())
            {
                continue;
            }
            const bool named = at == "/links" || at == "/member_overrides" ||
                               at == "/topology/sites" || at == "/topology/regions" ||
                               at == "/failure_rates" || at == "/interfaces" ||
                               at == "/topology/workers" || at == "/background" || inList;
            const auto below = at + "/" + (named && !inList ? "*" : key);
            if (!named)
            {
                ofWriter.insert(below);
            }
            if (child.is_structured())
            {
                self(self, child, below);
            }
        }
    };
    walk(walk, Complete(), "");
    const auto until = ReadScenarioText(
        R"({"default_link": {"rtt": "1ms"}, "until": {}, "workload": {"duration": "1s"}})",
        "x.json");
    walk(walk, json::parse(EffectiveScenario(until)), ""); // it goes with no faults
    const auto network = ReadScenarioText(
        R"({"topology": {"sites": {"a": ["api", "e1"], "b": ["e2", "e3"]}, "routers": 1,
                         "convergence": "2s", "estimated_delays": true},
            "default_link": {"rtt": "1ms", "queue_discipline": "priority", "shared": true,
                             "trace": "time_s,rtt_ms\n0,5\n"},
            "links": {"a-r1": {"trace": "time_s,rtt_ms\n0,5\n"}, "b-r1": {"rtt": "1ms"}},
            "interfaces": {"all": {"queue": "100p", "queue_discipline": "fq-codel"}},
            "background": {
                "bulk": {"from": "a", "to": "b", "at": "1s", "for": "1s", "size": "1MB", "connections": 2},
                "udp": {"type": "udp", "from": "a", "to": "b", "rate": "1Mbps", "on": "1s", "off": "1s"}}})",
        "x.json");
    walk(walk, json::parse(EffectiveScenario(network)), "");
    walk(
        walk,
        Complete(
            {"workload.staggered=true",
             "workload.tied=true",
             "workload.starts_empty=true",
             R"(member={"database_size": "1GB", "peer_tls": true, "cpu": {"time_factor": 2, "batched_request": "1us"}})"}),
        "");

    const auto ideas = ReadScenarioText(
        R"({"default_link": {"rtt": "1ms"}, "distribution": "openshift", "quorum": {}, "reader_notes": ["x"],
            "leader_policy": {"preferred": ["e1"]}, "kubernetes": {"load_balancer": {"preempt": false}}})",
        "x.json");
    walk(walk, json::parse(EffectiveScenario(ideas)), "");
    for (const auto& [kind, key] : {std::pair{"balancer", "client.balancer="},
                                    {"target policy", "proxy.target_policy="},
                                    {"workload", "workload.type="}})
    {
        for (const auto& [name, policy] : PoliciesOf(kind))
        {
            walk(
                walk, name == "replay" ? Complete() : Complete({key + name}), ""); // it needs a log
        }
    }
    walk(walk,
         Complete({"workload.type=replay",
                   "workload.log=" ETCDLAB_SOURCE_DIR "/test/etcd/etcd-requests-sample.csv"}),
         "");
    std::vector<std::string> differ;
    std::set_symmetric_difference(ofSchema.begin(),
                                  ofSchema.end(),
                                  ofWriter.begin(),
                                  ofWriter.end(),
                                  std::back_inserter(differ));
    // A metric is written as its name alone unless settings are given.
    std::erase_if(differ, [](const auto& path) { return path.starts_with("/metrics/"); });
    EXPECT_EQ(differ, std::vector<std::string>{}) << "Complete() lists each fault, by name";
}

/// Values of every kind, to be put into every key.
const std::vector<json> VALUES = {nullptr,
                                  true,
                                  0,
                                  1,
                                  -1,
                                  1.5,
                                  3.0,
                                  70000,
                                  1e300,
                                  "",
                                  "x",
                                  "1ms",
                                  "1.5s",
                                  "5s",
                                  "250",
                                  "-1ms",
                                  "1Gbps",
                                  "1MB",
                                  "1KiB",
                                  "1%",
                                  "1p",
                                  "1.5p",
                                  "100/s",
                                  "ssd",
                                  "3.5",
                                  "round-robin",
                                  "leader",
                                  "stacked",
                                  "thesis",
                                  "mix",
                                  "keep",
                                  "local",
                                  json::array(),
                                  {"e1"},
                                  {"e1", "e1"},
                                  {"e 1"},
                                  {1, 2},
                                  json::object(),
                                  {{"no_such_key", 1}}};

/// Messages of what a schema cannot say: bounds of quantities, names of nodes, relations between
/// settings.
bool
IsBeyondSchemas(const std::string& message)
{
    static const std::regex beyond(
        "unknown failure|expected an objective|"
        "expected at (least|most) [^ ]*(bps|B|s|m|%|p), found \"|finer than|unknown "
        "(member|node|target|link|site|API server)|the new cluster's members|above "
        "sync_max|ascending percentiles|auto_compaction_retention|exceed the scrape "
        "interval|expected a node name|above for_max|no route between|has neither delay nor rtt|is "
        "both|refuses|a multiple of|weights|from the start|at this time|no member can be|combined "
        "with a rate|has no effect|needs a|need at least|on port|at least one API server|a node "
        "cannot be named|without slashes|expected a profile file|belong to a profile|is not "
        "after|expected the name of|stacked|the default link has|cannot read|no file or "
        "built-in|built-in files|cannot apply|steady state|nothing to remove|there are no sites|at "
        "least one node|node [^ ]+ is given twice|a router is in no site|a flow needs|workers need|"
        "Kubernetes requires|fixed membership|[0-9] members, found");
    return std::regex_search(message, beyond);
}

TEST(Schema, AgreesWithTheReaderOnEveryKindOfValueInEveryKey)
{
    const auto complete = Complete();
    std::vector<std::string> paths;
    Schema().Paths(Schema().Root(), "", paths);
    std::size_t accepted = 0;
    std::size_t refused = 0;
    std::size_t beyond = 0;
    for (auto path : paths)
    {
        if (path == "/$schema")
        {
            continue; // anything goes: it is not read
        }
        if (const auto star = path.find('*'); star != std::string::npos)
        {
            path.replace(star, 1, path.starts_with("/links") ? "api-e1" : "e1");
        }
        for (const auto& value : VALUES)
        {
            auto scenario = complete;
            if (path.ends_with("/rtt"))
            {
                scenario[json::json_pointer(path.substr(0, path.size() - 4))].erase("delay");
            }
            scenario[json::json_pointer(path)] = value;
            const auto message = MessageOf(scenario);
            const bool read = message == "(none)";
            const bool valid = Schema().Valid(scenario);
            accepted += read ? 1 : 0;
            refused += read || valid ? 0 : 1;
            beyond += !read && valid ? 1 : 0;
            EXPECT_TRUE(valid == read || (valid && IsBeyondSchemas(message)))
                << path << " = " << value << "\nschema: " << (valid ? "valid" : "invalid")
                << "\nreader: " << message;
        }
    }
    // The comparison is worth something only if all three happen often.
    EXPECT_GT(accepted, 200U);
    EXPECT_GT(refused, 1000U);
    EXPECT_LT(beyond, refused / 4);
}

TEST(Schema, DelayAndRttExcludeEachOther)
{
    const auto link = [](const char* text) {
        return json{{"links", {{"api-e1", json::parse(text)}}}};
    };
    EXPECT_FALSE(Schema().Valid(link(R"({"delay": "1ms", "rtt": "2ms"})")));
    EXPECT_TRUE(Schema().Valid(link(R"({"delay": null, "rtt": "2ms"})")));
    EXPECT_FALSE(Schema().Valid(link(R"({"rtt": "2ms", "return_delay": "2ms"})")));
    EXPECT_TRUE(Schema().Valid(link(R"({"delay": "1ms", "return_delay": "2ms"})")));
    EXPECT_TRUE(
        Schema().Valid(link(R"({"loss": "1%"})"))); // may extend a scenario that has the delay
    EXPECT_FALSE(Schema().Valid(json::parse(R"({"links": {"api": {"rtt": "1ms"}}})")));
}

TEST(Schema, AFaultTakesTheKeysOfItsType)
{
    const auto faults = [](const char* text) { return json{{"faults", {json::parse(text)}}}; };
    EXPECT_TRUE(Schema().Valid(faults(R"({"type": "crash", "target": "e1", "for": "1s"})")));
    EXPECT_FALSE(Schema().Valid(faults(R"({"type": "crash"})")));
    EXPECT_FALSE(Schema().Valid(faults(R"({"type": "crash", "target": null})")));
    EXPECT_FALSE(Schema().Valid(faults(R"({"type": "crash", "target": "e1", "link": null})")));
    EXPECT_FALSE(Schema().Valid(faults(R"({"type": "move-leader", "target": "e1", "for": "1s"})")));
    EXPECT_FALSE(Schema().Valid(faults(R"({"type": "crsh", "target": "e1"})")));
}

TEST(Schema, EverySettingIsDescribed)
{
    const auto walk = [](const auto& self, const json& schema, const std::string& at) -> void {
        for (const auto& [key, property] : Part(schema, "properties").items())
        {
            EXPECT_GT(property.value("description", "").size(), 10U) << at << "/" << key;
            self(self, property, at + "/" + key);
        }
        for (const auto& [name, definition] : Part(schema, "$defs").items())
        {
            self(self, definition, at + "/" + name);
        }
        for (const auto& alternative : schema.value("anyOf", json::array()))
        {
            self(self, alternative, at);
        }
    };
    walk(walk, Schema().Root(), "");
}

std::size_t
Occurrences(const std::string& text, const std::string& part)
{
    std::size_t count = 0;
    for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1))
    {
        ++count;
    }
    return count;
}

TEST(ScenarioReference, ListsEveryKeyOfTheSchema)
{
    const auto page = ScenarioReference(ScenarioSchema());
    std::vector<std::string> paths;
    Schema().Paths(Schema().Root(), "", paths);
    for (const auto& path : paths)
    {
        auto name = std::regex_replace(path.substr(1), std::regex("/[0-9]+"), "[]");
        name = std::regex_replace(name, std::regex("/"), ".");
        name = std::regex_replace(name, std::regex("^member_overrides\\.\\*"), "member");
        name = std::regex_replace(name, std::regex("^default_link\\."), "links.*.");
        name = std::regex_replace(name, std::regex("\\*"), "NAME");
        EXPECT_GE(Occurrences(page, "\n| `" + name + "` | "), 1U) << name;
    }
}

TEST(ScenarioReference, DescribesSharedKeysOnce)
{
    const auto page = ScenarioReference(ScenarioSchema());
    for (const char* part : {".election_timeout` |",
                             ".jitter_distribution` |",
                             "| `faults[].at` |",
                             "`member_overrides.NAME` takes the same keys as [`member`](#member).",
                             "`default_link` takes the same keys as [`links.NAME`](#links).",
                             "| `crash` | `target` | `for` |",
                             "| `upgrade` | `for`, `target`, `version` |  |",
                             "| `faults[].for` | duration |  | For `defrag`: "})
    {
        EXPECT_EQ(Occurrences(page, part), 1U) << part;
    }
}

TEST(ScenarioReference, ShowsTypesAndDefaults)
{
    const auto page = ScenarioReference(ScenarioSchema());
    for (const char* row : {"| `member.heartbeat_interval` | duration | `\"100ms\"` | ",
                            "| `links.NAME.rate` | bandwidth | `\"1Gbps\"` | ",
                            "| `workload.rate` | rate | `\"0/s\"` | ",
                            "| `workload.arrivals` | `poisson`, `even` | `\"poisson\"` | ",
                            "| `topology.members` | list or integer (1 to 25) | ",
                            "| `seed` | integer | `1` | ",
                            "| `proxy` | object | `null` | "})
    {
        EXPECT_EQ(Occurrences(page, row), 1U) << row;
    }
}

} // namespace

} // namespace etcdlab
