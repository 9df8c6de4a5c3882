// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/varied-plan.h"

#include "analysis/study/sweep/usual-metrics.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
{

Sweep
VariedSweep(const std::string& file,
            const std::vector<Variant>& variants,
            std::uint64_t replications,
            const std::vector<std::string>& keep)
{
    if (std::ranges::any_of(variants.front().values,
                            [](const auto& value) { return value.first == "seed"; }))
    {
        throw InputError("--vary", "a sweep chooses the seeds itself: use --replications instead");
    }
    const auto first = ReadScenarioFile(file, variants.front().settings);
    auto common = nlohmann::ordered_json::object();
    auto points = nlohmann::ordered_json::array();
    auto faults = nlohmann::ordered_json::object();
    auto metrics = nlohmann::ordered_json::object();
    for (const auto& variant : variants)
    {
        auto point = nlohmann::ordered_json::object();
        for (const auto& setting : variant.settings)
        {
            const bool isCommon = std::ranges::all_of(
                variants, [&](const Variant& other) { return Contains(other.settings, setting); });
            const auto equals = setting.find('=');
            if (isCommon && (setting.starts_with("seed=") || setting.starts_with("/seed=")))
            {
                continue; // it becomes the plan's first seed
            }
            const bool isFault = !variant.fault.empty() && &setting == &variant.settings.back();
            (isFault    ? faults[variant.fault]
             : isCommon ? common
                        : point)[setting.substr(0, equals)] =
                SettingJson(setting.substr(equals + 1));
        }
        if (!point.empty() && std::count(points.begin(), points.end(), point) == 0)
        {
            points.push_back(point);
        }
        const auto own = UsualMetrics(ReadScenarioFile(file, variant.settings));
        metrics.insert(own.begin(), own.end());
    }
    nlohmann::ordered_json plan = {{"scenario", file}, {"settings", common}};
    if (!points.empty())
    {
        plan["axes"].emplace_back()["list"] = points;
    }
    if (!faults.empty())
    {
        plan["axes"].emplace_back()["variants"][std::string("$") + VARIED_FAULT] = faults;
    }
    plan["metrics"] = metrics;
    plan["replications"] = replications;
    plan["seed"] = first.seed;
    if (!keep.empty())
    {
        plan["keep"] = keep;
    }
    auto sweep = ReadSweepText(EncodeJson(plan, {.indent = 2}), "--vary");
    std::vector<Scenario> planned;
    for (std::size_t point = 0; point < sweep.plan.points.size(); ++point)
    {
        planned.push_back(sweep.ScenarioOf({point, 0}));
    }
    for (const auto& variant : variants)
    {
        // A plan has its own order of settings.
        if (std::ranges::count(planned, ReadScenarioFile(file, variant.settings)) == 0)
        {
            throw InputError("--vary",
                             "a sweep cannot apply settings that depend on their order: put them "
                             "into a scenario file");
        }
    }
    return sweep;
}

} // namespace etcdlab::study
