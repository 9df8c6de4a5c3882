// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/page-scenario.h"

#include "analysis/app/server/request.h"
#include "analysis/output/html-page.h"
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/document.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-network-files.h"
#include "helper/scenario/read-scenario.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>
#include <string_view>
#include <utility>

namespace etcdlab::app
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

constexpr std::string_view ELEMENT_CLOSES = "</script>\n";

std::string
ElementOpens(std::string_view id)
{
    return fmt::format(R"(<script type="application/json" id="{}">)", id);
}

std::string
JsonElement(std::string_view id, const OrderedJson& json)
{
    return ElementOpens(id) + output::JsonInPage(json) + std::string(ELEMENT_CLOSES);
}

void
RefuseNetworkFiles(const Document& document)
{
    for (const auto& pointer : NetworkFilesIn(document.value))
    {
        document.Fail(pointer,
                      "names a file, and the web app cannot read files: open the scenario with "
                      "etcdlab explore FILE instead");
    }
}

} // namespace

Scenario
FirstScenario(std::vector<std::string> settings)
{
    // A rate excludes the settings of a closed loop.
    const bool closedLoop = std::any_of(settings.begin(), settings.end(), [](const auto& setting) {
        return setting.starts_with("workload") &&
               (setting.find("concurrency") != std::string::npos ||
                setting.find("think_time") != std::string::npos);
    });
    settings.insert(settings.begin(),
                    {"description=One API server and three etcd members, far apart",
                     "transport=message",
                     "member.version=3.6",
                     closedLoop ? "workload.rate=0/s" : "workload.rate=1/s",
                     "workload.arrivals=even",
                     "workload.count=21",
                     "workload.warmup=0"});
    return ReadScenarioFile("baseline", settings);
}

Scenario
WrittenScenarioOf(const nlohmann::json& question)
{
    const auto text = FieldOf(question, "scenario", "{}");
    const auto document = ParseDocument(text, "scenario");
    // Names of what is shipped have no "/" and no ".". A file of such a name would be taken first.
    const auto isFile = [](const std::string& name) {
        std::error_code unknown;
        return name.find_first_of("/.") != std::string::npos ||
               std::filesystem::is_regular_file(name, unknown);
    };
    for (const char* pointer : {"/extends", "/workload/log", "/kubernetes/profile"})
    {
        const nlohmann::json::json_pointer at(pointer);
        if (document.value.is_object() && document.value.contains(at) &&
            document.value.at(at).is_string() && isFile(document.value.at(at).get<std::string>()))
        {
            document.Fail(pointer,
                          "expected a built-in name, found " + Found(document.value.at(at)) +
                              ": the web app cannot read files");
        }
    }
    RefuseNetworkFiles(document);
    auto settings = FieldOf(question, "settings", std::vector<std::string>{});
    RefuseFilesIn(settings);
    try
    {
        return ReadScenarioText(text, "scenario", settings);
    }
    catch (const InputError& error)
    {
        if (error.Pointer() != "/transport")
        {
            throw;
        }
        // The app's own scenarios use the fast transport, which cannot model every network.
        settings.emplace_back("transport=tcp");
        auto scenario = ReadScenarioText(text, "scenario", settings);
        if (scenario.WhatNeedsPackets().empty())
        {
            throw;
        }
        return scenario;
    }
}

Scenario
ScenarioOf(const nlohmann::json& question)
{
    auto scenario = WrittenScenarioOf(question);
    scenario.automatic.reset();
    return scenario;
}

void
RefuseFilesIn(const std::vector<std::string>& settings)
{
    auto document = ParseDocument("{}", "settings");
    for (const auto& setting : settings)
    {
        try
        {
            ApplySetting(document, setting);
        }
        catch (const InputError&)
        {
            if (!setting.ends_with("=null")) // it may remove a link that only the scenario has
            {
                throw;
            }
        }
        RefuseNetworkFiles(document);
    }
    for (const char* pointer : {"/workload/log", "/kubernetes/profile"})
    {
        if (document.value.contains(nlohmann::json::json_pointer(pointer)))
        {
            document.Fail(pointer, "names a file, and the web app cannot read files");
        }
    }
}

std::string
StartElement(const Scenario& start,
             bool program,
             bool engine,
             const StartSites& sites,
             const OrderedJson& task)
{
    OrderedJson json = {{"scenario", ShortScenario(start)}};
    if (!sites.table.empty())
    {
        json["sites"] = {{"table", sites.table}, {"settings", sites.settings}};
    }
    if (!task.is_null())
    {
        json["task"] = task;
    }
    if (program)
    {
        json["program"] = true;
    }
    if (engine)
    {
        json["engine"] = true;
    }
    return JsonElement("start", json);
}

std::string
LabsElement(const OrderedJson& files)
{
    return JsonElement("labs", files);
}

std::string
WithElement(std::string page, const std::string& element)
{
    const auto opens = element.substr(0, element.find('>') + 1);
    const auto begin = page.find(opens);
    const auto end = page.find(ELEMENT_CLOSES, begin);
    if (begin == std::string::npos || end == std::string::npos)
    {
        throw std::invalid_argument("the web app has no " + opens);
    }
    return page.replace(begin, end + ELEMENT_CLOSES.size() - begin, element);
}

} // namespace etcdlab::app
