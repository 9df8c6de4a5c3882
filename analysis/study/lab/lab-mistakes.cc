// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/lab-mistakes.h"

#include "analysis/study/lab/lab-task.h"
#include "analysis/study/sweep/possible-figures.h"
#include "helper/scenario/document.h"
#include "helper/scenario/layers.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

/// The keys that a part of the scenarios' schema allows, with their parts. "*" is any key.
Json
KeysAllowed(const Json& schema, const Json& part)
{
    if (part.contains("$ref"))
    {
        const Json::json_pointer definition(part["$ref"].get<std::string>().substr(1));
        return KeysAllowed(schema, schema.at(definition));
    }
    auto keys = part.value("properties", Json::object());
    for (const char* any : {"additionalProperties", "items"})
    {
        if (part.value(any, Json()).is_object())
        {
            keys["*"] = part[any];
        }
    }
    for (const auto& form : part.value("anyOf", Json::array()))
    {
        keys.update(KeysAllowed(schema, form));
    }
    return keys;
}

/// Why a scenario has no such setting; empty: it has.
std::string
ObjectionToSetting(const Json& schema, const std::string& path)
{
    auto part = schema;
    for (const auto& key : SettingKeys(path))
    {
        const auto keys = KeysAllowed(schema, part);
        if (!keys.contains(key) && !keys.contains("*"))
        {
            std::vector<std::string> known;
            for (const auto& each : keys.items())
            {
                known.push_back(each.key());
            }
            return Unknown("setting", key, known);
        }
        part = keys.at(keys.contains(key) ? key : "*");
    }
    return "";
}

/// Why no run of a scenario has a figure at this place; empty: one may have it.
/// @param scenario none: its nodes may have any name
std::string
ObjectionToPlace(const std::optional<Scenario>& scenario, const std::string& at)
{
    const bool length = at.ends_with("/#");
    try
    {
        return PossibleMetrics(scenario ? 1 : 0, [&](std::size_t) { return scenario.value(); })
            .Objection(FigurePath(at.substr(0, at.size() - (length ? 2 : 0))), length);
    }
    catch (const std::invalid_argument& error)
    {
        return error.what();
    }
}

/// Why a right value, a mistake or a limit cannot be worked out; empty: it can.
std::string
ObjectionToValue(StudentsLab& own, const LabValue& value)
{
    try
    {
        if (const auto* measurement = std::get_if<LabMeasurement>(&value))
        {
            return ObjectionToPlace(own.ScenarioOf(*measurement), measurement->at);
        }
        own.Value(value);
        return "";
    }
    catch (const InputError& error)
    {
        return error.what();
    }
}

} // namespace

void
ValidateLab(const Lab& lab, const std::vector<Lab>& labs)
{
    const auto document = ParseDocument(ReadInputFile(lab.file), lab.file.string());
    const auto refuse = [&](const std::string& pointer, const std::string& objection) {
        if (!objection.empty())
        {
            document.Fail(pointer, objection);
        }
    };
    const auto among = [&](const std::string& list, const char* kind, const auto& known) {
        for (const std::string name : document.value.value(list, Json::array()))
        {
            refuse("/" + list, Contains(known, name) ? "" : Unknown(kind, name, known));
        }
    };
    among("topics", "topic", TopicNames());
    among("follows", "lab", LabNames(labs));
    const auto schema = DecodeJson(ScenarioSchema());
    for (const auto& path : lab.mayChange)
    {
        refuse("/may_change", ObjectionToSetting(schema, path));
    }
    StudentsLab own(lab, "", {});
    const bool newNames =
        std::any_of(lab.mayChange.begin(), lab.mayChange.end(), [](const auto& path) {
            return path.starts_with("topology") || path.starts_with("metrics");
        });
    const auto handedIn = newNames ? std::nullopt : std::optional(own.Given());
    for (std::size_t i = 0; i < lab.marks.size(); ++i)
    {
        const auto& mark = lab.marks[i];
        const auto at = "/marks/" + std::to_string(i);
        refuse(at + "/measure",
               mark.measure.empty() ? "" : ObjectionToPlace(handedIn, mark.measure));
        refuse(at + "/is", ObjectionToValue(own, mark.is));
        refuse(at + "/at_least", ObjectionToValue(own, mark.atLeast.value_or(0.0)));
        refuse(at + "/at_most", ObjectionToValue(own, mark.atMost.value_or(0.0)));
        for (const auto& mistake : mark.mistakes)
        {
            refuse(at + "/mistakes", ObjectionToValue(own, mistake.is));
        }
    }
}

} // namespace etcdlab::study
