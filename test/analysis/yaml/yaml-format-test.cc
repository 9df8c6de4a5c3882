// SPDX-License-Identifier: GPL-2.0-only
// Scenarios, plans and profiles in YAML mean what they mean in JSON, and errors name the line.
#include "analysis/study/sweep/plan.h"
#include "helper/scenario/document-format.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-profile.h"
#include "helper/scenario/read-scenario.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <fstream>
#include <unistd.h>

namespace etcdlab
{

namespace
{

const std::string YAML_LINK = "default_link: {rtt: 1ms}\n";

Scenario
FromYaml(const std::string& text)
{
    return ReadScenarioText(text, "s.yaml");
}

std::string
YamlError(const std::string& text)
{
    return WhatIsThrown<InputError>([&] { FromYaml(text); });
}

TEST(Yaml, MeansWhatJsonMeans)
{
    const auto json = ReadScenarioText(R"({"seed": 16, "description": "two lines",
        "topology": {"members": ["a", "b", "c"]}, "default_link": {"rtt": "90s", "loss": "1%"},
        "member": {"pre_vote": false}, "workload": {"put": 0.5, "count": 1000},
        "faults": [{"type": "link-down", "link": "a->b", "at": "1s"}]})",
                                       "s.json");
    const std::string yaml = R"(# a comment
---
seed: 0x10
description: >
  two
  lines
topology:
  members: [a, b, 'c',]
default_link: {rtt: 1m30s, loss: 1%}
member:
  pre_vote: False
proxy: ~
workload: {put: .50, count: 1e3}
faults:
- type: link-down
  link: a->b  # one direction
  at: 1s
---
)";
    EXPECT_EQ(FromYaml(yaml), json);
    EXPECT_EQ(ReadScenarioText(yaml, "s"), json);
    EXPECT_EQ(ReadScenarioText(yaml, "s.YML"), json);
    std::string windows = "\xef\xbb\xbf";
    for (const char c : yaml)
    {
        windows += c == '\n' ? "\r\n" : std::string(1, c);
    }
    EXPECT_EQ(FromYaml(windows), json);
    EXPECT_EQ(ReadScenarioText(windows, "s"), json);
}

TEST(Yaml, IsAlsoUnderstoodInASetting)
{
    const auto with = [](const std::string& setting) {
        return ReadScenarioText(YAML_LINK, "s.yaml", {setting});
    };
    EXPECT_EQ(with("topology.members=[a,b, 10.0.0.1]"),
              with(R"(topology.members=["a", "b", "10.0.0.1"])"));
    EXPECT_EQ(with("faults=[{at: 1s, type: crash, target: e1}]"),
              with(R"(faults=[{"at": "1s", "type": "crash", "target": "e1"}])"));
    const auto error = [&with](const std::string& setting) {
        return WhatIsThrown<InputError>([&] { with(setting); });
    };
    EXPECT_TRUE(
        error("proxy={nagel: true}").starts_with("--set proxy={nagel: true}: /proxy/nagel"));
    EXPECT_TRUE(error("proxy={nagle:true}")
                    .starts_with("--set proxy={nagle:true}: expected \"key: value\""))
        << "YAML would take that for a key without a value";
}

TEST(Yaml, NamesAndVersionsKeepTheirSpelling)
{
    const auto text = YAML_LINK + R"(name: 2024.10
defaults: 0.5.0
topology:
  members: [no, on, 3.10, 1e3, true]
  sites: {007: [1e3, true]}
leader: 3.10
client: {balancer: pinned, pinned_endpoint: 1e3}
member_overrides: {3.10: {version: 3.5}}
kubernetes: {version: 1.20}
faults:
- {type: crash, target: 3.10}
- {type: partition, groups: [1e3, [3.10, no]]}
)";
    const auto scenario = FromYaml(text);
    EXPECT_EQ(scenario.name, "2024.10");
    EXPECT_EQ(scenario.topology.members,
              (std::vector<std::string>{"no", "on", "3.10", "1e3", "true"}));
    EXPECT_EQ(scenario.leader, "3.10");
    EXPECT_EQ(scenario.kubernetes->version, "1.20");
    // Sweeps and changes keep the layers as JSON.
    EXPECT_EQ(ReadScenarioText(LoadLayers(text, "s.yaml").value.dump(), "s.json"), scenario);
    EXPECT_EQ(FromYaml(YAML_LINK + "topology: {members: 5}").topology.members.size(), 5U);
}

