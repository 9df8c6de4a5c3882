// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/plan-reader.h"

#include "helper/scenario/layers.h"
#include "helper/scenario/shipped.h"

#include <algorithm>

namespace etcdlab
{

using Json = nlohmann::json;

namespace
{

/// The setting or variable whose value is at this place of a plan; empty if there is none.
std::string
PlanSettingAt(const std::vector<std::string>& keys)
{
    if (keys.size() == 2 && (keys[0] == "settings" || keys[0] == "derived"))
    {
        return keys[1];
    }
    if (keys.size() < 5 || keys[0] != "axes")
    {
        return "";
    }
    if (keys[2] == "variants") // axes/0/variants/$route/direct/SETTING
    {
        return keys.size() == 6 ? keys[5] : "";
    }
    // axes/0/list/0/SETTING or axes/0/grid/SETTING/0. An object in place of that list is a range.
    const bool listed = keys[4].find_first_not_of("0123456789") == std::string::npos;
    return keys.size() > 5 ? "" : keys[2] == "list" ? keys[4] : listed ? keys[3] : "";
}

} // namespace

ParsedDocument
ParsePlan(std::string_view text, const std::string& label)
{
    auto parsed = ParseWithKeyOrder(text, label);
    if (!parsed.isYaml)
    {
        return parsed;
    }
    auto& document = parsed.document;
    std::map<std::string, std::string> settingOf; // for `kubernetes.version: $version`
    std::vector<std::pair<std::string, std::string>> values;
    for (const auto& [pointer, place] : document.places)
    {
        const auto setting = PlanSettingAt(Keys(pointer));
        const Json::json_pointer at(pointer);
        if (!setting.empty() && document.value.contains(at))
        {
            values.emplace_back(pointer, setting);
            const auto& value = document.value.at(at);
            if (value.is_string() && value.get<std::string>().starts_with('$'))
            {
                settingOf.emplace(value.get<std::string>(), setting);
            }
        }
    }
    for (const auto& [pointer, setting] : values)
    {
        const auto used = settingOf.find(setting);
        RestoreStrings(document, pointer, used == settingOf.end() ? setting : used->second);
    }
    return parsed;
}

PlanReader::PlanReader(const Document& document, std::string pointer)
    : m_document(document),
      m_pointer(std::move(pointer))
{
    if (!document.value.contains(Json::json_pointer(m_pointer)))
    {
        // Pointers show control characters as question marks.
        Fail("", "expected a name without control characters");
    }
    if (!Here().is_object())
    {
        Fail("", Mismatch("an object {...}", Found(Here())));
    }
}

void
PlanReader::Known(const std::vector<std::string>& keys) const
{
    for (const auto& [key, value] : Here().items())
    {
        if (std::find(keys.begin(), keys.end(), key) == keys.end())
        {
            Fail(key, UnknownKey(key, keys));
        }
    }
}

bool
PlanReader::Has(const std::string& key) const
{
    return Here().contains(key);
}

const Json&
PlanReader::Get(const std::string& key) const
{
    if (!Has(key))
    {
        Fail("", "expected \"" + key + "\", which is missing");
    }
    return Here().at(key);
}

std::string
PlanReader::Text(const std::string& key) const
{
    const auto& value = Get(key);
    const auto& raw = m_document.PlaceOf(Below(m_pointer, key)).raw;
    if (raw && (value.is_number() || value.is_boolean()))
    {
        return *raw; // YAML needs no quotes
    }
    if (!value.is_string() || value.get<std::string>().empty())
    {
        Fail(key, Mismatch("a string", Found(value)));
    }
    return value;
}

std::filesystem::path
PlanReader::ScenarioFile(const std::string& key) const
{
    Text(key); // fails if it is no text
    return m_document.FileAt(Below(m_pointer, key), "scenario");
}

std::filesystem::path
PlanReader::FileNamed(const std::string& name, const std::string& kind) const
try
{
    return FileCalled(name, kind, std::filesystem::path(m_document.FileOf("")).parent_path());
}
catch (const InputError& error)
{
    Fail("", error.what());
}

double
PlanReader::Number(const std::string& key) const
{
    const auto& value = Get(key);
    if (!value.is_number())
    {
        Fail(key, Mismatch("a number", Found(value)));
    }
    return value;
}

bool
PlanReader::Truth(const std::string& key) const
{
    const auto& value = Get(key);
    if (!value.is_boolean())
    {
        Fail(key, Mismatch("true or false", Found(value)));
    }
    return value;
}

std::uint64_t
PlanReader::Count(const std::string& key, std::uint64_t least, std::uint64_t most) const
{
    const auto& value = Get(key);
    if (!value.is_number_unsigned() || value.get<std::uint64_t>() < least ||
        value.get<std::uint64_t>() > most)
    {
        Fail(
            key,
            Mismatch("a whole number from " + std::to_string(least) + " to " + std::to_string(most),
                     Found(value)));
    }
    return value;
}

PlanReader
PlanReader::Object(const std::string& key) const
{
    Get(key);
    return {m_document, Below(m_pointer, key)};
}

PlanReader
PlanReader::Element(const std::string& key, std::size_t index) const
{
    return {m_document, Below(Below(m_pointer, key), std::to_string(index))};
}

void
PlanReader::Fail(const std::string& key, const InputProblem& problem) const
{
    m_document.Fail(key.empty() ? m_pointer : Below(m_pointer, key), problem);
}

const Json&
PlanReader::Here() const
{
    return m_document.value.at(Json::json_pointer(m_pointer));
}

} // namespace etcdlab
