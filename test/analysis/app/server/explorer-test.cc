// SPDX-License-Identifier: GPL-2.0-only
// What the page is answered, without a server.
#include "analysis/app/server/explorer.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/run/run-scenario.h"
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <filesystem>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace etcdlab::app
{
namespace
{

using Json = nlohmann::json;

constexpr const char* SMALL =
    R"({"extends": "baseline", "transport": "message", "workload": {"count": 6}})";

/// The lines of the answer to a live question.
std::vector<Json>
AskLive(const std::string& path, Json question)
{
    question["live"] = true;
    const Explorer explorer(ReadScenarioText(SMALL, "scenario"));
    std::string all;
    const auto answer = explorer.Answer({true, path, question.dump()},
                                        [&all](const std::string& line) { all += line; });
    EXPECT_EQ(answer.status, 200U);
    EXPECT_EQ(answer.type, "application/x-ndjson");
    std::istringstream text(all + answer.body);
    std::vector<Json> lines;
    for (std::string line; std::getline(text, line);)
    {
        lines.push_back(Json::parse(line));
    }
    return lines;
}

TEST(Explorer, ALiveAnswerEndsWithItsStatus)
{
    const auto lines = AskLive("simulate", {{"scenario", SMALL}});
    for (std::size_t i = 0; i + 1 < lines.size(); ++i)
    {
        EXPECT_TRUE(lines[i].contains("partial")) << lines[i];
    }
    EXPECT_EQ(lines.back().at("status"), 200);
    EXPECT_EQ(lines.back().at("answer").at("summary").at("requests").at("ok"), 6);

    const auto wrong = AskLive("simulate", {{"scenario", R"({"leeder": "e1"})"}});
    EXPECT_EQ(wrong.back().at("status"), 422);
    EXPECT_NE(wrong.back().at("answer").at("error").get<std::string>().find("did you mean"),
              std::string::npos);
    EXPECT_EQ(AskLive("simulat", Json::object()).back().at("status"), 404);
}

TEST(Explorer, ALabListsItsPointsAndEachGradeNamesItsAnswer)
{
    const auto task = AskLive("lab", {{"lab", "3"}}).back().at("answer");
    ASSERT_EQ(task.at("questions").size(), 3U);
    EXPECT_EQ(task.at("questions").at(0).at("points"), 1);
    ASSERT_EQ(task.at("checks").size(), 1U);
    EXPECT_EQ(task.at("checks").at(0).at("points"), 3);

    const Json question = {{"lab", "3"},
                           {"scenario", task.at("scenario")},
                           {"answers", {{"linearizable_e1_ms", 98765}}}};
    const auto lines = AskLive("check", question).back().at("answer").at("lines");
    std::vector<std::string> answers;
    for (const auto& line : lines)
    {
        answers.push_back(line.at("answer"));
    }
    EXPECT_EQ(answers,
              (std::vector<std::string>{"linearizable_e1_ms", "serializable_e1_ms", "stale", ""}));
    // The feedback is shown next to the answer, so it does not repeat it.
    const auto& wrong = lines.at(0);
    EXPECT_EQ(wrong.at("says"), "98765 is not correct: " + wrong.at("feedback").get<std::string>());
    EXPECT_EQ(wrong.at("hint").get<std::string>().find("98765"), std::string::npos);
    EXPECT_TRUE(wrong.at("hint").get<std::string>().ends_with('?'));
    EXPECT_EQ(lines.at(1).at("hint"), "");
}

TEST(Explorer, ReadsNoFileWhoseNameLooksLikeAShippedOne)
{
    WriteFileAtomically("not-shipped", SMALL);
    const auto told = AskLive("cluster", {{"scenario", R"({"extends": "not-shipped"})"}}).back();
    std::filesystem::remove("not-shipped");
    EXPECT_NE(told.dump().find("the web app cannot read files"), std::string::npos) << told;
}

TEST(Explorer, AnOrdinaryQuestionHasOneObjectForAnAnswer)
{
    const Explorer explorer(ReadScenarioText(SMALL, "scenario"));
    const auto answer = explorer.Answer({true, "simulate", Json{{"scenario", SMALL}}.dump()});
    EXPECT_EQ(answer.type, "application/json");
    EXPECT_EQ(Json::parse(answer.body).at("summary").at("requests").at("ok"), 6);
    EXPECT_EQ(explorer.Answer({true, "simulate", "{"}).status, 400U);
    EXPECT_EQ(explorer.Answer({true, "simulat", "{}"}).status, 404U);
}

TEST(Explorer, BlamesTheClientOnlyForItsOwnMistakes)
{
    const Explorer explorer(ReadScenarioText(SMALL, "scenario"));
    const auto malformed = explorer.Answer({true, "simulate", R"({"scenario": 5})"});
    EXPECT_EQ(malformed.status, 400U);
    EXPECT_NE(malformed.body.find("scenario"), std::string::npos) << malformed.body;

    const Json question = {{"scenario", R"({"extends": "baseline", "workload": {"count": 20000}})"},
                           {"live", true}};
    const auto buggy = [](const std::string&) { std::ignore = Json::object().at("key"); };
    EXPECT_EQ(
        Json::parse(explorer.Answer({true, "simulate", question.dump()}, buggy).body).at("status"),
        500);
}

/// A scenario whose run leaves every kind of file that a cluster without Kubernetes can leave.
constexpr const char* MONITORED =
    R"({"extends": "monitoring", "transport": "message", "workload": {"count": 20}})";

TEST(Explorer, ResultsAreTheFilesOfARun)
{
    const auto lines = AskLive("results", {{"scenario", MONITORED}});
    const auto& files = lines.back().at("answer").at("files");

    const auto scenario = ReadScenarioText(MONITORED, "scenario", {"automatic=null"});
    const auto directory = std::filesystem::path(testing::TempDir()) / "explorer-results";
    std::filesystem::remove_all(directory);
    SaveRun(directory, scenario, RunScenario(scenario, {.samples = true}));
    std::filesystem::remove(directory / "scenario.json.crc32");
    std::set<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(directory))
    {
        const auto name = entry.path().filename().string();
        names.insert(name);
        EXPECT_EQ(files.at(name), ReadFile(entry.path())) << name;
    }
    EXPECT_EQ(names,
              (std::set<std::string>{"members.csv",
                                     "metrics.om",
                                     "requests.csv",
                                     "scenario.json",
                                     "summary.json",
                                     "targets.json"}));
    EXPECT_EQ(files.size(), names.size());
    std::filesystem::remove_all(directory);
}

TEST(Explorer, NoTextEndsTheStart)
{
    const std::string name = "</script><b>&amp;\\\"";
    const auto scenario =
        ReadScenarioText(R"({"extends": "baseline", "description": ")" + name + "\"}", "scenario");
    const auto page = Explorer(scenario, true).Answer({false, "", ""}).body;
    const std::string tag = "<script type=\"application/json\" id=\"start\">";
    const auto begin = page.find(tag) + tag.size();
    const auto start = Json::parse(page.substr(begin, page.find("</script>", begin) - begin));
    EXPECT_EQ(start.at("program"), true);
    EXPECT_EQ(ReadScenarioText(start.at("scenario").get<std::string>(), "scenario").description,
              "</script><b>&amp;\"");
}

