// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/change/scenario-text.h"

#include "model/base/units.h"

#include <algorithm>
#include <map>
#include <vector>

namespace etcdlab
{

namespace
{

/// The place of a key in its object. Keys that are not listed come last, by the alphabet.
std::ptrdiff_t
RankOfScenarioKey(const std::string& key)
{
    static const std::vector<std::string> order = {"name",
                                                   "description",
                                                   "seed",
                                                   "accounting",
                                                   "transport",
                                                   "topology",
                                                   "prometheus",
                                                   "proxy",
                                                   "links",
                                                   "default_link",
                                                   "leader",
                                                   "member",
                                                   "member_overrides",
                                                   "client",
                                                   "workload",
                                                   "kubernetes",
                                                   "faults",
                                                   "do",
                                                   "at",
                                                   "since",
                                                   "type",
                                                   "target",
                                                   "groups",
                                                   "link",
                                                   "members",
                                                   "joining",
                                                   "version",
                                                   "profile",
                                                   "rtt",
                                                   "delay",
                                                   "return_delay"};
    return std::find(order.begin(), order.end(), key) - order.begin();
}

std::string
ReadableValue(const nlohmann::json& value, const std::string& indent)
{
    if (!value.is_structured() || value.empty())
    {
        return value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    }
    const bool object = value.is_object();
    std::multimap<std::ptrdiff_t, std::string> items;
    for (const auto& [key, item] : value.items())
    {
        items.emplace(object ? RankOfScenarioKey(key) : 0,
                      (object ? ReadableValue(key, "") + ": " : "") +
                          ReadableValue(item, indent + "  "));
    }
    const auto joined = [&items](const std::string& gap) {
        std::string text;
        for (const auto& item : items)
        {
            text += (text.empty() ? "" : "," + gap) + item.second;
        }
        return text;
    };
    constexpr std::size_t LONGEST_LINE = 84;
    if (const auto line = joined(" "); !indent.empty() && line.size() <= LONGEST_LINE)
    {
        return object ? "{ " + line + " }" : "[" + line + "]";
    }
    const auto gap = "\n  " + indent;
    return (object ? "{" : "[") + gap + joined(gap) + "\n" + indent + (object ? "}" : "]");
}

void
SayAsRoundTrip(nlohmann::json& link)
{
    if (link.contains("delay") && !link.contains("return_delay"))
    {
        link["rtt"] = Format(2 * ParseDuration(link["delay"].get<std::string>()));
        link.erase("delay");
    }
}

} // namespace

std::string
ReadableScenario(nlohmann::json written)
{
    if (written.contains("default_link"))
    {
        SayAsRoundTrip(written["default_link"]);
    }
    for (auto& link : written["links"])
    {
        SayAsRoundTrip(link);
    }
    for (auto& fault : written["faults"])
    {
        if (fault.value("since", "") == "load")
        {
            fault.erase("since");
        }
    }
    for (const char* key :
         {"topology", "links", "member", "member_overrides", "client", "workload", "faults"})
    {
        if (written[key].empty())
        {
            written.erase(key);
        }
    }
    return ReadableValue(written, "") + "\n";
}

} // namespace etcdlab
