// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/tool-output.h"
#include "helper/scenario/document.h"
#include "model/storage/sync-times.h"

#include <nlohmann/json.hpp>

#include <cmath>
#include <regex>
#include <sstream>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;
using Quantiles = std::vector<std::pair<double, Duration>>;

/// Those that say something of a disk, out of fio's seventeen.
bool
IsWanted(double share)
{
    constexpr double LEAST = 0.5;
    constexpr double MOST = 0.9999;
    return share >= LEAST && share <= MOST;
}

/// Fio's JSON, which may stand between other lines: fio's own notes, or a script's.
Json
FindJson(const std::string& text)
{
    for (auto at = text.find('{'); at != std::string::npos; at = text.find("\n{", at))
    {
        at += text[at] == '\n' ? 1 : 0;
        std::istringstream rest(text.substr(at));
        try
        {
            Json json;
            rest >> json; // reads to its end, whatever follows
            if (json.contains("jobs"))
            {
                return json;
            }
        }
        catch (const Json::exception&)
        {
            continue; // no JSON begins here
        }
    }
    return {};
}

/// Of the first job that synced.
Quantiles
FromJson(const Json& fio)
{
    Quantiles quantiles;
    const Json::json_pointer at("/sync/lat_ns/percentile");
    for (const auto& job : fio.is_object() ? fio.at("jobs") : Json::array())
    {
        if (quantiles.empty() && job.contains(at))
        {
            for (const auto& [percent, ns] : job.at(at).items())
            {
                if (const double share = std::stod(percent) / 100; IsWanted(share))
                {
                    quantiles.emplace_back(share, Duration(ns.get<std::int64_t>()));
                }
            }
        }
    }
    return quantiles;
}

Quantiles
FromText(const std::string& text)
{
    Quantiles quantiles;
    std::smatch head;
    if (!std::regex_search(text, head, std::regex(R"(sync percentiles \((n|u|m)sec\):)")))
    {
        return quantiles;
    }
    const double unit = head[1] == "n" ? 1 : head[1] == "u" ? 1e3 : 1e6;
    auto rest = text.substr(static_cast<std::size_t>(head.position() + head.length()));
    const std::regex quantile(R"(^[\s|,]*([0-9.]+)th=\[\s*([0-9]+)\])");
    for (std::smatch match; std::regex_search(rest, match, quantile); rest = match.suffix())
    {
        if (const double share = std::stod(match[1]) / 100; IsWanted(share))
        {
            quantiles.emplace_back(share, Duration(std::llround(std::stod(match[2]) * unit)));
        }
    }
    return quantiles;
}

} // namespace

std::string
SyncTimesOfFio(std::string_view text, const std::string& origin)
{
    const std::string all(text);
    auto quantiles = FromJson(FindJson(all));
    quantiles = quantiles.empty() ? FromText(all) : std::move(quantiles);
    if (quantiles.empty())
    {
        throw InputError(
            origin,
            Mismatch(
                "fio's output with \"sync percentiles\", as with --ioengine=sync --fdatasync=1",
                "none"));
    }
    return SyncTimesText(quantiles);
}

} // namespace etcdlab
