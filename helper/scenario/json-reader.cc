// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/json-reader.h"

#include "helper/scenario/checks.h"
#include "helper/scenario/read-profile.h"
#include "helper/topology/topology.h"
#include "model/base/json-text.h"
#include "model/fault/fault-type.h"

#include <algorithm>
#include <filesystem>

namespace etcdlab
{

using nlohmann::json;
namespace fs = std::filesystem;

void
JsonReader::Profile(const char* name,
                    const char* parametersName,
                    std::optional<kube::Profile>& profile,
                    std::map<std::string, std::string>& parameters,
                    const Knob&)
{
    const auto* given = Take(parametersName);
    const auto givenAt = Below(m_pointer, parametersName);
    if (given && !given->is_object())
    {
        m_leaf.document.Fail(givenAt, Mismatch("an object {\"name\": value}", Found(*given)));
    }
    static const json none = json::object();
    for (const auto& [key, value] : (given ? *given : none).items())
    {
        if (value.is_structured())
        {
            m_leaf.document.Fail(Below(givenAt, key),
                                 Mismatch("a string, a number, true, false or null", Found(value)));
        }
        parameters[key] = value.is_string() ? value.get<std::string>() : EncodeJson(value);
    }
    const auto* j = Take(name);
    const auto at = Below(m_pointer, name);
    if (!j)
    {
        if (!parameters.empty())
        {
            m_leaf.document.Fail(
                givenAt, std::string("parameters belong to a ") + name + ", and there is none");
        }
        return;
    }
    if (!j->is_string())
    {
        profile = ReadProfile(m_leaf.document.At(at), "profile", parameters);
    }
    else
    {
        const auto path = m_leaf.document.FileAt(at, "profile");
        std::error_code ignored;
        if (!fs::is_regular_file(path, ignored))
        {
            m_leaf.document.Fail(at,
                                 Mismatch("a profile file", "none at " + Quoted(path.string())));
        }
        profile = ReadProfileFile(path, parameters);
    }
    parameters.clear();
}

const nlohmann::json*
JsonReader::TakeObject(const char* name, const std::string& example)
{
    const auto* j = Take(name);
    if (j && !j->is_object())
    {
        m_leaf.document.Fail(Below(m_pointer, name), Mismatch("an object " + example, Found(*j)));
    }
    return j;
}

void
JsonReader::Map(const char* name,
                std::map<std::string, std::vector<std::string>>& map,
                const Knob& knob)
{
    const auto* j = TakeObject(name, "{\"name\": [" + std::string(knob.kind) + "s]}");
    if (!j)
    {
        return;
    }
    const auto at = Below(m_pointer, name);
    for (const auto& [key, list] : j->items())
    {
        if (!list.is_null())
        {
            m_leaf.Read(list, Below(at, key), map[key], Knob{.kind = knob.kind});
        }
    }
}

void
JsonReader::Map(const char* name, std::map<std::string, std::uint64_t>& map, const Knob& knob)
{
    const auto* j = TakeObject(name, "{\"name\": number}");
    if (!j)
    {
        return;
    }
    const auto at = Below(m_pointer, name);
    for (const auto& [key, count] : j->items())
    {
        if (!count.is_null())
        {
            m_leaf.Read(count, Below(at, key), map[key], knob);
        }
    }
}

bool
JsonReader::JoinsNodes(const nlohmann::json& defaultLink) const
{
    return !defaultLink.is_object() || Gives(defaultLink, "delay") || Gives(defaultLink, "rtt") ||
           Gives(defaultLink, "trace") || !Gives(m_object, "links") || m_object["links"].empty();
}

void
JsonReader::Links(const char* name, std::map<NodePair, LinkConfig>& links, const Knob&)
{
    const auto* j = TakeObject(name, "{\"a-b\": {...}}");
    if (!j)
    {
        return;
    }
    const auto at = Below(m_pointer, name);
    LinkConfig common;
    bool hasDelay = false;
    if (const auto* all = Take("default_link"))
    {
        hasDelay = JoinsNodes(*all);
        ReadGroup(*all, Below(m_pointer, "default_link"), common, !hasDelay);
        common.trace.clear();
        if (!common.shared && Gives(*all, "rate"))
        {
            common.shared = true;
        }
    }
    std::map<NodePair, std::string> first;
    for (const auto& [key, link] : j->items())
    {
        if (link.is_null())
        {
            continue;
        }
        const auto below = Below(at, key);
        const auto pair = m_leaf.ReadPair(key, below, m_scenario);
        // The effective scenario sorts the two names. That must be unambiguous, too.
        m_leaf.ReadPair(pair.first + "-" + pair.second, below, m_scenario);
        if (const auto [before, added] = first.emplace(pair, key); !added)
        {
            m_leaf.document.Fail(below,
                                 "the same link as \"" + before->second + "\" at " +
                                     m_leaf.document.PlaceOf(Below(at, before->second)).where);
        }
        auto& read = links[pair] = common;
        ReadGroup(link, below, read, hasDelay);
        if (pair.first == pair.second && Gives(link, "shared") && read.shared == true)
        {
            m_leaf.document.Fail(Below(below, "shared"),
                                 "the nodes within a site share no line: to limit each node, use "
                                 "interfaces");
        }
        const auto setsRate = [](const TraceStep& step) { return step.change.rate.has_value(); };
        if (!read.shared && (Gives(link, "rate") || std::ranges::any_of(read.trace, setsRate)))
        {
            read.shared = true;
        }
        if (read.returnDelay && key != pair.first + "-" + pair.second)
        {
            std::swap(read.delay, *read.returnDelay); // the name has the nodes in reverse order
        }
    }
}

void
JsonReader::Overrides(const char* name,
                      std::map<std::string, MemberConfig>& overrides,
                      const MemberConfig& common,
                      const Knob&)
{
    const auto* j = TakeObject(name, "{\"member\": {...}}");
    if (!j)
    {
        return;
    }
    const auto at = Below(m_pointer, name);
    const auto members = m_scenario.AllMembers();
    for (const auto& [member, settings] : j->items())
    {
        if (settings.is_null())
        {
            continue;
        }
        const auto below = Below(at, member);
        if (std::find(members.begin(), members.end(), member) == members.end())
        {
            m_leaf.document.Fail(below, Unknown("member", member, members));
        }
        ReadGroup(settings, below, overrides.emplace(member, common).first->second);
    }
}

void
JsonReader::Finish() const
{
    for (const auto& [key, value] : m_object.items())
    {
        if (std::find(m_known.begin(), m_known.end(), key) == m_known.end())
        {
            m_leaf.document.Fail(Below(m_pointer, key), UnknownKey(key, m_known));
        }
    }
    try
    {
        if (m_policy.second)
        {
            CheckSettings(m_policy.first, *m_policy.second);
        }
    }
    catch (const SettingError& error)
    {
        m_leaf.document.Fail(m_pointer, error.what());
    }
}

std::optional<SettingValue>
JsonReader::ReadSetting(const Setting& setting)
{
    const std::string name(setting.name);
    const auto* j = Take(name.c_str());
    if (!j)
    {
        return std::nullopt;
    }
    auto read = setting.initial;
    std::visit([&](auto& value) { m_leaf.Read(*j, Below(m_pointer, name), value, setting.knob); },
               read);
    return read;
}

void
JsonReader::Policy(const char* name, PolicyConfig& policy, const Knob& knob)
{
    if (const auto* j = Take(name))
    {
        policy = {};
        m_leaf.Read(*j, Below(m_pointer, name), policy.name, knob);
    }
    const auto& policies = PoliciesOf(knob.kind);
    if (policies.empty())
    {
        return; // a program that registers none of this kind accepts all names
    }
    if (policy.name.empty())
    {
        m_leaf.document.Fail(m_pointer,
                             "a " + std::string(knob.kind) + " needs a " + name +
                                 ": expected one of " + Joined(AllowedNames(knob)));
    }
    const auto& own = policies.at(policy.name);
    for (const auto& setting : own.settings)
    {
        const auto value = ReadSetting(setting);
        if (value && (setting.presence != Setting::Presence::DEFAULT || *value != setting.initial))
        {
            policy.settings.Set(std::string(setting.name), *value);
        }
    }
    for (const auto& [other, entry] : policies)
    {
        for (const auto& setting : entry.settings)
        {
            if (!own.Find(setting.name))
            {
                RefuseForeign(setting, other, name, policy, knob);
            }
        }
    }
    m_policy = {knob.kind, &policy};
}

void
JsonReader::RefuseForeign(const Setting& setting,
                          const std::string& owner,
                          const std::string& key,
                          const PolicyConfig& policy,
                          const Knob& knob)
{
    const std::string name(setting.name);
    if (m_element)
    {
        if (m_object.contains(name))
        {
            m_leaf.document.Fail(Below(m_pointer, name),
                                 "a " + std::string(knob.kind) + " of type \"" + policy.name +
                                     "\" takes no " + name + ": it takes " + Joined(m_known));
        }
        return;
    }
    const auto value = ReadSetting(setting);
    if (value && *value != setting.initial)
    {
        m_leaf.document.Fail(Below(m_pointer, name),
                             "has no effect with " + key + " \"" + policy.name + "\": expected \"" +
                                 owner + "\" there");
    }
}

void
JsonReader::Policies(const char* name, std::vector<PolicyConfig>& list, const Knob& knob)
{
    const auto* j = Take(name);
    if (!j)
    {
        return;
    }
    const auto at = Below(m_pointer, name);
    if (!j->is_array())
    {
        m_leaf.document.Fail(at, Mismatch("a list of names [\"…\"]", Found(*j)));
    }
    list.clear();
    for (std::size_t i = 0; i < j->size(); ++i)
    {
        const auto below = Below(at, std::to_string(i));
        auto& policy = list.emplace_back();
        if (!(*j)[i].is_object())
        {
            m_leaf.Read((*j)[i], below, policy.name, knob);
            continue;
        }
        JsonReader reader(m_leaf, (*j)[i], below, m_scenario);
        reader.m_element = true;
        reader.Policy("type", policy, knob);
        reader.Finish();
    }
}

void
JsonReader::FinishTopology(TopologyConfig& topology)
{
    if (TopologyRegistry::Make(topology.type)->MembersAreLocal())
    {
        const json::json_pointer at("/topology/api_servers");
        const bool given = m_object.contains(at) && !m_object.at(at).is_null();
        if (!given)
        {
            topology.apiServers.clear();
        }
        else if (m_object.at(at).is_number())
        {
            const auto most = topology.members.size();
            if (topology.apiServers.size() > most)
            {
                m_leaf.document.Fail(
                    Below(Below(m_pointer, "topology"), "api_servers"),
                    "in a stacked topology, API servers run on the members' nodes: expected "
                    "at most " +
                        std::to_string(most) + ", found " + Found(m_object.at(at)));
            }
            std::copy_n(
                topology.members.begin(), topology.apiServers.size(), topology.apiServers.begin());
        }
    }
    CheckNodes(topology, m_leaf.document);
}

} // namespace etcdlab
