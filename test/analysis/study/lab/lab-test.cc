// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/lab-task.h"
#include "analysis/study/lab/typed-answers.h"
#include "helper/scenario/read-scenario.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{
namespace
{

using Json = nlohmann::json;

constexpr const char* LAB = R"({
  "title": "A lab",
  "text": ["Think.", "`etcdlab list` and `etcdlab run` help; etcdlab is a program."],
  "hints": ["Less.", "`etcdlab explain` adds up."],
  "scenario": "../../baseline.json",
  "may_change": ["leader", "proxy"],
  "answers": { "mean_ms": "the mean, ms", "who": "the leader", "missing": "what is missing" },
  "marks": [
    { "points": 2, "what": "mean", "answer": "mean_ms", "is": 450, "within": "1%",
      "mistakes": [ { "is": { "settings": { "leader": "e1" }, "at": "/x" }, "because": "that is e1's" } ], "because": "add up" },
    { "points": 1, "what": "who leads", "answer": "who", "is": "e2" },
    { "points": 3, "what": "fast", "measure": "/latency_ms/put/all/mean", "at_most": 215, "because": "think of a proxy" },
    { "points": 1, "what": "calm", "measure": "/outcomes/elections/#", "at_least": 1, "at_most": 2 },
    { "points": 1, "what": "what is missing", "answer": "missing", "is": "commit-notice",
      "mistakes": [ { "is": "quorum", "because": "it is in both" } ] }
  ]
})";

Lab
TheLab()
{
    return ReadLab(LAB, "labs/01-one/lab.json");
}

/// Measures 500 if e1 leads, else nothing. Formulas come to 7.
Json
WorkedOut(const LabValue& value)
{
    if (const auto* measurement = std::get_if<LabMeasurement>(&value))
    {
        return measurement->settings == std::vector<std::string>{"leader=e1"} ? Json(500) : Json();
    }
    const auto* word = std::get_if<std::string>(&value);
    const auto* number = std::get_if<double>(&value);
    return word ? Json(*word) : number ? Json(*number) : Json(7);
}

LabVerdict
MarkOf(std::size_t mark, const LabWork& work)
{
    return Mark(TheLab().marks.at(mark), work, WorkedOut);
}

TEST(Lab, IsReadWithItsPlaces)
{
    const auto lab = TheLab();
    EXPECT_EQ(lab.name, "01-one");
    EXPECT_EQ(lab.scenario, "baseline.json");
    EXPECT_TRUE(lab.wantsScenario);
    ASSERT_EQ(lab.marks.size(), 5U);
    ASSERT_EQ(lab.questions.size(), 3U);
    EXPECT_EQ(lab.questions[0].key, "mean_ms") << "by the marks, not by the alphabet";
    EXPECT_EQ(lab.questions[1].key, "who");
    EXPECT_EQ(lab.questions[2].key, "missing");
    EXPECT_TRUE(lab.marks[0].withinIsShare);
}

