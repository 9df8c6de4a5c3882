// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/idle-parameters.h"

#include "helper/scenario/document.h"
#include "model/base/contains.h"

#include <algorithm>
#include <map>

namespace etcdlab
{

namespace
{

/// A setting's path with dots; of a link, its round trip and its delay are one.
std::string
PlaceOfSetting(std::string path)
{
    path = path.starts_with('/') ? path.substr(1) : path;
    std::replace(path.begin(), path.end(), '/', '.');
    const std::string trip = ".rtt";
    return path.ends_with(trip) ? path.substr(0, path.size() - trip.size()) + ".delay" : path;
}

} // namespace

std::string
UnusedVariable(const std::vector<SweepParameter>& parameters,
               const std::vector<AxisTable>& tables,
               const std::set<std::string>& used)
{
    const auto selects = [&tables](const std::string& name) {
        return std::any_of(tables.begin(), tables.end(), [&name](const AxisTable& table) {
            const bool labels = table.parameters.size() > 1 && Contains(table.parameters, name);
            return labels ||
                   (table.parameters.front() == name &&
                    std::any_of(table.rows.begin(), table.rows.end(), [](const auto& row) {
                        return !row.further.empty();
                    }));
        });
    };
    const auto unused = std::find_if(parameters.begin(), parameters.end(), [&](const auto& each) {
        return !each.derived && each.name.starts_with('$') && !used.contains(each.name) &&
               !selects(each.name);
    });
    return unused == parameters.end() ? "" : unused->name;
}

std::string
ReplacedParameter(const std::set<std::vector<PointSetting>>& points)
{
    std::map<std::string, std::string> replaced; // by parameter: what takes its place
    std::set<std::string> effective;
    for (const auto& settings : points)
    {
        for (auto setting = settings.begin(); setting != settings.end(); ++setting)
        {
            const auto later = std::find_if(setting + 1, settings.end(), [&](const auto& other) {
                return PlaceOfSetting(other.name) == PlaceOfSetting(setting->name);
            });
            if (later == settings.end())
            {
                effective.insert(setting->name);
            }
            else if (setting->varies)
            {
                replaced.emplace(setting->name, later->name);
            }
        }
    }
    for (const auto& [name, by] : replaced)
    {
        if (!effective.contains(name))
        {
            return Quoted(name) + " has no effect: " + Quoted(by) + " takes its place";
        }
    }
    return "";
}

} // namespace etcdlab
