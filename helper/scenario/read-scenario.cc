// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/read-scenario.h"

#include "helper/scenario/checks.h"
#include "helper/scenario/dependent-defaults.h"
#include "helper/scenario/distribution.h"
#include "helper/scenario/json-reader.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/migrate/older-defaults.h"
#include "helper/scenario/migrate/recorded-scenario.h"
#include "helper/scenario/modelled-versions.h"
#include "helper/scenario/read-network-files.h"
#include "model/base/json-text.h"

namespace etcdlab
{

namespace
{

/// Whether a length of the workload is left to etcdlab. Removes "auto" from the document.
bool
TakeAutomatic(nlohmann::json& document, const char* key)
{
    const auto workload = document.find("workload");
    if (workload == document.end() || !workload->contains(key) || (*workload)[key].is_null())
    {
        return !document.contains("automatic");
    }
    return (*workload)[key] == "auto" && workload->erase(key) > 0;
}

Scenario
Read(Document document, const std::string& label, const std::vector<std::string>& settings)
{
    for (const auto& setting : settings)
    {
        ApplySetting(document, setting);
    }
    InlineNetworkFiles(document);
    MigrateAssignedScenario(document.value);
    AddOlderDefaults(document.value);
    AddDistributionDefaults(document);
    UseModelledVersions(document);
    Scenario scenario;
    scenario.name = std::filesystem::path(label).stem().string();
    if (document.value.contains("until") && !document.value["until"].is_null())
    {
        scenario.workload.warmup = WARMUP_UNTIL;
    }
    const AutomaticConfig automatic{
        TakeAutomatic(document.value, "count") &&
            !Gives(document.value.value("kubernetes", nlohmann::json()), "duration"),
        TakeAutomatic(document.value, "warmup")};
    const LeafReader leaf{document};
    JsonReader reader(leaf, document.value, "", scenario);
    Describe(reader, scenario);
    reader.Finish();
    AddDependentDefaults(scenario, document.value);
    const auto saved = scenario.automatic.value_or(AutomaticConfig());
    scenario.automatic = {automatic.count || saved.count, automatic.warmup || saved.warmup};
    const auto applies = scenario.AutomaticLengths();
    scenario.automatic = applies == AutomaticConfig() ? std::nullopt : std::optional(applies);
    scenario.percentile = applies.count ? scenario.percentile : Share{};
    scenario.Complete();
    CheckScenario(scenario, document);
    return scenario;
}

} // namespace

Scenario
ReadScenarioFile(const std::filesystem::path& path, const std::vector<std::string>& settings)
{
    return Read(LoadLayers(path), path.string(), settings);
}

Scenario
ReadScenarioText(std::string_view text,
                 const std::string& name,
                 const std::vector<std::string>& settings)
{
    return Read(LoadLayers(text, name), name, settings);
}

} // namespace etcdlab
