// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/migrate/lab-editions.h"

#include "helper/scenario/document.h"
#include "helper/scenario/migrate/recorded-scenario.h"
#include "model/base/versions.h"

#include <map>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;

/// The earlier editions of a lab, by the last release that had each.
std::map<Release, fs::path>
EditionsOf(const fs::path& labs, const std::string& name)
{
    std::map<Release, fs::path> editions;
    for (const auto& entry : fs::directory_iterator(labs))
    {
        const auto last = ReleaseIn(entry.path().filename().string());
        const auto file = entry.path() / name / "lab.json";
        if (last && fs::exists(file))
        {
            editions[*last] = file;
        }
    }
    return editions;
}

/// A lab's task and criteria, without the paths of its scenarios, which depend on where it is, and without
/// its tolerances, which an edition gains if its runs cannot be repeated exactly.
nlohmann::json
ContentOfLab(const fs::path& file)
{
    auto content = ParseDocument(ReadInputFile(file), file.string()).value.flatten();
    std::erase_if(content.get_ref<nlohmann::json::object_t&>(), [](const auto& value) {
        return value.first.ends_with("/scenario") || value.first.ends_with("/within");
    });
    return content;
}

} // namespace

LabEdition
FindLabEdition(const fs::path& labs, const std::string& name, const std::string& release)
{
    const auto assignedBy = ReleaseIn(release).value();
    const auto editions = EditionsOf(labs, name);
    const auto edition = editions.lower_bound(assignedBy);
    return {.file = edition == editions.end() ? fs::path() : edition->second,
            .settings = SettingsOfAssignment(release),
            .countsFailures = assignedBy >= Release{0, 4, 0}};
}

std::string
ReleaseOfWork(const fs::path& directory)
{
    using Pointer = nlohmann::json::json_pointer;
    const auto given = ParseDocument(ReadInputFile(directory / "given.json"), "").value;
    if (given.contains("defaults") && given["defaults"].is_string())
    {
        return given["defaults"].get<std::string>();
    }
    // Before 0.5.0 it names no release. CPUs have had profiles since 0.4.0.
    if (given.contains(Pointer("/member/cpu/cores")))
    {
        return given.contains(Pointer("/member/cpu/profile")) ? "0.4.0" : "0.1.0";
    }
    return "";
}

std::string
ReleaseOfCopy(const fs::path& builtInLabs, const std::string& name, const fs::path& copy)
{
    const auto content = ContentOfLab(copy);
    const auto current = builtInLabs / name / "lab.json";
    if (fs::exists(current) && ContentOfLab(current) == content)
    {
        return "";
    }
    std::string latest;
    for (const auto& [release, file] : EditionsOf(builtInLabs, name))
    {
        if (ContentOfLab(file) == content)
        {
            latest = Format(release);
        }
    }
    return latest;
}

} // namespace etcdlab