TEST(Yaml, HasAliasesAndMergeKeys)
{
    const auto merged = ParseDocument(R"(
a: &a {x: 1, y: 1}
b: &b {y: 2, z: &two 2}
c: {x: *two, <<: [*a, *b], "<< ": 3}
d: *a)",
                                      "d.yaml");
    EXPECT_EQ(merged.value["c"].dump(), R"({"<< ":3,"x":2,"y":1,"z":2})");
    EXPECT_EQ(merged.value["d"], merged.value["a"]);
    EXPECT_EQ(merged.PlaceOf("/c/z").where, "d.yaml:3");
    EXPECT_EQ(merged.PlaceOf("/d").where, "d.yaml:5");
}

TEST(Yaml, LimitsWhatAliasesExpandTo)
{
    std::string wide = "a0: &a0 [x]\n";
    std::string deep = wide;
    for (int i = 1; i < 30; ++i)
    {
        const auto head = "a" + std::to_string(i) + ": &a" + std::to_string(i) + " [";
        const auto alias = "*a" + std::to_string(i - 1) + " ,";
        deep += head + alias + "]\n";
        wide += head + alias + alias + alias + alias + alias + "]\n";
    }
    EXPECT_EQ(YamlError(wide), "s.yaml:8: the aliases expand to more than 4 MB");
    EXPECT_EQ(YamlError(deep), "s.yaml:20: nested more than 20 levels deep");
}

