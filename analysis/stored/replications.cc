// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/stored/replications.h"

#include "analysis/stored/own-program.h"
#include "model/base/json-text.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;

constexpr std::string_view PREFIX = "seed-";

/// The scenario of a result without its seed; null if there is none.
nlohmann::json
ScenarioButSeed(const fs::path& directory)
{
    const auto path = directory / "scenario.json";
    if (!fs::exists(path) || !fs::exists(directory / "summary.json"))
    {
        return {};
    }
    try
    {
        auto scenario = DecodeJson(ReadFile(path));
        scenario.erase("seed");
        return scenario;
    }
    catch (const nlohmann::json::exception& error)
    {
        throw FileError(path, error.what());
    }
}

} // namespace

fs::path
ReplicationDirectory(const fs::path& first, std::uint64_t seed)
{
    return first / (std::string(PREFIX) + std::to_string(seed));
}

std::vector<Summary>
ReadReplications(const fs::path& first)
{
    const auto scenario = ScenarioButSeed(first);
    if (scenario.is_null())
    {
        return {};
    }
    const auto facts = ReadSummary(first).facts;
    std::vector<Summary> others;
    for (const auto& entry : fs::directory_iterator(first))
    {
        if (!entry.path().filename().string().starts_with(PREFIX) ||
            ScenarioButSeed(entry.path()) != scenario)
        {
            continue;
        }
        auto other = ReadSummary(entry.path());
        if (other.facts.version == facts.version &&
            OwnCodeIn(other.facts.commit) == OwnCodeIn(facts.commit) &&
            other.facts.seed != facts.seed)
        {
            others.push_back(std::move(other));
        }
    }
    std::sort(others.begin(), others.end(), [](const auto& a, const auto& b) {
        return a.facts.seed < b.facts.seed;
    });
    return others;
}

bool
HasOutdatedReplications(const fs::path& first)
{
    const auto scenario = ScenarioButSeed(first);
    return !scenario.is_null() &&
           std::ranges::any_of(fs::directory_iterator(first), [&scenario](const auto& entry) {
               return entry.path().filename().string().starts_with(PREFIX) &&
                      ScenarioButSeed(entry.path()) != scenario;
           });
}

} // namespace etcdlab