TEST(Lab, AnswersEarnPointsOrAReason)
{
    const auto mean = [](Json answer) {
        return MarkOf(0, {.answers = {{"mean_ms", std::move(answer)}}});
    };
    EXPECT_EQ(mean(450).points, 2U);
    EXPECT_EQ(mean(454.5).points, 2U) << "within a hundredth";
    EXPECT_EQ(mean(454.6).points, 0U);
    EXPECT_EQ(mean(454.6).says, "454.6 is not correct: add up");
    EXPECT_EQ(mean(500).says, "500 is not correct: that is e1's");
    for (const char* typed : {"450",
                              "450 ms",
                              " 450ms ",
                              "450,0",
                              "450 MS",
                              "0.45 s",
                              "0,450 seconds",
                              "450000 µs",
                              "450\u00a0ms",
                              "450 (by the run)",
                              "450, I think"})
    {
        EXPECT_EQ(mean(typed).says, "450") << typed;
        EXPECT_EQ(mean(typed).points, mean(450).points) << typed;
    }
    EXPECT_EQ(mean("450 kB").says, R"("450 kB" is not a number of milliseconds, such as 1234.5.)");
    EXPECT_EQ(mean("1.250 s").says, "1250 is not correct: add up");
    EXPECT_EQ(mean("1,250").says, "1250 is not correct: add up");
    EXPECT_EQ(mean("450.019 ms").says, "450.019");
    EXPECT_EQ(mean("450,000 µs").says, "450");
    EXPECT_EQ(mean("4.5e2").says, "450");
    EXPECT_EQ(mean("−450").says, "-450 is not correct: add up");
    EXPECT_EQ(MarkOf(0, {}).says, "This question has no answer yet.");
    EXPECT_EQ(MarkOf(1, {.answers = {{"who", "e1"}}}).says, R"("e1" is not correct.)");
    EXPECT_EQ(MarkOf(1, {.answers = {{"who", "e2"}}}).points, 1U);
    EXPECT_EQ(MarkOf(1, {.answers = {{"who", " E2. "}}}).points, 1U);
    EXPECT_EQ(MarkOf(1, {.answers = {{"who", 2}}}).says,
              "2 is a number, but the answer is a word in quotes.");
}

TEST(Lab, RatesAndCountsMayHaveTheirUnits)
{
    const auto points = [](const std::string& key, const char* typed) {
        auto mark = TheLab().marks.at(0);
        mark.answer = key;
        return Mark(mark, {.answers = {{key, typed}}}, WorkedOut).points;
    };
    for (const char* typed :
         {"450/s", "450,0 /s", "450 writes/s", "450 req/s", "450 per second", "450 Hz"})
    {
        EXPECT_EQ(points("writes_per_s", typed), 2U) << typed;
    }
    for (const char* typed : {"450 ms",
                              "450k/s",
                              "450/min",
                              "450 per minute",
                              "450 thousand writes/s",
                              "450 trillion/s"})
    {
        EXPECT_EQ(points("writes_per_s", typed), 0U) << typed;
    }
    EXPECT_EQ(points("outage_s", "450 s"), 2U);
    EXPECT_EQ(points("outage_s", "450 ms"), 0U);
    EXPECT_EQ(points("growth", "450 %"), 2U);
    EXPECT_EQ(points("lost", "450 writes"), 2U);
    EXPECT_EQ(points("lost", "450 k"), 0U);
    EXPECT_EQ(points("lost", "450 or 451"), 0U);
}

TEST(Lab, AWordIsKnownHoweverItIsSpelled)
{
    const auto missing = [](const char* word) {
        return MarkOf(4, {.answers = {{"missing", word}}});
    };
    EXPECT_EQ(missing("commit-notice").points, 1U);
    EXPECT_EQ(missing("Commit notice").points, 1U);
    EXPECT_EQ(missing("COMMIT_NOTICE").points, 1U);
    EXPECT_EQ(missing("Quorum").says, R"("Quorum" is not correct: it is in both)");
    EXPECT_EQ(missing("notice").says, R"("notice" is not one of the possible answers.)");
    EXPECT_EQ(Choices(TheLab().marks.at(4)), (std::vector<std::string>{"commit-notice", "quorum"}));
    EXPECT_TRUE(Choices(TheLab().marks.at(1)).empty()) << "the only word known is the answer";
}

