// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/comparison.h"

#include "analysis/migrate/older-results.h"
#include "analysis/output/text.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using SettingValues = std::vector<nlohmann::ordered_json>; //!< by side

std::string
SettingCell(const nlohmann::ordered_json& value)
{
    constexpr std::size_t LONGEST = 200;
    const auto text = value.is_string() ? value.get<std::string>() : EncodeJson(value);
    return value.empty() || text.empty()                ? "none"
           : value.is_object() || text.size() > LONGEST ? "set"
                                                        : text;
}

void
AddDifferences(const std::string& path,
               SettingValues values,
               std::vector<std::vector<std::string>>& rows)
{
    const auto all = [&values](const auto& holds) {
        return std::all_of(values.begin(), values.end(), holds);
    };
    if (all([&values](const auto& value) { return value == values.front(); }))
    {
        return;
    }
    if (!all([](const auto& value) { return value.is_object(); }))
    {
        auto& row = rows.emplace_back(1, path);
        std::transform(values.begin(), values.end(), std::back_inserter(row), SettingCell);
        return;
    }
    auto keys = nlohmann::ordered_json::object();
    for (const auto& value : values)
    {
        keys.update(value);
    }
    const auto prefix = path.empty() ? "" : path + ".";
    for (const auto& item : keys.items())
    {
        SettingValues below;
        for (auto& value : values)
        {
            below.push_back(value[item.key()]);
        }
        AddDifferences(prefix + item.key(), below, rows);
    }
}

/// What sets one side apart from another, if that is one setting: "with the proxy", "with member.disk hdd".
std::optional<std::string>
SideMark(const Side& side, const Side& other)
{
    constexpr std::size_t LONGEST_VALUE = 24;
    const auto rows = DifferentSettings({side, other});
    if (rows.empty())
    {
        return std::nullopt;
    }
    // The profile of a disk or a CPU sets the rest of its block.
    auto path = rows.front()[0];
    const auto& value = rows.front()[1];
    path = path.ends_with(".profile") ? path.substr(0, path.rfind('.')) : path;
    if (rows.size() > 1 && !rows.back()[0].starts_with(path + "."))
    {
        return std::nullopt;
    }
    if (path == "proxy")
    {
        return value == "none" ? "without the proxy" : "with the proxy";
    }
    return value == "none" || value == "set" || value.size() > LONGEST_VALUE
               ? std::nullopt
               : std::optional(fmt::format("with {} {}", path, value));
}

} // namespace

std::vector<std::vector<std::string>>
DifferentSettings(const std::vector<Side>& sides)
{
    SettingValues scenarios;
    for (const auto& side : sides)
    {
        if (!side.scenario)
        {
            return {};
        }
        auto& settings =
            scenarios.emplace_back(DecodeOrderedJson(EffectiveScenario(*side.scenario)));
        settings.erase("name");
        settings.erase("description");
    }
    std::vector<std::vector<std::string>> rows;
    AddDifferences("", scenarios, rows);
    return rows;
}

std::vector<Contender>
ContendersOf(const std::vector<Side>& sides)
{
    const auto nameOf = [](const Side& side) { return side.seeds.front().facts.scenario; };
    std::vector<Contender> all;
    for (std::size_t i = 0; i < sides.size(); ++i)
    {
        const auto& [scenario, seeds, variant, isStored] = sides[i];
        auto& contender = all.emplace_back(ContenderWith(variant.values));
        if (variant.values.empty())
        {
            const auto name = nameOf(sides[i]);
            contender.name = std::ranges::count(sides, name, nameOf) > 1
                                 ? fmt::format("[{}] {}", i + 1, name)
                                 : name;
            contender.mark = (sides.size() == 2 ? SideMark(sides[i], sides[1 - i]) : std::nullopt)
                                 .value_or("with " + contender.name);
        }
        for (auto run : seeds)
        {
            UpgradeSummary(run, scenario); // a copy, because `compare --json` prints what was saved
            contender.runs.emplace(contender.runs.size(), ReadingsOf(run));
        }
    }
    if (!all.empty() && all.front().keys == VARIED_FAULT)
    {
        ShareHealthyLatency(all);
    }
    return all;
}

} // namespace etcdlab::study
