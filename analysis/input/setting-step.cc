// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/setting-step.h"

#include "helper/scenario/layers.h"
#include "helper/scenario/leaf-reader.h"
#include "helper/scenario/scenario.h"

namespace etcdlab
{

namespace
{

/// The visitor for Describe. It goes down to one setting.
class StepFinder
{
  public:
    template <class T>
    static double Find(const std::vector<std::string>& keys, std::size_t depth)
    {
        StepFinder finder(keys, depth);
        T fresh{};
        Describe(finder, fresh);
        return finder.m_step;
    }

    template <class T>
    void Field(std::string_view name, const T&, const Knob& knob)
    {
        if (Leads(name) && m_depth + 1 == m_keys.size())
        {
            const bool count = std::is_same_v<T, std::uint64_t> ||
                               std::is_same_v<T, std::optional<std::uint64_t>> ||
                               knob.numbered != nullptr;
            m_step = count ? 1 : knob.step;
        }
    }

    template <class T>
    void Group(const char* name, const T&, const Knob&)
    {
        Enter<T>(name, 1);
    }

    template <class T>
    void Optional(const char* name, const std::optional<T>&, const Knob&)
    {
        Enter<T>(name, 1);
    }

    void Links(const char* name, const std::map<NodePair, LinkConfig>&, const Knob&)
    {
        Enter<LinkConfig>(name, 2);
    }

    void Overrides(const char* name,
                   const std::map<std::string, MemberConfig>&,
                   const MemberConfig&,
                   const Knob&)
    {
        Enter<MemberConfig>(name, 2);
    }

    template <class T>
    void Map(const char* name, const std::map<std::string, T>&, const Knob&)
    {
        Enter<T>(name, 2);
    }

    void Policy(const char*, const PolicyConfig&, const Knob& knob)
    {
        for (const auto& [name, policy] : PoliciesOf(knob.kind))
        {
            for (const auto& setting : policy.settings)
            {
                std::visit([&](const auto& value) { Field(setting.name, value, setting.knob); },
                           setting.initial);
            }
        }
    }

    // Lists are set as a whole.
    void Policies(const char*, const std::vector<PolicyConfig>&, const Knob&) {}

    void List(const char*, const std::vector<FaultConfig>&, const Knob&) {}

    void Map(const char*, const std::map<std::string, std::vector<std::string>>&, const Knob&) {}

    void Map(const char*, const std::map<std::string, std::uint64_t>&, const Knob&) {}

    void Profile(const char*,
                 const char*,
                 const std::optional<kube::Profile>&,
                 const std::map<std::string, std::string>&,
                 const Knob&)
    {
    }

  private:
    StepFinder(const std::vector<std::string>& keys, std::size_t depth)
        : m_keys(keys),
          m_depth(depth)
    {
    }

    bool Leads(std::string_view name) const
    {
        return m_depth < m_keys.size() && m_keys[m_depth] == name;
    }

    /// @param levels 2 if the objects have names
    template <class T>
    void Enter(const char* name, std::size_t levels)
    {
        if (!Leads(name))
        {
            return;
        }
        const auto below = m_depth + levels;
        const bool rtt =
            std::is_same_v<T, LinkConfig> && below < m_keys.size() && m_keys[below] == "rtt";
        m_step = rtt ? RTT_STEP : Find<T>(m_keys, below);
    }

    const std::vector<std::string>& m_keys;
    std::size_t m_depth;
    double m_step = 0;
};

} // namespace

double
SettingStep(const std::string& path)
{
    return StepFinder::Find<Scenario>(SettingKeys(path), 0);
}

} // namespace etcdlab
