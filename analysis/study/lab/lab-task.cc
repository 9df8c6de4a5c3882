// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/lab-task.h"

#include "analysis/results/numbers/text.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/file.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

/// "`a`, `b` and `c`", with each word between `quotes`.
std::string
Listed(const std::vector<std::string>& words, const char* quotes, const std::string& last)
{
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i)
    {
        text += i == 0 ? "" : i + 1 < words.size() ? ", " : " " + last + " ";
        text += quotes + words[i] + quotes;
    }
    return text;
}

/// Replace "etcdlab" in a text's commands by the program's real name.
std::string
WithProgram(std::string text, const std::string& program)
{
    const std::string name = "etcdlab";
    for (auto at = text.find("`" + name + " "); at != std::string::npos;
         at = text.find("`" + name + " ", at + 1))
    {
        text.replace(at + 1, name.size(), program);
    }
    return text;
}

std::string
WithValues(std::string text, const LabValues& values)
{
    for (auto start = text.find("${"); start != std::string::npos; start = text.find("${", start))
    {
        const auto end = text.find('}', start);
        const auto formula = text.substr(start + 2, end - start - 2);
        const auto value = formula.starts_with('/') ? values(LabMeasurement{{}, {}, formula})
                                                    : values(LabFormula{formula});
        text.replace(start,
                     end - start + 1,
                     value.is_string() ? value.get<std::string>()
                                       : TrimmedNumber(value.get<double>(), 3));
    }
    return text;
}

/// The paragraphs that stand in one place.
std::vector<std::string>
TextsIn(std::string LabText::*place, const std::vector<LabText>& texts, const LabValues& values)
{
    std::vector<std::string> there;
    for (const auto& text : texts)
    {
        if (!(text.*place).empty())
        {
            there.push_back(WithValues(text.*place, values));
        }
    }
    return there;
}

std::vector<std::string>
ChoicesFor(const Lab& lab, const LabQuestion& question)
{
    const auto mark = std::find_if(lab.marks.begin(), lab.marks.end(), [&](const LabMark& each) {
        return each.answer == question.key;
    });
    return mark == lab.marks.end() ? std::vector<std::string>() : Choices(*mark);
}

unsigned
PointsFor(const Lab& lab, const LabQuestion& question)
{
    unsigned points = 0;
    for (const auto& mark : lab.marks)
    {
        points += mark.answer == question.key ? mark.points : 0;
    }
    return points;
}

/// The lab's own explanation in a verdict, without the answer that precedes it. Otherwise the whole
/// verdict.
std::string
ExplanationIn(const LabVerdict& verdict, const LabMark& mark)
{
    const auto isGiven = [&](const std::string& because) {
        return verdict.says.ends_with(": " + because);
    };
    for (const auto& mistake : mark.mistakes)
    {
        if (isGiven(mistake.because))
        {
            return mistake.because;
        }
    }
    return isGiven(mark.because) ? mark.because : verdict.says;
}

/// The goal, the minutes, and what comes before and after.
std::string
Outline(const Lab& lab)
{
    std::string text;
    const auto line = [&text](bool given, const std::string& label, const std::string& words) {
        text += given ? "- **" + label + ":** " + words + "\n" : "";
    };
    line(!lab.goal.empty(), "Goal", lab.goal);
    line(lab.minutes > 0, "Time", std::to_string(lab.minutes) + " minutes");
    line(!lab.topics.empty(), "Read first", "[before.md](before.md)");
    line(!lab.follows.empty(), "Prerequisites", "lab " + Listed(lab.follows, "", "and"));
    line(!lab.afterwards.empty(), "Afterwards", lab.afterwards);
    return text.empty() ? "" : text + "\n";
}

std::string
Questions(const Lab& lab)
{
    std::string text = "In `answers.json`, replace each `null` with your answer:\n\n";
    for (const auto& question : lab.questions)
    {
        const auto choices = ChoicesFor(lab, question);
        text += "- `" + question.key + "`: " + question.ask +
                (choices.empty() ? "" : ": " + Listed(choices, "\"", "or")) + "\n";
    }
    return text + "\n";
}

/// An example of a change: the first value that may be changed, as it is given.
OrderedJson
ExampleOfChange(const Lab& lab, const OrderedJson& given)
{
    OrderedJson example = {{"extends", "given.json"}};
    for (auto path : lab.mayChange)
    {
        std::replace(path.begin(), path.end(), '.', '/');
        OrderedJson::json_pointer at("/" + path);
        while (given.contains(at) && given.at(at).is_object() && !given.at(at).empty())
        {
            at /= given.at(at).begin().key();
        }
        if (given.contains(at) && !given.at(at).is_null())
        {
            example[at] = given.at(at);
            break;
        }
    }
    return example;
}

std::string
ScenarioTask(const Lab& lab, const OrderedJson& given, const LabCommands& commands)
{
    std::string text = "`scenario.json` is the scenario for this lab.";
    if (lab.wantsScenario)
    {
        text = "Submit `scenario.json`, in which you may change " +
               Listed(lab.mayChange, "`", "and") +
               ". Write your changes next to `extends`, as in this example, which does not change "
               "anything yet:\n\n" +
               "```json\n" + EncodeJson(ExampleOfChange(lab, given), {.indent = 2}) + "\n```\n";
    }
    return text + "\n`" + commands.run +
           "` runs it. `given.json` lists every key with its value, and `" + commands.program +
           " schema --reference` explains each key.\n\n";
}