TEST(Lab, ScenariosEarnPointsByWhatTheyMeasure)
{
    const auto fast = [](double mean) {
        return MarkOf(2,
                      {.answers = {},
                       .summaries = {{{"latency_ms", {{"put", {{"all", {{"mean", mean}}}}}}}}}});
    };
    EXPECT_EQ(fast(215).points, 3U);
    EXPECT_EQ(fast(215.5).points, 0U);
    EXPECT_EQ(fast(215.5).says, "215.5 ms is above the limit of 215 ms: think of a proxy");
    EXPECT_EQ(MarkOf(2, {.answers = {}, .summaries = {{{"seed", 1}}}}).says,
              "The results have no value at /latency_ms/put/all/mean.");
    EXPECT_EQ(MarkOf(2, {.answers = {}, .whyNoSummary = "it changes a given setting"}).says,
              "it changes a given setting");

    const auto calm = [](Json elections) {
        return MarkOf(
            3,
            {.answers = {}, .summaries = {{{"outcomes", {{"elections", std::move(elections)}}}}}});
    };
    EXPECT_EQ(calm({1, 2}).points, 1U) << "the length of the list";
    EXPECT_EQ(calm(Json::array()).says,
              "The simulation had 0 elections, which is below the minimum of 1.");
    EXPECT_EQ(calm({1, 2, 3}).says,
              "The simulation had 3 elections, which is above the limit of 2.");
    EXPECT_EQ(calm(Json::array({1})).says, "1 election");
}

TEST(Lab, TheMedianOfAllSeedsCounts)
{
    const auto run = [](double mean) {
        return Json{{"latency_ms", {{"put", {{"all", {{"mean", mean}}}}}}}};
    };
    EXPECT_EQ(MarkOf(2, {.answers = {}, .summaries = {run(900), run(210), run(214)}}).says,
              "214 ms");
    EXPECT_EQ(MarkOf(2, {.answers = {}, .summaries = {run(900), run(210), run(3.6e6)}}).points, 0U);
    EXPECT_EQ(MarkOf(2, {.answers = {}, .summaries = {run(3.6e6)}}).says,
              "Requests failed, and each counts as one hour, which is above the limit of 215 ms: "
              "think of a proxy");
}

TEST(Lab, AMistakeInAFileCostsItsOwnPoints)
{
    const LabWork work{.answers = {},
                       .whyNoAnswers = "answers.json:3: expected a comma",
                       .summaries = {{{"outcomes", {{"elections", {1}}}}}}};
    EXPECT_EQ(MarkOf(0, work).says, "answers.json:3: expected a comma");
    EXPECT_EQ(MarkOf(3, work).points, 1U);
}

TEST(Lab, TextsHaveTheStudentsNumbers)
{
    auto lab = TheLab();
    lab.text = {{"It takes ${a + b} ms.", ""}, {"", "Click ${a} times."}};
    lab.questions[0].ask = "the mean of ${a}";
    const auto files = LabFiles(lab, nlohmann::ordered_json::object(), WorkedOut, {});
    EXPECT_NE(files.at("README.md").find("It takes 7 ms."), std::string::npos);
    EXPECT_EQ(files.at("README.md").find("Click"), std::string::npos);
    const auto task = PageTask(lab, WorkedOut);
    EXPECT_EQ(task.at("text").dump(), R"(["Click 7 times."])");
    EXPECT_EQ(task.at("questions").at(0).at("ask"), "the mean of 7");
}

TEST(Lab, OnlyWhatMayBeChangedMayBe)
{
    const Json given = {
        {"name", "baseline"},
        {"leader", "e2"},
        {"links",
         {{"a-b", {{"delay", "5ms"}}}, {"a-c", {{"delay", "5ms"}, {"return_delay", "7ms"}}}}},
        {"faults", Json::array()},
        {"proxy", nullptr},
        {"leaders", 1}};
    auto handed = given;
    handed["name"] = "mine";
    handed["leader"] = "e1";
    handed["proxy"] = {{"nagle", true}};
    EXPECT_TRUE(ForbiddenChanges(TheLab(), given, handed).empty());
    handed["links"]["a-b"]["delay"] = "1ms";
    handed["links"]["a-c"]["delay"] = "1ms";
    handed["links"]["a-d"]["delay"] = "1ms";
    handed["leaders"] = 2; // not below "leader"
    handed["faults"].push_back({{"type", "move-leader"}});
    EXPECT_EQ(ForbiddenChanges(TheLab(), given, handed),
              (std::vector<std::string>{"a fault was added",
                                        "`leaders` is 2 instead of 1",
                                        "`links.a-b.rtt` is 2ms instead of 10ms",
                                        "`links.a-c.delay` is 1ms instead of 5ms",
                                        "`links.a-d` was added"}));
    const auto undone = ForbiddenChanges(TheLab(), handed, given);
    EXPECT_EQ(undone.front(), "a fault was removed");
    EXPECT_EQ(undone.back(), "`links.a-d` was removed");
}

