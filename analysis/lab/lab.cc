// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/lab/lab.h"

#include "analysis/results/text.h"
#include "helper/scenario/document.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <set>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

/// Numbers that differ by less are equal.
constexpr double ROUNDING = 1e-9;

std::string
Number(double value)
{
    return TrimmedNumber(value, 3);
}

/// A word in its normal form: "Commit notice." becomes "commit-notice".
std::string
Normal(std::string word)
{
    word.erase(word.find_last_not_of(" .") + 1);
    word.erase(0, word.find_first_not_of(' '));
    for (auto& c : word)
    {
        c = c == ' ' || c == '_'   ? '-'
            : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a')
                                   : c;
    }
    return word;
}

/// Whether an answer is close enough to a value.
bool
Matches(const LabMark& mark, const Json& answer, const Json& value)
{
    if (value.is_string())
    {
        return answer.is_string() && Normal(answer) == Normal(value);
    }
    if (!answer.is_number() || !value.is_number())
    {
        return false;
    }
    const double number = value;
    const double tolerance =
        std::max(ROUNDING, mark.withinIsShare ? mark.within * std::abs(number) : mark.within);
    return std::abs(answer.get<double>() - number) <= tolerance;
}

/// An answer in the form that its question wants.
struct TypedAnswer
{
    Json value;
    std::string flaw = {}; //!< why it cannot be marked; empty: it can
};

/// Read a number in quotes: "450", "343,3", or "450 ms" if the question's key ends with "_ms".
TypedAnswer
NumberInAnswer(const std::string& key, const std::string& typed)
{
    auto text = typed;
    const bool inMs = key.ends_with("_ms");
    text.erase(text.find_last_not_of(' ') + 1);
    if (inMs && text.ends_with("ms"))
    {
        text.erase(text.size() - 2);
    }
    text.erase(text.find_last_not_of(' ') + 1);
    text.erase(0, text.find_first_not_of(' '));
    std::replace(text.begin(), text.end(), ',', '.');
    double number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size() || !std::isfinite(number))
    {
        return {typed,
                typed + (inMs ? ": a number of milliseconds" : ": a number") +
                    " is wanted, such as 1234.5"};
    }
    const auto point = text.find('.');
    if (point != std::string::npos && point + 4 == text.size() && std::abs(number) >= 1 &&
        std::abs(number) < 1000)
    {
        return {typed,
                typed + ": may have a thousands separator; write " + text.substr(0, point) +
                    text.substr(point + 1) + " or " + text + ", without quotes"};
    }
    return {number};
}

TypedAnswer
AnswerAsWanted(const LabMark& mark, const Json& answer, bool wantsWord)
{
    if (answer.is_number())
    {
        return {answer,
                wantsWord ? Number(answer.get<double>()) + ": a word in quotes is wanted" : ""};
    }
    const auto text = answer.get<std::string>();
    if (!wantsWord)
    {
        return NumberInAnswer(mark.answer, text);
    }
    const auto choices = Choices(mark);
    const auto chosen = [&](const std::string& word) { return Normal(word) == Normal(text); };
    const bool known = choices.empty() || std::any_of(choices.begin(), choices.end(), chosen);
    return {answer, known ? "" : text + ": not one of the answers to choose from"};
}

LabVerdict
MarkAnswer(const LabMark& mark, const Json& typed, const LabValues& values)
{
    if (typed.is_null())
    {
        return {0, "no answer yet"};
    }
    const auto right = values(mark.is);
    const auto [answer, flaw] = AnswerAsWanted(mark, typed, right.is_string());
    const auto found =
        answer.is_string() ? answer.get<std::string>() : Number(answer.get<double>());
    if (Matches(mark, answer, right))
    {
        return {mark.points, found};
    }
    for (const auto& mistake : mark.mistakes)
    {
        if (Matches(mark, answer, values(mistake.is)))
        {
            return {0, found + ": " + mistake.because};
        }
    }
    if (!flaw.empty())
    {
        return {0, flaw};
    }
    return {0, found + (mark.because.empty() ? ": no" : ": " + mark.because)};
}

/// The median of a figure over all runs; of two in the middle the lower one.
std::optional<double>
MedianAt(const std::vector<Json>& summaries, const std::string& at)
{
    std::vector<double> values;
    for (const auto& summary : summaries)
    {
        const auto value = ValueAt(summary, at);
        if (!value.is_number())
        {
            return {};
        }
        values.push_back(value);
    }
    std::sort(values.begin(), values.end());
    return values[(values.size() - 1) / 2];
}