TEST(Yaml, ErrorsNameTheLine)
{
    // clang-format off
    const std::vector<std::pair<std::string, std::string>> cases = {
        {"seed: 1\nseed: 2\n", "3: /seed: given twice, first on line 2"},
        {"membr:\n  disk: hdd\n", R"(2: /membr: unknown key "membr": did you mean "member"?)"},
        {"member:\n\n  pre_vote: yes\n", R"(4: /member/pre_vote: expected true or false, found "yes")"},
        {"member:\n  version: 2.10\n", R"(3: /member/version: unknown version of etcd "2.10")"},
        {"member:\n  heartbeat_interval: 100\n", "3: /member/heartbeat_interval: 100 has no unit"},
        {"topology:\n  members:\n  - a\n  - a\n", "5: /topology/members/1: "},
        {"seed: \"1\"\n", R"(2: /seed: expected a whole number of at least 0, found "1")"},
        {"workload: {count: 1.000}\n", R"(2: /workload/count: expected a whole number, found "1.000": write it without)"},
        {"links: {e1-e2: {queue: 20.000p}}\n", R"(2: /links/e1-e2/queue: expected a whole number, found "20.000p")"},
        {"workload: {put: .inf}\n", R"(2: /workload/put: expected a number, found ".inf")"},
        {"workload: {put: 1e999}\n", R"(2: /workload/put: expected a number, found "1e999")"},
        {"---\nseed: 1\n", "2: a second YAML document begins here"},
        {"member:\n\tdisk: hdd\n", "3: the line is indented with a tab"},
        {"member:\n  disk: hdd\n\tcpu: ideal\n", "4: the line is indented with a tab"},
        {"member:\n\u00a0\u00a0disk: hdd\n", "3: the line has a no-break space"},
        {"seed:\u00a01\nleader: e1\n", "2: the line has a no-break space"},
        {"```\n", "2: remove this Markdown code fence"},
        {"leader: !!str e1\n", R"(2: /leader: YAML tags are not supported, found "!!str")"},
        {"member: !include a\n", R"(2: /member: YAML tags are not supported, found "!include")"},
        {"member: *m\n", R"(2: /member: no value with the anchor "&m" ends before this alias)"},
        {"member: &m {disk: *m}\n", R"(2: /member/disk: no value with the anchor "&m")"},
        {"member: {<<: 3}\n", "2: /member/<<: expected an object or a list of objects to merge"},
        {"leader: {{ name }}\n", "2: /leader: expected a name as the key"},
        {"leader: \"e1\nseed: 1\n", "2: a string has no closing quote"},
        {"seed:1\nleader: e1\n", R"(2: expected "key: value", with a space after the colon)"},
        {"member: {disk:hdd}\n", R"(2: expected "key: value", with a space after the colon)"},
        {"description: a: b\n", R"(2: unexpected ":")"},
        {"member:\n    disk: hdd\n  cpu: ideal\n", "4: expected a key of the object of line 1"},
        {"topology: {members: [a, b}\n", R"(2: expected a comma, or "]" to close the "[" of line 2)"},
        {"name: café\nmember: {disk: hdd\nseed: 1\n", R"(4: expected a comma, or "}" to close the "{" of line 3)"},
        {"faults:\n  - a\n  b: 1\n", "4: expected an item of the list of line 3"},
        {"name: São\nleader: @e1\n", "3: a value that begins with"},
        {"leader: @e1\n", "2: a value that begins with"},
        {"leader: \"\\q\"\n", "2: invalid YAML: found unknown escape character"},
        {"\nname: caf\xe9\n", "3: not UTF-8: byte 0xe9"},
        {"\nname: a\x01\n", "3: invalid YAML: control characters are not allowed"},
        {"seed: " + std::string(100'000, '['), "2: nested more than 20 levels deep"},
    };
    // clang-format on
    for (const auto& [text, message] : cases)
    {
        EXPECT_EQ(YamlError(YAML_LINK + text).substr(0, message.size() + 7), "s.yaml:" + message);
    }
    for (const auto* empty : {"", "# nothing\n", "---\n"})
    {
        EXPECT_EQ(YamlError(empty), R"(s.yaml:1: the file is empty: expected "key: value" lines)");
    }
}

TEST(Yaml, AnyDamageGivesAScenarioOrOneLine)
{
    const auto text = YAML_LINK + "member: &m\n  version: 3.5\nmember_overrides: {e1: {<<: *m}}\n"
                                  "faults:\n- type: 'crash'\n  target: \"e1\"\n";
    ASSERT_EQ(YamlError(text), "(none)");
    for (std::size_t i = 0; i < text.size(); ++i)
    {
        YamlError(text.substr(0, i));
        for (const char c : std::string("\"{]:-?&*!|\t\r\n\xff\0", 15))
        {
            auto damaged = text;
            damaged[i] = c;
            EXPECT_EQ(YamlError(damaged).find('\n'), std::string::npos) << damaged;
        }
    }
}

TEST(Yaml, IsRecognizedWithoutAFileName)
{
    for (const auto* text : {"extends: lan",
                             "# a, b\n\n  member:\n    disk: hdd\n  seed: 1",
                             "%YAML 1.2\n---\n\"seed\": 1",
                             "faults:\n- a\n- b\n- c",
                             "{\n  extends: lan}",
                             "--- \n{\"extends\": lan}"})
    {
        EXPECT_TRUE(IsYaml(text)) << text;
        EXPECT_FALSE(IsYaml(text, "a.json")) << text;
    }
    for (const auto* text : {"",
                             "{",
                             "{\"seed\": 1,\n\"leader\": e1}",
                             "// note: a\n{}",
                             ",a,b\na,,7\n",
                             "Source: ping\n,a,b\na,,7\nb,7,\n",
                             "# ms\n---\n| a | b |\n"})
    {
        EXPECT_FALSE(IsYaml(text)) << text;
    }
}

TEST(Yaml, FilesMayHoldJson)
{
    EXPECT_EQ(ParseDocument(R"({"a": "\ud83d\ude00"})", "a.yaml").value["a"], "\U0001f600");
    EXPECT_EQ(ParseDocument(R"({"a": b})", "a.yaml").value["a"], "b");
}

TEST(Yaml, ExtendsJsonAndIsExtendedByIt)
{
    const auto directory =
        std::filesystem::path(testing::TempDir()) / ("etcdlab-yaml-" + std::to_string(getpid()));
    std::filesystem::create_directories(directory);
    std::ofstream(directory / "top.json") << R"({"extends": "middle.yml", "seed": 7})";
    std::string utf16 = "\xff\xfe";
    for (const char c : std::string("extends: baseline\nmember:\n  version: 3.5\nleader: e4\n"))
    {
        utf16 += {c, '\0'};
    }
    std::ofstream(directory / "middle.yml") << utf16;
    EXPECT_EQ(ReadScenarioFile(directory / "top.json", {"leader=e2"}).member.version, "3.5");
    const auto errorOf = [&](const char* name) {
        return WhatIsThrown<InputError>([&] { ReadScenarioFile(directory / name); });
    };
    EXPECT_NE(errorOf("top.json").find("middle.yml:4: /leader: "), std::string::npos);
    EXPECT_TRUE(errorOf("middle.json").ends_with("did you mean \"middle.yml\"?"));
    std::filesystem::remove_all(directory);
}

TEST(Yaml, PlansGiveThePointsOfTheirJson)
{
    const auto json = study::ReadSweepPlan(R"({"scenario": "lan", "description": "1.10",
        "settings": {"kubernetes.version": "$v", "member": {"version": "3.5"}},
        "axes": [{"grid": {"$v": ["1.20", "1.32"], "workload.put": [0.5], "leader": ["1e3"],
                           "kubernetes.parameters.pods": [10]}},
                 {"list": [{"name": "1.0", "delay_factor": 1.0}]},
                 {"variants": {"$x": {"a": {"faults": [{"type": "crash", "target": "010"}]}}}}],
        "metrics": {"z": "/requests/ok", "a": "/requests/failed"},})",
                                           "p.json");
    const auto yaml = study::ReadSweepPlan(R"(scenario: lan
description: 1.10
settings:
  kubernetes.version: $v
  member: {version: 3.5}
axes:
- grid: {$v: [1.20, 1.32], workload.put: [0.50], leader: [1e3], kubernetes.parameters.pods: [10]}
- list: [{name: 1.0, delay_factor: 1.00}]
- variants: {$x: {a: {faults: [{type: crash, target: 010}]}}}
metrics: {z: /requests/ok, a: /requests/failed}
)",
                                           "p.yaml");
    EXPECT_EQ(yaml.design, json.design);
    EXPECT_EQ(yaml.description, json.description);
    EXPECT_EQ(yaml.points.at(0).settings, json.points.at(0).settings);
    EXPECT_EQ(yaml.DescribePoint(0),
              "$v=1.20, workload.put=0.5, leader=1e3, kubernetes.parameters.pods=10, name=1.0, "
              "delay_factor=1.0, $x=a");
    EXPECT_EQ(yaml.DescribePoint(0), json.DescribePoint(0));
    EXPECT_EQ(yaml.metrics.at(0).name, "z");
    EXPECT_EQ(study::ReadSweepPlan(yaml.text, "sweep.db").design, json.design);

    const auto flow = study::ReadSweepPlan(
        R"({"scenario": lan, "axes": [], "metrics": {ok: /requests/ok}})", "p.yaml");
    EXPECT_EQ(study::ReadSweepPlan(flow.text, "sweep.db").design, flow.design);
}

TEST(Yaml, ParametersOfProfilesKeepTheirSpelling)
{
    const std::string text = "parameters: {release: 1.10}\ndescription: ${release}\n"
                             "objects: {map: [{resource: configmaps, name: 1, bytes: 1Ki}]}\n"
                             "phases:\n- name: 01\n  steps:\n  - {do: create, objects: map}\n";
    EXPECT_EQ(ReadProfileText(text, "p.yaml").description, "1.10");
    EXPECT_EQ(ReadProfileText(text, "p.yaml").phases.at(0).name, "01");
    EXPECT_EQ(ReadProfileText(text, "p.yaml", {{"release", "2.0"}}).description, "2.0");
}

} // namespace

} // namespace etcdlab
