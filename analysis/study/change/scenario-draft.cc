// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/change/scenario-draft.h"

#include "helper/scenario/read-network-files.h"
#include "helper/scenario/shipped.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

constexpr const char* DRAFT_PROFILE = "/kubernetes/profile";

/// A text that finds the scenario's profile from any directory: its name if it is shipped.
std::string
ProfileFromAnywhere(const Document& layers)
{
    const auto file = layers.FileAt(DRAFT_PROFILE, "profile");
    for (const auto& [name, shipped] : ShippedFiles("profile"))
    {
        std::error_code ignored;
        if (file == shipped || std::filesystem::equivalent(file, shipped, ignored))
        {
            return name;
        }
    }
    return std::filesystem::absolute(file).string();
}

/// The draft is read as one line of a file of this name.
const std::string DRAFT_LABEL = "scenario";

/// An error in the draft, placed at the setting's path ("member.disk"). A path ends at a list.
InputError
AtSetting(const InputError& error)
{
    if (error.Where() != DRAFT_LABEL + ":1") // in a file that the draft names
    {
        return error;
    }
    std::string path;
    for (const auto& key : Keys(error.Pointer()))
    {
        if (!path.empty() && key.find_first_not_of("0123456789") == std::string::npos)
        {
            break;
        }
        path += (path.empty() ? "" : ".") + key;
    }
    return {path == "faults" ? "a fault would be invalid after this change" : path,
            error.Problem()};
}

} // namespace

ScenarioDraft::ScenarioDraft(const Document& layers, Scenario scenario, NamingFiles files)
    : m_scenario(std::move(scenario)),
      m_files(files)
{
    auto whole = layers;
    InlineNetworkFiles(whole);
    m_given = std::move(whole.value);
    EraseNulls(m_given);
    if (WrittenAt(m_given, DRAFT_PROFILE).is_string())
    {
        m_given["kubernetes"]["profile"] = ProfileFromAnywhere(layers);
    }
    m_written = m_given;
}

const nlohmann::json&
ScenarioDraft::Written() const
{
    return m_written;
}

nlohmann::json&
ScenarioDraft::Edit()
{
    m_edited = true;
    return m_written;
}

Scenario
ScenarioDraft::Read()
{
    if (!m_edited)
    {
        return m_scenario;
    }
    if (m_files == NamingFiles::REFUSED)
    {
        RefuseNewFiles();
    }
    auto written = m_written;
    if (!HasChanged(DRAFT_PROFILE) && !HasChanged("/kubernetes/parameters"))
    {
        EraseKey(written, "/kubernetes", "profile");
        EraseKey(written, "/kubernetes", "parameters");
    }
    try
    {
        m_scenario = ReadScenarioText(EncodeJson(written), DRAFT_LABEL);
    }
    catch (const InputError& error)
    {
        throw AtSetting(error);
    }
    m_edited = false;
    return m_scenario;
}

bool
ScenarioDraft::HasChanged(const char* pointer) const
{
    return WrittenAt(m_written, pointer) != WrittenAt(m_given, pointer);
}

void
ScenarioDraft::RefuseNewFiles() const
{
    if (WrittenAt(m_written, "/workload/log").is_string() && HasChanged("/workload/log"))
    {
        throw InputError("a request trace is a file, and the web app cannot read files");
    }
    if (!NetworkFilesIn(m_written).empty())
    {
        throw InputError("a link trace or a graph is a file, and the web app cannot read files");
    }
    const auto& profile = WrittenAt(m_written, DRAFT_PROFILE);
    if (profile.is_string() && HasChanged(DRAFT_PROFILE) &&
        !ShippedFiles("profile").contains(profile.get<std::string>()))
    {
        throw InputError(Found(profile) +
                         " is not a built-in profile, and the web app cannot read files");
    }
}

const nlohmann::json&
WrittenAt(const nlohmann::json& written, std::string_view pointer)
{
    static const nlohmann::json none;
    const nlohmann::json::json_pointer at{std::string(pointer)};
    return written.contains(at) ? written.at(at) : none;
}

void
EraseKey(nlohmann::json& written, const std::string& pointer, const std::string& key)
{
    if (WrittenAt(written, pointer).is_object())
    {
        written.at(nlohmann::json::json_pointer(pointer)).erase(key);
    }
}

void
EraseNulls(nlohmann::json& written)
{
    for (auto item = written.begin(); written.is_structured() && item != written.end();)
    {
        if (written.is_object() && item->is_null())
        {
            item = written.erase(item);
            continue;
        }
        if (written.is_array() || item.key() != "parameters") // a profile's parameter may be null
        {
            EraseNulls(*item);
        }
        ++item;
    }
}

std::map<std::string, std::string>
MembersNamedBy(const std::string& kind, const PolicyConfig& policy)
{
    std::map<std::string, std::string> named;
    for (const auto& setting : EntryOf(kind, policy.name).settings)
    {
        const auto name = policy.settings.Find<std::string>(setting.name);
        if (name && (setting.knob.kind == "member" || setting.knob.kind == "target"))
        {
            named.emplace(setting.name, *name);
        }
    }
    return named;
}

} // namespace etcdlab::study
