// SPDX-License-Identifier: GPL-2.0-only
// Written scenario files are short, and read back as the same scenario.
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "test/hostile-text.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

/// Texts that YAML would misread without quotes or escapes.
std::vector<std::string>
TextsThatNeedCare()
{
    // clang-format off
    std::vector<std::string> texts = {
        "", "no", "On", "y", "null", "~", "TRUE", "3.10", "0.5.0", "1e3", "0x1F", "0o7", "0b1", "1_000", "12:30",
        "2026-01-01", ".inf", "-", "---", "<<", "=", "a: b", "a #b", "a:", "[a]", "*a", "&a", "!a", " a", "a ", "//a", "/*a",
        "a\u0085b", "a\u2028b", "\ufeffa", "\uffff", "\u00a0", "\U0001f600", {'a', '\0'}, std::string(2000, 'k')};
    // clang-format on
    for (unsigned seed = 0; seed < 300; ++seed)
    {
        texts.push_back(HostileText(seed));
    }
    return texts;
}

void
ExpectSameAfterWriting(const Scenario& scenario, const char* file)
{
    const auto text = ScenarioFileText(scenario, file);
    EXPECT_EQ(EffectiveScenario(ReadScenarioText(text, file)), EffectiveScenario(scenario)) << text;
}

TEST(ScenarioFile, HasOnlyWhatDiffersFromTheDefaults)
{
    const auto scenario = ReadScenarioText(R"({
        "topology": {"type": "stacked", "members": ["fra", "no", "nyc"]},
        "default_link": {"rtt": "80ms", "loss": "1%"}, "links": {"fra-no": {"rtt": "15ms"}},
        "member": {"disk": "hdd"}, "member_overrides": {"no": {"version": "3.5"}},
        "faults": [{"type": "crash", "target": "leader", "at": "10s"}]})",
                                           "mine.json");
    EXPECT_EQ(ScenarioFileText(scenario, "out.yml"), R"(name: mine
topology:
  type: stacked
  members: [fra, "no", nyc]
links:
  fra-no: {rtt: 15ms}
default_link:
  rtt: 80ms
  loss: 1%
member:
  disk: hdd
member_overrides:
  "no": {version: "3.5"}
faults:
  - {at: 10s, type: crash, target: leader}
)");
    EXPECT_EQ(nlohmann::json::parse(ScenarioFileText(scenario, "out.json")),
              ParseDocument(ScenarioFileText(scenario, "out.yaml"), "out.yaml").value);
}

TEST(ScenarioFile, KeepsTheMeaningOfEveryBuiltInScenario)
{
    for (const auto& [name, file] : ShippedFiles("scenario"))
    {
        SCOPED_TRACE(name);
        ExpectSameAfterWriting(ReadScenarioFile(file), "out.yaml");
    }
}

TEST(ScenarioFile, KeepsOlderDefaults)
{
    for (const auto* release : {"0.1.0", "0.5.0"})
    {
        ExpectSameAfterWriting(ReadScenarioFile("baseline", {std::string("defaults=") + release}),
                               "out.json");
    }
}

TEST(ScenarioFile, KeepsHostileNames)
{
    const std::vector<std::string> names = {
        "no", "on", "null", "true", "3.10", "0.5.0", "1e3", "0x10", "007", "z\u00fcrich", "\u6771"};
    for (unsigned seed = 0; seed < 10; ++seed)
    {
        auto members = names;
        std::shuffle(members.begin(), members.end(), std::mt19937(seed));
        members.resize(3);
        const nlohmann::json document = {
            {"description", HostileText(seed)},
            {"topology", {{"members", members}}},
            {"leader", members[0]},
            {"default_link", {{"rtt", "1ms"}}},
            {"links",
             {{members[0] + "-" + members[1], {{"delay", "1ms"}, {"return_delay", "2ms"}}}}},
            {"faults", {{{"type", "crash"}, {"target", members[2]}}}}};
        ExpectSameAfterWriting(ReadScenarioText(document.dump(), "scenario"), "out.yaml");
    }
}

TEST(DocumentText, ReadsBackTheSame)
{
    using nlohmann::ordered_json;
    const std::string wide(120, 'w');
    for (const auto& text : TextsThatNeedCare())
    {
        const ordered_json entry = {{text, text}};
        const auto list =
            ordered_json::array({text, 1, -0.5, 1e-7, true, nullptr, ordered_json::array(), entry});
        const ordered_json document = {
            {text, text},
            {"flow", {{"list", ordered_json::array({text, text})}, {"object", entry}}},
            {"block", ordered_json::array({list, {{text, list}, {wide, ordered_json::object()}}})}};
        const auto yaml = DocumentText(document, "a.yaml");
        ASSERT_EQ(ParseDocument(yaml, "a.yaml").value, nlohmann::json(document)) << yaml;
    }
}

TEST(YamlScalar, QuotesOnlyWhereAReaderCouldErr)
{
    for (const std::string text : {"fra", "15ms", "1024B", "0B", "500/s", "0.1%", "e1->e2", "a b"})
    {
        EXPECT_EQ(YamlScalar(text), text);
    }
    for (const std::string text : {"no", "Off", "3.10", "1_000", "12:30", "2026-01-01", "a,b", ""})
    {
        EXPECT_EQ(YamlScalar(text), '"' + text + '"');
    }
}

} // namespace

} // namespace etcdlab