TEST(PageScenario, APageCanGetAnotherStart)
{
    const auto one = ReadScenarioText(R"({"extends": "baseline"})", "one");
    const auto other = ReadScenarioText(R"({"extends": "baseline", "leader": "e1"})", "one");
    const auto page = [](const std::string& start) { return "<p>a</p>\n" + start + "<p>b</p>\n"; };
    EXPECT_EQ(WithElement(page(StartElement(one, true)), StartElement(other, false)),
              page(StartElement(other, false)));
    EXPECT_THROW(WithElement("<p>a</p>", StartElement(other, false)), std::invalid_argument);
}

TEST(PageScenario, IsShortAndSaysAllOfIt)
{
    const auto shipped = std::filesystem::path(ETCDLAB_SOURCE_DIR) / "scenarios";
    for (const char* name :
         {"baseline", "three-regions", "five-members", "stacked", "load-small-cluster"})
    {
        const auto scenario = ReadScenarioFile((shipped / (std::string(name) + ".json")).string());
        const auto text = ShortScenario(scenario);
        EXPECT_EQ(EffectiveScenario(ReadScenarioText(text, "page")), EffectiveScenario(scenario));
        EXPECT_LT(text.size(), 1500) << text;
    }
    const auto baseline = Json::parse(ShortScenario(ReadScenarioText(SMALL, "scenario")));
    EXPECT_EQ(baseline.at("links").at("api-e1"), Json({{"delay", "125ms"}}));
}

} // namespace
} // namespace etcdlab::app
