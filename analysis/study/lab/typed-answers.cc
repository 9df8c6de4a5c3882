// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/typed-answers.h"

#include "analysis/input/name-key.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/from-chars.h"
#include "model/base/json-text.h"
#include "model/base/nearest.h"
#include "model/base/regular-expression.h"
#include "model/base/unit-words.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

/// What counts of a word: "Commit notice." becomes "commitnotice", and "False" becomes "no".
std::string
Letters(const std::string& word)
{
    auto letters = NameKey(word);
    letters.erase(letters.find_last_not_of(" .!") + 1);
    std::erase_if(letters, [](char c) { return c == ' ' || c == '\t' || c == '_' || c == '-'; });
    return letters == "true" ? "yes" : letters == "false" ? "no" : letters;
}

std::string
WithoutNote(std::string text)
{
    for (const char* opening : {"(", "//", "#", ";", ": ", ", ", ". ", " - ", " – ", " because"})
    {
        text.erase(std::min(text.find(opening, 1), text.size()));
    }
    return text;
}

/// The time unit that ends a question's key, in nanoseconds.
std::optional<double>
TimeUnitOfKey(const std::string& key)
{
    const bool isTime = key.ends_with("_ms") || (key.ends_with("_s") && !key.ends_with("_per_s"));
    return isTime ? TimeUnitOf(key.substr(key.rfind('_') + 1)) : std::nullopt;
}

/// Whether the text after a number is nothing, a unit like that of the question's key, or a noun.
bool
IsUnitOf(const std::string& key, const std::string& text)
{
    if (text.empty() || TimeUnitOfKey(key))
    {
        return text.empty() || TimeUnitOf(text);
    }
    const auto isNoun = [](const std::string& word) {
        constexpr std::size_t SHORTEST = 4; // not a prefix or a unit, such as "k" or "ms"
        const auto has = [&word](const char* factor) {
            return word.find(factor) != std::string::npos;
        };
        return (word.size() >= SHORTEST || Contains({"req", "ops"}, word)) &&
               std::ranges::none_of(
                   std::array{"dozen", "hundred", "thousand", "illion", "kilo", "mega", "giga"},
                   has) &&
               std::ranges::all_of(word, [](char c) { return c >= 'a' && c <= 'z'; });
    };
    if (!key.ends_with("_per_s"))
    {
        return text == "%" || isNoun(text);
    }
    const auto noun = text.substr(0, std::min(text.find('/'), text.rfind("per")));
    return text == "hz" ||
           ((noun.empty() || isNoun(noun)) &&
            Contains({"/s", "/sec", "/second", "persecond"}, text.substr(noun.size())));
}

TypedAnswer
NumberInAnswer(const std::string& key, const std::string& typed, double right)
{
    static const RegularExpression minus("−");
    static const RegularExpression ambiguous(R"(-?[1-9]\d{0,2}\.\d{3})");
    auto text = WithoutNote(NameKey(minus.ReplaceAll(typed, "-")));
    std::erase(text, ' ');
    const auto unit = text.substr(text.find_last_of("0123456789") + 1);
    if (IsUnitOf(key, unit))
    {
        text.erase(text.size() - unit.size());
    }
    text = output::WithDecimalPoint(text);
    double number = NumberFromText<double>(text).value_or(NAN);
    if (!std::isfinite(number))
    {
        return {typed,
                Quoted(typed) + " is not a number" +
                    (key.ends_with("_ms") ? " of milliseconds" : "") + ", such as 1234.5."};
    }
    if (const auto wanted = TimeUnitOfKey(key))
    {
        number *= TimeUnitOf(unit).value_or(*wanted) / *wanted;
    }
    constexpr double THOUSAND = 1000;
    const bool hasThousands =
        ambiguous.Match(text) && std::abs(right) > std::abs(number) * std::sqrt(THOUSAND);
    return {hasThousands ? number * THOUSAND : number};
}

/// The question that a key of answers.json names, or else that key.
std::string
QuestionOf(const std::string& key, const std::vector<std::string>& questions)
{
    const auto same = std::find_if(questions.begin(), questions.end(), [&](const auto& question) {
        return Letters(question) == Letters(key);
    });
    return Contains(questions, key) || same == questions.end() ? key : *same;
}

} // namespace

std::map<std::string, Json>
ReadAnswers(const Lab& lab, std::string_view text, const std::string& label)
{
    const auto document = ParseDocument(text, label);
    if (!document.value.is_object())
    {
        document.Fail("", Mismatch("an object {...} with the answers", Found(document.value)));
    }
    const auto questions = lab.QuestionKeys();
    std::vector<std::string> named;
    std::map<std::string, Json> answers;
    for (const auto& [key, value] : document.value.items())
    {
        named.push_back(QuestionOf(key, questions));
        const auto typed = value.is_string() ? value.get<std::string>() : EncodeJson(value);
        if (Contains(questions, named.back()) && !value.is_null() && !Letters(typed).empty())
        {
            answers[named.back()] =
                value.is_number() ? value : Json(value.is_boolean() ? Letters(typed) : typed);
        }
    }
    for (const auto& key : named)
    {
        const auto meant = Nearest(key, questions);
        if (meant && !Contains(named, *meant))
        {
            document.Fail(Below("", key), UnknownKey(key, questions));
        }
    }
    return answers;
}

bool
IsWord(const std::string& typed, const std::string& word)
{
    return Letters(typed) == Letters(word) || Letters(WithoutNote(typed)) == Letters(word);
}

TypedAnswer
AnswerAsWanted(const LabMark& mark, const Json& answer, const Json& right)
{
    const bool wantsWord = right.is_string();
    if (answer.is_number())
    {
        const auto number = TrimmedNumber(answer.get<double>(), 3);
        return {answer,
                wantsWord ? number + " is a number, but the answer is a word in quotes." : ""};
    }
    const auto text = answer.get<std::string>();
    if (!wantsWord)
    {
        return NumberInAnswer(mark.answer, text, right);
    }
    const auto choices = Choices(mark);
    const auto chosen = [&](const std::string& word) { return IsWord(text, word); };
    const bool known = choices.empty() || std::any_of(choices.begin(), choices.end(), chosen);
    return {answer, known ? "" : Quoted(text) + " is not one of the possible answers."};
}

} // namespace etcdlab::study