TEST(Lab, StartsWithItsTaskAndNothingAnswered)
{
    const auto given = nlohmann::ordered_json::parse(R"({"leader": "e2", "proxy": null})");
    const auto files = LabFiles(TheLab(),
                                given,
                                WorkedOut,
                                {.program = "build/etcdlab",
                                 .run = "build/etcdlab run mine/scenario.json",
                                 .check = "build/etcdlab lab check 01-one mine"});
    EXPECT_EQ(Json::parse(files.at("scenario.json")), Json({{"extends", "given.json"}}));
    EXPECT_EQ(Json::parse(files.at("given.json")), Json({{"leader", "e2"}, {"proxy", nullptr}}));
    EXPECT_EQ(files.at("answers.json"),
              "{\n  \"mean_ms\": null,\n  \"who\": null,\n  \"missing\": null\n}\n");
    EXPECT_TRUE(ReadAnswers(TheLab(), files.at("answers.json"), "answers.json").empty());
    EXPECT_EQ(files.at("README.md"), R"(# A lab

![The cluster, with its RTTs in ms](picture.svg)

Think.

`build/etcdlab list` and `build/etcdlab run` help; etcdlab is a program.

## What to submit
In `answers.json`, replace each `null` with your answer:

- `mean_ms`: the mean, ms
- `who`: the leader
- `missing`: what is missing: "commit-notice" or "quorum"

Submit `scenario.json`, in which you may change `leader` and `proxy`. Write your changes next to `extends`, as in this example, which does not change anything yet:

```json
{
  "extends": "given.json",
  "leader": "e2"
}
```

`build/etcdlab run mine/scenario.json` runs it. `given.json` lists every key with its value, and `build/etcdlab schema --reference` explains each key.

To check your work, run this in the directory where you started the lab: `build/etcdlab lab check 01-one mine`. Submit this whole directory, because its other files record your task.

`hints.md` has hints. Blank lines separate them, so that you see one at a time.
)");
    EXPECT_EQ(files.at("hints.md"),
              "## Hint 1\nLess.\n" + std::string(20, '\n') +
                  "## Hint 2\n`build/etcdlab explain` adds up.\n");
}

TEST(Lab, ShowsAChangeOfWhatIsGiven)
{
    auto lab = TheLab();
    const auto shown = [&](std::vector<std::string> mayChange) {
        lab.mayChange = std::move(mayChange);
        const auto given = nlohmann::ordered_json::parse(
            R"({"proxy": null, "client": {"retry": "none", "balancer": "x"}, "links": {}})");
        const auto readme = LabFiles(lab, given, WorkedOut, {}).at("README.md");
        const auto start = readme.find("```json\n") + 8;
        return Json::parse(readme.substr(start, readme.find("```", start) - start));
    };
    const Json retry = {{"extends", "given.json"}, {"client", {{"retry", "none"}}}};
    EXPECT_EQ(shown({"proxy", "client"}), retry) << "not what is null; the first of an object";
    EXPECT_EQ(shown({"client.balancer"}),
              Json({{"extends", "given.json"}, {"client", {{"balancer", "x"}}}}));
    EXPECT_EQ(shown({"proxy"}), Json({{"extends", "given.json"}}));
}

/// What reading complains of.
template <class Read>
std::string
LabComplaint(Read read)
{
    return WhatIsThrown<InputError>([&] { read(); }, "nothing");
}

