// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/stored/saved-scenario.h"

#include "helper/scenario/layers.h"
#include "helper/scenario/read-scenario.h"
#include "model/workload/workload.h"

#include <set>

namespace etcdlab
{

namespace
{

constexpr const char* STAND_IN = "is not part of this program";

/// The checks of a scenario make its workload and its faults.
struct StandIn : Workload, FaultType
{
    Operation Next() override
    {
        throw RunError(std::string("the workload ") + STAND_IN);
    }

    Struck Strike(const FaultConfig& config, const FaultScope&, FaultSite&) const override
    {
        throw RunError("the fault " + config.type.name + " " + STAND_IN);
    }

    std::optional<FaultProblem> Check(const FaultConfig&, const FaultScope&) const override
    {
        return std::nullopt;
    }

    std::optional<FaultConfig> Draw(const FaultScope&, const UniformSource&) const override
    {
        return FaultConfig();
    }
};

/// Removes the keys of a config struct from an object, so that its policy's own settings remain.
struct KeyEraser
{
    nlohmann::json object;

    void Field(const char* key, const auto&, const Knob&)
    {
        object.erase(key);
    }

    void Policy(const char* key, const PolicyConfig&, const Knob&)
    {
        object.erase(key);
    }
};

/// A setting that accepts this value.
Setting
SettingFor(const std::string& key, const nlohmann::json& value)
{
    static std::set<std::string> keys; // a setting has only a view of its name
    Setting setting{*keys.insert(key).first,
                    "",
                    {.min = std::numeric_limits<double>::lowest()},
                    Setting::Presence::OPTIONAL};
    if (key == ForSetting().name)
    {
        return ForSetting();
    }
    if (value.is_array())
    {
        const bool isNested = !value.empty() && value.front().is_array();
        setting.initial = isNested ? SettingValue(NodeGroups()) : std::vector<std::string>();
        setting.knob = {};
    }
    else if (value.is_boolean() || value.is_number())
    {
        setting.initial = value.is_boolean() ? SettingValue(false) : 0.0;
    }
    return setting;
}

class StandIns
{
  public:
    std::string unknown;

    void Add(const std::string& kind, const nlohmann::json& name, const nlohmann::json& own = {})
    {
        static std::set<std::string> added;
        const auto policy = name.is_string() ? name.get<std::string>() : "";
        const auto label = kind + " " + Quoted(policy);
        if (policy.empty() || (PoliciesOf(kind).contains(policy) && !added.contains(label)))
        {
            return;
        }
        unknown = *added.insert(label).first;
        const auto make = [](const auto&...) { return std::make_unique<StandIn>(); };
        if (kind == Workload::KIND)
        {
            WorkloadRegistry::Add(policy, STAND_IN, {}, make);
        }
        else if (kind == FaultType::KIND)
        {
            FaultRegistry::Add(policy, STAND_IN, {}, make);
        }
        auto& entry = PoliciesOf(kind)[policy];
        for (const auto& [key, value] : own.items())
        {
            if (entry.Find(key) == nullptr || !value.is_null())
            {
                std::erase_if(entry.settings,
                              [&given = key](const Setting& each) { return each.name == given; });
                entry.settings.push_back(SettingFor(key, value));
            }
        }
    }

    /// @param key names the policy in the object
    template <class Config>
    void AddOf(const std::string& kind, const nlohmann::json& object, const char* key)
    {
        if (object.contains(key))
        {
            KeyEraser rest{object};
            Config config;
            Describe(rest, config);
            Add(kind, object[key], rest.object);
        }
    }
};

} // namespace

SavedScenario
ReadSavedScenario(const std::filesystem::path& file, const std::vector<std::string>& settings)
{
    const auto saved = LoadLayers(file).value;
    const auto at = [](const nlohmann::json& object, const char* key) {
        return object.contains(key) ? object[key] : nlohmann::json();
    };
    StandIns all;
    all.Add("topology", at(at(saved, "topology"), "type"));
    if (!all.unknown.empty())
    {
        return {std::nullopt, all.unknown};
    }
    all.AddOf<ClientConfig>("balancer", at(saved, "client"), "balancer");
    all.AddOf<ProxyConfig>("target policy", at(saved, "proxy"), "target_policy");
    all.AddOf<LeaderPolicyConfig>("leader policy", at(saved, "leader_policy"), "type");
    all.AddOf<WorkloadConfig>("workload", at(saved, "workload"), "type");
    all.Add("distribution", at(at(saved, "workload"), "value_distribution"));
    all.Add("distribution", at(at(saved, "default_link"), "jitter_distribution"));
    for (const auto& link : at(saved, "links"))
    {
        all.Add("distribution", at(link, "jitter_distribution"));
    }
    for (const auto& fault : at(saved, "faults"))
    {
        all.AddOf<FaultConfig>("fault", fault, "type");
    }
    for (const auto& type : at(at(saved, "random_faults"), "types"))
    {
        all.Add("fault", type);
    }
    for (const auto& metric : at(saved, "metrics"))
    {
        auto own = metric.is_object() ? metric : nlohmann::json::object();
        own.erase("type");
        all.Add("metric", metric.is_object() ? at(metric, "type") : metric, own);
    }
    return {ReadScenarioFile(file, settings), all.unknown};
}

} // namespace etcdlab
