// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/yaml/short-scenario.h"

#include "helper/scenario/dependent-defaults.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <nlohmann/json.hpp>

#include <utility>

namespace etcdlab
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

/// The effective scenario without the lengths that are automatic, which is how one asks for that.
OrderedJson
SettingsOf(const Scenario& scenario)
{
    auto settings = DecodeOrderedJson(EffectiveScenario(scenario));
    const auto automatic = settings.value("automatic", OrderedJson::object());
    for (const auto& [length, isAutomatic] : automatic.items())
    {
        if (isAutomatic.get<bool>())
        {
            settings["workload"].erase(length);
        }
    }
    if (scenario.kubernetes && scenario.AutomaticLengths().count)
    {
        settings["kubernetes"].erase("duration");
    }
    settings.erase("automatic");
    return settings;
}

/// What `whole` has otherwise than `defaults`.
OrderedJson
Difference(const OrderedJson& whole, const OrderedJson& defaults)
{
    if (!whole.is_object() || !defaults.is_object())
    {
        return whole;
    }
    auto difference = OrderedJson::object();
    for (const auto& [key, value] : whole.items())
    {
        const auto known = defaults.find(key);
        if (known == defaults.end() || *known != value)
        {
            difference[key] = known == defaults.end() ? value : Difference(value, *known);
        }
    }
    return difference;
}

/// The rate is a default only if nothing asks for a closed loop, which in turn needs one of its own keys.
void
AddDefaultsOfLoad(const Scenario& scenario, OrderedJson& defaults)
{
    const auto& load = scenario.workload;
    const WorkloadConfig plain;
    const bool statesCount = !scenario.kubernetes && !scenario.AutomaticLengths().count &&
                             (load.count != plain.count || !defaults.contains("count"));
    const bool isClosed = statesCount || load.thinkTime != plain.thinkTime || load.rate == 0;
    defaults["rate"] = FormatNumber(isClosed ? 0 : DefaultRate(scenario), "/s");
    if (load.rate == 0 && !scenario.kubernetes && !statesCount && load.type.name != "replay")
    {
        defaults.erase("concurrency");
    }
}

} // namespace

std::string
ShortScenario(const Scenario& scenario)
{
    auto effective = EffectiveScenario(scenario);
    auto plain = ReadScenarioText(R"({"default_link": {"rtt": "1ms"}})", "scenario");
    auto open = scenario; // with all lengths left to etcdlab that can be
    open.automatic = plain.automatic;
    open.workload.count = plain.workload.count;
    open.workload.warmup = plain.workload.warmup;
    plain.automatic = scenario.HasSteadyState() ? plain.automatic : open.AutomaticLengths();
    auto defaults = SettingsOf(plain);
    AddDefaultsOfLoad(scenario, defaults["workload"]);
    auto linkDefaults = std::exchange(defaults["default_link"], nullptr);
    linkDefaults.erase("delay"); // each link says its own
    auto difference = Difference(SettingsOf(scenario), defaults);
    for (auto& [key, value] : difference.items())
    {
        if (key == "default_link")
        {
            value = Difference(value, linkDefaults);
        }
        else if (key == "links")
        {
            for (auto& link : value)
            {
                link = Difference(link, linkDefaults);
            }
        }
    }
    const auto hasRate = [](const OrderedJson& link) { return link.contains("rate"); };
    const bool allHaveRate = hasRate(difference.value("default_link", OrderedJson()));
    if (difference.contains("links"))
    {
        for (auto& link : difference["links"])
        {
            if (link.value("shared", OrderedJson()) == (allHaveRate || hasRate(link)))
            {
                link.erase("shared");
            }
        }
    }
    auto text = EncodeJson(difference, {.indent = 2});
    try
    {
        if (EffectiveScenario(ReadScenarioText(text, "scenario")) == effective)
        {
            return text;
        }
    }
    catch (const InputError&) // NOLINT(bugprone-empty-catch)
    {
        // Some defaults depend on what the difference leaves out.
    }
    return effective;
}

} // namespace etcdlab
