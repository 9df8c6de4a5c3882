// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/comparison.h"

#include "analysis/output/text.h"
#include "analysis/report/compare/comparison-report.h"
#include "helper/scenario/read-scenario.h"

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
    const auto text = value.is_string() ? value.get<std::string>() : value.dump();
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

} // namespace

std::string
SideName(const std::vector<Side>& sides, std::size_t side)
{
    const auto& name = sides[side].seeds.front().facts.scenario;
    const auto same = std::count_if(sides.begin(), sides.end(), [&name](const auto& each) {
        return each.seeds.front().facts.scenario == name;
    });
    return same > 1 ? RunLabel(side) + " " + name : name;
}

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
        auto& settings = scenarios.emplace_back(
            nlohmann::ordered_json::parse(EffectiveScenario(*side.scenario)));
        settings.erase("name");
        settings.erase("description");
    }
    std::vector<std::vector<std::string>> rows;
    AddDifferences("", scenarios, rows);
    return rows;
}

bool
OnlyAddsProxy(const std::vector<Side>& sides, std::size_t side, std::size_t other)
{
    const auto rows = DifferentSettings({sides[side], sides[other]});
    return sides.size() == 2 && rows.size() == 1 && sides[side].scenario->proxy &&
           !sides[other].scenario->proxy;
}

std::string
SideMark(const std::vector<Side>& sides, std::size_t side, std::size_t other)
{
    constexpr std::size_t LONGEST_VALUE = 24;
    const auto rows = DifferentSettings({sides[side], sides[other]});
    auto name = "with " + SideName(sides, side);
    if (rows.empty() || sides.size() > 2)
    {
        return name;
    }
    // A disk's or processor's profile sets the rest of its block.
    auto path = rows.front()[0];
    const auto& value = rows.front()[1];
    path = path.ends_with(".profile") ? path.substr(0, path.rfind('.')) : path;
    if (rows.size() > 1 && !rows.back()[0].starts_with(path + "."))
    {
        return name;
    }
    if (path == "proxy")
    {
        return value == "none" ? "without the proxy" : "with the proxy";
    }
    return value == "none" || value == "set" || value.size() > LONGEST_VALUE
               ? name
               : fmt::format("with {} {}", path, value);
}

} // namespace etcdlab::study
