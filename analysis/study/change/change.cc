// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/change/change.h"

#include "analysis/output/text.h"
#include "analysis/study/change/rules.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/units.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>

namespace etcdlab::study
{

namespace
{

/// The place of a key in its object. Keys that are not listed come last, by the alphabet.
std::ptrdiff_t
RankOfScenarioKey(const std::string& key)
{
    static const std::vector<std::string> order = {
        "name",       "description", "seed",        "accounting", "transport",
        "topology",   "prometheus",  "proxy",       "links",      "default_link",
        "interfaces", "background",  "leader",      "member",     "member_overrides",
        "client",     "workload",    "kubernetes",  "faults",     "do",
        "at",         "since",       "type",        "target",     "groups",
        "link",       "members",     "joining",     "version",    "profile",
        "rtt",        "delay",       "return_delay"};
    return std::find(order.begin(), order.end(), key) - order.begin();
}

std::string
ReadableValue(const nlohmann::json& value, const std::string& indent)
{
    if (!value.is_structured() || value.empty())
    {
        return EncodeJson(value);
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
        return output::Join(items, "," + gap, [&](const auto& item) { return item.second; });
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
ExpressAsRtt(nlohmann::json& link)
{
    if (link.contains("delay") && !link.contains("return_delay"))
    {
        link["rtt"] = Format(2 * ParseDuration(link["delay"].get<std::string>()));
        link.erase("delay");
    }
}

/// The text of a valid scenario: keys in the usual order, round trips as `rtt`, and on one line
/// whatever fits there. @param written see ScenarioDraft::Written
std::string
ReadableScenario(nlohmann::json written)
{
    if (written.contains("default_link"))
    {
        ExpressAsRtt(written["default_link"]);
    }
    for (auto& link : written["links"])
    {
        ExpressAsRtt(link);
    }
    for (auto& fault : written["faults"])
    {
        if (fault.value("since", "") == "load")
        {
            fault.erase("since");
        }
    }
    for (const char* key : {"topology",
                            "links",
                            "interfaces",
                            "background",
                            "member",
                            "member_overrides",
                            "client",
                            "workload",
                            "faults"})
    {
        if (written[key].empty())
        {
            written.erase(key);
        }
    }
    return ReadableValue(written, "") + "\n";
}

struct ChangeRule
{
    std::string name;
    void (*make)(ScenarioDraft&, const ChangeRequest&);
    std::vector<std::string> keys; //!< what it takes beside "do"
};

const ChangeRule&
ChangeRuleCalled(const std::string& name)
{
    static const std::vector<ChangeRule> rules = {
        {"crash", InjectMemberFault, {"member", "at", "for"}},
        {"pause", InjectMemberFault, {"member", "at", "for"}},
        {"cut-off", InjectMemberFault, {"member", "at", "for"}},
        {"slow-disk", InjectMemberFault, {"member", "at", "for"}},
        {"move-leader", InjectMemberFault, {"member", "at"}},
        {"site-loss", LoseSite, {"site", "at", "for"}},
        {"end-fault", EndFault, {"fault", "at"}},
        {"move-fault", MoveFault, {"fault", "at"}},
        {"drop-fault", DropFault, {"fault"}},
        {"round-trip", ChangeRtt, {"ends", "rtt"}},
        {"links-by-site", WriteLinksBySite, {}},
        {"add-member", AddMemberNode, {"site", "round_trips"}},
        {"add-api-server", AddApiServerNode, {"site", "round_trips"}},
        {"remove", RemoveNode, {"node"}},
        {"proxy", PlaceProxy, {"where", "round_trips"}},
        {"load", ChangeLoad, {"of"}},
        {"set", ChangeSetting, {"path", "value"}}};
    std::vector<std::string> names;
    for (const auto& rule : rules)
    {
        if (rule.name == name)
        {
            return rule;
        }
        names.push_back(rule.name);
    }
    throw InputError(Unknown("change", name, names));
}

} // namespace

std::string
ChangedScenario(const Document& layers,
                Scenario scenario,
                const nlohmann::json& changes,
                NamingFiles files,
                std::vector<std::string>* assumed)
{
    if (!changes.is_array())
    {
        throw InputError(Mismatch("a list of changes", Found(changes)));
    }
    ScenarioDraft draft(layers, std::move(scenario), files);
    const auto given = draft.Written();
    std::vector<std::string> outdated = {"name", "description"}; // unless a change sets them
    for (const auto& fields : changes)
    {
        const ChangeRequest change(fields, assumed);
        const auto kind = change.Text("do");
        const auto& rule = ChangeRuleCalled(kind);
        for (const auto& [key, value] : fields.items())
        {
            if (key != "do" && !Contains(rule.keys, key))
            {
                throw InputError(rule.name, UnknownKey(key, rule.keys));
            }
        }
        rule.make(draft, change);
        std::erase(outdated, kind == "set" ? change.Text("path") : "");
    }
    draft.Read();
    auto written = draft.Written();
    // The web app changes scenarios that it did not get from a file, and does not show these keys.
    if (files == NamingFiles::REFUSED && written != given)
    {
        for (const auto& key : outdated)
        {
            written.erase(key);
        }
    }
    return ReadableScenario(std::move(written));
}

nlohmann::json
ChangesInWords(const std::vector<std::string>& words)
{
    auto changes = nlohmann::json::array();
    for (const auto& word : words)
    {
        const auto equals = word.find('=');
        if (equals == std::string::npos)
        {
            changes.push_back({{"do", word}});
            continue;
        }
        if (changes.empty())
        {
            throw InputError("expected the name of a change before " + Quoted(word) +
                             ", as in: crash member=e2 at=5s");
        }
        const auto key = word.substr(0, equals);
        const auto value = word.substr(equals + 1);
        const auto dot = key.find('.');
        const auto comma = value.find(',');
        auto& field = changes.back()[key.substr(0, dot)];
        if (dot != std::string::npos && (field.is_null() || field.is_object()))
        {
            field[key.substr(dot + 1)] = value;
        }
        else if (key == "ends" && comma != std::string::npos)
        {
            field = nlohmann::json::array({value.substr(0, comma), value.substr(comma + 1)});
        }
        else
        {
            field = value;
        }
    }
    return changes;
}

} // namespace etcdlab::study
