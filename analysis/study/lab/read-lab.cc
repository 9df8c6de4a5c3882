// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/plan-reader.h"
#include "analysis/study/lab/lab.h"
#include "analysis/study/sweep/plan-value.h"
#include "model/base/contains.h"
#include "model/base/from-chars.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

std::vector<std::string>
Texts(const PlanReader& reader, const std::string& key)
{
    std::vector<std::string> texts;
    if (!reader.Has(key))
    {
        return texts;
    }
    const auto& list = reader.Get(key);
    if (!list.is_array())
    {
        reader.Fail(key, Mismatch("a list of strings", Found(list)));
    }
    for (const auto& text : list)
    {
        if (!text.is_string())
        {
            reader.Fail(key, "expected a list of strings, found " + Found(text) + " in it");
        }
        texts.push_back(text);
    }
    return texts;
}

std::string
TextIfGiven(const PlanReader& reader, const std::string& key)
{
    return reader.Has(key) ? reader.Text(key) : "";
}

/// Read a list of texts, each for both places or as {"command_line": "…", "page": "…"}.
std::vector<LabText>
Paragraphs(const PlanReader& reader, const std::string& key)
{
    const auto list = reader.Has(key) ? reader.Get(key) : Json::array();
    if (!list.is_array())
    {
        reader.Fail(key, Mismatch("a list of strings", Found(list)));
    }
    std::vector<LabText> paragraphs;
    for (std::size_t i = 0; i < list.size(); ++i)
    {
        if (list[i].is_string())
        {
            paragraphs.push_back({list[i], list[i]});
            continue;
        }
        const auto places = reader.Element(key, i);
        places.Known({"command_line", "page"});
        paragraphs.push_back({TextIfGiven(places, "command_line"), TextIfGiven(places, "page")});
    }
    return paragraphs;
}

/// Read a JSON pointer, which may end with "/#".
std::string
ReadPlace(const PlanReader& reader, const std::string& key)
{
    const auto place = reader.Text(key);
    try
    {
        const Json::json_pointer pointer(place);
    }
    catch (const Json::exception&)
    {
        reader.Fail(
            key, Mismatch("a JSON pointer, such as \"/latency_ms/put/all/mean\"", Quoted(place)));
    }
    return place;
}

LabMeasurement
ReadMeasurement(const PlanReader& reader)
{
    reader.Known({"scenario", "settings", "at", "difference"});
    LabMeasurement measurement;
    if (reader.Has("scenario"))
    {
        measurement.scenario = reader.ScenarioFile("scenario");
    }
    if (reader.Has("settings"))
    {
        for (const auto& [path, value] : reader.Object("settings").Here().items())
        {
            measurement.settings.push_back(
                path + "=" + (value.is_string() ? value.get<std::string>() : EncodeJson(value)));
        }
    }
    measurement.at = ReadPlace(reader, "at");
    measurement.difference = reader.Has("difference") && reader.Truth("difference");
    return measurement;
}

LabValue
ReadValue(const PlanReader& reader, const std::string& key)
{
    const auto& value = reader.Get(key);
    if (value.is_number())
    {
        return value.get<double>();
    }
    if (value.is_string())
    {
        return value.get<std::string>();
    }
    const auto object = reader.Object(key);
    if (object.Has("calculated"))
    {
        object.Known({"calculated"});
        return LabFormula{object.Text("calculated")};
    }
    return ReadMeasurement(object);
}

/// Read `within`: 0.5 in the answer's unit, or "1%" of the answer.
void
ReadWithin(const PlanReader& reader, LabMark& mark)
{
    const auto& within = reader.Get("within");
    std::string text = within.is_string() ? within.get<std::string>() : "";
    mark.withinIsShare = !text.empty();
    if (text.ends_with('%'))
    {
        text.pop_back();
        const auto percent = NumberFromText<double>(text);
        mark.within = percent ? *percent / 100 : -1;
    }
    else
    {
        mark.within = within.is_number() ? within.get<double>() : -1;
    }
    if (!(mark.within >= 0 && std::isfinite(mark.within)))
    {
        reader.Fail(
            "within",
            Mismatch("a number of at least 0, or a percentage such as \"1%\"", Found(within)));
    }
}

void
ReadMeasure(const PlanReader& reader, const Lab& lab, LabMark& mark)
{
    if (!lab.wantsScenario)
    {
        reader.Fail("measure",
                    "students do not submit a scenario, because the lab has no \"may_change\"");
    }
    mark.measure = ReadPlace(reader, "measure");
    const auto bound = [&reader](const std::string& key) {
        return reader.Has(key) ? std::optional(ReadValue(reader, key)) : std::nullopt;
    };
    mark.atLeast = bound("at_least");
    mark.atMost = bound("at_most");
    if (!mark.atLeast && !mark.atMost)
    {
        reader.Fail("measure", "expected \"at_least\" or \"at_most\" next to it");
    }
}