/// The hints one after the other, with empty lines between them so that only one is visible.
std::string
Hints(const std::vector<std::string>& hints)
{
    constexpr std::size_t LINES_BETWEEN = 20;
    std::string text;
    for (std::size_t i = 0; i < hints.size(); ++i)
    {
        text += std::string(i == 0 ? 0 : LINES_BETWEEN, '\n') + "## Hint " + std::to_string(i + 1) +
                "\n" + hints[i] + "\n";
    }
    return text;
}

} // namespace

nlohmann::ordered_json
ReadTopics()
{
    return DecodeOrderedJson(ReadFile(ShippedDirectory() / "labs" / "topics.json"));
}

std::vector<std::string>
TopicNames()
{
    std::vector<std::string> names;
    for (const auto& topic : ReadTopics())
    {
        names.push_back(topic.at("name"));
    }
    return names;
}

std::string
TopicsText(const std::vector<std::string>& names)
{
    std::string text =
        "# What you need to know\nThe etcdlab web app shows these texts next to an animation.\n";
    for (const auto& topic : ReadTopics())
    {
        if (!Contains(names, topic.at("name").get<std::string>()))
        {
            continue;
        }
        text += "\n## " + topic.at("title").get<std::string>() + "\n";
        for (const auto& paragraph : topic.at("text"))
        {
            text += paragraph.get<std::string>() + "\n\n";
        }
        for (const auto& [title, address] : topic.at("sources").items())
        {
            text += "- [" + title + "](" + address.get<std::string>() + ")\n";
        }
    }
    return text;
}

std::map<std::string, std::string>
LabFiles(const Lab& lab,
         const OrderedJson& given,
         const LabValues& values,
         const LabCommands& commands)
{
    std::map<std::string, std::string> files;
    files["given.json"] = EncodeJson(given, {.indent = 2}) + "\n";
    files["scenario.json"] =
        EncodeJson(OrderedJson{{"extends", "given.json"}}, {.indent = 2}) + "\n";
    auto& readme = files["README.md"];
    readme = "# " + lab.title + "\n\n" + Outline(lab) +
             "![The cluster, with its RTTs in ms](picture.svg)\n\n";
    for (const auto& paragraph : TextsIn(&LabText::commandLine, lab.text, values))
    {
        readme += paragraph + "\n\n";
    }
    readme += "## What to submit\n";
    if (!lab.questions.empty())
    {
        readme += Questions(lab);
        OrderedJson answers;
        for (const auto& question : lab.questions)
        {
            answers[question.key] = nullptr;
        }
        files["answers.json"] = EncodeJson(answers, {.indent = 2}) + "\n";
    }
    readme += ScenarioTask(lab, given, commands);
    readme += "To check your work, run this in the directory where you started the lab: `" +
              commands.check +
              "`. Submit this whole directory, because its other files record your task.\n";
    if (!lab.topics.empty())
    {
        files["before.md"] = TopicsText(lab.topics);
    }
    if (const auto hints = TextsIn(&LabText::commandLine, lab.hints, values); !hints.empty())
    {
        readme +=
            "\n`hints.md` has hints. Blank lines separate them, so that you see one at a time.\n";
        files["hints.md"] = Hints(hints);
    }
    for (const char* name : {"README.md", "hints.md"})
    {
        if (const auto file = files.find(name); file != files.end())
        {
            file->second = WithProgram(WithValues(file->second, values), commands.program);
        }
    }
    return files;
}

OrderedJson
PageTask(const Lab& lab, const LabValues& values)
{
    auto questions = OrderedJson::array();
    for (const auto& question : lab.questions)
    {
        questions.push_back({{"key", question.key},
                             {"ask", WithValues(question.ask, values)},
                             {"choices", ChoicesFor(lab, question)},
                             {"points", PointsFor(lab, question)}});
    }
    auto checks = OrderedJson::array();
    for (const auto& mark : lab.marks)
    {
        if (mark.answer.empty())
        {
            checks.push_back({{"what", mark.what}, {"points", mark.points}});
        }
    }
    return {{"name", lab.name},
            {"title", lab.title},
            {"goal", lab.goal},
            {"minutes", lab.minutes},
            {"topics", lab.topics},
            {"follows", lab.follows},
            {"afterwards", lab.afterwards},
            {"text", TextsIn(&LabText::page, lab.text, values)},
            {"hints", TextsIn(&LabText::page, lab.hints, values)},
            {"questions", questions},
            {"checks", checks},
            {"may_change", lab.mayChange},
            {"may_try", lab.mayTry}};
}

OrderedJson
PageGrade(const LabMark& mark, const LabVerdict& verdict)
{
    const bool ofCluster = mark.answer.empty(); // its feedback includes the measured value
    return {{"what", mark.what},
            {"points", verdict.points},
            {"of", mark.points},
            {"says", verdict.says},
            {"asks", verdict.asks},
            {"answer", mark.answer},
            {"feedback", ofCluster ? verdict.says : ExplanationIn(verdict, mark)},
            {"hint", ofCluster || verdict.asks.empty() ? verdict.asks : mark.helps}};
}

} // namespace etcdlab::study
