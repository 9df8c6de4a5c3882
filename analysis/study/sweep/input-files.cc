// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/input-files.h"

#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-network-files.h"
#include "model/base/file.h"

#include <algorithm>
#include <array>
#include <set>

namespace etcdlab::study
{

namespace
{

constexpr const char* REQUEST_TRACE = "/workload/log";

/// The files that a document names, by the JSON pointer of the name.
std::map<std::string, std::filesystem::path>
FileSettingsIn(const Document& document)
{
    auto pointers = NetworkFilesIn(document.value);
    pointers.insert(pointers.end(), {"/kubernetes/profile", REQUEST_TRACE});
    std::map<std::string, std::filesystem::path> found;
    for (const auto& pointer : pointers)
    {
        const nlohmann::json::json_pointer at(pointer);
        if (!document.value.contains(at) || !document.value.at(at).is_string())
        {
            continue;
        }
        const std::filesystem::path from = pointer == REQUEST_TRACE ? "" : document.FileOf(pointer);
        const auto path =
            (from.parent_path() / document.value.at(at).get<std::string>()).lexically_normal();
        if (std::error_code missing; std::filesystem::is_regular_file(path, missing))
        {
            found[pointer] = path;
        }
    }
    return found;
}

/// A fast filter, because a plan may have millions of settings.
bool
MayNameFile(const std::string& text)
{
    return std::ranges::any_of(
        std::array{"graph", "trace", "profile", "log"},
        [&](const char* key) { return text.find(key) != std::string::npos; });
}

/// The key in InputFiles of the files that a point's scenario names.
std::string
ScenarioSource(const SweepPoint& point)
{
    return point.scenario.empty() ? "" : "scenario=" + point.scenario;
}

} // namespace

nlohmann::json
FlattenedScenario(const std::filesystem::path& file, const std::filesystem::path& label)
{
    auto document = LoadLayers(file);
    const auto directory = std::filesystem::absolute(label).parent_path();
    for (const auto& [pointer, path] : FileSettingsIn(document))
    {
        auto& name = document.value.at(nlohmann::json::json_pointer(pointer));
        const auto seen = directory / name.get<std::string>();
        if (std::error_code missing;
            pointer != REQUEST_TRACE && !std::filesystem::equivalent(path, seen, missing))
        {
            name = std::filesystem::absolute(path)
                       .lexically_normal()
                       .lexically_relative(directory.lexically_normal())
                       .string();
        }
    }
    if (const auto links = document.value.find("links"); links != document.value.end())
    {
        for (auto link = links->begin(); link != links->end();)
        {
            // null removed a link of an extended scenario
            link = link->is_null() && links->is_object() ? links->erase(link) : std::next(link);
        }
    }
    return document.value;
}

InputFiles
HashInputFiles(const SweepPlan& plan,
               const std::string& scenario,
               std::span<const SweepPoint> points)
{
    if (scenario.empty())
    {
        return {};
    }
    std::map<std::string, std::string> scenarios;
    std::set<std::string> sources;
    for (const auto& point : points)
    {
        if (const auto source = ScenarioSource(point); sources.insert(source).second)
        {
            scenarios[source] = plan.ScenarioText(scenario, point);
        }
        std::ranges::copy_if(point.settings, std::inserter(sources, sources.end()), MayNameFile);
    }
    InputFiles files;
    for (const auto& source : sources)
    {
        try
        {
            const bool isSetting = !scenarios.contains(source);
            auto document =
                LoadLayers(isSetting ? "{}" : scenarios.at(source), plan.scenario.string());
            if (isSetting)
            {
                ApplySetting(document, source);
            }
            for (const auto& [pointer, path] : FileSettingsIn(document))
            {
                const auto& name = document.value.at(nlohmann::json::json_pointer(pointer));
                files[source][name.get<std::string>()] = output::HashOf(ReadFile(path));
            }
        }
        catch (const InputError&)
        {
            continue; // the check of the points reports it
        }
    }
    return files;
}

void
AddInputFiles(SweepPlan& plan, const std::string& scenario)
{
    if (plan.files.empty())
    {
        plan.files = HashInputFiles(plan, scenario, plan.points);
    }
}

std::string
ChangedFile(const InputFiles& before, const InputFiles& now)
{
    for (const auto& [source, hashes] : now)
    {
        const auto earlier = before.find(source);
        for (const auto& [name, hash] : hashes)
        {
            if (earlier != before.end() && earlier->second.contains(name) &&
                earlier->second.at(name) != hash)
            {
                return name;
            }
        }
    }
    return "";
}

std::string
FileHashesOf(const SweepPlan& plan, std::size_t point)
{
    auto sources = plan.points.at(point).settings;
    sources.push_back(ScenarioSource(plan.points[point]));
    std::set<std::string> hashes;
    for (const auto& source : sources)
    {
        if (const auto found = plan.files.find(source); found != plan.files.end())
        {
            for (const auto& [name, hash] : found->second)
            {
                hashes.insert(name + "=" + hash);
            }
        }
    }
    return output::Join(hashes, ",");
}

} // namespace etcdlab::study
