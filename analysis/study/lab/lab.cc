// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/lab.h"

#include "analysis/results/numbers/text.h"
#include "analysis/study/lab/typed-answers.h"
#include "helper/scenario/document.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

namespace etcdlab::study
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

/// Whether an answer is close enough to a value.
bool
Matches(const LabMark& mark, const Json& answer, const Json& value)
{
    if (value.is_string())
    {
        return answer.is_string() && IsWord(answer, value);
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

/// @param found a sentence without its full stop
/// @param because sentences, or a clause
LabVerdict
Wrong(const LabMark& mark, const std::string& found, const std::string& because)
{
    return {0,
            found + (because.empty() ? "." : ": " + because),
            mark.helps.empty() ? "" : found + ". " + mark.helps};
}

LabVerdict
MarkAnswer(const LabMark& mark, const Json& typed, const LabValues& values)
{
    if (typed.is_null())
    {
        return {0, "This question has no answer yet."};
    }
    const auto right = values(mark.is);
    const auto [answer, flaw] = AnswerAsWanted(mark, typed, right);
    const auto found =
        answer.is_string() ? answer.get<std::string>() : Number(answer.get<double>());
    if (Matches(mark, answer, right))
    {
        return {mark.points, found};
    }
    const auto incorrect = (answer.is_string() ? Quoted(found) : found) + " is not correct";
    for (const auto& mistake : mark.mistakes)
    {
        if (Matches(mark, answer, values(mistake.is)))
        {
            return Wrong(mark, incorrect, mistake.because);
        }
    }
    if (!flaw.empty())
    {
        return {0, flaw};
    }
    return Wrong(mark, incorrect, mark.because);
}

/// The median of a metric over all runs. Of two middle values, it is the lower one.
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

/// What the value at a path in summary.json counts, in the singular. Empty if that is unknown.
std::string
CountedAt(const std::string& at)
{
    return at == "/members/#"                               ? "member"
           : at == "/outcomes/elections/#"                  ? "election"
           : at == "/outcomes/unavailable/writes/windows/#" ? "write outage"
           : at == "/requests/failed"                       ? "failed request"
                                                            : "";
}

/// A value with the unit that its path in summary.json names.
std::string
WithUnit(double value, const std::string& at)
{
    const bool inMs = at.ends_with("_ms") || (at.starts_with("/latency_ms/") &&
                                              !at.ends_with("/count") && !at.ends_with("/#"));
    return Number(value) + (inMs ? " ms" : at.ends_with("_per_s") ? "/s" : "");
}

/// A measured value, with its unit or with the name of what it measures.
std::string
Measured(double value, const std::string& at)
{
    if (const auto noun = CountedAt(at); !noun.empty())
    {
        return Number(value) + " " + noun + (value == 1 ? "" : "s");
    }
    return (at.ends_with("/utilization") ? "a utilization of " : "") + WithUnit(value, at);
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
        return {0, "The results have no value at " + mark.measure + "."};
    }
    const auto limit = [&values](const std::optional<LabValue>& bound) {
        return bound ? std::optional(values(*bound).get<double>()) : std::nullopt;
    };
    const auto least = limit(mark.atLeast);
    const auto most = limit(mark.atMost);
    const auto measured = Measured(*value, mark.measure);
    if ((!least || *value >= *least) && (!most || *value <= *most))
    {
        return {mark.points, measured};
    }
    constexpr double HOUR_MS = 3.6e6;
    const auto found = *value >= HOUR_MS / 2 && mark.measure.starts_with("/latency_ms/")
                           ? "Requests failed, and each counts as one hour, which"
                       : measured == WithUnit(*value, mark.measure)
                           ? measured
                           : "The simulation had " + measured + ", which";
    const auto missed = most && *value > *most
                            ? " is above the limit of " + WithUnit(*most, mark.measure)
                            : " is below the minimum of " + WithUnit(*least, mark.measure);
    return Wrong(mark, found + missed, mark.because);
}

bool
MayChange(const Lab& lab, const std::string& path)
{
    const auto covers = [&](std::string allowed) {
        if (allowed.ends_with(".rtt")) // an effective scenario has delays
        {
            allowed.replace(allowed.rfind('.'), std::string::npos, ".delay");
        }
        return path == allowed || path.rfind(allowed + ".", 0) == 0;
    };
    return path == "name" || path == "description" || path == "defaults" ||
           std::any_of(lab.mayChange.begin(), lab.mayChange.end(), covers);
}

/// How a setting differs from the given one, as a clause.
std::string
DescribeChange(const std::string& path, const Json& given, const Json& handed)
{
    if (path == "faults")
    {
        return handed.size() > given.size()   ? "a fault was added"
               : handed.size() < given.size() ? "a fault was removed"
                                              : "a fault was changed";
    }
    const auto name = "`" + path + "`";
    if (given.is_null() || handed.is_null())
    {
        return name + (given.is_null() ? " was added" : " was removed");
    }
    if (given.is_structured() || handed.is_structured())
    {
        return name + " was changed";
    }
    const auto text = [](const Json& value) {
        const auto plain = value.is_string() ? value.get<std::string>() : std::string();
        return plain.empty() ? EncodeJson(value) : plain;
    };
    return name + " is " + text(handed) + " instead of " + text(given);
}

/// Whether both directions of a link have its `delay`.
bool
IsSymmetricLink(const std::string& path, const Json& value)
{
    return (path.starts_with("links.") || path == "default_link") && value.contains("delay") &&
           value.value("return_delay", Json()).is_null();
}

/// Students see and type RTTs, but an effective scenario has one-way delays.
Json
RttOf(const Json& link)
{
    const auto delay = ValueOf(link.at("delay"));
    return MakeQuantity(delay.kind, 2 * delay.number).text;
}

/// @param path of `given` and `handed`, as in `may_change`; empty: the whole scenario
void
FindChanges(const Lab& lab,
            const Json& given,
            const Json& handed,
            const std::string& path,
            std::vector<std::string>& found)
{
    if (given == handed || MayChange(lab, path))
    {
        return;
    }
    if (!given.is_object() || !handed.is_object())
    {
        found.push_back(DescribeChange(path, given, handed));
        return;
    }
    auto all = given;
    all.update(handed);
    for (const auto& [key, unused] : all.items())
    {
        const auto below = path.empty() ? key : path + "." + key;
        if (key == "delay" && !MayChange(lab, below) && IsSymmetricLink(path, given) &&
            IsSymmetricLink(path, handed))
        {
            FindChanges(lab, RttOf(given), RttOf(handed), path + ".rtt", found);
        }
        else
        {
            FindChanges(lab, given.value(key, Json()), handed.value(key, Json()), below, found);
        }
    }
}

} // namespace

std::vector<std::string>
Lab::QuestionKeys() const
{
    std::vector<std::string> keys;
    for (const auto& question : questions)
    {
        keys.push_back(question.key);
    }
    return keys;
}

unsigned
Lab::Points() const
{
    return std::transform_reduce(
        marks.begin(), marks.end(), 0U, std::plus(), std::mem_fn(&LabMark::points));
}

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
    return AnswerAsWanted(mark, answer, values(mark.is)).flaw;
}

bool
AreSameNumber(const LabMark& mark, const Json& one, const Json& other)
{
    const auto number = AnswerAsWanted(mark, other, 0).value;
    return number.is_number() && Matches(mark, AnswerAsWanted(mark, one, number).value, number);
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

} // namespace etcdlab::study
