// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/short-scenario.h"

#include "helper/scenario/read-scenario.h"

#include <nlohmann/json.hpp>

#include <utility>

namespace etcdlab
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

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

} // namespace

std::string
ShortScenario(const Scenario& scenario)
{
    auto effective = EffectiveScenario(scenario);
    auto defaults = OrderedJson::parse(
        EffectiveScenario(ReadScenarioText(R"({"default_link": {"rtt": "1ms"}})", "scenario")));
    auto linkDefaults = std::exchange(defaults["default_link"], nullptr);
    linkDefaults.erase("delay"); // each link says its own
    auto difference = Difference(OrderedJson::parse(effective), defaults);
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
    auto text = difference.dump(2);
    try
    {
        if (EffectiveScenario(ReadScenarioText(text, "scenario")) == effective)
        {
            return text;
        }
    }
    catch (const InputError&)
    {
        // Some defaults depend on what the difference leaves out.
    }
    return effective;
}

} // namespace etcdlab