void
ReadAnswer(const PlanReader& reader, const Lab& lab, LabMark& mark)
{
    mark.answer = reader.Text("answer");
    const auto keys = lab.QuestionKeys();
    if (!Contains(keys, mark.answer))
    {
        reader.Fail("answer", Unknown("answer", mark.answer, keys));
    }
    mark.is = ReadValue(reader, "is");
    if (reader.Has("within"))
    {
        ReadWithin(reader, mark);
    }
    if (reader.Has("mistakes") && !reader.Get("mistakes").is_array())
    {
        reader.Fail("mistakes",
                    Mismatch("a list of objects [{...}]", Found(reader.Get("mistakes"))));
    }
    for (std::size_t i = 0; reader.Has("mistakes") && i < reader.Get("mistakes").size(); ++i)
    {
        const auto mistake = reader.Element("mistakes", i);
        mistake.Known({"is", "because"});
        mark.mistakes.push_back({ReadValue(mistake, "is"), mistake.Text("because")});
    }
}

LabMark
ReadMark(const PlanReader& reader, const Lab& lab)
{
    reader.Known({"points",
                  "what",
                  "answer",
                  "is",
                  "within",
                  "mistakes",
                  "measure",
                  "at_least",
                  "at_most",
                  "helps",
                  "because"});
    LabMark mark;
    mark.points = static_cast<unsigned>(reader.Count("points", 1, 100));
    mark.what = reader.Text("what");
    mark.helps = TextIfGiven(reader, "helps");
    mark.because = TextIfGiven(reader, "because");
    if (reader.Has("answer") == reader.Has("measure"))
    {
        reader.Fail("", "expected either \"answer\" or \"measure\"");
    }
    if (reader.Has("measure"))
    {
        ReadMeasure(reader, lab, mark);
    }
    else
    {
        ReadAnswer(reader, lab, mark);
    }
    return mark;
}

/// Sort the questions like the marks, because keys of a JSON object have no order.
void
OrderQuestions(Lab& lab)
{
    const auto mark = [&](const LabQuestion& question) {
        return std::find_if(lab.marks.begin(), lab.marks.end(), [&](const LabMark& candidate) {
            return candidate.answer == question.key;
        });
    };
    std::stable_sort(lab.questions.begin(),
                     lab.questions.end(),
                     [&](const LabQuestion& a, const LabQuestion& b) { return mark(a) < mark(b); });
}

} // namespace

Lab
ReadLab(std::string_view text, const std::filesystem::path& path)
{
    const auto document = ParseDocument(text, path.string());
    const PlanReader root(document, "");
    root.Known({"title",
                "goal",
                "minutes",
                "topics",
                "follows",
                "afterwards",
                "text",
                "hints",
                "scenario",
                "may_change",
                "may_try",
                "vary",
                "seeds",
                "answers",
                "marks"});
    Lab lab;
    lab.file = path;
    lab.name = path.parent_path().filename().string();
    lab.title = root.Text("title");
    lab.goal = TextIfGiven(root, "goal");
    constexpr std::uint64_t MOST_MINUTES = 10'000;
    lab.minutes = root.Has("minutes") ? root.Count("minutes", 1, MOST_MINUTES) : 0;
    lab.topics = Texts(root, "topics");
    lab.follows = Texts(root, "follows");
    lab.afterwards = TextIfGiven(root, "afterwards");
    lab.text = Paragraphs(root, "text");
    lab.hints = Paragraphs(root, "hints");
    lab.scenario = root.ScenarioFile("scenario");
    lab.wantsScenario = root.Has("may_change");
    lab.mayChange = Texts(root, "may_change");
    lab.mayTry = Texts(root, "may_try");
    if (root.Has("vary"))
    {
        const auto vary = root.Object("vary");
        for (const auto& [name, unused] : vary.Here().items())
        {
            lab.vary[name] = ReadValues(vary, name);
        }
    }
    constexpr std::uint64_t MOST_SEEDS = 100;
    lab.seeds = root.Has("seeds") ? root.Count("seeds", 1, MOST_SEEDS) : 1;
    if (root.Has("answers"))
    {
        const auto answers = root.Object("answers");
        for (const auto& [key, unused] : answers.Here().items())
        {
            lab.questions.push_back({key, answers.Text(key)});
        }
    }
    if (!root.Get("marks").is_array() || root.Get("marks").empty())
    {
        root.Fail("marks", Mismatch("a list of at least one mark", Found(root.Get("marks"))));
    }
    for (std::size_t i = 0; i < root.Get("marks").size(); ++i)
    {
        lab.marks.push_back(ReadMark(root.Element("marks", i), lab));
    }
    OrderQuestions(lab);
    return lab;
}

} // namespace etcdlab::study
