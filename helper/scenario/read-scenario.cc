// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/read-scenario.h"

#include "helper/scenario/checks.h"
#include "helper/scenario/json-reader.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/older-defaults.h"

namespace etcdlab
{

namespace
{

Scenario
Read(Document document, const std::string& label, const std::vector<std::string>& settings)
{
    for (const auto& setting : settings)
    {
        ApplySetting(document, setting);
    }
    AddOlderDefaults(document);
    Scenario scenario;
    scenario.name = std::filesystem::path(label).stem().string();
    if (document.value.contains("until") && !document.value["until"].is_null())
    {
        scenario.workload.warmup = WARMUP_UNTIL;
    }
    const LeafReader leaf{document};
    JsonReader reader(leaf, document.value, "", scenario);
    Describe(reader, scenario);
    reader.Finish();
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
