// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/string-settings.h"

#include "helper/scenario/scenario.h"
#include "model/kubernetes/profile/profile-knobs.h"

#include <span>
#include <type_traits>

namespace etcdlab
{

namespace
{

/// The visitor for Describe. It follows a path, and looks at the type at its end.
class StringFinder
{
  public:
    using Path = std::span<const std::string>;

    /// Whether a T has a string at this path.
    template <class T>
    static bool Find(Path path, const T&)
    {
        if constexpr (std::is_same_v<T, std::string>)
        {
            return path.empty();
        }
        else
        {
            StringFinder finder(path);
            T fresh{};
            Describe(finder, fresh);
            return finder.m_found;
        }
    }

    template <class T>
    static bool Find(Path path, const std::vector<T>&)
    {
        return !path.empty() && Find(path.subspan(1), T{});
    }

    template <class Key, class T>
    static bool Find(Path path, const std::map<Key, T>&)
    {
        return !path.empty() && Find(path.subspan(1), T{});
    }

    template <class T>
    void Field(std::string_view name, const T&, const Knob& knob)
    {
        if (!IsNext(name))
        {
            return;
        }
        // One node may be given without a list around it.
        const bool nodes = knob.kind == "node" && knob.numbered == nullptr;
        m_found |= std::is_same_v<T, std::string> && m_path.size() == 1;
        m_found |= std::is_same_v<T, std::vector<std::string>> &&
                   (m_path.size() == 2 || (nodes && m_path.size() == 1));
        m_found |= std::is_same_v<T, NodeGroups> && m_path.size() > 1;
    }

    template <class T>
    void Field(std::string_view name, const std::optional<T>&, const Knob& knob)
    {
        Field(name, T{}, knob);
    }

    template <class T>
    void Group(const char* name, const T& value, const Knob&)
    {
        m_found |= IsNext(name) && Find(m_path.subspan(1), value);
    }

    template <class T>
    void Optional(const char* name, const std::optional<T>&, const Knob& knob)
    {
        Group(name, T{}, knob);
    }

    template <class T>
    void List(const char* name, const T& list, const Knob& knob)
    {
        Group(name, list, knob);
    }

    void Map(const char*, const std::map<std::string, std::uint64_t>&, const Knob&) {}

    template <class T>
    void Map(const char* name, const T& map, const Knob& knob)
    {
        Group(name, map, knob);
    }

    template <class T>
    void Links(const char* name, const T& links, const Knob& knob)
    {
        Group(name, links, knob);
    }

    template <class T>
    void Overrides(const char* name, const T& overrides, const MemberConfig&, const Knob& knob)
    {
        Group(name, overrides, knob);
    }

    void Policy(const char* name, const PolicyConfig& policy, const Knob& knob)
    {
        Field(name, policy.name, knob);
        for (const auto& [type, entry] : PoliciesOf(knob.kind))
        {
            for (const auto& setting : entry.settings)
            {
                std::visit([&](const auto& value) { Field(setting.name, value, setting.knob); },
                           setting.initial);
            }
        }
    }

    void Policies(const char* name, const std::vector<PolicyConfig>&, const Knob& knob)
    {
        if (IsNext(name) && m_path.size() > 1)
        {
            StringFinder element(m_path.subspan(2));
            element.Policy("type", {}, knob);
            m_found |= m_path.size() == 2 || element.m_found;
        }
    }

    void Profile(const char* name,
                 const char* parametersName,
                 const std::optional<kube::Profile>& profile,
                 const std::map<std::string, std::string>& parameters,
                 const Knob& knob)
    {
        Field(name, std::string(), knob);
        Optional(name, profile, knob);
        Map(parametersName, parameters, knob);
    }

  private:
    explicit StringFinder(Path path)
        : m_path(path)
    {
    }

    bool IsNext(std::string_view name) const
    {
        return !m_path.empty() && m_path.front() == name;
    }

    Path m_path;
    bool m_found = false;
};

} // namespace

bool
IsStringSetting(const std::vector<std::string>& keys)
{
    return keys == std::vector<std::string>{"extends"} || StringFinder::Find(keys, Scenario());
}

} // namespace etcdlab
