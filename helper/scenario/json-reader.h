// SPDX-License-Identifier: GPL-2.0-only
// Reads a JSON document into configuration structs.
#pragma once

#include "helper/scenario/leaf-reader.h"
#include "helper/scenario/migrate/older-defaults.h"

#include <type_traits>

namespace etcdlab
{

/**
 * The visitor for Describe. One JsonReader reads one object: `Describe(reader, config);
 * reader.Finish();`. A key that is missing or null leaves the struct's value as it is.
 */
class JsonReader
{
  public:
    /// @param scenario the whole scenario: links look up their nodes there
    JsonReader(const LeafReader& leaf,
               const nlohmann::json& object,
               std::string pointer,
               const Scenario& scenario)
        : m_leaf(leaf),
          m_object(object),
          m_pointer(std::move(pointer)),
          m_scenario(scenario)
    {
        if (!object.is_object())
        {
            m_leaf.document.Fail(m_pointer, Mismatch("an object {...}", Found(object)));
        }
        if (m_pointer.empty())
        {
            m_known = {"extends", "$schema"}; // already handled, but suggested for misspelt keys
        }
    }

    template <class T>
    void Field(const char* name, T& value, const Knob& knob)
    {
        if (const auto* j = Take(name))
        {
            m_leaf.Read(*j, Below(m_pointer, name), value, knob);
        }
    }

    template <class T>
    void Group(const char* name, T& config, const Knob&)
    {
        if (const auto* j = Take(name))
        {
            ReadGroup(*j, Below(m_pointer, name), config);
        }
        if constexpr (std::is_same_v<T, TopologyConfig>)
        {
            FinishTopology(config);
        }
    }

    template <class T>
    void Optional(const char* name, std::optional<T>& config, const Knob&)
    {
        const auto* j = Take(name);
        if (j && (!std::is_same_v<T, LinkConfig> || JoinsNodes(*j)))
        {
            // A member's own settings change those that it inherits.
            ReadGroup(*j, Below(m_pointer, name), config ? *config : config.emplace());
        }
    }

    /// A policy's name. The policy's own settings are keys beside it.
    void Policy(const char* name, PolicyConfig& policy, const Knob& knob);

    /// A list of policies. Each is a name or, with settings, an object {"type": name, …}.
    void Policies(const char* name, std::vector<PolicyConfig>& list, const Knob& knob);

    /// A list of objects. It replaces the list that was there.
    template <class T>
    void List(const char* name, std::vector<T>& list, const Knob&)
    {
        const auto* j = Take(name);
        if (!j)
        {
            return;
        }
        const auto at = Below(m_pointer, name);
        if (!j->is_array())
        {
            m_leaf.document.Fail(at, Mismatch("a list of objects [{...}]", Found(*j)));
        }
        list.clear();
        for (std::size_t i = 0; i < j->size(); ++i)
        {
            const auto below = Below(at, std::to_string(i));
            JsonReader reader(m_leaf, (*j)[i], below, m_scenario);
            reader.m_element = true;
            Describe(reader, list.emplace_back());
            reader.Finish();
        }
    }

    /// A profile or its file, with the values of its parameters. Clears `parameters`.
    void Profile(const char* name,
                 const char* parametersName,
                 std::optional<kube::Profile>& profile,
                 std::map<std::string, std::string>& parameters,
                 const Knob& knob);

    /// Lists of names, by name. A key whose value is null is left out.
    void Map(const char* name,
             std::map<std::string, std::vector<std::string>>& map,
             const Knob& knob);

    /// Counts, by name. Likewise.
    void Map(const char* name, std::map<std::string, std::uint64_t>& map, const Knob& knob);

    /// Objects, by name. Likewise.
    template <class T>
    void Map(const char* name, std::map<std::string, T>& map, const Knob&)
    {
        const auto* j = Take(name);
        if (!j)
        {
            return;
        }
        const auto at = Below(m_pointer, name);
        if (!j->is_object())
        {
            m_leaf.document.Fail(at, Mismatch("an object {\"name\": {...}}", Found(*j)));
        }
        for (const auto& [key, object] : j->items())
        {
            if (!object.is_null())
            {
                ReadGroup(object, Below(at, key), map[key]);
            }
        }
    }

    void Links(const char* name, std::map<NodePair, LinkConfig>& links, const Knob& knob);

    void Overrides(const char* name,
                   std::map<std::string, MemberConfig>& overrides,
                   const MemberConfig& common,
                   const Knob& knob);

    /// @throws InputError if the object has an unknown key
    void Finish() const;

  private:
    /// Take for a value that must be an object. @param example of one, for the message
    const nlohmann::json* TakeObject(const char* name, const std::string& example);

    /// The value of a key, or nullptr if it is absent or null.
    const nlohmann::json* Take(const char* name)
    {
        m_known.emplace_back(name);
        const auto found = m_object.find(name);
        return found == m_object.end() || found->is_null() ? nullptr : &*found;
    }

    /// Whether `default_link` is a link. Without a delay it only says what those in `links` are like.
    bool JoinsNodes(const nlohmann::json& defaultLink) const;

    /// @param hasDelay of a link: it need not name one
    template <class T>
    void ReadGroup(const nlohmann::json& j, const std::string& at, T& config, bool hasDelay = false)
    {
        const nlohmann::json* object = &j;
        if constexpr (std::is_same_v<T, DiskConfig> || std::is_same_v<T, CpuConfig>)
        {
            object = &m_leaf.StartFromProfile(j, at, config);
        }
        JsonReader reader(m_leaf, *object, at, m_scenario);
        Describe(reader, config);
        if constexpr (std::is_same_v<T, LinkConfig>)
        {
            reader.m_known.emplace_back("rtt");
            m_leaf.ReadRtt(j, at, config, hasDelay);
        }
        if constexpr (std::is_same_v<T, CpuConfig>)
        {
            UpdateOlderProfile(config);
        }
        reader.Finish();
    }

    /// Refuse a setting that belongs to another policy.
    void RefuseForeign(const Setting& setting,
                       const std::string& owner,
                       const std::string& key,
                       const PolicyConfig& policy,
                       const Knob& knob);

    /// The value of a policy's setting, or nothing if it is not given.
    std::optional<SettingValue> ReadSetting(const Setting& setting);

    /// When stacked, API servers stand on members' nodes: on all of them, or on those given.
    void FinishTopology(TopologyConfig& topology);

    const LeafReader& m_leaf;
    const nlohmann::json& m_object;
    std::string m_pointer;
    const Scenario& m_scenario;
    std::vector<std::string> m_known;
    std::pair<std::string_view, const PolicyConfig*> m_policy; //!< with its kind; nullptr: none
    bool m_element = false; //!< of a list: it may have only the keys of its type
};

} // namespace etcdlab
