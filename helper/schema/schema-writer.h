// SPDX-License-Identifier: GPL-2.0-only
// Writes the JSON Schemas of configuration structs.
#pragma once

#include "helper/schema/value-schema.h"

#include <map>
#include <type_traits>

namespace etcdlab
{

/// Structs that occur in several places are defined once, in a schema's $defs.
template <class T>
inline constexpr const char* SCHEMA_DEFINITION = nullptr;
template <>
inline constexpr const char* SCHEMA_DEFINITION<LinkConfig> = "#/$defs/link";
template <>
inline constexpr const char* SCHEMA_DEFINITION<MemberConfig> = "#/$defs/member";
template <>
inline constexpr const char* SCHEMA_DEFINITION<DiskConfig> = "#/$defs/disk";
template <>
inline constexpr const char* SCHEMA_DEFINITION<CpuConfig> = "#/$defs/cpu";
template <>
inline constexpr const char* SCHEMA_DEFINITION<kube::StepConfig> = "#/$defs/step";

/// The visitor for Describe. It collects the schemas of one object's keys.
class SchemaWriter
{
  public:
    /// The schema of an object with the fields of T.
    /// @param policy the object's policy, which decides on its settings; empty: the object may have
    ///        the settings of all policies
    template <class T>
    static OrderedJson ObjectOf(const std::string& policy = "")
    {
        SchemaWriter writer;
        writer.m_policy = policy;
        T fresh{};
        Describe(writer, fresh);
        return writer.Object();
    }

    /// The schema of an object whose keys are a profile's parameters.
    static OrderedJson ParametersSchema(const char* help);

    template <class T>
    void Field(const char* name, const T& fresh, const Knob& knob)
    {
        m_properties[name] = ValueSchema(fresh, knob);
    }

    template <class T>
    void Group(const char* name, const T&, const Knob& knob)
    {
        auto& property = m_properties[name] = OrderedJson::object();
        property["description"] = knob.help;
        if constexpr (SCHEMA_DEFINITION<T> != nullptr)
        {
            property.update(OrNull({{"$ref", SCHEMA_DEFINITION<T>}}));
        }
        else
        {
            property.update(ObjectOf<T>());
            property["type"] = {"object", "null"};
        }
    }

    template <class T>
    void Optional(const char* name, const std::optional<T>&, const Knob& knob)
    {
        Group(name, T{}, knob);
        m_properties[name]["default"] = nullptr;
    }

    template <class T>
    void List(const char* name, const std::vector<T>&, const Knob& knob)
    {
        m_properties[name] = ListOf<T>();
        m_properties[name]["type"] = {"array", "null"};
        m_properties[name]["description"] = knob.help;
    }

    /// A list of faults. Each type of fault has its own keys.
    void List(const char* name, const std::vector<FaultConfig>&, const Knob& knob);

    /// An object with names as keys.
    template <class T>
    void Map(const char* name, const std::map<std::string, T>&, const Knob& knob)
    {
        auto element = ElementOf<T>();
        if constexpr (std::is_same_v<T, FlowConfig> || std::is_same_v<T, InterfaceConfig>)
        {
            element["type"] = {"object", "null"};
        }
        AddMap(name, knob, std::move(element));
    }

    void Links(const char* name, const std::map<NodePair, LinkConfig>&, const Knob& knob);
    void Overrides(const char* name,
                   const std::map<std::string, MemberConfig>&,
                   const MemberConfig&,
                   const Knob& knob);

    /// The policy's name, and the settings of all policies that can be chosen.
    void Policy(const char* name, const PolicyConfig& fresh, const Knob& knob);
    /// A list of names, or of objects with settings.
    void Policies(const char* name, const std::vector<PolicyConfig>&, const Knob& knob);

    void Profile(const char* name,
                 const char* parametersName,
                 const std::optional<kube::Profile>&,
                 const std::map<std::string, std::string>&,
                 const Knob& knob);

  private:
    /// Allow null as well: it always means "not given".
    static OrderedJson OrNull(OrderedJson schema);

    template <class T>
    static OrderedJson ListOf()
    {
        return {{"type", "array"}, {"items", ElementOf<T>()}};
    }

    /// The schema of an item in a list or map.
    template <class T>
    static OrderedJson ElementOf()
    {
        if constexpr (std::is_same_v<T, std::string>)
        {
            return {{"type", "string"}};
        }
        else if constexpr (std::is_same_v<T, std::uint64_t>)
        {
            return {{"type", {"integer", "string", "null"}}, {"minimum", 0}};
        }
        else if constexpr (std::is_same_v<T, std::vector<std::string>>)
        {
            return {{"type", {"array", "string", "null"}},
                    {"items", {{"type", "string"}}},
                    {"uniqueItems", true}};
        }
        else if constexpr (std::is_same_v<T, std::vector<kube::ObjectConfig>>)
        {
            return ListOf<kube::ObjectConfig>();
        }
        else if constexpr (SCHEMA_DEFINITION<T> != nullptr)
        {
            return {{"$ref", SCHEMA_DEFINITION<T>}};
        }
        else
        {
            return ObjectOf<T>();
        }
    }

    OrderedJson Object();
    /// A setting that belongs to one policy. @param whose the start of the description
    void Own(const Setting& setting, const std::string& whose);
    void AddMap(const char* name, const Knob& knob, OrderedJson element);

    std::string m_policy; //!< see ObjectOf
    OrderedJson m_properties = OrderedJson::object();
    std::vector<std::string> m_required;
};

} // namespace etcdlab