LabVerdict
MarkMeasurement(const LabMark& mark, const LabWork& work, const LabValues& values)
{
    if (work.summaries.empty())
    {
        return {0, work.whyNoSummary};
    }
    const auto value = MedianAt(work.summaries, mark.measure);
    if (!value)
    {
        return {0, "its summary.json has nothing at " + mark.measure};
    }
    const auto limit = [&values](const std::optional<LabValue>& bound) {
        return bound ? std::optional(values(*bound).get<double>()) : std::nullopt;
    };
    const auto least = limit(mark.atLeast);
    const auto most = limit(mark.atMost);
    if ((!least || *value >= *least) && (!most || *value <= *most))
    {
        return {mark.points, Number(*value)};
    }
    constexpr double HOUR_MS = 3.6e6;
    const auto found = *value >= HOUR_MS / 2 && mark.measure.starts_with("/latency_ms/")
                           ? "requests failed, each of which counts as an hour"
                           : Number(*value);
    const auto wanted =
        most && *value > *most ? "at most " + Number(*most) : "at least " + Number(*least);
    return {0, found + ", wanted " + wanted + (mark.because.empty() ? "" : ": " + mark.because)};
}

bool
MayChange(const Lab& lab, const std::string& pointer)
{
    auto path = pointer.substr(1);
    std::replace(path.begin(), path.end(), '/', '.');
    const auto covers = [&](const std::string& allowed) {
        return path == allowed || path.rfind(allowed + ".", 0) == 0;
    };
    return path == "name" || path == "description" || path == "defaults" ||
           std::any_of(lab.mayChange.begin(), lab.mayChange.end(), covers);
}

void
FindChanges(const Lab& lab,
            const Json& given,
            const Json& handed,
            const std::string& pointer,
            std::vector<std::string>& found)
{
    if (given == handed || (!pointer.empty() && MayChange(lab, pointer)))
    {
        return;
    }
    if (given.is_object() && handed.is_object())
    {
        auto all = given;
        all.update(handed);
        for (const auto& [key, unused] : all.items())
        {
            FindChanges(lab,
                        given.value(key, Json()),
                        handed.value(key, Json()),
                        Below(pointer, key),
                        found);
        }
        return;
    }
    const auto text = [](const Json& value) {
        return value.is_structured() ? Found(value) : value.dump();
    };
    found.push_back(pointer + ": is given as " + text(given) + ", found " + text(handed));
}

} // namespace

std::vector<std::string>
Choices(const LabMark& mark)
{
    std::set<std::string> words;
    const auto add = [&](const LabValue& value) {
        if (const auto* word = std::get_if<std::string>(&value))
        {
            words.insert(*word);
        }
    };
    add(mark.is);
    for (const auto& mistake : mark.mistakes)
    {
        add(mistake.is);
    }
    return words.size() > 1 ? std::vector(words.begin(), words.end()) : std::vector<std::string>();
}

std::vector<std::string>
ForbiddenChanges(const Lab& lab, const Json& given, const Json& handed)
{
    std::vector<std::string> found;
    FindChanges(lab, given, handed, "", found);
    return found;
}

Json
ValueAt(const Json& summary, const std::string& at)
{
    const bool length = at.size() > 2 && at.substr(at.size() - 2) == "/#";
    const Json::json_pointer pointer(length ? at.substr(0, at.size() - 2) : at);
    if (!summary.contains(pointer))
    {
        return {};
    }
    const auto& value = summary.at(pointer);
    if (length)
    {
        return value.is_structured() ? Json(value.size()) : Json();
    }
    return value.is_number() || value.is_string() ? value : Json();
}

std::string
FlawOfAnswer(const LabMark& mark, const Json& answer, const LabValues& values)
{
    return AnswerAsWanted(mark, answer, values(mark.is).is_string()).flaw;
}

LabVerdict
Mark(const LabMark& mark, const LabWork& work, const LabValues& values)
{
    if (mark.answer.empty())
    {
        return MarkMeasurement(mark, work, values);
    }
    if (!work.whyNoAnswers.empty())
    {
        return {0, work.whyNoAnswers};
    }
    const auto answer = work.answers.find(mark.answer);
    return MarkAnswer(mark, answer == work.answers.end() ? Json() : answer->second, values);
}

} // namespace etcdlab
