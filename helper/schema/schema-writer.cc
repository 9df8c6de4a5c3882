// SPDX-License-Identifier: GPL-2.0-only
#include "helper/schema/schema-writer.h"

#include <utility>

namespace etcdlab
{

OrderedJson
SchemaWriter::ParametersSchema(const char* help)
{
    return {{"description", help},
            {"type", {"object", "null"}},
            {"additionalProperties", {{"type", {"string", "number", "boolean", "null"}}}}};
}

void
SchemaWriter::List(const char* name, const std::vector<FaultConfig>&, const Knob& knob)
{
    auto& property = m_properties[name];
    property = {{"description", knob.help}, {"type", {"array", "null"}}};
    auto& kinds = property["items"]["anyOf"] = OrderedJson::array();
    for (const auto& [type, entry] : PoliciesOf("fault"))
    {
        kinds.push_back(ObjectOf<FaultConfig>(type));
    }
    property["default"] = OrderedJson::array();
}

void
SchemaWriter::Links(const char* name, const std::map<NodePair, LinkConfig>&, const Knob& knob)
{
    AddMap(name, knob, OrNull({{"$ref", SCHEMA_DEFINITION<LinkConfig>}}));
    m_properties[name]["propertyNames"] = {{"pattern", "^.+-.+$"}};
}

void
SchemaWriter::Overrides(const char* name,
                        const std::map<std::string, MemberConfig>&,
                        const MemberConfig&,
                        const Knob& knob)
{
    AddMap(name, knob, OrNull({{"$ref", SCHEMA_DEFINITION<MemberConfig>}}));
}

void
SchemaWriter::Policy(const char* name, const PolicyConfig& fresh, const Knob& knob)
{
    Field(name, fresh.name, knob);
    if (!m_policy.empty())
    {
        m_properties[name] = {{"description", knob.help}, {"enum", {m_policy}}};
        m_required.push_back(name);
    }
    for (const auto& [policy, entry] : PoliciesOf(knob.kind))
    {
        for (const auto& setting : entry.settings)
        {
            if (m_policy.empty() || m_policy == policy)
            {
                const auto whose = "For " + std::string(knob.kind) + " " + policy + " only. ";
                Own(setting, m_policy.empty() ? whose : "");
            }
        }
    }
}

void
SchemaWriter::Policies(const char* name, const std::vector<PolicyConfig>&, const Knob& knob)
{
    auto& property = m_properties[name] = {{"description", knob.help}, {"type", {"array", "null"}}};
    auto names = OrderedJson::array();
    auto objects = OrderedJson::array();
    for (const auto& [policy, entry] : PoliciesOf(knob.kind))
    {
        names.push_back(policy);
        if (!entry.settings.empty())
        {
            SchemaWriter writer;
            writer.m_policy = policy;
            writer.Policy("type", {}, knob);
            objects.push_back(writer.Object());
        }
    }
    property["items"] = {{"enum", names}};
    if (!objects.empty())
    {
        objects.insert(objects.begin(), property["items"]);
        property["items"] = OrderedJson::object({{"anyOf", objects}});
    }
    property["uniqueItems"] = true;
    property["default"] = OrderedJson::array();
}

void
SchemaWriter::Profile(const char* name,
                      const char* parametersName,
                      const std::optional<kube::Profile>&,
                      const std::map<std::string, std::string>&,
                      const Knob& knob)
{
    m_properties[parametersName] =
        ParametersSchema("Values for the parameters of the workload profile");
    m_properties[name] = {
        {"description", knob.help},
        {"anyOf", {{{"type", {"string", "null"}}}, {{"$ref", "profiles/profile.schema.json"}}}},
        {"default", nullptr}};
}

OrderedJson
SchemaWriter::OrNull(OrderedJson schema)
{
    return {{"anyOf", OrderedJson::array({std::move(schema), {{"type", "null"}}})}};
}

OrderedJson
SchemaWriter::Object()
{
    OrderedJson object = {{"type", "object"},
                          {"properties", std::move(m_properties)},
                          {"additionalProperties", false}};
    if (!m_required.empty())
    {
        object["required"] = m_required;
    }
    return object;
}

void
SchemaWriter::Own(const Setting& setting, const std::string& whose)
{
    const std::string name(setting.name);
    std::visit([&](const auto& fresh) { Field(name.c_str(), fresh, setting.knob); },
               setting.initial);
    auto& property = m_properties[name];
    property["description"] = whose + property["description"].get<std::string>();
    if (setting.presence != Setting::Presence::DEFAULT)
    {
        property.erase("default");
    }
    if (setting.presence == Setting::Presence::NEEDED && !m_policy.empty())
    {
        auto& first = property.contains("anyOf") ? property["anyOf"][0] : property;
        auto& allowed = first[first.contains("type") ? "type" : "enum"];
        allowed.erase(allowed.size() - 1); // null
        m_required.push_back(name);
    }
}

void
SchemaWriter::AddMap(const char* name, const Knob& knob, OrderedJson element)
{
    m_properties[name] = {{"description", knob.help},
                          {"type", {"object", "null"}},
                          {"additionalProperties", std::move(element)}};
}

} // namespace etcdlab