TEST(Lab, AKeyMoreCostsNoAnswer)
{
    const auto answers =
        ReadAnswers(TheLab(), R"({"mean_ms": 450, "by": ["Ada"]})", "answers.json");
    EXPECT_EQ(Json(answers).dump(), R"({"mean_ms":450})");
}

TEST(Lab, TheWayOfTypingCostsNothing)
{
    const auto answers =
        ReadAnswers(TheLab(),
                    R"({" Mean_MS ": 450, "who": false, "missing": " ", "note": true})",
                    "answers.json");
    EXPECT_EQ(Json(answers).dump(), R"({"mean_ms":450,"who":"no"})");
    for (const char* typed :
         {"no", " No ", "False", "no (it is cut off)", "no, it is alone", "no. Never"})
    {
        EXPECT_TRUE(IsWord(typed, "no")) << typed;
    }
    for (const char* typed : {"not", "yes, no", "no or yes", "true"})
    {
        EXPECT_FALSE(IsWord(typed, "no")) << typed;
    }
    const LabWork work{.answers = ReadAnswers(TheLab(), R"({"mean_ms": [450], "who": "E 2"})", "")};
    EXPECT_EQ(MarkOf(0, work).says, R"("[450]" is not a number of milliseconds, such as 1234.5.)");
    EXPECT_EQ(MarkOf(1, work).points, 1U);
}

TEST(Lab, MistakesInAnswersAndLabsAreNamedWithTheirPlace)
{
    const auto answers = [](const char* text) {
        return LabComplaint([&] { ReadAnswers(TheLab(), text, "answers.json"); });
    };
    EXPECT_EQ(answers("{\n \"mean_s\": 1 }"),
              "answers.json:2: /mean_s: unknown key \"mean_s\": did you mean \"mean_ms\"? Known: "
              "mean_ms, who, missing");
    EXPECT_EQ(answers("[]"),
              "answers.json:1: expected an object {...} with the answers, found an empty list");

    const auto lab = [](const std::string& mark) {
        return LabComplaint([&] {
            ReadLab(
                R"({"title": "x", "text": [], "scenario": "s.json", "answers": {"a": "?"}, "marks": [)" +
                    mark + "]}",
                "l/lab.json");
        });
    };
    EXPECT_EQ(lab(R"({"points": 1, "what": "x"})"),
              "l/lab.json:1: /marks/0: expected either \"answer\" or \"measure\"");
    EXPECT_EQ(lab(R"({"points": 1, "what": "x", "answer": "b", "is": 1})"),
              "l/lab.json:1: /marks/0/answer: unknown answer \"b\": did you mean \"a\"? Known: a");
    EXPECT_EQ(lab(R"({"points": 1, "what": "x", "measure": "/x", "at_most": 1})"),
              "l/lab.json:1: /marks/0/measure: students do not submit a scenario, because the lab "
              "has no \"may_change\"");
    EXPECT_EQ(lab(R"({"points": 1, "what": "x", "answer": "a", "is": 1, "within": "1"})"),
              "l/lab.json:1: /marks/0/within: expected a number of at least 0, or a percentage "
              "such as \"1%\", found \"1\"");
    for (const char* within : {"-5", R"("inf%")", R"("nan%")", R"("1 %%")", R"("%")"})
    {
        EXPECT_NE(lab(R"({"points": 1, "what": "x", "answer": "a", "is": 1, "within": )" +
                      std::string(within) + "}")
                      .find("/within: expected"),
                  std::string::npos)
            << within;
    }
    EXPECT_EQ(lab(R"({"points": 1, "what": "x", "answer": "a", "is": 1, "mistakes": "abc"})"),
              "l/lab.json:1: /marks/0/mistakes: expected a list of objects [{...}], found \"abc\"");
    EXPECT_EQ(lab(R"({"points": 1, "what": "x", "answer": "a", "is": {"at": "latency"}})"),
              "l/lab.json:1: /marks/0/is/at: expected a JSON pointer, such as "
              "\"/latency_ms/put/all/mean\", found \"latency\"");
}

} // namespace
} // namespace etcdlab::study
